/** Generates clusters with arbitrary replica placements, and provides functions that measure a placement. */
import * as fc from "fast-check";
import type {
  BrokerCapacity,
  BrokerLocation,
  PartitionLoad,
  PartitionMove,
  PartitionPlacement,
} from "../../../kafka/admin/placement.ts";

export const brokersInRacks = (count: number, racks: number): BrokerCapacity[] =>
  Array.from({ length: count }, (_, id) => ({
    id,
    rack: racks === 0 ? null : `zone-${id % racks}`,
    capacity: 2 ** 40,
    other: 0,
  }));

/** Returns a partition without records. */
export const emptyPartition = (topic: string, partition: number, replicas: readonly number[]): PartitionLoad => ({
  topic,
  partition,
  replicas,
  size: 0,
  write: 0,
  read: 0,
});

/** Generates a cluster with brokers, racks (0 means none) and randomly placed replicas. */
export const arbitraryClusters = fc
  .record({
    count: fc.integer({ min: 1, max: 9 }),
    racks: fc.constantFrom(0, 0, 2, 3),
    topics: fc.array(
      fc.record({ partitions: fc.integer({ min: 1, max: 12 }), factor: fc.integer({ min: 1, max: 4 }) }),
      {
        minLength: 1,
        maxLength: 6,
      },
    ),
    deal: fc.iterator(fc.nat(1000), { minLength: Infinity }),
  })
  .map(({ count, racks, topics, deal }) => {
    const next = (): number => deal.next().value as number;
    const placements = topics.flatMap(({ partitions, factor }, topic) =>
      Array.from({ length: partitions }, (_, partition) => {
        const left = Array.from({ length: count }, (__, id) => id);
        const replicas = Array.from(
          { length: Math.min(factor, count) },
          () => left.splice(next() % left.length, 1)[0] ?? 0,
        );
        return emptyPartition(`t${topic}`, partition, replicas);
      }),
    );
    return { brokers: brokersInRacks(count, racks), placements };
  });

/** Like {@link arbitraryClusters}, with partitions that are empty, small or large. */
export const arbitraryFilledClusters = fc
  .tuple(arbitraryClusters, fc.iterator(fc.nat(36), { minLength: Infinity }))
  .map(([cluster, powers]) => ({
    ...cluster,
    placements: cluster.placements.map((one) => ({ ...one, size: 2 ** (powers.next().value as number) - 1 })),
  }));

/** Formats a partition as Kafka's tools do. */
export const topicPartitionLabel = ({ topic, partition }: PartitionPlacement) => `${topic}-${partition}`;
/** Returns the placement after all moves have completed. */
export const placementAfterMoves = <T extends PartitionPlacement>(
  placements: readonly T[],
  moves: readonly PartitionMove[],
): T[] => {
  const moved = new Map(moves.map((move) => [topicPartitionLabel(move), move]));
  return placements.map((one) => ({ ...one, replicas: (moved.get(topicPartitionLabel(one)) ?? one).replicas }));
};
/** Returns the number of replicas on each broker. */
export const replicasPerBroker = (
  placements: readonly PartitionPlacement[],
  brokers: readonly BrokerLocation[],
): number[] => brokers.map(({ id }) => placements.filter(({ replicas }) => replicas.includes(id)).length);
export const maxMinusMin = (numbers: readonly number[]) => Math.max(...numbers) - Math.min(...numbers);
/** Returns the number of new replicas that the moves create. */
export const copiedReplicas = (moves: readonly PartitionMove[]) =>
  moves.reduce((sum, { replicas, from }) => sum + replicas.filter((id) => !from.includes(id)).length, 0);
/** Returns the number of racks that the replicas are spread over. */
export const countRacks = (replicas: readonly number[], brokers: readonly BrokerLocation[]) =>
  new Set(
    replicas
      .flatMap((id) => brokers.filter((broker) => broker.id === id && broker.rack !== null))
      .map(({ rack }) => rack),
  ).size;
