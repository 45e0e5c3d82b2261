/** Replicas on brokers while a plan is made, with sums that are kept up to date: 100,000 replicas take seconds. */
import type { Broker, Move, Partition } from "./model.ts";

/** What a broker has of one resource, and the range that it should be in. */
export interface Usage {
  load: number;
  low: number;
  high: number;
}

export interface Node {
  readonly broker: Broker;
  /** Its position in `Assignment.nodes`; -1 for a broker that is down, cordoned or about to go. */
  readonly index: number;
  /** A broker without a rack is a rack of its own. */
  readonly rack: string;
  readonly size: Usage;
  readonly write: Usage;
  readonly held: Set<Item>;
  maxReplicas: number;
}

export interface Item {
  readonly partition: Partition;
  /** What a replica adds to its broker's load: whole bytes, so that sums are exact, or 1 where replicas are counted. */
  readonly size: number;
  readonly write: number;
  /** By `Node.index`, how many replicas of its topic each broker holds; the items of a topic share it. */
  readonly ofTopic: Int32Array;
  readonly original: readonly Node[];
  /** The first is the preferred leader. */
  readonly replicas: Node[];
}

/** Gains below this are rounding errors. */
export const EPSILON = 1e-9;
export const RESOURCES = ["size", "write"] as const;
export type Resource = (typeof RESOURCES)[number];

export class Assignment {
  /** The brokers that may give and take replicas. */
  readonly nodes: readonly Node[];
  readonly items: readonly Item[];
  /** In the order of their first change. */
  readonly changed = new Set<Item>();

  /** @param isCounted all replicas and all volumes count as equal */
  constructor(brokers: readonly Broker[], partitions: readonly Partition[], isCounted = false) {
    const usable = brokers.filter(({ isCordoned }) => !isCordoned);
    this.nodes = usable.map((broker, index) => toNode(isCounted ? { ...broker, ...UNIT } : broker, index));
    // The replicas of a cordoned broker still count for the racks of their partitions.
    const cordoned = brokers.filter(({ isCordoned }) => isCordoned).map((broker) => toNode(broker, -1));
    const byId = new Map([...this.nodes, ...cordoned].map((node) => [node.broker.id, node]));
    const topics = new Map<string, Int32Array>();
    this.items = partitions.map((partition) => {
      const original = partition.replicas.map((id) => entry(byId, id, () => toNode({ id, rack: null, ...UNIT }, -1)));
      const ofTopic = entry(topics, partition.topic, () => new Int32Array(brokers.length));
      const size = isCounted ? 1 : Math.round(partition.size);
      const item = { partition, size, write: partition.write, ofTopic, original, replicas: [...original] };
      for (const node of original) account(node, item, 1);
      return item;
    });
  }

  /** Without `from` the partition gets one more replica, without `to` one less. */
  move(item: Item, from: Node | undefined, to: Node | undefined): void {
    item.replicas.splice(from ? item.replicas.indexOf(from) : item.replicas.length, 1, ...(to ? [to] : []));
    if (from) account(from, item, -1);
    if (to) account(to, item, 1);
    this.changed.add(item);
  }

  moves(): Move[] {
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

const UNIT = { capacity: 1, other: 0 };

const toNode = (broker: Broker, index: number): Node => ({
  broker,
  index,
  rack: broker.rack ?? ` ${broker.id}`,
  size: { load: broker.other, low: 0, high: 0 },
  write: { load: 0, low: 0, high: 0 },
  held: new Set(),
  maxReplicas: Number.POSITIVE_INFINITY,
});

export function entry<K, V>(map: Map<K, V>, key: K, create: () => V): V {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}

function account(node: Node, item: Item, by: 1 | -1): void {
  if (node.index < 0) return;
  if (by > 0) node.held.add(item);
  else node.held.delete(item);
  node.size.load += by * item.size;
  node.write.load += by * item.write;
  item.ofTopic[node.index] = (item.ofTopic[node.index] ?? 0) + by;
}

const outside = ({ load, low, high }: Usage, more: number): number =>
  Math.max(0, load + more - high, low - load - more) / high;

/** How far a broker is outside its limits, as a share of them; or would be with one replica more, one less, or both. */
export const violation = (node: Node, gains?: Item, loses?: Item): number =>
  outside(node.size, (gains?.size ?? 0) - (loses?.size ?? 0)) +
  outside(node.write, (gains?.write ?? 0) - (loses?.write ?? 0));

export const hasRack = ({ replicas }: Item, rack: string, except: Node | undefined): boolean =>
  replicas.some((node) => node !== except && node.rack === rack);

/** Whether a replica may move: never two on a broker, never fewer racks than before, and no new one to a broker that has its most. */
export function mayMove(item: Item, from: Node, to: Node): boolean {
  if (item.replicas.includes(to) || (to.held.size >= to.maxReplicas && !item.original.includes(to))) return false;
  return from.rack === to.rack || hasRack(item, from.rack, from) || !hasRack(item, to.rack, from);
}
