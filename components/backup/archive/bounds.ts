/** Partitions of a topic, and which of their offsets can be read. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { EARLIEST, existingTopics, LATEST, offsetsAt, partitionsIn } from "../../../kafka/client/offsets.ts";

export interface Partition {
  readonly index: number;
  /** The first offset that is still there, and the one after the last that is committed. */
  readonly start: number;
  readonly end: number;
}
export interface Topic {
  readonly id: string;
  readonly partitions: readonly Partition[];
}

/**
 * Undefined where there is no such topic.
 * @throws TransientError while a partition has no leader
 */
export async function topicOf(cluster: Cluster, name: string): Promise<Topic | undefined> {
  const metadata = await existingTopics(cluster, [name]);
  const [topic] = metadata.topics;
  if (!topic) return undefined;
  const all = partitionsIn(metadata);
  const starts = await offsetsAt(cluster, all, EARLIEST, "committed");
  const ends = await offsetsAt(cluster, all, LATEST, "committed");
  const partitions = all.map((one) => ({ index: one.partition, start: starts.get(one) ?? 0, end: ends.get(one) ?? 0 }));
  return { id: topic.topicId, partitions };
}
