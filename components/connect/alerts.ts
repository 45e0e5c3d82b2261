/** Alerts for Kafka Connect workers and their connectors, including those of MirrorMaker 2. */

import { HOUR_MS } from "../../kafka/values/units.ts";
import {
  type AlertDefinition,
  type AlertQueryContext,
  type AlertVariant,
  JOB_EVER_SCRAPED_METRIC,
  runningPodsQuery,
} from "../shared/alert.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import { SHARED_SERVICES } from "../shared/services.ts";
import { workersWithAutoRestart } from "./autoRestart.ts";
import type { ConnectSettings } from "./settings.ts";
import { hasTimeRotatedSinks, longestSinkRotationMs, timeRotatedSinksLabelMatcher } from "./sinks.ts";

export interface ConnectWorkersSettingsView extends BaseSettings {
  readonly connect: Pick<ConnectSettings, "enabled" | "replicas" | "connectors" | "autoRestart">;
  readonly mirrorMaker: {
    readonly enabled: boolean;
    readonly replicas: number;
    readonly autoRestart?: boolean | undefined;
    readonly clusters: Readonly<Record<string, unknown>>;
  };
}

const MIRROR_MAKER = SHARED_SERVICES.mirrorMaker.app;

/** Matches the workers of both Kafka Connect and MirrorMaker 2. Their connectors have different names. */
export const CONNECT_WORKERS_MATCHER = `job=~"${SHARED_SERVICES.connect.app}|${MIRROR_MAKER}"`;
export const isMirrorMakerEnabled = ({ mirrorMaker }: ConnectWorkersSettingsView): boolean => mirrorMaker.enabled;
export const runsConnectors = (stack: ConnectWorkersSettingsView): boolean =>
  stack.connect.enabled || isMirrorMakerEnabled(stack);

/** Returns the Prometheus job and the replica count of each kind of worker that the stack has. */
const workerGroups = ({
  connect,
  mirrorMaker,
}: ConnectWorkersSettingsView): (readonly [job: string, replicas: number])[] => [
  ...(connect.enabled ? [[SHARED_SERVICES.connect.app, connect.replicas] as const] : []),
  // MirrorMaker 2 has no workers until another cluster is configured.
  ...(mirrorMaker.enabled && Object.keys(mirrorMaker.clusters).length > 0
    ? [[MIRROR_MAKER, mirrorMaker.replicas] as const]
    : []),
];
const hasWorkers = (stack: ConnectWorkersSettingsView): boolean => workerGroups(stack).length > 0;
/** Builds a query for each kind of worker, labels it with the job name, and combines the queries. */
const queryPerWorkerGroup = (
  query: AlertQueryContext<ConnectWorkersSettingsView>,
  buildQuery: (up: string, replicas: number) => string,
): string =>
  workerGroups(query.stack)
    .map(
      ([job, replicas]) =>
        `label_replace(${buildQuery(runningPodsQuery(query, job), replicas)}, "job", "${job}", "", "")`,
    )
    .join(" or ");

const WORKER_METRIC_PREFIX = "kafka_connect_connect_worker_metrics";
const ASSIGNED_METRIC_PREFIX = "kafka_connect_connect_coordinator_metrics_assigned";

const FAILED_SUMMARY = "{{ $value }} tasks of the connector {{ $labels.connector }} have failed";
const NOT_STARTED_SUMMARY = "{{ $labels.pod }} could not start {{ $value }} of its connectors and tasks";

/**
 * Each automatic restart ends a failure for a moment, which would resolve the alert and page again five minutes later.
 * One alert covers all connectors, so the summary must also be true for those that are not restarted.
 */
const autoRestartVariant =
  (summary: string) =>
  (stack: ConnectWorkersSettingsView): AlertVariant | undefined =>
    workersWithAutoRestart(stack).length > 0 ? { summary, keepFiringFor: "10m" } : undefined;

export const CONNECT_ALERTS = {
  KafkaConnectorFailed: {
    summary: `${FAILED_SUMMARY} and will not restart automatically`,
    variant: autoRestartVariant(FAILED_SUMMARY),
    runbook: "alerts.md#connectors",
    threshold: 0,
    unit: "tasks",
    for: "5m",
    severity: "critical",
    when: runsConnectors,
    // A connector that fails before it has any tasks counts as one failed task.
    expr: ({ of }, threshold) => {
      const tasks = of(`${WORKER_METRIC_PREFIX}_connector_failed_task_count`, CONNECT_WORKERS_MATCHER);
      const failedConnectors = of(
        "kafka_connect_connector_metrics_status_info",
        'status="failed"',
        CONNECT_WORKERS_MATCHER,
      );
      return `(sum by (connector) (${tasks}) > ${threshold}) or (sum by (connector) (${failedConnectors}) > ${threshold})`;
    },
  },
  KafkaConnectorNotStarted: {
    summary: `${NOT_STARTED_SUMMARY}, and will not retry`,
    variant: autoRestartVariant(NOT_STARTED_SUMMARY),
    runbook: "alerts.md#connectors",
    threshold: 0,
    unit: "connectors and tasks",
    for: "5m",
    severity: "critical",
    when: runsConnectors,
    // No metric counts a connector or task that fails while it is being created. It only shows as assigned to the
    // worker but not present.
    expr: ({ of }, threshold) => {
      const missing = ["connector", "task"].map((kind) => {
        const [assigned, present] = [
          of(`${ASSIGNED_METRIC_PREFIX}_${kind}s`, CONNECT_WORKERS_MATCHER),
          of(`${WORKER_METRIC_PREFIX}_${kind}_count`, CONNECT_WORKERS_MATCHER),
        ];
        return `clamp_min(max by (pod) (${assigned}) - max by (pod) (${present}), 0)`;
      });
      return `${missing.join(" + ")} > ${threshold}`;
    },
  },
  KafkaConnectDown: {
    summary: "All workers of {{ $labels.job }} are down, so its connectors have stopped",
    runbook: "alerts.md#connectors",
    threshold: 1,
    unit: "workers",
    below: true,
    for: "5m",
    severity: "critical",
    when: hasWorkers,
    expr: (query, threshold) =>
      `(${queryPerWorkerGroup(query, (up) => up)}) < ${threshold} and on (job) ${query.of(JOB_EVER_SCRAPED_METRIC)}`,
  },
  KafkaConnectWorkerDown: {
    summary:
      "{{ $value }} workers of {{ $labels.job }} are down, and any remaining workers have taken over their tasks",
    runbook: "alerts.md#connectors",
    threshold: 0,
    unit: "missing workers",
    for: "15m",
    severity: "warning",
    when: hasWorkers,
    expr: (query, threshold) =>
      `(${queryPerWorkerGroup(query, (up, replicas) => `${replicas} - ${up}`)}) > ${threshold}`,
  },
  KafkaSinkLate: {
    summary:
      "The sink {{ $labels.consumergroup }} is {{ $value | humanizeDuration }} behind on topic {{ $labels.topic }}",
    runbook: "alerts.md#connectors",
    // Allow one hour more than the sinks keep their files open.
    threshold: (stack) => 1 + Math.ceil(longestSinkRotationMs(stack) / HOUR_MS),
    unit: "hours",
    for: "10m",
    severity: "warning",
    when: hasTimeRotatedSinks,
    expr: ({ of, stack }, threshold) =>
      `max by (consumergroup, topic) (${of("kafka_consumergroup_lag_seconds", timeRotatedSinksLabelMatcher(stack))}) > ${threshold * 3600}`,
  },
} as const satisfies Readonly<Record<string, AlertDefinition<ConnectWorkersSettingsView>>>;
