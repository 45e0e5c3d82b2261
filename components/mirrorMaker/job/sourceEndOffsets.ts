/**
 * Records the source's latest end offsets on the standby cluster, so that they survive the loss of the source. They are
 * stored as committed offsets of a group without consumers, which Kafka's own tools can display.
 */

import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { ConsumerGroupOffsets } from "../../../kafka/client/groupOffsets.ts";
import { commitConsumerGroupOffsets, readConsumerGroups } from "../../../kafka/client/groupOffsets.ts";
import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import type { PartitionLogsByTopic } from "./catchUp.ts";

export const endOffsetsGroupName = (from: string): string => `kafka-platform-dr.${from}`;

export interface EndOffsetsSnapshot {
  /** The time of the snapshot in milliseconds since the epoch, or undefined if no snapshot exists. */
  readonly time: number | undefined;
  /** The end offset of each partition, keyed like `orders/0`. */
  readonly ends: ReadonlyMap<string, number>;
}

/**
 * Encodes the source's end offsets as the offsets of a group.
 * @param targetLogs the partitions of the cluster that stores the group
 */
export function encodeEndOffsetsAsGroup(
  from: string,
  sources: PartitionLogsByTopic,
  targetLogs: PartitionLogsByTopic,
  time: number,
): ConsumerGroupOffsets {
  const offsets = [...sources].map(([topic, logs]) => {
    const known = logs.filter(({ index }) => targetLogs.get(topic)?.[index] !== undefined);
    return [
      topic,
      Object.fromEntries(known.map(({ index, end }) => [index, { offset: end, note: String(time) }])),
    ] as const;
  });
  return {
    name: endOffsetsGroupName(from),
    offsets: Object.fromEntries(offsets.filter(([topic]) => targetLogs.has(topic))),
  };
}

export async function saveEndOffsetsSnapshot(
  cluster: KafkaClusterClient,
  group: ConsumerGroupOffsets,
  retry: RetryOptions,
): Promise<void> {
  if (Object.keys(group.offsets).length === 0) return;
  await retryUntilDeadline("the source's end offsets to be saved", retry, () =>
    commitConsumerGroupOffsets(cluster, group),
  );
}

export function parseEndOffsetsSnapshot(groups: readonly ConsumerGroupOffsets[], from: string): EndOffsetsSnapshot {
  const { offsets = {} } = groups.find(({ name }) => name === endOffsetsGroupName(from)) ?? {};
  const all = Object.entries(offsets).flatMap(([topic, partitions]) =>
    Object.entries(partitions).map(([index, { offset, note }]) => ({
      what: `${topic}/${index}`,
      offset,
      time: Number(note),
    })),
  );
  const times = all.map(({ time }) => time).filter((time) => time > 0);
  return {
    time: times.length > 0 ? Math.max(...times) : undefined,
    ends: new Map(all.map(({ what, offset }) => [what, offset])),
  };
}

export const readEndOffsetsSnapshot = async (
  cluster: KafkaClusterClient,
  from: string,
  retry: RetryOptions,
): Promise<EndOffsetsSnapshot> =>
  parseEndOffsetsSnapshot(
    (await retryUntilDeadline("committed offsets", retry, () => readConsumerGroups(cluster))).entries,
    from,
  );
