/**
 * Handles the limits that can make an existing topic reject its own archived records: the records may be older than
 * producers are allowed to write, or may originally have arrived in smaller batches.
 */

import { ConfigResourceTypes, ConfigSources, IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { assertNoKafkaError, type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { describeTopicConfigs } from "../../../../kafka/client/topicConfigs.ts";

export const MAX_MESSAGE_BYTES_CONFIG = "max.message.bytes";
const TIMESTAMP_LIMIT_CONFIGS = ["message.timestamp.before.max.ms", "message.timestamp.after.max.ms"];
export const NO_TIMESTAMP_LIMIT = String(2n ** 63n - 1n);

async function readTopicConfigs(cluster: KafkaClusterClient, topic: string, keys: string[], retry: RetryOptions) {
  const [found] = await retryUntilDeadline(`configs of ${topic}`, retry, () =>
    describeTopicConfigs(cluster, [topic], keys),
  );
  return found?.configs ?? [];
}

/** Returns the size in bytes of the largest batch that the brokers accept for a topic. */
export async function readMaxBatchBytes(
  cluster: KafkaClusterClient,
  topic: string,
  retry: RetryOptions,
): Promise<number> {
  const configs = await readTopicConfigs(cluster, topic, [MAX_MESSAGE_BYTES_CONFIG], retry);
  return Number(configs.find(({ name }) => name === MAX_MESSAGE_BYTES_CONFIG)?.value ?? Infinity);
}

/**
 * Lifts a topic's timestamp limits while `body` runs. If an interrupted run leaves them lifted, the next deployment
 * resets them to the declared values.
 */
export async function withoutTimestampLimits(
  cluster: KafkaClusterClient,
  topic: string,
  retry: () => RetryOptions,
  body: () => Promise<void>,
): Promise<void> {
  const found = await readTopicConfigs(cluster, topic, TIMESTAMP_LIMIT_CONFIGS, retry());
  const strict = found.filter(
    ({ name, value }) => TIMESTAMP_LIMIT_CONFIGS.includes(name) && value !== NO_TIMESTAMP_LIMIT,
  );
  const setConfigs = (configs: readonly { readonly name: string; readonly value: string | null }[]) =>
    retryUntilDeadline(`configs of ${topic}`, retry(), async () => {
      const { SET, DELETE } = IncrementalAlterConfigOperationTypes;
      const changes = configs.map(({ name, value }) =>
        value === null ? { name, configOperation: DELETE } : { name, value, configOperation: SET },
      );
      const resource = { resourceType: ConfigResourceTypes.TOPIC, resourceName: topic, configs: changes };
      const { responses } = await cluster.call("controller", "IncrementalAlterConfigs", [resource], false);
      for (const { errorCode, errorMessage } of responses)
        assertNoKafkaError(errorCode, `configs of ${topic}`, errorMessage);
    });
  if (strict.length === 0) return body();
  await setConfigs(strict.map(({ name }) => ({ name, value: NO_TIMESTAMP_LIMIT })));
  try {
    await body();
  } finally {
    await setConfigs(
      strict.map(({ name, value, configSource }) => ({
        name,
        value: configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG ? (value ?? null) : null,
      })),
    );
  }
}
