/** Reads the retention and the cleanup policy that topics inherit from the brokers. */
import { ConfigResourceTypes, ConfigSources } from "@platformatic/kafka";
import type { BrokerTarget, KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeErrorCode, TransientError } from "../../../kafka/client/retry.ts";
import { INHERITED_CONFIGS, retentionDefaults, type TopicConfig } from "../losses.ts";

/**
 * Reads the defaults from the synonyms of a topic's or a broker's configs. Both list the same broker properties, but
 * only an admin may describe a broker.
 */
export async function readBrokerDefaults(
  cluster: KafkaClusterClient,
  source: { readonly topic: string } | { readonly broker: BrokerTarget & { readonly id: number } },
): Promise<TopicConfig> {
  const resource =
    "topic" in source
      ? {
          resourceType: ConfigResourceTypes.TOPIC,
          resourceName: source.topic,
          configurationKeys: Object.keys(INHERITED_CONFIGS),
        }
      : {
          resourceType: ConfigResourceTypes.BROKER,
          resourceName: String(source.broker.id),
          configurationKeys: Object.values(INHERITED_CONFIGS).map(([property]) => property),
        };
  const { results } = await cluster.call(
    "topic" in source ? "any" : source.broker,
    "DescribeConfigs",
    [resource],
    true,
    false,
  );
  const [result] = results;
  if (result?.errorCode !== 0)
    throw new TransientError(
      `the brokers' defaults: ${describeErrorCode(result?.errorCode ?? -1, result?.errorMessage)}`,
    );
  const properties = new Map<string, string>();
  // Synonyms are sorted by precedence. A value of a single broker says nothing about the other brokers.
  for (const { name, value, source: origin } of result.configs.flatMap(({ synonyms }) => synonyms)) {
    if (typeof value === "string" && origin !== ConfigSources.DYNAMIC_BROKER_CONFIG && !properties.has(name))
      properties.set(name, value);
  }
  return retentionDefaults(properties);
}
