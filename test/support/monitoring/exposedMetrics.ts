/** The metrics that a stack exposes to Prometheus. A rule or panel that uses any other metric would never get data. */

import { readFileSync } from "node:fs";
import { DiskMetrics } from "../../../components/balance/job/metrics.ts";
import { MIRROR_METRICS_CONFIG, WORKER_METRICS_PROPERTIES } from "../../../components/connect/config/workerMetrics.ts";
import type { AlertSettingsView } from "../../../components/monitoring/alerts/alert.ts";
import type { PrometheusRecordingRule } from "../../../components/monitoring/alerts/recordingRules.ts";
import { KafkaMetricsExporter } from "../../../components/monitoring/job/exporter.ts";
import { clusterMetricFamilies } from "../../../components/monitoring/job/families.ts";
import { EndOffsetHistory } from "../../../components/monitoring/job/history.ts";
import { ListenerSecretMetrics } from "../../../components/monitoring/job/listenerSecrets.ts";
import { restoreDrillMetricFamily } from "../../../components/monitoring/job/provenRestores.ts";
import { ServedCertificateMetrics } from "../../../components/monitoring/job/servedCertificates.ts";
import { teamMetricFamilies } from "../../../components/monitoring/job/topicList.ts";
import { METRICS_ALLOWLIST_KEY, metricsReporterProperties } from "../../../kafka/metrics.ts";
import { COMPONENT_CASES } from "../settings/componentCases.ts";

/** The metrics in a real scrape of both Kafka 3.9 and 4.3 brokers, without the per-partition metrics. */
const OF_NODES = scraped("nodeMetrics.txt");
/** The metrics in a real scrape of a Kafka 4.3 worker, with one connector that copies records and one that failed. */
const OF_WORKERS = scraped("workerMetrics.txt");

function scraped(file: string): Set<string> {
  return new Set(
    readFileSync(new URL(file, import.meta.url), "utf8")
      .trim()
      .split("\n"),
  );
}

/** Metrics that are not in those scrapes and do not come from the platform's own code, each with its source. */
const OF_OTHERS: Readonly<Record<string, string>> = {
  up: "Prometheus itself",
  kafka_server_raft_metrics_number_of_voters: "nodes of Kafka 4",
  kubelet_volume_stats_available_bytes: "the kubelet, for every mounted claim",
  kubelet_volume_stats_capacity_bytes: "the kubelet, for every mounted claim",
  certmanager_certificate_expiration_timestamp_seconds: "cert-manager, which makes the certificates",
  certmanager_certificate_renewal_timestamp_seconds: "cert-manager, which makes the certificates",
  kube_statefulset_status_update_revision: "kube-state-metrics",
  kube_statefulset_status_current_revision: "kube-state-metrics",
  kube_configmap_created: "kube-state-metrics",
  kube_deployment_spec_replicas: "kube-state-metrics",
  kube_cronjob_spec_suspend: "kube-state-metrics",
  kube_cronjob_status_active: "kube-state-metrics",
  kube_cronjob_status_last_schedule_time: "kube-state-metrics",
  kube_job_status_active: "kube-state-metrics",
  kube_statefulset_status_replicas_ready: "kube-state-metrics",
  kube_statefulset_status_replicas_updated: "kube-state-metrics",
  zookeeper_synced_followers: "the leader of ZooKeeper 3.8 and 3.9, as synced_followers",
  zookeeper_updatelatency_sum: "ZooKeeper, as updatelatency_sum",
  zookeeper_updatelatency_count: "ZooKeeper, as updatelatency_count",
  zookeeper_num_alive_connections: "ZooKeeper, as num_alive_connections",
};

export function exposedMetricMatcher(
  stack: AlertSettingsView,
  recorded: readonly PrometheusRecordingRule[],
): (name: string) => boolean {
  const nothing = { at: 0, brokers: 0, topics: new Map(), sizes: new Map(), groups: [], ends: new Map() };
  const own = new Set([
    ...clusterMetricFamilies(nothing, new EndOffsetHistory()).map(({ name }) => name),
    restoreDrillMetricFamily(undefined).name,
    ...(new KafkaMetricsExporter(0, () => undefined).text().match(/^\w+/gm) ?? []),
    ...teamMetricFamilies(nothing, []).map(({ name }) => name),
    ...new DiskMetrics(() => undefined).families().map(({ name }) => name),
    ...new ServedCertificateMetrics(() => undefined).families().map(({ name }) => name),
    ...new ListenerSecretMetrics(() => undefined).families().map(({ name }) => name),
    ...recorded.map(({ record }) => record),
  ]);
  const [, list = ""] = metricsReporterProperties(stack).entries.find(([key]) => key === METRICS_ALLOWLIST_KEY) ?? [];
  // The JVM's metrics are exposed regardless of the allowlist.
  const allowed = new RegExp(`^(?:${list.split(",").join("|")}|(?:jvm|process)_.*)$`);
  const ofWorkers = [Object.fromEntries(WORKER_METRICS_PROPERTIES.entries), MIRROR_METRICS_CONFIG].map(
    (one) => one[METRICS_ALLOWLIST_KEY] ?? "",
  );
  const allowedOfWorkers = new RegExp(`^(?:${ofWorkers.join(",").replaceAll(",", "|")})$`);
  // The reporter checks its allowlist before it appends `_info` to the name of a metric with a text value.
  const listed = (name: string) => name.replace(/_info$/, "");
  return (name) =>
    own.has(name) ||
    name in OF_OTHERS ||
    COMPONENT_CASES.some(({ metrics = {} }) => name in metrics) ||
    (OF_NODES.has(name) && allowed.test(listed(name))) ||
    (OF_WORKERS.has(name) && allowedOfWorkers.test(listed(name)));
}
