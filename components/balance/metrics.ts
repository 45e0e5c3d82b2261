/** What the exporter reports of disks and balance. It asks the brokers itself, so that it is right when the disk guard is down, too. */
import type { Cluster } from "../../kafka/client/connection.ts";
import { explain } from "../../kafka/client/retry.ts";
import { describeTopics } from "../../kafka/client/topicConfigs.ts";
import { loadsOf } from "../rollout/planner/plan.ts";
import { type Load, observeLoad } from "../rollout/reassign/load.ts";
import { observeCluster, partitionName } from "../rollout/reassign/state.ts";
import { RETENTION_KEYS, secondsUntilFull, sizeLimit } from "./forecast.ts";
import { goalsOf } from "./goals.ts";
import { readQuotas } from "./guard/guard.ts";
import { guardRate } from "./guard/quotas.ts";

type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];

/** The forecast asks for offsets of every partition, and changes slowly. */
const FORECAST_EVERY_MS = 600_000;
/** Stands for never: dashboards cannot draw infinity. */
const LONGEST_SECONDS = 30 * 86_400;

export class DiskMetrics {
  readonly #say: (line: string) => void;
  readonly #volumeBytes: number | undefined;
  #rate: Sample[] = [];
  #untilFull: Sample[] = [];
  #overAverage: Sample[] = [];
  #forecastAt = 0;
  #failure: string | undefined;

  /** @param volumeBytes what the stack declares for each data volume: as for a balance, it counts where brokers share a disk */
  constructor(say: (line: string) => void, volumeBytes?: number) {
    this.#volumeBytes = volumeBytes;
    this.#say = say;
  }

  /** Never throws: the last values stay, as while a broker restarts. */
  async look(cluster: Cluster): Promise<void> {
    try {
      this.#rate = [[{}, guardRate(await readQuotas(cluster)) ?? 0]];
      if (Date.now() - this.#forecastAt >= FORECAST_EVERY_MS) await this.#forecast(cluster);
    } catch (error) {
      if (explain(error) !== this.#failure) this.#say(`no metrics of disks: ${explain(error)}`);
      this.#failure = explain(error);
    }
  }

  async #forecast(cluster: Cluster): Promise<void> {
    this.#forecastAt = Date.now();
    const state = await observeCluster(cluster);
    const up = new Set(state.brokers.map(({ id }) => id));
    if (!state.partitions.every(({ target }) => target.every((id) => up.has(id)))) return;
    const load = await observeLoad(cluster, state, this.#volumeBytes);
    if (load.volumes.length < up.size) return;
    this.#untilFull = await untilFull(cluster, load);
    const loads = loadsOf(load.brokers, load.partitions, goalsOf(0, true));
    this.#overAverage = loads.map(({ id, ofLimit }) => [
      { broker: String(id) },
      Math.max(0, Math.round(100 * (ofLimit - 1))),
    ]);
  }

  families(): { name: string; help: string; samples: Sample[] }[] {
    return [
      {
        name: "kafka_disk_guard_producer_byte_rate",
        help: "Bytes a second to which the disk guard throttles each producer; 0 while it throttles nobody.",
        samples: this.#rate,
      },
      {
        name: "kafka_broker_disk_full_seconds",
        help: "Time until a broker's data volume is full, by the last hour's writes and the retention of topics; 30 days at most.",
        samples: this.#untilFull,
      },
      {
        name: "kafka_broker_over_average_percent",
        help: "How far a broker's disk usage or writes are over the average, or over 40 % and 1 MiB/s where that is more.",
        samples: this.#overAverage,
      },
    ];
  }
}

async function untilFull(cluster: Cluster, { volumes, partitions }: Load): Promise<Sample[]> {
  const written = partitions.filter(({ write }) => write > 0);
  const described = await describeTopics(cluster, [...new Set(written.map(({ topic }) => topic))], RETENTION_KEYS);
  const configs = new Map(
    described.map(({ resourceName, configs: own }) => [
      resourceName,
      new Map(own.map(({ name, value }) => [name, value ?? ""])),
    ]),
  );
  return volumes.map(({ id, free, sizes }) => {
    const replicas = written
      .filter(({ topic, partition }) => sizes.has(partitionName(topic, partition)))
      .map((one) => ({ ...one, limit: sizeLimit(one, configs.get(one.topic) ?? new Map()) }));
    return [{ broker: String(id) }, Math.round(Math.min(LONGEST_SECONDS, secondsUntilFull(free, replicas)))];
  });
}
