/** Clusters whose partitions lie anywhere, and what to ask of where they lie. */
import fc from "fast-check";
import type { Broker, BrokerPlace, Move, Partition, Placement } from "../../components/rollout/planner/model.ts";

export const brokersOf = (count: number, racks: number): Broker[] =>
  Array.from({ length: count }, (_, id) => ({
    id,
    rack: racks === 0 ? null : `zone-${id % racks}`,
    capacity: 2 ** 40,
    other: 0,
  }));

/** A partition without records. */
export const empty = (topic: string, partition: number, replicas: readonly number[]): Partition => ({
  topic,
  partition,
  replicas,
  size: 0,
  write: 0,
  read: 0,
});

/** A cluster whose partitions lie anywhere: brokers, racks (0 for none), and replicas that a seed deals out. */
export const clusters = fc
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
    deal: fc.infiniteStream(fc.nat(1000)),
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
        return empty(`t${topic}`, partition, replicas);
      }),
    );
    return { brokers: brokersOf(count, racks), placements };
  });

/** The same, with partitions that are empty, small or large. */
export const filledClusters = fc.tuple(clusters, fc.infiniteStream(fc.nat(36))).map(([cluster, powers]) => ({
  ...cluster,
  placements: cluster.placements.map((one) => ({ ...one, size: 2 ** (powers.next().value as number) - 1 })),
}));

/** As Kafka's tools write it. */
export const name = ({ topic, partition }: Placement) => `${topic}-${partition}`;
/** Where replicas are once moves are through. */
export const after = <T extends Placement>(placements: readonly T[], moves: readonly Move[]): T[] => {
  const moved = new Map(moves.map((move) => [name(move), move]));
  return placements.map((one) => ({ ...one, replicas: (moved.get(name(one)) ?? one).replicas }));
};
/** Replicas on each broker. */
export const loads = (placements: readonly Placement[], brokers: readonly BrokerPlace[]): number[] =>
  brokers.map(({ id }) => placements.filter(({ replicas }) => replicas.includes(id)).length);
export const gap = (numbers: readonly number[]) => Math.max(...numbers) - Math.min(...numbers);
/** Replicas that moves make anew. */
export const copied = (moves: readonly Move[]) =>
  moves.reduce((sum, { replicas, from }) => sum + replicas.filter((id) => !from.includes(id)).length, 0);
/** How many racks replicas are in. */
export const racksOf = (replicas: readonly number[], brokers: readonly BrokerPlace[]) =>
  new Set(
    replicas
      .flatMap((id) => brokers.filter((broker) => broker.id === id && broker.rack !== null))
      .map(({ rack }) => rack),
  ).size;
