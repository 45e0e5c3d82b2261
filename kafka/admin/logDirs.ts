/** Reads the size and usage of the brokers' data volumes from the brokers themselves (KIP-827). */

import type { KafkaClusterClient } from "../client/connection.ts";
import { DISK_GUARD_RELEASE_FACTOR, minDiskGuardThreshold, reservedDiskPercent } from "../diskHeadroom.ts";
import { sum } from "../values/lists.ts";
import { formatBytes } from "../values/units.ts";
import { formatTopicPartition, type LiveBroker } from "./clusterState.ts";
import { type BrokerCapacity, type BrokerLocation, incomingBytesByBroker, type PartitionMove } from "./placement.ts";

export interface BrokerVolume {
  readonly id: number;
  /** The size of the file system in bytes. The file system may also hold other data. */
  readonly total: number;
  readonly free: number;
  /** The size of each of the broker's replicas in bytes, by partition name. It is empty if sizes were not requested. */
  readonly sizes: ReadonlyMap<string, number>;
}

/**
 * Reads a broker's data volume.
 * @param withSizes whether to list the replica sizes. Without them, the response stays small for any number of
 * partitions.
 * @returns undefined if the log directory is offline or Kafka is older than 3.3
 */
export async function readBrokerVolume(
  cluster: KafkaClusterClient,
  { id, host, port }: Omit<LiveBroker, "rack">,
  withSizes: boolean,
): Promise<BrokerVolume | undefined> {
  const { results } = await cluster.call({ host, port }, "DescribeLogDirs", withSizes ? null : []);
  // Brokers of this platform have one log directory.
  const directory = results.find(({ errorCode, totalBytes }) => errorCode === 0 && totalBytes > 0n);
  if (!directory) return undefined;
  const sizes = directory.topics.flatMap(({ name, partitions }) =>
    partitions.map((entry) => [formatTopicPartition(name, entry.partitionIndex), Number(entry.partitionSize)] as const),
  );
  return { id, total: Number(directory.totalBytes), free: Number(directory.usableBytes), sizes: new Map(sizes) };
}

export const totalReplicaBytes = ({ sizes }: BrokerVolume): number => sum([...sizes.values()]);

const otherDataBytes = (volume: BrokerVolume): number =>
  Math.max(0, volume.total - volume.free - totalReplicaBytes(volume));

/**
 * Whether a volume is a directory on a disk that also holds other data. Even a dedicated volume has a few percent of
 * other data, such as ext4's reserved blocks, indexes and the reserved space.
 */
const holdsOtherData = (volume: BrokerVolume): boolean => otherDataBytes(volume) > 0.15 * volume.total;

/** Brokers on the same disk report its free space at slightly different times. */
const SAME_DISK_TOLERANCE_BYTES = 64 * 2 ** 20;

const isSameDisk = (one: BrokerVolume, other: BrokerVolume): boolean =>
  one.total === other.total && Math.abs(one.free - other.free) <= SAME_DISK_TOLERANCE_BYTES;

/** The size that the stack requests for the data volumes in bytes, either for all brokers or by broker id. */
export type DeclaredVolumeBytes = number | ReadonlyMap<number, number>;

/**
 * Returns the capacity of each broker. A directory on a larger shared disk, such as a hostPath volume, counts as a
 * volume of the declared size, and so does a volume that a broker does not report. If that size is needed but unknown,
 * all volumes count as equal.
 */
export function computeBrokerCapacities(
  brokers: readonly BrokerLocation[],
  volumes: readonly BrokerVolume[],
  declared?: DeclaredVolumeBytes,
): BrokerCapacity[] {
  // A broker that is being removed has no declared size any more.
  const declaredBytes = (id: number) =>
    typeof declared === "object" ? (declared.get(id) ?? Math.max(1, ...declared.values())) : declared;
  const measured = new Map(
    volumes.map((volume) => {
      const isShared = volume.total > 1.25 * (declaredBytes(volume.id) ?? 0) && holdsOtherData(volume);
      return [volume.id, isShared ? undefined : { capacity: volume.total, other: otherDataBytes(volume) }];
    }),
  );
  const largest = Math.max(1, ...volumes.map(({ total }) => total));
  const assumed = (id: number) => ({ capacity: declaredBytes(id) ?? largest, other: 0 });
  if (declared === undefined && brokers.some(({ id }) => !measured.get(id))) measured.clear();
  const sizes = brokers.map(({ id }) => declaredBytes(id) ?? 0);
  const relativeSize = (id: number) =>
    new Set(sizes).size > 1 && { relativeSize: ((declaredBytes(id) ?? 0) * sizes.length) / sum(sizes) };
  return brokers
    .map(({ id, rack }) => ({ id, rack, ...(measured.get(id) ?? assumed(id)), ...relativeSize(id) }))
    .sort((a, b) => a.id - b.id);
}

/**
 * Returns the bytes that must stay free for a broker whose disk also holds other data. Like the disk guard's threshold,
 * the fraction applies only to the space that the broker uses or could use. The result never exceeds the reserve of a
 * dedicated volume of the same size.
 */
function sharedDiskReserve(volume: BrokerVolume, keepFree: number): number {
  const share = keepFree * (totalReplicaBytes(volume) + volume.free);
  const minimum = DISK_GUARD_RELEASE_FACTOR * minDiskGuardThreshold(volume.total);
  return Math.min(keepFree * volume.total, Math.max(share, minimum));
}

export interface DiskSpaceShortage {
  readonly id: number;
  readonly message: string;
}

/**
 * Checks that the volumes have room for the moves. Brokers that share a disk are checked together.
 * @param keepFree the fraction of a volume that must stay free for new records, and to keep the disk guard from
 * throttling producers
 * @returns each broker that would be too full if all moves started at once
 */
export function findBrokersWithoutRoom(
  volumes: readonly BrokerVolume[],
  moves: readonly PartitionMove[],
  keepFree: number = reservedDiskPercent(null) / 100,
): DiskSpaceShortage[] {
  const incomingBytes = incomingBytesByBroker(moves);
  const reason = keepFree > reservedDiskPercent(null) / 100 ? " because of kafka.diskGuard.free" : "";
  const reserve = `${Number((100 * keepFree).toFixed(1))} % must stay free${reason}`;
  return volumes.flatMap((volume) => {
    const { id, total, free } = volume;
    const addedBytes = incomingBytes.get(id) ?? 0;
    if (addedBytes === 0) return [];
    if (holdsOtherData(volume)) {
      const onSameDisk = volumes.filter((other) => isSameDisk(volume, other));
      const copiedBytes = sum(onSameDisk.map((other) => incomingBytes.get(other.id) ?? 0));
      // The guard throttles all producers if any broker is short of space, even one that receives no copies.
      const reservedBytes = Math.max(...onSameDisk.map((other) => sharedDiskReserve(other, keepFree)));
      const found = `the shared disk of broker ${id} would receive ${formatBytes(copiedBytes)}, but has ${formatBytes(free)} free`;
      return copiedBytes > free - reservedBytes
        ? [{ id, message: `${found} (${formatBytes(reservedBytes)} must stay free${reason})` }]
        : [];
    }
    const usedBytes = total - free + addedBytes;
    return usedBytes > (1 - keepFree) * total
      ? [{ id, message: `broker ${id} would hold ${formatBytes(usedBytes)} of ${formatBytes(total)} (${reserve})` }]
      : [];
  });
}

/** Like {@link findBrokersWithoutRoom}, but returns only the messages. */
export const findDiskSpaceShortages = (
  volumes: readonly BrokerVolume[],
  moves: readonly PartitionMove[],
  keepFree?: number,
): string[] => findBrokersWithoutRoom(volumes, moves, keepFree).map(({ message }) => message);
