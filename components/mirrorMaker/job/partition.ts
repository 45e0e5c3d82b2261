/** Reads partitions on either cluster the way a `read_committed` consumer sees them. */

import { batchesWithCommitStatus } from "../../../kafka/client/committed.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import {
  EARLIEST_TIMESTAMP,
  fetchExistingTopicMetadata,
  fetchOffsetsAtTime,
  LATEST_TIMESTAMP,
  type PartitionWithLeader,
  partitionsFromMetadata,
  requirePartitionLeader,
} from "../../../kafka/client/offsets.ts";
import { parseBatchRecords, usesLogAppendTime } from "../../../kafka/client/recordBatch.ts";
import {
  assertNoKafkaError,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../kafka/client/retry.ts";

export interface FetchedRecord {
  readonly offset: number;
  /** The record's timestamp, in milliseconds since the epoch. */
  readonly time: number;
  /** Whether the timestamp is the broker's append time, which differs between a record and its mirrored copy. */
  readonly isTimeOfBroker: boolean;
  /** The key, value and headers, each prefixed with its length. */
  readonly content: Buffer;
}

/** A partition's offset range at the time it was opened, with methods to read its records. */
export interface PartitionLog {
  /** The topic and partition, such as `orders/0`. */
  readonly what: string;
  readonly index: number;
  /** The topic's id, which changes if the topic is created again. Some clusters with ZooKeeper have none. */
  readonly topicId?: string | undefined;
  /** `start` is the first retained offset, and `end` is the offset after the last committed record. */
  readonly start: number;
  readonly end: number;
  /** Whether an open transaction extends beyond `end`. */
  readonly isOpen: boolean;
  /** Returns the first offset whose timestamp is at or after `time`, or undefined if there is none. */
  since(time: number): Promise<number | undefined>;
  /** Yields the committed records from `from` up to `to`, or up to the end of the log. */
  records(from: number, to?: number): AsyncGenerator<FetchedRecord>;
}

const OFFSET_OUT_OF_RANGE = 1;
const NO_TOPIC_ID = "00000000-0000-0000-0000-000000000000";
/** Fetches start small and then grow, because most callers need only one or two records. */
const [INITIAL_FETCH_BYTES, MAX_FETCH_BYTES] = [64 * 1024, 4 * 2 ** 20];

interface TrackedPartition extends PartitionWithLeader {
  /** The current leader. It is updated when leadership moves to another broker. */
  leader: PartitionWithLeader["leader"];
}

const partitionLabel = ({ topic, partition }: TrackedPartition): string => `${topic}/${partition}`;

/** Returns the topic of a partition such as `orders/0`. */
export const topicOfPartition = (what: string): string => what.slice(0, what.lastIndexOf("/"));

/** Opens the partitions of the topics with a few requests per broker. Topics that do not exist are left out. */
export function openPartitionLogs(
  cluster: KafkaClusterClient,
  names: readonly string[],
  retry: RetryOptions,
): Promise<Map<string, PartitionLog[]>> {
  return retryUntilDeadline("offsets of topics", retry, async () => {
    const logs = new Map<string, PartitionLog[]>();
    if (names.length === 0) return logs;
    const metadata = await fetchExistingTopicMetadata(cluster, names);
    const places = partitionsFromMetadata(metadata);
    const ids = new Map(
      metadata.topics.flatMap(({ name, topicId }) => (topicId === NO_TOPIC_ID ? [] : [[name, topicId]])),
    );
    const [starts, ends, all] = await Promise.all([
      fetchOffsetsAtTime(cluster, places, EARLIEST_TIMESTAMP, "uncommitted"),
      fetchOffsetsAtTime(cluster, places, LATEST_TIMESTAMP, "committed"),
      fetchOffsetsAtTime(cluster, places, LATEST_TIMESTAMP, "uncommitted"),
    ]);
    for (const place of places) {
      const [start = 0, end = 0] = [starts.get(place), ends.get(place)];
      const topicLogs = logs.get(place.topic) ?? [];
      logs.set(place.topic, topicLogs);
      topicLogs.push({
        what: partitionLabel(place),
        index: place.partition,
        topicId: ids.get(place.topic),
        start,
        end,
        isOpen: (all.get(place) ?? 0) > end,
        since: (time) =>
          retryOnLeader(cluster, place, retry, async () => {
            const found = (await fetchOffsetsAtTime(cluster, [place], time, "committed")).get(place) ?? -1;
            return found < 0 ? undefined : found;
          }),
        records: (from, to = end) => fetchRecords(cluster, place, Math.max(from, start), Math.min(to, end), retry),
      });
    }
    return logs;
  });
}

/** Sends a request to the leader of a partition. After a failure, it looks up the leader again before it retries. */
function retryOnLeader<T>(
  cluster: KafkaClusterClient,
  place: TrackedPartition,
  retry: RetryOptions,
  request: () => Promise<T>,
): Promise<T> {
  return retryUntilDeadline(`the leader of ${partitionLabel(place)}`, retry, async () => {
    try {
      return await request();
    } catch (error) {
      const now = partitionsFromMetadata(await fetchExistingTopicMetadata(cluster, [place.topic]))[place.partition];
      place.leader = now?.leader ?? place.leader;
      throw error;
    }
  });
}

async function* fetchRecords(
  cluster: KafkaClusterClient,
  place: TrackedPartition,
  from: number,
  to: number,
  retry: RetryOptions,
): AsyncGenerator<FetchedRecord> {
  const { topic, partition } = place;
  let [next, size] = [from, INITIAL_FETCH_BYTES];
  while (next < to) {
    const request = { topic, partition, offset: next, size };
    const response = await retryOnLeader(cluster, place, retry, async () => {
      const found = await cluster.call(requirePartitionLeader(place), "FetchNamedLog", request);
      if (found.errorCode === OFFSET_OUT_OF_RANGE) return found;
      assertNoKafkaError(found.errorCode, `records of ${partitionLabel(place)}`);
      const { bytes, stable = to } = found;
      if (bytes.length === 0 && stable < to)
        throw new TransientError(
          `${partitionLabel(place)} ended at offset ${to}, but its last stable offset is still ${stable}`,
        );
      return found;
    });
    for (const { batch, counts } of batchesWithCommitStatus(response)) {
      if (batch.next <= next) continue;
      if (counts)
        for (const { offset: recordOffset, time, content } of parseBatchRecords(batch))
          if (recordOffset >= next && recordOffset < to)
            yield { offset: recordOffset, time, content, isTimeOfBroker: usesLogAppendTime(batch) };
      next = batch.next;
    }
    // The remaining records were deleted in the meantime or removed by compaction.
    if (next === request.offset) return;
    size = Math.min(MAX_FETCH_BYTES, size * 4);
  }
}
