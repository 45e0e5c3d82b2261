/** Whether copies can catch up under a throttle, given what producers write to the throttled partitions. Pure. */
import { groupBy } from "../../../kafka/values/lists.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { some } from "../../../kafka/values/words.ts";
import { added, type Move, type Partition } from "../planner/model.ts";
import { partitionName } from "./state.ts";
import { MOST_LISTED } from "./throttledReplicas.ts";

/** The bytes a second that count against one of a broker's two rates before it copies any old record. */
export interface ThrottledTraffic {
  readonly broker: number;
  readonly direction: "send" | "receive";
  readonly bytes: number;
}

export class ThrottledWrites {
  readonly #partitions: ReadonlyMap<string, Partition>;
  readonly #topics: ReadonlyMap<string, readonly Partition[]>;

  constructor(partitions: readonly Partition[]) {
    this.#partitions = new Map(partitions.map((one) => [partitionName(one.topic, one.partition), one]));
    this.#topics = groupBy(partitions, ({ topic }) => topic);
  }

  /** The traffic that reaches the rate if these moves run at the same time, the highest first. */
  reaching(moves: readonly Move[], rate: number): ThrottledTraffic[] {
    const totals = { send: new Map<number, number>(), receive: new Map<number, number>() };
    const add = (direction: keyof typeof totals, broker: number, bytes: number): void => {
      totals[direction].set(broker, (totals[direction].get(broker) ?? 0) + bytes);
    };
    const copies = moves.filter((move) => added(move).length > 0);
    for (const [topic, own] of groupBy(copies, (move) => move.topic)) {
      // If a topic's moves do not fit in a list, all of its replicas are throttled.
      const isWhole = own.length > MOST_LISTED;
      const byPartition = new Map(own.map((move) => [move.partition, move]));
      const listed = isWhole
        ? (this.#topics.get(topic) ?? [])
        : own.flatMap(({ partition }) => this.#partitions.get(partitionName(topic, partition)) ?? []);
      for (const { partition, replicas, isr = replicas, write } of listed) {
        const move = byPartition.get(partition);
        const [leader, ...followers] = replicas.filter((id) => isr.includes(id));
        if (leader === undefined) continue;
        const newcomers = move ? added(move) : [];
        // A leader counts what it sends to every follower, including those that are in sync.
        add("send", leader, write * (followers.length + newcomers.length));
        for (const id of isWhole ? [...followers, ...newcomers] : newcomers) add("receive", id, write);
      }
    }
    return (["send", "receive"] as const)
      .flatMap((direction) => [...totals[direction]].map(([broker, bytes]) => ({ broker, direction, bytes })))
      .filter(({ bytes }) => bytes >= rate)
      .sort((a, b) => b.bytes - a.bytes);
  }

  /** Splits the moves until each batch can catch up at this rate, or is a single move that cannot. */
  batches(moves: readonly Move[], rate: number | null | undefined): (readonly Move[])[] {
    if (rate === null || rate === undefined || moves.length <= 1 || this.reaching(moves, rate).length === 0)
      return [moves];
    return [0, 1].flatMap((half) =>
      this.batches(
        moves.filter((_, index) => index % 2 === half),
        rate,
      ),
    );
  }

  /**
   * Why these moves would never finish if they ran at the same time, with the remedy; undefined if they can finish.
   * @param rate bytes a second and broker; null or undefined for no limit
   */
  problem(moves: readonly Move[], rate: number | null | undefined): string | undefined {
    if (rate === null || rate === undefined) return undefined;
    const traffic = this.reaching(moves, rate);
    const [highest] = traffic;
    if (!highest) return undefined;
    const found = traffic.map(
      ({ broker, direction, bytes }) => `broker ${broker} would ${direction} ${humanBytes(Math.round(bytes))}/s`,
    );
    return (
      `kafka.rebalance.throttle is ${humanBytes(rate)}/s, and the copies would never catch up, because new records alone use it up ` +
      `(${some(found)}, by the last hour's writes); set kafka.rebalance.throttle=${Math.ceil((2 * highest.bytes) / 2 ** 20)}Mi, or unlimited`
    );
  }
}
