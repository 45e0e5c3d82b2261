/** Reads the configs of many topics in a few requests. */
import { ConfigResourceTypes } from "@platformatic/kafka";
import { chunkBySize } from "./chunks.ts";
import type { KafkaClusterClient, KafkaResponse } from "./connection.ts";
import { describeErrorCode } from "./retry.ts";

/**
 * The batch size for DescribeConfigs. It is large enough to save round trips, and small enough for the broker and the
 * agent to work in parallel.
 */
const TOPICS_PER_REQUEST = 500;
const UNKNOWN_TOPIC = 3;

/**
 * Returns the configs of topics, with the source of each value. Topics that no longer exist are left out.
 * @param keys the configs to request, or `null` for all
 */
export async function describeTopicConfigs(
  cluster: KafkaClusterClient,
  names: readonly string[],
  keys: string[] | null,
): Promise<KafkaResponse<"DescribeConfigs">["results"]> {
  const responses = await Promise.all(
    chunkBySize(names, TOPICS_PER_REQUEST).map((batch) => {
      const resources = batch.map((resourceName) => ({
        resourceType: ConfigResourceTypes.TOPIC,
        resourceName,
        configurationKeys: keys,
      }));
      return cluster.call("any", "DescribeConfigs", resources, false, false);
    }),
  );
  const results = responses.flatMap((response) => response.results);
  const failed = results.find(({ errorCode }) => errorCode !== 0 && errorCode !== UNKNOWN_TOPIC);
  if (failed) {
    const { resourceName, errorCode, errorMessage } = failed;
    throw new Error(`configs of topic ${resourceName}: ${describeErrorCode(errorCode, errorMessage)}`);
  }
  return results.filter(({ errorCode }) => errorCode === 0);
}
