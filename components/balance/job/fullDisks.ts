/** Disks that are still nearly full after a balance. Even brokers can all be full, and a balance cannot move foreign files. */
import { humanBytes } from "../../../kafka/values/units.ts";
import { type Broker, type Move } from "../../rollout/planner/model.ts";
import { partitionName } from "../../rollout/reassign/state.ts";
import { replicaBytes, type Volume } from "../../rollout/reassign/volumes.ts";

/** A disk is reported if less than this share of it is free, or less than the share that copies must leave free. */
const LITTLE_FREE = 0.2;

export interface FullDisk {
  readonly broker: number;
  readonly capacity: number;
  /** The bytes that are free once the moves are done. */
  readonly free: number;
  /** The bytes that belong to no replica. */
  readonly other: number;
}

/** @param keepFree the share of a volume that no copy may take */
export function fullDisks(
  brokers: readonly Broker[],
  volumes: readonly Volume[],
  moves: readonly Move[],
  keepFree: number,
): FullDisk[] {
  return brokers.flatMap(({ id, capacity, other }) => {
    const volume = volumes.find((one) => one.id === id);
    if (!volume) return [];
    let gained = 0;
    for (const { topic, partition, from, replicas, bytes } of moves) {
      if (from.includes(id) && !replicas.includes(id)) gained -= volume.sizes.get(partitionName(topic, partition)) ?? 0;
      if (replicas.includes(id) && !from.includes(id))
        gained += bytes / replicas.filter((one) => !from.includes(one)).length;
    }
    // On a shared disk, both the declared size and the disk itself can run out.
    const free = Math.max(0, Math.min(volume.free, capacity - other - replicaBytes(volume)) - gained);
    const size = Math.min(capacity, volume.free + other + replicaBytes(volume));
    const isFull = free < Math.max(LITTLE_FREE, keepFree) * size;
    return isFull ? [{ broker: id, capacity, free, other }] : [];
  });
}

export function fullDiskLine({ broker, capacity, free, other }: FullDisk): string {
  const foreign = other > 0.1 * capacity ? `, and ${humanBytes(other)} belong to no replica` : "";
  return (
    `The disk of broker ${broker} stays nearly full: ${humanBytes(Math.round(free))} of ${humanBytes(capacity)} are free${foreign}. ` +
    `${foreign === "" ? "Raise" : "Remove those files, raise"} kafka.storage.data, add brokers, or shorten retention.`
  );
}
