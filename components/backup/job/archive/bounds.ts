/** Reads a topic's partitions and the range of offsets that can be read from each. */

import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import {
  EARLIEST_TIMESTAMP,
  fetchExistingTopicMetadata,
  fetchOffsetsAtTime,
  LATEST_TIMESTAMP,
  partitionsFromMetadata,
} from "../../../../kafka/client/offsets.ts";

export interface PartitionOffsetBounds {
  readonly index: number;
  /** `start` is the first offset that still exists, and `end` is the offset after the last committed record. */
  readonly start: number;
  readonly end: number;
}
export interface TopicOffsetBounds {
  readonly id: string;
  readonly partitions: readonly PartitionOffsetBounds[];
}

/**
 * Returns the topic's id and offset ranges, or undefined if the topic does not exist.
 * @throws TransientError while a partition has no leader
 */
export async function readTopicOffsetBounds(
  cluster: KafkaClusterClient,
  name: string,
): Promise<TopicOffsetBounds | undefined> {
  const metadata = await fetchExistingTopicMetadata(cluster, [name]);
  const [topic] = metadata.topics;
  if (!topic) return undefined;
  const all = partitionsFromMetadata(metadata);
  const starts = await fetchOffsetsAtTime(cluster, all, EARLIEST_TIMESTAMP, "committed");
  const ends = await fetchOffsetsAtTime(cluster, all, LATEST_TIMESTAMP, "committed");
  const partitions = all.map((topicPartition) => ({
    index: topicPartition.partition,
    start: starts.get(topicPartition) ?? 0,
    end: ends.get(topicPartition) ?? 0,
  }));
  return { id: topic.topicId, partitions };
}
