/** Which metrics a stack's Prometheus has: rules and panels on any other one would be silent for ever. */

import { readFileSync } from "node:fs";
import { DiskMetrics } from "../../components/balance/metrics.ts";
import { MIRROR_METRICS, WORKER_METRICS } from "../../components/connect/config/workerMetrics.ts";
import type { AlertStack } from "../../components/monitoring/alerts/alert.ts";
import type { Recorded } from "../../components/monitoring/alerts/recorded.ts";
import { families } from "../../components/monitoring/exporter/families.ts";
import { EndHistory } from "../../components/monitoring/exporter/history.ts";
import { provenRestores } from "../../components/monitoring/exporter/provenRestores.ts";
import { ServedCertificates } from "../../components/monitoring/exporter/servedCertificates.ts";
import { teamFamilies } from "../../components/monitoring/exporter/topicList.ts";
import { ALLOW_LIST, metricsGroup } from "../../kafka/metrics.ts";
import { PART_CASES } from "./partCases.ts";

/** What brokers told a live scrape, of 3.9 and 4.3 alike, without those that there is one of for each partition. */
const OF_NODES = scraped("nodeMetrics.txt");
/** The same of a worker of 4.3 with a connector that copies records, and one that had failed. */
const OF_WORKERS = scraped("workerMetrics.txt");

function scraped(file: string): Set<string> {
  return new Set(
    readFileSync(new URL(file, import.meta.url), "utf8")
      .trim()
      .split("\n"),
  );
}

/** Told by others than this platform, and by whom. */
const OF_OTHERS: Readonly<Record<string, string>> = {
  up: "Prometheus itself",
  kafka_server_raft_metrics_number_of_voters: "nodes of Kafka 4",
  kubelet_volume_stats_available_bytes: "the kubelet, for every mounted claim",
  kubelet_volume_stats_capacity_bytes: "the kubelet, for every mounted claim",
  certmanager_certificate_expiration_timestamp_seconds: "cert-manager, which makes the certificates",
  certmanager_certificate_renewal_timestamp_seconds: "cert-manager, which makes the certificates",
  kube_statefulset_status_update_revision: "kube-state-metrics",
  kube_statefulset_status_current_revision: "kube-state-metrics",
  kube_statefulset_status_replicas_updated: "kube-state-metrics",
  zookeeper_synced_followers: "the leader of ZooKeeper 3.8 and 3.9, as synced_followers",
  zookeeper_updatelatency_sum: "ZooKeeper, as updatelatency_sum",
  zookeeper_updatelatency_count: "ZooKeeper, as updatelatency_count",
  zookeeper_num_alive_connections: "ZooKeeper, as num_alive_connections",
};

export function toldNames(stack: AlertStack, recorded: readonly Recorded[]): (name: string) => boolean {
  const nothing = { at: 0, brokers: 0, topics: new Map(), sizes: new Map(), groups: [], ends: new Map() };
  const own = new Set([
    ...families(nothing, new EndHistory()).map(({ name }) => name),
    provenRestores(undefined).name,
    ...teamFamilies(nothing, []).map(({ name }) => name),
    ...new DiskMetrics(() => undefined).families().map(({ name }) => name),
    ...new ServedCertificates(() => undefined).families().map(({ name }) => name),
    ...recorded.map(({ record }) => record),
  ]);
  const [, list = ""] = metricsGroup(stack).entries.find(([key]) => key === ALLOW_LIST) ?? [];
  // The JVM's own are told whatever the list says.
  const allowed = new RegExp(`^(?:${list.split(",").join("|")}|(?:jvm|process)_.*)$`);
  const ofWorkers = [Object.fromEntries(WORKER_METRICS.entries), MIRROR_METRICS].map((one) => one[ALLOW_LIST] ?? "");
  const allowedOfWorkers = new RegExp(`^(?:${ofWorkers.join(",").replaceAll(",", "|")})$`);
  // The reporter looks into its list before it marks a text as one.
  const listed = (name: string) => name.replace(/_info$/, "");
  return (name) =>
    own.has(name) ||
    name in OF_OTHERS ||
    PART_CASES.some(({ metrics = {} }) => name in metrics) ||
    (OF_NODES.has(name) && allowed.test(listed(name))) ||
    (OF_WORKERS.has(name) && allowedOfWorkers.test(listed(name)));
}
