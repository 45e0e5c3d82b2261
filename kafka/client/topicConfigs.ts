/** The configs of many topics, in few requests. */
import { ConfigResourceTypes } from "@platformatic/kafka";
import { chunks } from "./chunks.ts";
import type { Answer, Cluster } from "./connection.ts";
import { explainCode } from "./retry.ts";

/** Topics of one DescribeConfigs request: large enough to save round trips, small enough to overlap broker and agent. */
const DESCRIBE_BATCH = 500;
const UNKNOWN_TOPIC = 3;

/**
 * Configs of topics with where each comes from; a topic that is gone meanwhile is left out.
 * @param keys the configs to ask for; `null` for all
 */
export async function describeTopics(
  cluster: Cluster,
  names: readonly string[],
  keys: string[] | null,
): Promise<Answer<"DescribeConfigs">["results"]> {
  const answers = await Promise.all(
    chunks(names, DESCRIBE_BATCH).map((batch) => {
      const resources = batch.map((resourceName) => ({
        resourceType: ConfigResourceTypes.TOPIC,
        resourceName,
        configurationKeys: keys,
      }));
      return cluster.call("any", "DescribeConfigs", resources, false, false);
    }),
  );
  const results = answers.flatMap((answer) => answer.results);
  const refused = results.find(({ errorCode }) => errorCode !== 0 && errorCode !== UNKNOWN_TOPIC);
  if (refused) {
    const { resourceName, errorCode, errorMessage } = refused;
    throw new Error(`configs of topic ${resourceName}: ${explainCode(errorCode, errorMessage)}`);
  }
  return results.filter(({ errorCode }) => errorCode === 0);
}
