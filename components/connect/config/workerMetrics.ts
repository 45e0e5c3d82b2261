/** How workers tell Prometheus what their connectors do: by the reporter that brokers have, on the same port. */

import { ALLOW_LIST, CLIENT_REPORTER, NODE_METRICS } from "../../../kafka/metrics.ts";
import type { PropertyGroup } from "../../../kafka/properties.ts";
import type { PartPort } from "../../shared/part.ts";

/** What rules and dashboards read; the other names have a series for each topic, client or request. */
const OF_WORKERS: readonly string[] = [
  "kafka_connect_connect_worker_metrics_.*",
  "kafka_connect_connect_coordinator_metrics_assigned_.*",
  "kafka_connect_connect_worker_rebalance_metrics_.*",
  // Told as `…_status_info`, which the list does not know yet.
  "kafka_connect_connector_metrics_status",
  "kafka_connect_task_error_metrics_.*",
];
const OF_MIRRORS: readonly string[] = [
  "kafka_connect_mirror_mirrorsourceconnector_record_rate",
  "kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg",
];

/** Ports of workers in the stack's own table; their REST API has a policy of its own, which is there without those of the stack. */
export const workerPorts = ({ enabled }: { readonly enabled: boolean }): PartPort[] =>
  enabled ? [{ port: NODE_METRICS.port, from: ["prometheus"], why: "Prometheus reads how connectors do." }] : [];

/** Properties of the workers. */
export const WORKER_METRICS: PropertyGroup = {
  why: "Metrics: what rules and dashboards read",
  entries: [
    ["metric.reporters", CLIENT_REPORTER],
    ["prometheus.metrics.reporter.listener", `http://:${NODE_METRICS.port}`],
    [ALLOW_LIST, OF_WORKERS.join(",")],
  ],
};

/** Properties of the connector that copies records: it counts for itself, and is heard at the port of its worker. */
export const MIRROR_METRICS: Readonly<Record<string, string>> = {
  "metric.reporters": CLIENT_REPORTER,
  "prometheus.metrics.reporter.listener.enable": "false",
  [ALLOW_LIST]: OF_MIRRORS.join(","),
};
