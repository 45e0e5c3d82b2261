/**
 * Chooses the brokers that stop together. They share no partition in Kafka's live assignment, so each partition loses at
 * most one replica, however the replicas were placed.
 */
import type { PartitionState } from "../../../../kafka/admin/clusterState.ts";

export interface BatchCandidate {
  readonly id: number;
  readonly rack: string | null;
}

/** The partitions of each broker, by its id. */
export type PartitionsByBroker = ReadonlyMap<number, readonly PartitionState[]>;

export function indexPartitionsByBroker(partitions: readonly PartitionState[]): PartitionsByBroker {
  const index = new Map<number, PartitionState[]>();
  for (const partition of partitions)
    for (const id of partition.replicas) {
      const held = index.get(id);
      if (held) held.push(partition);
      else index.set(id, [partition]);
    }
  return index;
}

/** Puts the zone with the fewest candidates first, so that a zone is finished before the next one begins. */
export const orderByZone = <T extends BatchCandidate>(candidates: readonly T[]): T[] =>
  [...Map.groupBy(candidates, ({ rack }) => rack).values()].sort((a, b) => a.length - b.length).flat();

/**
 * Returns `first`, followed by the brokers of its zone that can stop together with it.
 * @param others the brokers that could each stop alone
 */
export function fillBatch<T extends BatchCandidate>(
  first: T,
  others: readonly T[],
  held: PartitionsByBroker,
  limit: number,
): T[] {
  const batch: T[] = [];
  const partners = new Set<number>();
  for (const candidate of [first, ...others.filter(({ rack }) => rack === first.rack)]) {
    if (batch.length >= limit) break;
    if (partners.has(candidate.id)) continue;
    batch.push(candidate);
    for (const { replicas } of held.get(candidate.id) ?? []) for (const id of replicas) partners.add(id);
  }
  return batch;
}
