/**
 * What plans and forecasts are made from, asked of the brokers alone. Rates need neither Prometheus nor a second look: ListOffsets
 * tells where a partition ended an hour ago.
 */
import type { Cluster } from "../../../kafka/client/connection.ts";
import { knownOffsetsAt, LATEST } from "../../../kafka/client/offsets.ts";
import type { Broker, Partition } from "../planner/model.ts";
import { type ClusterState, partitionName } from "./state.ts";
import { capacitiesOf, readVolume, type Volume } from "./volumes.ts";

/** In place of a time: the first offset on the broker's own disk. */
const EARLIEST_LOCAL = -4;
/** Writes are averaged over this time. */
const SPAN_MS = 3_600_000;

export interface Load {
  readonly brokers: readonly Broker[];
  /** Of the brokers that report one. */
  readonly volumes: readonly Volume[];
  /** With their replicas as they will be once running reassignments are through. */
  readonly partitions: readonly Partition[];
}

/**
 * Sizes alone: all rates are 0.
 * @param declared bytes that the stack asks for on each data volume, where that is known
 */
export async function observeSizes(cluster: Cluster, state: ClusterState, declared?: number): Promise<Load> {
  const found = await Promise.all(state.brokers.map((broker) => readVolume(cluster, broker, true)));
  const volumes = found.filter((volume) => volume !== undefined);
  const sizes = new Map<string, number>();
  for (const volume of volumes)
    for (const [name, size] of volume.sizes) sizes.set(name, Math.max(size, sizes.get(name) ?? 0));
  const partitions = state.partitions.map(({ topic, partition, target, isr }) => {
    const size = sizes.get(partitionName(topic, partition)) ?? 0;
    return { topic, partition, replicas: target, isr, size, write: 0, read: 0 };
  });
  return { brokers: capacitiesOf(state.brokers, volumes, declared), volumes, partitions };
}

/**
 * Sizes and rates.
 * @param readers consumer groups by partition
 */
export async function observeLoad(
  cluster: Cluster,
  state: ClusterState,
  declared?: number,
  readers?: ReadonlyMap<string, number>,
): Promise<Load> {
  const load = await observeSizes(cluster, state, declared);
  const brokers = new Map(state.brokers.map((broker) => [broker.id, broker]));
  const led = load.partitions.map((one, at) => ({ ...one, leader: brokers.get(state.partitions[at]?.leader ?? -1) }));
  const filled = led.filter(({ size }) => size > 0);
  const starts = await knownOffsetsAt(cluster, filled, EARLIEST_LOCAL);
  const recent = await knownOffsetsAt(cluster, filled, Date.now() - SPAN_MS);
  const ends = await knownOffsetsAt(cluster, filled, LATEST);
  const partitions = led.map((one) => {
    const [start = 0, end = 0] = [starts.get(one), ends.get(one)];
    // Compacted partitions have gaps between their offsets, so their rates come out too low.
    const write = end > start ? ((end - (recent.get(one) ?? end)) * one.size) / (end - start) / (SPAN_MS / 1000) : 0;
    return { ...one, write, read: write * (readers?.get(partitionName(one.topic, one.partition)) ?? 0) };
  });
  return { ...load, partitions };
}

/** Sizes, and rates only if there is a throttle to compare them with. */
export const observeForMoves = (cluster: Cluster, state: ClusterState, throttle?: number | null): Promise<Load> =>
  throttle === null || throttle === undefined ? observeSizes(cluster, state) : observeLoad(cluster, state);
