/**
 * Finds the new replicas that have copied everything except the latest records. Such a replica must not be throttled.
 *
 * A leader holds back its high watermark for any follower that was caught up within `replica.lag.time.max.ms`, even if
 * that follower is not in the ISR yet. It still throttles the follower, so writes with `acks=all` would stall until the
 * rate permits another fetch, or for 30 seconds.
 */
import type { KafkaClusterClient } from "../client/connection.ts";
import { fetchLogEndOffsets } from "../client/offsets.ts";
import { type ClusterState, formatTopicPartition, type PartitionState } from "./clusterState.ts";

/** The default of `replica.lag.time.max.ms`. */
const CHECKPOINT_INTERVAL_MS = 30_000;

export interface Replica {
  readonly topic: string;
  readonly partition: number;
  readonly broker: number;
}

/** Two end offsets of a partition's leader. The older one is from before the move, or 30 to 60 seconds old. */
interface Checkpoints {
  readonly older: number;
  readonly newer: number;
  readonly newerAt: number;
}

const keyOf = ({ topic, partition }: Omit<Replica, "broker">): string => formatTopicPartition(topic, partition);

/** A broker that does not answer is left out, so that it does not hold up the moves of the others. */
function readEndOffsets(
  cluster: KafkaClusterClient,
  { brokers }: ClusterState,
  replicas: readonly Replica[],
): Promise<Map<Replica, number>> {
  const addresses = new Map(brokers.map((broker) => [broker.id, broker]));
  return fetchLogEndOffsets(cluster, replicas, ({ broker }) => addresses.get(broker));
}

export class CatchUpTracker {
  readonly #checkpoints = new Map<string, Checkpoints>();

  /** Notes where the partitions end. Call it before their moves begin, because a small partition is copied at once. */
  async observe(
    cluster: KafkaClusterClient,
    state: ClusterState,
    partitions: readonly PartitionState[],
  ): Promise<void> {
    const now = Date.now();
    const due = partitions.filter(
      (item) => now - (this.#checkpoints.get(keyOf(item))?.newerAt ?? 0) >= CHECKPOINT_INTERVAL_MS,
    );
    const leaders = due.map(({ topic, partition, leader }) => ({ topic, partition, broker: leader }));
    for (const [leader, end] of await readEndOffsets(cluster, state, leaders))
      this.#checkpoints.set(keyOf(leader), {
        older: this.#checkpoints.get(keyOf(leader))?.newer ?? end,
        newer: end,
        newerAt: now,
      });
  }

  /** Returns the replicas of these moving partitions that are not in the ISR, but lack only the records of the last minute. */
  async findNearlyInSync(
    cluster: KafkaClusterClient,
    state: ClusterState,
    moving: readonly PartitionState[],
  ): Promise<Replica[]> {
    await this.observe(cluster, state, moving);
    const copies = moving.flatMap(({ topic, partition, target, isr }) =>
      target.filter((broker) => !isr.includes(broker)).map((broker) => ({ topic, partition, broker })),
    );
    return [...(await readEndOffsets(cluster, state, copies))]
      .filter(([copy, end]) => end >= (this.#checkpoints.get(keyOf(copy))?.older ?? Infinity))
      .map(([copy]) => copy);
  }

  forget(partition: Omit<Replica, "broker">): void {
    this.#checkpoints.delete(keyOf(partition));
  }
}
