/** Replicas on brokers while a plan is made: counts that are kept up to date, so that ten thousands of moves stay quick. */

export interface BrokerPlace {
  readonly id: number;
  /** `broker.rack`; null where brokers have none. */
  readonly rack: string | null;
}

export interface Placement {
  readonly topic: string;
  readonly partition: number;
  /** Broker ids; the first is the preferred leader. */
  readonly replicas: readonly number[];
}

/** A partition's new replicas. */
export interface Move extends Placement {
  readonly from: readonly number[];
}

/** Of a topic that has no partition to move. */
const NO_GAP = -(2 ** 31);

export class Layout {
  readonly #before: readonly Placement[];
  readonly #now: number[][];
  readonly #racks: ReadonlyMap<number, string | null>;
  readonly #load: Map<number, number>;
  /** Topics by number. */
  readonly #topicOf: readonly number[];
  readonly #anyRack: boolean;
  /** Partitions on each broker, by topic. */
  readonly #on: Map<number, Map<number, Set<number>>>;
  /** How many these are; arrays, as there may be thousands of topics to compare for each move. */
  readonly #ofTopics: Map<number, Int32Array>;
  readonly #changed = new Set<number>();

  /** @param brokers those that may get replicas */
  constructor(placements: readonly Placement[], brokers: readonly BrokerPlace[]) {
    this.#before = placements;
    this.#now = placements.map(({ replicas }) => [...replicas]);
    this.#racks = new Map(brokers.map(({ id, rack }) => [id, rack]));
    this.#load = new Map(brokers.map(({ id }) => [id, 0]));
    this.#on = new Map(brokers.map(({ id }) => [id, new Map<number, Set<number>>()]));
    const topics = new Map<string, number>();
    for (const { topic } of placements) if (!topics.has(topic)) topics.set(topic, topics.size);
    this.#topicOf = placements.map(({ topic }) => topics.get(topic) ?? 0);
    this.#ofTopics = new Map(brokers.map(({ id }) => [id, new Int32Array(topics.size)]));
    this.#anyRack = brokers.some(({ rack }) => rack !== null);
    for (const [index, { replicas }] of placements.entries()) for (const id of replicas) this.#count(index, id, 1);
  }

  replicas(index: number): readonly number[] {
    return this.#now[index] ?? [];
  }

  /** Replicas on a broker. */
  load(id: number): number {
    return this.#load.get(id) ?? 0;
  }

  /** Ids, the emptiest broker first. */
  byLoad(): number[] {
    return [...this.#racks.keys()].sort((a, b) => this.load(a) - this.load(b) || a - b);
  }

  move(index: number, from: number, to: number): void {
    const replicas = this.#now[index];
    const at = replicas?.indexOf(from) ?? -1;
    if (!replicas || at < 0) return;
    replicas[at] = to;
    this.#count(index, from, -1);
    this.#count(index, to, 1);
    this.#changed.add(index);
  }

  /** Puts one more copy of a partition on a broker. */
  add(index: number, to: number): void {
    this.#now[index]?.push(to);
    this.#count(index, to, 1);
  }

  /** Takes a copy of a partition away from a broker. */
  drop(index: number, from: number): void {
    const replicas = this.#now[index];
    const at = replicas?.indexOf(from) ?? -1;
    if (!replicas || at < 0) return;
    replicas.splice(at, 1);
    this.#count(index, from, -1);
  }

  /**
   * The broker to take over from `from`, or for one more copy: in a new rack where there is one, then the emptiest, then by its
   * topic.
   */
  best(index: number, from?: number): number | undefined {
    const replicas = this.replicas(index);
    const candidates = [...this.#racks.keys()].filter((id) => !replicas.includes(id));
    const cost = (id: number) =>
      [this.racksLost(index, from, id), this.load(id), this.#ofTopic(this.#topicOf[index] ?? 0, id), id] as const;
    return candidates.map((id) => ({ id, cost: cost(id) })).sort((a, b) => compare(a.cost, b.cost))[0]?.id;
  }

  /**
   * Of the partitions on `from`, the one to move to `to`: of the topic that is spread worst between the two, and within it
   * one that gains a rack; none that would leave a rack.
   */
  bestToMove(from: number, to: number): number | undefined {
    const gaps = this.#gaps(from, to);
    for (let gap = widest(gaps); gap > NO_GAP; gap = widest(gaps, gap)) {
      for (let topic = gaps.indexOf(gap); topic >= 0; topic = gaps.indexOf(gap, topic + 1)) {
        const index = this.#movable(topic, from, to);
        if (index !== undefined) return index;
      }
    }
    return undefined;
  }

  /** By topic, how many more partitions `from` has than `to`; {@link NO_GAP} where it has none. */
  #gaps(from: number, to: number): Int32Array {
    const there = this.#ofTopics.get(to);
    return (this.#ofTopics.get(from) ?? new Int32Array()).map((here, topic) =>
      here === 0 ? NO_GAP : here - (there?.[topic] ?? 0),
    );
  }

  #movable(topic: number, from: number, to: number): number | undefined {
    let found: number | undefined;
    for (const index of this.#on.get(from)?.get(topic) ?? []) {
      if (this.replicas(index).includes(to)) continue;
      const lost = this.racksLost(index, from, to);
      if (lost < 0) return index;
      if (lost === 0) found ??= index;
    }
    return found;
  }

  /**
   * Racks that a partition loses by a move, less those that it gains; without `from` by one more copy, without `to` by one less. A
   * broker that goes away counts for its rack no more.
   */
  racksLost(index: number, from: number | undefined, to: number | undefined): number {
    if (!this.#anyRack) return 0;
    const others = this.replicas(index).filter((id) => id !== from);
    const count = (ids: readonly (number | undefined)[]) =>
      new Set(
        ids
          .map((id) => (id === undefined ? null : this.#racks.get(id)))
          .filter((rack) => rack !== undefined && rack !== null),
      ).size;
    return count([...others, from]) - count([...others, to]);
  }

  /** Puts the replica first whose broker is the preferred leader of the fewest partitions, for these partitions only. */
  balanceLeaders(indexes: readonly number[]): void {
    const leads = new Map<number, number>();
    const add = (id: number | undefined, by: number) => {
      if (id !== undefined) leads.set(id, (leads.get(id) ?? 0) + by);
    };
    for (const [first] of this.#now) add(first, 1);
    for (const index of indexes) {
      const replicas = this.#now[index] ?? [];
      const [leader] = replicas;
      if (leader === undefined) continue;
      add(leader, -1);
      // On a tie the leader stays.
      const next = replicas.reduce((best, id) => ((leads.get(id) ?? 0) < (leads.get(best) ?? 0) ? id : best), leader);
      replicas[replicas.indexOf(next)] = leader;
      replicas[0] = next;
      add(next, 1);
    }
  }

  /** Indexes of the partitions that were moved. */
  changed(): number[] {
    return [...this.#changed];
  }

  /** What is other than at the beginning. */
  changes(): Move[] {
    return this.#before.flatMap(({ topic, partition, replicas: from }, index) => {
      const replicas = this.replicas(index);
      return replicas.join() === from.join() ? [] : [{ topic, partition, replicas, from }];
    });
  }

  #ofTopic(topic: number, id: number): number {
    return this.#ofTopics.get(id)?.[topic] ?? 0;
  }

  #count(index: number, id: number, by: number): void {
    const topics = this.#on.get(id);
    if (!topics) return;
    this.#load.set(id, this.load(id) + by);
    const topic = this.#topicOf[index] ?? 0;
    const indexes = topics.get(topic) ?? new Set();
    topics.set(topic, indexes);
    if (by > 0) indexes.add(index);
    else indexes.delete(index);
    const counts = this.#ofTopics.get(id);
    if (counts) counts[topic] = indexes.size;
  }
}

/** The largest number, or the largest one under a limit; {@link NO_GAP} where there is none. */
function widest(gaps: Int32Array, under = Number.POSITIVE_INFINITY): number {
  let found = NO_GAP;
  for (const gap of gaps) if (gap > found && gap < under) found = gap;
  return found;
}

/** Orders by the first of the numbers that differs. */
export function compare(a: readonly number[], b: readonly number[]): number {
  for (const [at, value] of a.entries()) {
    const other = b[at] ?? 0;
    if (value !== other) return value - other;
  }
  return 0;
}
