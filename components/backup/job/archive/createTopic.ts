/** Creates a topic to restore archived records into. */

import { protocolErrorsCodesById } from "@platformatic/kafka";
import { ADMIN_OPERATION_TIMEOUT_MS, type KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import {
  assertNoKafkaError,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../../kafka/client/retry.ts";
import { readTopicOffsetBounds, type TopicOffsetBounds } from "./bounds.ts";
import { MAX_MESSAGE_BYTES_CONFIG, NO_TIMESTAMP_LIMIT } from "./limits.ts";

export const TIMESTAMP_TYPE_CONFIG = "message.timestamp.type";
/**
 * Retention is unlimited, because any limit would delete the old records as they arrive, and compaction is off so that
 * every record is kept. The topic also accepts the original timestamps, whatever the brokers' defaults are, and
 * records of any size, because the archive does not store the original's limit.
 */
const RESTORE_TOPIC_CONFIG = {
  "cleanup.policy": "delete",
  "retention.ms": "-1",
  "retention.bytes": "-1",
  [TIMESTAMP_TYPE_CONFIG]: "CreateTime",
  "message.timestamp.before.max.ms": NO_TIMESTAMP_LIMIT,
  "message.timestamp.after.max.ms": NO_TIMESTAMP_LIMIT,
  [MAX_MESSAGE_BYTES_CONFIG]: String(2 ** 31 - 1),
};

/**
 * Creates the topic and waits until its partitions have leaders.
 * @param maxBatchBytes the largest batch that the topic accepts
 */
export async function createRestoreTopic(
  cluster: KafkaClusterClient,
  name: string,
  numPartitions: number,
  retry: RetryOptions,
  maxBatchBytes?: number,
): Promise<TopicOffsetBounds> {
  const limited =
    maxBatchBytes === undefined
      ? RESTORE_TOPIC_CONFIG
      : { ...RESTORE_TOPIC_CONFIG, [MAX_MESSAGE_BYTES_CONFIG]: String(maxBatchBytes) };
  const configs = Object.entries(limited).map(([key, value]) => ({ name: key, value }));
  const spec = { name, numPartitions, replicationFactor: -1, assignments: [], configs };
  await retryUntilDeadline(`topic ${name}`, retry, async () => {
    const { topics } = await cluster.call("controller", "CreateTopics", [spec], ADMIN_OPERATION_TIMEOUT_MS, false);
    const { errorCode = -1, errorMessage } = topics[0] ?? {};
    // The topic did not exist a moment ago, so "already exists" means that the response to an earlier attempt was lost.
    if (protocolErrorsCodesById[errorCode] !== "TOPIC_ALREADY_EXISTS")
      assertNoKafkaError(errorCode, `topic ${name}`, errorMessage);
  });
  return await retryUntilDeadline(`leaders of ${name}`, retry, async () => {
    const created = await readTopicOffsetBounds(cluster, name);
    if (created?.partitions.length !== numPartitions) throw new TransientError(`${name} does not exist yet`);
    return created;
  });
}
