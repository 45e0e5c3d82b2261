/**
 * Reads the sizes and rates that plans and forecasts need, using only the brokers. Rates need neither Prometheus nor a
 * second sample, because ListOffsets returns the offset that a partition had reached an hour ago.
 */

import type { KafkaClusterClient } from "../client/connection.ts";
import { fetchAvailableOffsetsAtTime, LATEST_TIMESTAMP } from "../client/offsets.ts";
import { type ClusterState, formatTopicPartition } from "./clusterState.ts";
import { type BrokerVolume, computeBrokerCapacities, type DeclaredVolumeBytes, readBrokerVolume } from "./logDirs.ts";
import type { BrokerCapacity, PartitionLoad } from "./placement.ts";

/** The special ListOffsets timestamp that returns the first offset on the broker's local disk. */
const EARLIEST_LOCAL = -4;
/** Writes are averaged over this time. */
const RATE_WINDOW_MS = 3_600_000;

export interface ClusterLoad {
  readonly brokers: readonly BrokerCapacity[];
  /** The volumes of the brokers that report a volume. */
  readonly volumes: readonly BrokerVolume[];
  /** The partitions, with the replicas that they will have once running reassignments finish. */
  readonly partitions: readonly PartitionLoad[];
}

/**
 * Reads only the sizes, and leaves all rates at 0.
 * @param declared the size that the stack requests for each data volume in bytes, if known
 */
export async function readClusterSizes(
  cluster: KafkaClusterClient,
  state: ClusterState,
  declared?: DeclaredVolumeBytes,
): Promise<ClusterLoad> {
  const found = await Promise.all(state.brokers.map((broker) => readBrokerVolume(cluster, broker, true)));
  const volumes = found.filter((volume) => volume !== undefined);
  const sizes = new Map<string, number>();
  for (const volume of volumes)
    for (const [name, size] of volume.sizes) sizes.set(name, Math.max(size, sizes.get(name) ?? 0));
  const partitions = state.partitions.map(({ topic, partition, target, isr }) => {
    const size = sizes.get(formatTopicPartition(topic, partition)) ?? 0;
    return { topic, partition, replicas: target, isr, size, write: 0, read: 0 };
  });
  return { brokers: computeBrokerCapacities(state.brokers, volumes, declared), volumes, partitions };
}

/**
 * Reads the sizes and the rates.
 * @param readers the number of consumer groups for each partition
 */
export async function readClusterLoad(
  cluster: KafkaClusterClient,
  state: ClusterState,
  declared?: DeclaredVolumeBytes,
  readers?: ReadonlyMap<string, number>,
): Promise<ClusterLoad> {
  const load = await readClusterSizes(cluster, state, declared);
  const brokers = new Map(state.brokers.map((broker) => [broker.id, broker]));
  const withLeaders = load.partitions.map((entry, at) => ({
    ...entry,
    leader: brokers.get(state.partitions[at]?.leader ?? -1),
  }));
  const nonEmpty = withLeaders.filter(({ size }) => size > 0);
  const starts = await fetchAvailableOffsetsAtTime(cluster, nonEmpty, EARLIEST_LOCAL);
  const recent = await fetchAvailableOffsetsAtTime(cluster, nonEmpty, Date.now() - RATE_WINDOW_MS);
  const ends = await fetchAvailableOffsetsAtTime(cluster, nonEmpty, LATEST_TIMESTAMP);
  const partitions = withLeaders.map((entry) => {
    const [start = 0, end = 0] = [starts.get(entry), ends.get(entry)];
    // Compacted partitions have gaps between their offsets, so their rates come out too low.
    const write =
      end > start ? ((end - (recent.get(entry) ?? end)) * entry.size) / (end - start) / (RATE_WINDOW_MS / 1000) : 0;
    return { ...entry, write, read: write * (readers?.get(formatTopicPartition(entry.topic, entry.partition)) ?? 0) };
  });
  return { ...load, partitions };
}

/** Reads the sizes, and also the rates if there is a throttle to compare them with. */
export const readLoadForMoves = (
  cluster: KafkaClusterClient,
  state: ClusterState,
  throttle?: number | null,
  declared?: DeclaredVolumeBytes,
): Promise<ClusterLoad> =>
  throttle === null || throttle === undefined
    ? readClusterSizes(cluster, state, declared)
    : readClusterLoad(cluster, state, declared);
