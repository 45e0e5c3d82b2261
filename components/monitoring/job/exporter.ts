/** Holds the exporter's state, which is the latest poll of the cluster and the history of end offsets. */

import { formatTopicPartition } from "../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeError } from "../../../kafka/client/retry.ts";
import type { TopicCatalogue } from "../../teams/request/catalogue.ts";
import { clusterMetricFamilies } from "./families.ts";
import { EndOffsetHistory } from "./history.ts";
import { type ClusterMetricsSnapshot, pollClusterMetrics } from "./observe.ts";
import { restoreDrillMetricFamily } from "./provenRestores.ts";
import { formatPrometheusMetrics, type PrometheusMetricFamily } from "./textFormat.ts";
import { buildTopicList, type TopicListEntry, teamMetricFamilies } from "./topicList.ts";

export class KafkaMetricsExporter {
  readonly #history = new EndOffsetHistory();
  /** How long a poll stays valid, so that one slow broker does not reset a pending alert. */
  readonly #maxAgeMs: number;
  readonly #log: (line: string) => void;
  readonly #now: () => number;
  readonly #isExcluded: (group: string) => boolean;
  readonly #extraFamilies: () => readonly PrometheusMetricFamily[];
  readonly #catalogues: () => readonly TopicCatalogue[];
  #latest: { readonly observation: ClusterMetricsSnapshot; readonly seconds: number } | undefined;
  /** The error of the last poll, if it failed. */
  #failure: string | undefined;

  constructor(
    maxAgeMs: number,
    log: (line: string) => void,
    now: () => number = Date.now,
    isExcluded: (group: string) => boolean = () => false,
    extraFamilies: () => readonly PrometheusMetricFamily[] = () => [restoreDrillMetricFamily(undefined)],
    catalogues: () => readonly TopicCatalogue[] = () => [],
  ) {
    this.#catalogues = catalogues;
    this.#isExcluded = isExcluded;
    this.#extraFamilies = extraFamilies;
    this.#maxAgeMs = maxAgeMs;
    this.#log = log;
    this.#now = now;
  }

  /**
   * Whether the cluster has ever responded. Later failures do not affect readiness, because Prometheus should keep
   * scraping.
   */
  get ready(): boolean {
    return this.#latest !== undefined;
  }

  /**
   * Polls the cluster once.
   * @returns whether the cluster responded
   */
  async look(cluster: KafkaClusterClient): Promise<boolean> {
    const start = this.#now();
    try {
      const observation = await pollClusterMetrics(cluster, this.#now, this.#isExcluded);
      this.#history.remember(observation.at, observation.ends);
      this.#history.keep(existingPartitions(observation));
      if (!this.#latest || this.#failure !== undefined) {
        this.#log(`connected to the cluster: ${observation.brokers} brokers, ${observation.groups.length} groups`);
      }
      this.#latest = { observation, seconds: (this.#now() - start) / 1000 };
      this.#failure = undefined;
    } catch (error) {
      const failure = describeError(error);
      if (failure !== this.#failure) this.#log(`the cluster did not respond: ${failure}`);
      this.#failure = failure;
    }
    return this.#failure === undefined;
  }

  /** Returns the metrics in Prometheus' text format. */
  text(): string {
    const up = this.#failure === undefined && this.ready ? 1 : 0;
    const baseFamilies: PrometheusMetricFamily[] = [
      { name: "kafka_exporter_up", help: "Whether the last poll of the cluster succeeded.", samples: [[{}, up]] },
      ...this.#extraFamilies(),
    ];
    const latest = this.#latest;
    if (!latest || this.#now() - latest.observation.at > this.#maxAgeMs) return formatPrometheusMetrics(baseFamilies);
    const durationMetric = { name: "kafka_exporter_look_seconds", help: "How long the last poll of the cluster took." };
    return formatPrometheusMetrics([
      ...baseFamilies,
      { ...durationMetric, samples: [[{}, latest.seconds]] },
      ...clusterMetricFamilies(latest.observation, this.#history),
      ...teamMetricFamilies(latest.observation, this.#catalogues()),
    ]);
  }

  /** Returns the topics for the topic list page. The latest poll is used however old it is. */
  topics(): TopicListEntry[] {
    return this.#latest ? buildTopicList(this.#latest.observation, this.#catalogues()) : [];
  }
}

/** Lists every partition in the metadata. Unlike the end offsets, it includes the partitions without a leader. */
function existingPartitions({ topics }: ClusterMetricsSnapshot): Set<string> {
  return new Set(
    [...topics].flatMap(([topic, length]) =>
      Array.from({ length }, (_, partition) => formatTopicPartition(topic, partition)),
    ),
  );
}
