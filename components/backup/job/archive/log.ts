/** Sends fetch and produce requests to a partition's current leader. */

import type { BrokerTarget, KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import type { FetchLogResponse } from "../../../../kafka/client/fetch.ts";
import { fetchExistingTopicMetadata, partitionsFromMetadata } from "../../../../kafka/client/offsets.ts";
import {
  assertNoKafkaError,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../../kafka/client/retry.ts";

/** Error codes of the Kafka protocol. */
const [OFFSET_OUT_OF_RANGE, OUT_OF_ORDER_SEQUENCE_NUMBER] = [1, 45];

export interface PartitionLogClient {
  /**
   * Reads batches from an offset on. The result is empty if nothing more is committed yet or if the offset has been
   * deleted.
   */
  read(topicId: string, offset: number, size: number): Promise<FetchLogResponse>;
  /**
   * Appends a batch whose first record must get this offset. If the broker already has the batch because a response was
   * lost, the batch is not appended again.
   * @throws Error if the partition does not end where the batch begins
   */
  append(topicId: string, offset: number, batch: Buffer): Promise<void>;
}

/** @param retry called for each request, to get how long the request may be retried */
export function createPartitionLogClient(
  cluster: KafkaClusterClient,
  topic: string,
  partition: number,
  retry: () => RetryOptions,
): PartitionLogClient {
  const what = `${topic}/${partition}`;
  let leader: BrokerTarget | undefined;
  const findLeader = async (): Promise<BrokerTarget> => {
    const found = partitionsFromMetadata(await fetchExistingTopicMetadata(cluster, [topic]))[partition]?.leader;
    if (!found) throw new TransientError(`${what} has no leader`);
    return found;
  };
  const sendToLeader = <T extends { readonly errorCode: number; readonly errorMessage?: string | null }>(
    goal: string,
    request: (leader: BrokerTarget) => Promise<T>,
  ): Promise<T> =>
    retryUntilDeadline(goal, retry(), async () => {
      try {
        const answer = await request((leader ??= await findLeader()));
        assertNoKafkaError(answer.errorCode, goal, answer.errorMessage);
        return answer;
      } catch (error) {
        leader = undefined;
        throw error;
      }
    });
  return {
    read: (topicId, offset, size) =>
      sendToLeader(`${what} at ${offset}`, async (broker) => {
        const answer = await cluster.call(broker, "FetchLog", { topicId, partition, offset, size });
        return answer.errorCode === OFFSET_OUT_OF_RANGE ? { ...answer, errorCode: 0, bytes: Buffer.alloc(0) } : answer;
      }),
    append: async (topicId, offset, batch) => {
      let isSent = false;
      await sendToLeader(`records to ${what}`, async (broker) => {
        // A broker forgets the producer of old records within minutes, so only the log can show whether an attempt with
        // a lost response succeeded.
        if (isSent) {
          const fetched = await cluster.call(broker, "FetchLog", { topicId, partition, offset, size: 1 });
          if (fetched.bytes.length > 0 || fetched.errorCode === OFFSET_OUT_OF_RANGE)
            return { errorCode: 0, errorMessage: null };
          assertNoKafkaError(fetched.errorCode, what);
        }
        isSent = true;
        const answer = await cluster.call(broker, "AppendBatch", { topic, partition, batch });
        if (answer.errorCode !== OUT_OF_ORDER_SEQUENCE_NUMBER) return answer;
        throw new Error(
          `another restore is writing to ${what}. Wait until it has finished, then run the same command again`,
        );
      });
    },
  };
}
