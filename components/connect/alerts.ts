/** Alerts on Kafka Connect workers and their connectors, those of MirrorMaker 2 included. */

import { HOUR } from "../../kafka/values/units.ts";
import { type Alert, ANSWERED, type Query, running } from "../shared/alert.ts";
import type { PartStack } from "../shared/part.ts";
import { SERVICES } from "../shared/services.ts";
import type { ConnectSettings } from "./settings.ts";
import { hasTimedSinks, longestRotation, timedSinks } from "./sinks.ts";

export interface WorkersStack extends PartStack {
  readonly connect: Pick<ConnectSettings, "enabled" | "replicas" | "connectors">;
  readonly mirrorMaker: {
    readonly enabled: boolean;
    readonly replicas: number;
    readonly clusters: Readonly<Record<string, unknown>>;
  };
}

const MIRROR_MAKER = SERVICES.mirrorMaker.app;

/** Workers of both, whose connectors have different names. */
export const WORKERS = `job=~"${SERVICES.connect.app}|${MIRROR_MAKER}"`;
export const mirrors = ({ mirrorMaker }: WorkersStack): boolean => mirrorMaker.enabled;
export const runsConnectors = (stack: WorkersStack): boolean => stack.connect.enabled || mirrors(stack);

/** Both kinds of workers that a stack has, with their number. */
const workersOf = ({ connect, mirrorMaker }: WorkersStack): (readonly [job: string, replicas: number])[] => [
  ...(connect.enabled ? [[SERVICES.connect.app, connect.replicas] as const] : []),
  // Without another cluster there are none.
  ...(mirrorMaker.enabled && Object.keys(mirrorMaker.clusters).length > 0
    ? [[MIRROR_MAKER, mirrorMaker.replicas] as const]
    : []),
];
const hasWorkers = (stack: WorkersStack): boolean => workersOf(stack).length > 0;
/** A query for each of them, labelled with its name. */
const eachKind = (query: Query<WorkersStack>, make: (up: string, replicas: number) => string): string =>
  workersOf(query.stack)
    .map(([job, replicas]) => `label_replace(${make(running(query, job), replicas)}, "job", "${job}", "", "")`)
    .join(" or ");

const WORKER = "kafka_connect_connect_worker_metrics";
const ASSIGNED = "kafka_connect_connect_coordinator_metrics_assigned";

export const ALERTS = {
  KafkaConnectorFailed: {
    summary: "{{ $value }} tasks of the connector {{ $labels.connector }} have failed and are not restarted",
    runbook: "alerts.md#connectors",
    threshold: 0,
    unit: "tasks",
    for: "5m",
    severity: "critical",
    when: runsConnectors,
    // A connector that fails before it has tasks counts as one.
    expr: ({ of }, threshold) => {
      const tasks = of(`${WORKER}_connector_failed_task_count`, WORKERS);
      const itself = of("kafka_connect_connector_metrics_status_info", 'status="failed"', WORKERS);
      return `(sum by (connector) (${tasks}) > ${threshold}) or (sum by (connector) (${itself}) > ${threshold})`;
    },
  },
  KafkaConnectorNotStarted: {
    summary: "{{ $labels.pod }} could not start {{ $value }} of its connectors and tasks, and does not try again",
    runbook: "alerts.md#connectors",
    threshold: 0,
    unit: "connectors and tasks",
    for: "5m",
    severity: "critical",
    when: runsConnectors,
    // What fails while it is made is nowhere counted as failed: it was assigned to the worker, and is not there.
    expr: ({ of }, threshold) => {
      const missing = ["connector", "task"].map((what) => {
        const [assigned, there] = [of(`${ASSIGNED}_${what}s`, WORKERS), of(`${WORKER}_${what}_count`, WORKERS)];
        return `clamp_min(max by (pod) (${assigned}) - max by (pod) (${there}), 0)`;
      });
      return `${missing.join(" + ")} > ${threshold}`;
    },
  },
  KafkaConnectDown: {
    summary: "No worker of {{ $labels.job }} is up: its connectors have stopped",
    runbook: "alerts.md#connectors",
    threshold: 1,
    unit: "workers that are up",
    below: true,
    for: "5m",
    severity: "critical",
    when: hasWorkers,
    expr: (query, threshold) => `(${eachKind(query, (up) => up)}) < ${threshold} and on (job) ${query.of(ANSWERED)}`,
  },
  KafkaConnectWorkerDown: {
    summary: "{{ $labels.job }} lacks {{ $value }} of its workers; the others do their work",
    runbook: "alerts.md#connectors",
    threshold: 0,
    unit: "workers that are missing",
    for: "15m",
    severity: "warning",
    when: hasWorkers,
    expr: (query, threshold) => `(${eachKind(query, (up, replicas) => `${replicas} - ${up}`)}) > ${threshold}`,
  },
  KafkaSinkLate: {
    summary:
      "{{ $labels.consumergroup }} has records of {{ $labels.topic }} still to store that are {{ $value | humanizeDuration }} old",
    runbook: "alerts.md#connectors",
    // An hour more than its files stay open.
    threshold: (stack) => 1 + Math.ceil(longestRotation(stack) / HOUR),
    unit: "hours",
    for: "10m",
    severity: "warning",
    when: hasTimedSinks,
    expr: ({ of, stack }, threshold) =>
      `max by (consumergroup, topic) (${of("kafka_consumergroup_lag_seconds", timedSinks(stack))}) > ${threshold * 3600}`,
  },
} as const satisfies Readonly<Record<string, Alert<WorkersStack>>>;
