/** Measures whether the replicas that are out of sync come closer to their leaders. */
import { type ClusterState, formatTopicPartition } from "../../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { fetchLogEndOffsets } from "../../../../kafka/client/offsets.ts";

/** The lag of a replica that never catches up also falls at times, so a single smaller measurement is no progress. */
const STEADY_FALLS = 4;

/** All lags are in records, and -1 means that the replica is in sync. */
interface LagHistory {
  readonly last: number;
  readonly smallest: number;
  /** How many measurements in a row have been smaller than the previous measurement. */
  readonly falls: number;
}

export class ReplicaLagWatch {
  readonly #histories = new Map<string, LagHistory>();

  /** Returns whether a replica that an earlier call has seen lagging is closer than ever, or keeps coming closer. */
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
    const lags = new Map([...this.#histories.keys()].map((key) => [key, -1]));
    for (const { key, source, copy } of lagging) {
      const [leaderEnd, ownEnd] = [ends.get(source), ends.get(copy)];
      if (leaderEnd === undefined || ownEnd === undefined) lags.delete(key);
      else lags.set(key, Math.max(0, leaderEnd - ownEnd));
    }
    return [...lags].map(([key, lag]) => this.#record(key, lag)).includes(true);
  }

  /** @returns whether the measurement shows progress */
  #record(key: string, lag: number): boolean {
    const before = this.#histories.get(key) ?? { last: lag, smallest: lag, falls: 0 };
    const falls = lag < before.last ? before.falls + 1 : 0;
    this.#histories.set(key, { last: lag, smallest: Math.min(lag, before.smallest), falls });
    return lag < before.smallest || falls >= STEADY_FALLS;
  }
}
