/**
 * The planner's working copy of which broker holds which replica. Totals are updated incrementally, so planning 100,000
 * replicas takes only seconds.
 */
import type { BrokerCapacity, PartitionLoad, PartitionMove } from "../../../../kafka/admin/placement.ts";

/** A broker's load for one resource, and the range that the load should be in. */
export interface BrokerResourceUsage {
  load: number;
  low: number;
  high: number;
}

export interface PlannedBroker {
  readonly broker: BrokerCapacity;
  /** The broker's position in `ReplicaAssignment.nodes`, or -1 if it is down, cordoned or being removed. */
  readonly index: number;
  /** A broker without a rack counts as a separate rack. */
  readonly rack: string;
  readonly size: BrokerResourceUsage;
  readonly write: BrokerResourceUsage;
  /** The partitions that have a replica on this broker. */
  readonly held: Set<PlannedPartition>;
  maxReplicas: number;
}

export interface PlannedPartition {
  readonly partition: PartitionLoad;
  /**
   * The load that one replica adds to its broker. It is a whole number of bytes, so that sums are exact, or 1 when
   * planning by replica count.
   */
  readonly size: number;
  readonly write: number;
  /**
   * The number of this topic's replicas on each broker, indexed by `PlannedBroker.index`. All partitions of a topic
   * share the array.
   */
  readonly ofTopic: Int32Array;
  readonly original: readonly PlannedBroker[];
  /** The planned replicas. The first replica is the preferred leader. */
  readonly replicas: PlannedBroker[];
}

/** Gains below this are rounding errors. */
export const MIN_BALANCE_IMPROVEMENT = 1e-9;
export const BALANCED_RESOURCES = ["size", "write"] as const;
export type BalancedResource = (typeof BALANCED_RESOURCES)[number];

export class ReplicaAssignment {
  /** The brokers that replicas can move from and to. */
  readonly nodes: readonly PlannedBroker[];
  readonly items: readonly PlannedPartition[];
  /** The changed partitions, in the order in which they first changed. */
  readonly changed = new Set<PlannedPartition>();

  /** @param byCount whether to treat all replicas and all volumes as equal in size */
  constructor(brokers: readonly BrokerCapacity[], partitions: readonly PartitionLoad[], byCount = false) {
    const usable = brokers.filter(({ isCordoned }) => !isCordoned);
    this.nodes = usable.map((broker, index) =>
      toPlannedBroker(byCount ? { ...broker, ...UNIT_VOLUME } : broker, index),
    );
    // The replicas of a cordoned broker still count for the racks of their partitions.
    const cordoned = brokers.filter(({ isCordoned }) => isCordoned).map((broker) => toPlannedBroker(broker, -1));
    const byId = new Map([...this.nodes, ...cordoned].map((node) => [node.broker.id, node]));
    const topics = new Map<string, Int32Array>();
    this.items = partitions.map((partition) => {
      const original = partition.replicas.map((id) =>
        getOrCreate(byId, id, () => toPlannedBroker({ id, rack: null, ...UNIT_VOLUME }, -1)),
      );
      const ofTopic = getOrCreate(topics, partition.topic, () => new Int32Array(brokers.length));
      const size = byCount ? 1 : Math.round(partition.size);
      const item = { partition, size, write: partition.write, ofTopic, original, replicas: [...original] };
      for (const node of original) updateTotals(node, item, 1);
      return item;
    });
  }

  /** Moves one replica. Omit `from` to add a replica, or omit `to` to remove a replica. */
  move(item: PlannedPartition, from: PlannedBroker | undefined, to: PlannedBroker | undefined): void {
    item.replicas.splice(from ? item.replicas.indexOf(from) : item.replicas.length, 1, ...(to ? [to] : []));
    if (from) updateTotals(from, item, -1);
    if (to) updateTotals(to, item, 1);
    this.changed.add(item);
  }

  moves(): PartitionMove[] {
    return [...this.changed]
      .map(({ partition: { topic, partition, replicas: from, size }, original, replicas }) => ({
        topic,
        partition,
        from,
        replicas: replicas.map(({ broker }) => broker.id),
        bytes: size * replicas.filter((node) => !original.includes(node)).length,
      }))
      .filter(({ from, replicas }) => replicas.join() !== from.join());
  }
}

const UNIT_VOLUME = { capacity: 1, other: 0 };

const toPlannedBroker = (broker: BrokerCapacity, index: number): PlannedBroker => ({
  broker,
  index,
  rack: broker.rack ?? ` ${broker.id}`,
  size: { load: broker.other, low: 0, high: 0 },
  write: { load: 0, low: 0, high: 0 },
  held: new Set(),
  maxReplicas: Number.POSITIVE_INFINITY,
});

export function getOrCreate<K, V>(map: Map<K, V>, key: K, create: () => V): V {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}

function updateTotals(node: PlannedBroker, item: PlannedPartition, sign: 1 | -1): void {
  if (node.index < 0) return;
  if (sign > 0) node.held.add(item);
  else node.held.delete(item);
  node.size.load += sign * item.size;
  node.write.load += sign * item.write;
  item.ofTopic[node.index] = (item.ofTopic[node.index] ?? 0) + sign;
}

const distanceFromRange = ({ load, low, high }: BrokerResourceUsage, delta: number): number =>
  Math.max(0, load + delta - high, low - load - delta) / high;

/**
 * Returns how far a broker is outside its limits, as a fraction of the upper limits. The optional arguments simulate
 * adding a replica, removing a replica, or both.
 */
export const brokerLimitViolation = (
  node: PlannedBroker,
  addedReplica?: PlannedPartition,
  removedReplica?: PlannedPartition,
): number =>
  distanceFromRange(node.size, (addedReplica?.size ?? 0) - (removedReplica?.size ?? 0)) +
  distanceFromRange(node.write, (addedReplica?.write ?? 0) - (removedReplica?.write ?? 0));

export const hasReplicaInRack = (
  { replicas }: PlannedPartition,
  rack: string,
  except: PlannedBroker | undefined,
): boolean => replicas.some((node) => node !== except && node.rack === rack);

export const countReplicasInRack = ({ replicas }: PlannedPartition, rack: string): number =>
  replicas.reduce((count, node) => count + (node.rack === rack ? 1 : 0), 0);

/** Since 4.3.2, Kafka rejects a reassignment that keeps a replica on a cordoned broker, even if only the order changes. */
export const hasCordonedReplica = ({ original }: PlannedPartition): boolean =>
  original.some(({ broker }) => broker.isCordoned === true);

/**
 * Returns whether a replica can move. A move must not put two replicas on one broker, spread the partition less evenly
 * over the racks, or add a new replica to a broker that is at its maximum.
 */
export function canMoveReplica(item: PlannedPartition, from: PlannedBroker, to: PlannedBroker): boolean {
  if (hasCordonedReplica(item)) return false;
  if (item.replicas.includes(to) || (to.held.size >= to.maxReplicas && !item.original.includes(to))) return false;
  return from.rack === to.rack || countReplicasInRack(item, to.rack) < countReplicasInRack(item, from.rack);
}
