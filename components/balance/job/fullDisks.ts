/**
 * Finds disks that are still nearly full after a rebalance. Evenly loaded brokers can all be full, and a rebalance
 * cannot move files that do not belong to Kafka.
 */

import { formatTopicPartition } from "../../../kafka/admin/clusterState.ts";
import { type BrokerVolume, totalReplicaBytes } from "../../../kafka/admin/logDirs.ts";
import type { BrokerCapacity, PartitionMove } from "../../../kafka/admin/placement.ts";
import { formatBytes } from "../../../kafka/values/units.ts";

/** A disk is reported if less than this share of it is free, or less than the share that copies must leave free. */
const MIN_FREE_RATIO = 0.2;

export interface NearlyFullDisk {
  readonly broker: number;
  readonly capacity: number;
  /** The bytes that are free once the moves are done. */
  readonly free: number;
  /** The bytes that belong to no replica. */
  readonly other: number;
}

/** @param keepFree the fraction of each volume that copies must leave free */
export function findNearlyFullDisks(
  brokers: readonly BrokerCapacity[],
  volumes: readonly BrokerVolume[],
  moves: readonly PartitionMove[],
  keepFree: number,
): NearlyFullDisk[] {
  return brokers.flatMap(({ id, capacity, other }) => {
    const volume = volumes.find((candidate) => candidate.id === id);
    if (!volume) return [];
    let gained = 0;
    for (const { topic, partition, from, replicas, bytes } of moves) {
      if (from.includes(id) && !replicas.includes(id))
        gained -= volume.sizes.get(formatTopicPartition(topic, partition)) ?? 0;
      if (replicas.includes(id) && !from.includes(id))
        gained += bytes / replicas.filter((replica) => !from.includes(replica)).length;
    }
    // On a shared disk, both the declared size and the disk itself can run out.
    const free = Math.max(0, Math.min(volume.free, capacity - other - totalReplicaBytes(volume)) - gained);
    const size = Math.min(capacity, volume.free + other + totalReplicaBytes(volume));
    const isFull = free < Math.max(MIN_FREE_RATIO, keepFree) * size;
    return isFull ? [{ broker: id, capacity, free, other }] : [];
  });
}

/** @param setting the setting that determines the size of the broker's volume */
export function describeNearlyFullDisk({ broker, capacity, free, other }: NearlyFullDisk, setting: string): string {
  const foreign = other > 0.1 * capacity ? `, and ${formatBytes(other)} belong to no replica` : "";
  return (
    `The disk of broker ${broker} stays nearly full: ${formatBytes(Math.round(free))} of ${formatBytes(capacity)} are free${foreign}. ` +
    `${foreign === "" ? "Raise" : "Remove those files, raise"} ${setting}, add brokers, or shorten retention.`
  );
}
