/** A topic that archived records come back into. */

import { protocolErrorsCodesById } from "@platformatic/kafka";
import { CHANGE_TIMEOUT, type Cluster } from "../../../kafka/client/connection.ts";
import { checkCode, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { type Topic, topicOf } from "./bounds.ts";
import { ANY_TIME, LARGEST_BATCH } from "./limits.ts";

export const TIMES = "message.timestamp.type";
/**
 * Old records come into it, which any limit would delete as they arrive, and all of them: nothing is compacted. The original's times
 * stay, whatever brokers think of them, and so do its largest records.
 */
const CONFIG = {
  "cleanup.policy": "delete",
  "retention.ms": "-1",
  "retention.bytes": "-1",
  [TIMES]: "CreateTime",
  "message.timestamp.before.max.ms": ANY_TIME,
  "message.timestamp.after.max.ms": ANY_TIME,
  [LARGEST_BATCH]: String(100 * 2 ** 20),
};

/** @param most bytes of the largest batch that it takes */
export async function createTopic(
  cluster: Cluster,
  name: string,
  numPartitions: number,
  retry: RetryOptions,
  most?: number,
): Promise<Topic> {
  const limited = most === undefined ? CONFIG : { ...CONFIG, [LARGEST_BATCH]: String(most) };
  const configs = Object.entries(limited).map(([key, value]) => ({ name: key, value }));
  const spec = { name, numPartitions, replicationFactor: -1, assignments: [], configs };
  await retryUntil(`topic ${name}`, retry, async () => {
    const { topics } = await cluster.call("controller", "CreateTopics", [spec], CHANGE_TIMEOUT, false);
    const { errorCode = -1, errorMessage } = topics[0] ?? {};
    // An answer that was lost: there was none a moment ago.
    if (protocolErrorsCodesById[errorCode] !== "TOPIC_ALREADY_EXISTS")
      checkCode(errorCode, `topic ${name}`, errorMessage);
  });
  return await retryUntil(`leaders of ${name}`, retry, async () => {
    const made = await topicOf(cluster, name);
    if (made?.partitions.length !== numPartitions) throw new TransientError(`${name} is not there yet`);
    return made;
  });
}
