/** Exposes the workers' connector metrics to Prometheus, with the same reporter and port as the brokers. */

import { CLIENT_METRICS_REPORTER_CLASS, METRICS_ALLOWLIST_KEY, NODE_METRICS_CONFIG } from "../../../kafka/metrics.ts";
import type { PropertyGroup } from "../../../kafka/properties.ts";
import type { ComponentPort } from "../../shared/componentContext.ts";

/**
 * The metrics that rules and dashboards read. The others are left out because they have a series per topic, client or
 * request.
 */
const WORKER_METRIC_PATTERNS: readonly string[] = [
  "kafka_connect_connect_worker_metrics_.*",
  "kafka_connect_connect_coordinator_metrics_assigned_.*",
  "kafka_connect_connect_worker_rebalance_metrics_.*",
  // This metric is exported as `…_status_info`, but the allow list matches the name without that suffix.
  "kafka_connect_connector_metrics_status",
  "kafka_connect_task_error_metrics_.*",
];
const MIRROR_METRIC_NAMES: readonly string[] = [
  "kafka_connect_mirror_mirrorsourceconnector_record_rate",
  "kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg",
];

/**
 * Returns the worker ports for the stack's network policies. The REST API is not listed, because it has its own policy,
 * which exists even without the stack's.
 */
export const workerMetricsPorts = ({ enabled }: { readonly enabled: boolean }): ComponentPort[] =>
  enabled ? [{ port: NODE_METRICS_CONFIG.port, from: ["prometheus"], why: "Prometheus reads connector metrics." }] : [];

/** The worker properties that enable metrics. */
export const WORKER_METRICS_PROPERTIES: PropertyGroup = {
  why: "Metrics: what rules and dashboards read",
  entries: [
    ["metric.reporters", CLIENT_METRICS_REPORTER_CLASS],
    ["prometheus.metrics.reporter.listener", `http://:${NODE_METRICS_CONFIG.port}`],
    [METRICS_ALLOWLIST_KEY, WORKER_METRIC_PATTERNS.join(",")],
  ],
};

/**
 * The metrics config of the connector that mirrors records. It collects its own metrics, which are served on its
 * worker's port.
 */
export const MIRROR_METRICS_CONFIG: Readonly<Record<string, string>> = {
  "metric.reporters": CLIENT_METRICS_REPORTER_CLASS,
  "prometheus.metrics.reporter.listener.enable": "false",
  [METRICS_ALLOWLIST_KEY]: MIRROR_METRIC_NAMES.join(","),
};
