/** Replicas on brokers while a plan is made, with sums that are kept up to date: 100,000 replicas take seconds. */
import type { Broker, Partition, SizedMove } from "./model.ts";

/** What a broker has of one resource, and the range that it should be in. */
export interface Usage {
  load: number;
  low: number;
  high: number;
}

export interface Node {
  readonly broker: Broker;
  /** A broker without a rack is a rack of its own. */
  readonly rack: string;
  readonly size: Usage;
  readonly write: Usage;
  readonly held: Set<Item>;
  maxReplicas: number;
}

export interface Item {
  readonly partition: Partition;
  readonly size: number;
  readonly write: number;
  readonly original: readonly Node[];
  /** The first is the preferred leader. */
  readonly replicas: Node[];
}

export const RESOURCES = ["size", "write"] as const;
export type Resource = (typeof RESOURCES)[number];

export class Assignment {
  readonly nodes: readonly Node[];
  readonly items: readonly Item[];
  /** In the order of their first change. */
  readonly changed = new Set<Item>();

  /** @throws Error where a replica is on none of the brokers */
  constructor(brokers: readonly Broker[], partitions: readonly Partition[]) {
    this.nodes = brokers.map((broker) => ({
      broker,
      rack: broker.rack ?? ` ${broker.id}`,
      size: { load: broker.other, low: 0, high: 0 },
      write: { load: 0, low: 0, high: 0 },
      held: new Set(),
      maxReplicas: 0,
    }));
    const byId = new Map(this.nodes.map((node) => [node.broker.id, node]));
    this.items = partitions.map((partition) => {
      const original = partition.replicas.map((id) => {
        const node = byId.get(id);
        if (!node) throw new Error(`${partition.topic} has a replica on broker ${id}, which is not up`);
        return node;
      });
      const item = { partition, size: partition.size, write: partition.write, original, replicas: [...original] };
      for (const node of original) account(node, item, 1);
      return item;
    });
  }

  move(item: Item, from: Node, to: Node): void {
    item.replicas[item.replicas.indexOf(from)] = to;
    account(from, item, -1);
    account(to, item, 1);
    this.changed.add(item);
  }

  moves(): SizedMove[] {
    return [...this.changed]
      .filter(({ original, replicas }) => replicas.some((node, at) => node !== original[at]))
      .map(({ partition: { topic, partition, replicas: from }, size, original, replicas }) => ({
        topic,
        partition,
        from,
        replicas: replicas.map(({ broker }) => broker.id),
        bytes: size * replicas.filter((node) => !original.includes(node)).length,
      }));
  }
}

function account(node: Node, item: Item, by: 1 | -1): void {
  if (by > 0) node.held.add(item);
  else node.held.delete(item);
  node.size.load += by * item.size;
  node.write.load += by * item.write;
}

const outside = ({ load, low, high }: Usage, more: number): number =>
  Math.max(0, load + more - high, low - load - more) / high;

/** How far a broker is outside its limits, as a share of them; or would be with one replica more, one less, or both. */
export const violation = (node: Node, gains?: Item, loses?: Item): number =>
  outside(node.size, (gains?.size ?? 0) - (loses?.size ?? 0)) +
  outside(node.write, (gains?.write ?? 0) - (loses?.write ?? 0));

/** Whether a replica may move: never two on a broker, never fewer racks than before, no broker with far more replicas than others. */
export function mayMove({ replicas }: Item, from: Node, to: Node): boolean {
  if (replicas.includes(to) || to.held.size >= to.maxReplicas) return false;
  const hasOther = (rack: string) => replicas.some((node) => node !== from && node.rack === rack);
  return from.rack === to.rack || hasOther(from.rack) || !hasOther(to.rack);
}

export const sum = <T>(all: readonly T[], value: (one: T) => number): number =>
  all.reduce((total, one) => total + value(one), 0);
