/**
 * The exporter's metrics for disks and balance. The exporter queries the brokers directly, so the metrics stay correct
 * when the disk guard is down.
 */

import { type ClusterLoad, readClusterLoad } from "../../../kafka/admin/clusterLoad.ts";
import { formatTopicPartition, readClusterState } from "../../../kafka/admin/clusterState.ts";
import { currentDiskGuardProducerRate } from "../../../kafka/admin/guardQuotas.ts";
import type { DeclaredVolumeBytes } from "../../../kafka/admin/logDirs.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeError } from "../../../kafka/client/retry.ts";
import { describeTopicConfigs } from "../../../kafka/client/topicConfigs.ts";
import { computeBrokerLoads } from "../../rollout/job/planner/plan.ts";
import { RETENTION_CONFIG_KEYS, replicaSizeLimit, secondsUntilDiskFull } from "./forecast.ts";
import { createBalanceGoals } from "./goals.ts";
import { readClientQuotas } from "./guard/guard.ts";

type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];

/** The forecast runs rarely, because it requests offsets for every partition and changes slowly. */
const FORECAST_EVERY_MS = 600_000;
/** This value stands for "never", because dashboards cannot draw infinity. */
const MAX_FORECAST_SECONDS = 30 * 86_400;

export class DiskMetrics {
  readonly #log: (line: string) => void;
  readonly #volumeBytes: DeclaredVolumeBytes | undefined;
  #rate: Sample[] = [];
  #untilFull: Sample[] = [];
  #overAverage: Sample[] = [];
  #forecastAt = 0;
  #lastError: string | undefined;

  /**
   * @param volumeBytes the declared size of each data volume. It is used if brokers share a disk, as in a rebalance.
   */
  constructor(log: (line: string) => void, volumeBytes?: DeclaredVolumeBytes) {
    this.#volumeBytes = volumeBytes;
    this.#log = log;
  }

  /**
   * Refreshes the metrics. It never throws, and keeps the last values after an error, for example while a broker
   * restarts.
   */
  async look(cluster: KafkaClusterClient): Promise<void> {
    try {
      this.#rate = [[{}, currentDiskGuardProducerRate(await readClientQuotas(cluster)) ?? 0]];
      if (Date.now() - this.#forecastAt >= FORECAST_EVERY_MS) await this.#forecast(cluster);
    } catch (error) {
      if (describeError(error) !== this.#lastError)
        this.#log(`could not read the disk metrics: ${describeError(error)}`);
      this.#lastError = describeError(error);
    }
  }

  async #forecast(cluster: KafkaClusterClient): Promise<void> {
    this.#forecastAt = Date.now();
    const state = await readClusterState(cluster);
    const up = new Set(state.brokers.map(({ id }) => id));
    if (!state.partitions.every(({ target }) => target.every((id) => up.has(id)))) return;
    const load = await readClusterLoad(cluster, state, this.#volumeBytes);
    if (load.volumes.length < up.size) return;
    this.#untilFull = await forecastSamples(cluster, load);
    const loads = computeBrokerLoads(load.brokers, load.partitions, createBalanceGoals(0, true));
    this.#overAverage = loads.map(({ id, ofLimit }) => [
      { broker: String(id) },
      Math.max(0, Math.round(100 * (ofLimit - 1))),
    ]);
  }

  families(): { name: string; help: string; samples: Sample[] }[] {
    return [
      {
        name: "kafka_disk_guard_producer_byte_rate",
        help: "Bytes per second to which the disk guard throttles each producer; 0 if no producer is throttled.",
        samples: this.#rate,
      },
      {
        name: "kafka_broker_disk_full_seconds",
        help: "Time until a broker's data volume is full, estimated from the last hour's writes and the topics' retention; at most 30 days.",
        samples: this.#untilFull,
      },
      {
        name: "kafka_broker_over_average_percent",
        help: "How far a broker's disk usage or write rate is above the average. The average counts as at least 40 % and 1 MiB/s.",
        samples: this.#overAverage,
      },
    ];
  }
}

async function forecastSamples(cluster: KafkaClusterClient, { volumes, partitions }: ClusterLoad): Promise<Sample[]> {
  const written = partitions.filter(({ write }) => write > 0);
  const described = await describeTopicConfigs(
    cluster,
    [...new Set(written.map(({ topic }) => topic))],
    RETENTION_CONFIG_KEYS,
  );
  const configs = new Map(
    described.map(({ resourceName, configs: topicConfigs }) => [
      resourceName,
      new Map(topicConfigs.map(({ name, value }) => [name, value ?? ""])),
    ]),
  );
  return volumes.map(({ id, free, sizes }) => {
    const replicas = written
      .filter(({ topic, partition }) => sizes.has(formatTopicPartition(topic, partition)))
      .map((replica) => ({ ...replica, limit: replicaSizeLimit(replica, configs.get(replica.topic) ?? new Map()) }));
    return [{ broker: String(id) }, Math.round(Math.min(MAX_FORECAST_SECONDS, secondsUntilDiskFull(free, replicas)))];
  });
}
