/**
 * Works out whether new replicas can catch up under a throttle, given the rate at which producers write to the
 * throttled partitions. It sends no requests.
 */

import { formatTopicPartition } from "../../../../kafka/admin/clusterState.ts";
import { addedReplicaIds, type PartitionLoad, type PartitionMove } from "../../../../kafka/admin/placement.ts";
import { MAX_THROTTLED_PARTITIONS } from "../../../../kafka/admin/throttledReplicas.ts";
import { summarizeList } from "../../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../../kafka/values/units.ts";

/**
 * The traffic, in bytes per second, that counts against one of a broker's two rates before it copies any existing
 * record.
 */
export interface ThrottledTraffic {
  readonly broker: number;
  readonly direction: "send" | "receive";
  readonly bytes: number;
}

export class ReplicationThrottleBudget {
  readonly #partitions: ReadonlyMap<string, PartitionLoad>;
  readonly #topics: ReadonlyMap<string, readonly PartitionLoad[]>;

  constructor(partitions: readonly PartitionLoad[]) {
    this.#partitions = new Map(partitions.map((entry) => [formatTopicPartition(entry.topic, entry.partition), entry]));
    this.#topics = Map.groupBy(partitions, ({ topic }) => topic);
  }

  /** Returns the traffic that would reach or exceed the rate if these moves ran at the same time, highest first. */
  reaching(moves: readonly PartitionMove[], rate: number): ThrottledTraffic[] {
    const totals = { send: new Map<number, number>(), receive: new Map<number, number>() };
    const add = (direction: keyof typeof totals, broker: number, bytes: number): void => {
      totals[direction].set(broker, (totals[direction].get(broker) ?? 0) + bytes);
    };
    const copies = moves.filter((move) => addedReplicaIds(move).length > 0);
    for (const [topic, topicMoves] of Map.groupBy(copies, (move) => move.topic)) {
      // If a topic's moves do not fit in a list, all of its replicas are throttled.
      const isWholeTopicThrottled = topicMoves.length > MAX_THROTTLED_PARTITIONS;
      const byPartition = new Map(topicMoves.map((move) => [move.partition, move]));
      const listed = isWholeTopicThrottled
        ? (this.#topics.get(topic) ?? [])
        : topicMoves.flatMap(({ partition }) => this.#partitions.get(formatTopicPartition(topic, partition)) ?? []);
      for (const { partition, replicas, isr = replicas, write } of listed) {
        const move = byPartition.get(partition);
        const [leader, ...followers] = replicas.filter((id) => isr.includes(id));
        if (leader === undefined) continue;
        const newcomers = move ? addedReplicaIds(move) : [];
        // A leader counts what it sends to every follower, including those that are in sync.
        add("send", leader, write * (followers.length + newcomers.length));
        for (const id of isWholeTopicThrottled ? [...followers, ...newcomers] : newcomers) add("receive", id, write);
      }
    }
    return (["send", "receive"] as const)
      .flatMap((direction) => [...totals[direction]].map(([broker, bytes]) => ({ broker, direction, bytes })))
      .filter(({ bytes }) => bytes >= rate)
      .sort((a, b) => b.bytes - a.bytes);
  }

  /** Splits the moves until each batch can catch up at this rate, or is a single move that cannot. */
  batches(moves: readonly PartitionMove[], rate: number | null | undefined): (readonly PartitionMove[])[] {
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
   * Returns the reason why these moves would never finish if they ran at the same time, with the remedy, or undefined
   * if they can finish.
   * @param rate the throttle in bytes per second per broker, or null or undefined for no limit
   */
  problem(moves: readonly PartitionMove[], rate: number | null | undefined): string | undefined {
    if (rate === null || rate === undefined) return undefined;
    const traffic = this.reaching(moves, rate);
    const [highest] = traffic;
    if (!highest) return undefined;
    const found = traffic.map(
      ({ broker, direction, bytes }) => `broker ${broker} would ${direction} ${formatBytes(Math.round(bytes))}/s`,
    );
    return (
      `kafka.rebalance.throttle is ${formatBytes(rate)}/s, and the copies would never catch up, because new records alone use it up ` +
      `(${summarizeList(found)}, based on the last hour's writes); set kafka.rebalance.throttle=${Math.ceil((2 * highest.bytes) / 2 ** 20)}Mi, or unlimited`
    );
  }
}
