/** Requests to the leader of a partition, wherever it is. */

import type { Cluster, Target } from "../../../kafka/client/connection.ts";
import type { LogAnswer } from "../../../kafka/client/fetch.ts";
import { existingTopics, partitionsIn } from "../../../kafka/client/offsets.ts";
import { checkCode, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";

/** Codes of Kafka's protocol. */
const [OFFSET_OUT_OF_RANGE, OUT_OF_ORDER_SEQUENCE_NUMBER] = [1, 45];

export interface Log {
  /** Batches from an offset on; none where nothing more is committed yet, or where that offset is gone. */
  read(topicId: string, offset: number, size: number): Promise<LogAnswer>;
  /**
   * Appends a batch whose first record gets this offset. One that the broker has already, as its answer was lost, is not appended again.
   * @throws Error where the partition does not end where the batch begins
   */
  append(topicId: string, offset: number, batch: Buffer): Promise<void>;
}

/** @param retry how long a request is tried again, asked for each one */
export function openLog(cluster: Cluster, topic: string, partition: number, retry: () => RetryOptions): Log {
  const what = `${topic}/${partition}`;
  let leader: Target | undefined;
  const find = async (): Promise<Target> => {
    const found = partitionsIn(await existingTopics(cluster, [topic]))[partition]?.leader;
    if (!found) throw new TransientError(`${what} has no leader`);
    return found;
  };
  const ask = <T extends { readonly errorCode: number; readonly errorMessage?: string | null }>(
    goal: string,
    request: (leader: Target) => Promise<T>,
  ): Promise<T> =>
    retryUntil(goal, retry(), async () => {
      try {
        const answer = await request((leader ??= await find()));
        checkCode(answer.errorCode, goal, answer.errorMessage);
        return answer;
      } catch (error) {
        leader = undefined;
        throw error;
      }
    });
  return {
    read: (topicId, offset, size) =>
      ask(`${what} at ${offset}`, async (one) => {
        const answer = await cluster.call(one, "FetchLog", { topicId, partition, offset, size });
        return answer.errorCode === OFFSET_OUT_OF_RANGE ? { ...answer, errorCode: 0, bytes: Buffer.alloc(0) } : answer;
      }),
    append: async (topicId, offset, batch) => {
      let isSent = false;
      await ask(`records to ${what}`, async (one) => {
        // A broker forgets within minutes who has written records of long ago: then only the log tells that a lost answer was a good one.
        if (isSent) {
          const there = await cluster.call(one, "FetchLog", { topicId, partition, offset, size: 1 });
          if (there.bytes.length > 0 || there.errorCode === OFFSET_OUT_OF_RANGE)
            return { errorCode: 0, errorMessage: null };
          checkCode(there.errorCode, what);
        }
        isSent = true;
        const answer = await cluster.call(one, "AppendBatch", { topic, partition, batch });
        if (answer.errorCode !== OUT_OF_ORDER_SEQUENCE_NUMBER) return answer;
        throw new Error(`another restore writes to ${what}; wait for its end, and run this one again`);
      });
    },
  };
}
