/** Generates synthetic clusters with skewed loads. The same seed always gives the same cluster. */
import type { BrokerCapacity, PartitionLoad } from "../../../kafka/admin/placement.ts";

export const GIB = 2 ** 30;

export interface UnevenClusterShape {
  readonly brokers: number;
  /** The number of racks, or 0 for a cluster without racks. */
  readonly racks: number;
  readonly replicationFactor: number;
  readonly partitions: number;
  /** The relative volume sizes, assigned in turn to the brokers of each rack. By default all sizes are equal. */
  readonly volumes?: readonly number[];
  /** The number of brokers that have just joined and are still empty. */
  readonly joined?: number;
}

export function seededRandom(seed: number): () => number {
  let state = seed * 7_919 + 1;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

/**
 * Places partitions on consecutive brokers from a random first broker, regardless of size, as Kafka does. The partition
 * sizes have a long tail, and the fullest volume is 92% full.
 */
export function unevenCluster(
  shape: UnevenClusterShape,
  seed: number,
): { brokers: BrokerCapacity[]; partitions: PartitionLoad[] } {
  const { racks, replicationFactor, volumes = [1], joined = 0 } = shape;
  const random = seededRandom(seed);
  const old = shape.brokers - joined;
  const drawn = Array.from({ length: shape.partitions }, (_, partition) => {
    const first = Math.floor(random() * old);
    const replicas = Array.from({ length: replicationFactor }, (_one, at) => (first + at) % old);
    return {
      partition,
      replicas,
      weight: Math.min(shape.partitions / old / 2, random() ** -1.1),
      days: 1 + 6 * random(),
    };
  });
  const brokers = Array.from({ length: shape.brokers }, (_, id) => ({
    id,
    rack: racks > 0 ? `rack-${id % racks}` : null,
    capacity: 500 * GIB * (volumes[Math.floor(id / Math.max(1, racks)) % volumes.length] ?? 1),
    other: 0,
  }));
  const held = (id: number) => drawn.reduce((sum, one) => sum + (one.replicas.includes(id) ? one.weight : 0), 0);
  const scale = 0.92 / Math.max(...brokers.map(({ id, capacity }) => held(id) / capacity));
  const partitions = drawn.map(({ partition, replicas, weight, days }) => {
    const write = (weight * scale) / (days * 86_400);
    return { topic: "t", partition, replicas, size: weight * scale, write, read: write };
  });
  return { brokers, partitions };
}
