/** Measures whether the replicas that are out of sync come closer to their leaders. */
import { type ClusterState, formatTopicPartition } from "../../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { fetchLogEndOffsets } from "../../../../kafka/client/offsets.ts";

export class ReplicaLagWatch {
  /**
   * The smallest lag that each replica has had, in records. Only a new minimum is progress, because the lag of a replica
   * that never catches up also falls at times.
   */
  readonly #smallest = new Map<string, number>();

  /** Returns whether a replica that an earlier call has seen lagging is now closer than ever, or in sync. */
  async hasShrunk(cluster: KafkaClusterClient, { brokers, partitions }: ClusterState): Promise<boolean> {
    const lagging = partitions.flatMap(({ topic, partition, leader, target, isr }) => {
      const source = { topic, partition, broker: leader };
      return target
        .filter((id) => !isr.includes(id))
        .map((broker) => ({
          key: `${formatTopicPartition(topic, partition)} ${broker}`,
          source,
          copy: { topic, partition, broker },
        }));
    });
    const addresses = new Map(brokers.map((broker) => [broker.id, broker]));
    const replicas = [...new Set(lagging.flatMap(({ source, copy }) => [source, copy]))];
    const ends = await fetchLogEndOffsets(cluster, replicas, ({ broker }) => addresses.get(broker));
    // A replica that was lagging and is no longer listed has caught up.
    const lags = new Map([...this.#smallest.keys()].map((key) => [key, -1]));
    for (const { key, source, copy } of lagging) {
      const [leaderEnd, ownEnd] = [ends.get(source), ends.get(copy)];
      if (leaderEnd === undefined || ownEnd === undefined) lags.delete(key);
      else lags.set(key, Math.max(0, leaderEnd - ownEnd));
    }
    const smaller = [...lags].filter(([key, lag]) => lag < (this.#smallest.get(key) ?? Number.POSITIVE_INFINITY));
    const hasShrunk = smaller.some(([key]) => this.#smallest.has(key));
    for (const [key, lag] of smaller) this.#smallest.set(key, lag);
    return hasShrunk;
  }
}
