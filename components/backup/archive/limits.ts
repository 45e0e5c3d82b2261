/** What a topic that is there refuses of its own former records: they are older than its producers may write, or came in smaller batches. */

import { ConfigResourceTypes, ConfigSources, IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { checkCode, type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { describeTopics } from "../../../kafka/client/topicConfigs.ts";

export const LARGEST_BATCH = "max.message.bytes";
const TIMES = ["message.timestamp.before.max.ms", "message.timestamp.after.max.ms"];
export const ANY_TIME = String(2n ** 63n - 1n);

async function configsOf(cluster: Cluster, topic: string, keys: string[], retry: RetryOptions) {
  const [found] = await retryUntil(`configs of ${topic}`, retry, () => describeTopics(cluster, [topic], keys));
  return found?.configs ?? [];
}

/** Bytes of the largest batch that brokers take for a topic. */
export async function largestBatch(cluster: Cluster, topic: string, retry: RetryOptions): Promise<number> {
  const configs = await configsOf(cluster, topic, [LARGEST_BATCH], retry);
  return Number(configs.find(({ name }) => name === LARGEST_BATCH)?.value ?? Infinity);
}

/** Has a topic take records of any time meanwhile. What a run leaves so that is cut off, the next `up` sets as it is declared. */
export async function takingAnyTime(
  cluster: Cluster,
  topic: string,
  retry: () => RetryOptions,
  body: () => Promise<void>,
): Promise<void> {
  const found = await configsOf(cluster, topic, TIMES, retry());
  const strict = found.filter(({ name, value }) => TIMES.includes(name) && value !== ANY_TIME);
  const set = (configs: readonly { readonly name: string; readonly value: string | null }[]) =>
    retryUntil(`configs of ${topic}`, retry(), async () => {
      const { SET, DELETE } = IncrementalAlterConfigOperationTypes;
      const changes = configs.map(({ name, value }) =>
        value === null ? { name, configOperation: DELETE } : { name, value, configOperation: SET },
      );
      const resource = { resourceType: ConfigResourceTypes.TOPIC, resourceName: topic, configs: changes };
      const { responses } = await cluster.call("controller", "IncrementalAlterConfigs", [resource], false);
      for (const { errorCode, errorMessage } of responses) checkCode(errorCode, `configs of ${topic}`, errorMessage);
    });
  if (strict.length === 0) return body();
  await set(strict.map(({ name }) => ({ name, value: ANY_TIME })));
  try {
    await body();
  } finally {
    await set(
      strict.map(({ name, value, configSource }) => ({
        name,
        value: configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG ? (value ?? null) : null,
      })),
    );
  }
}
