/** Alerts on what runs in Kafka Connect: connectors, and MirrorMaker 2's copies. */
import { MIRROR_MAKER } from "../../mirrorMaker/connectors.ts";
import { SERVICES } from "../../shared/services.ts";
import type { Alert, AlertStack, Query } from "./alert.ts";
import { running } from "./cluster.ts";
import { ANSWERED } from "./recorded.ts";
import { hasTimedSinks, longestRotation, timedSinks } from "./sinks.ts";

const HOUR = 3_600_000;

/** Workers of both, whose connectors have different names. */
export const WORKERS = `job=~"${SERVICES.connect.app}|${MIRROR_MAKER}"`;
export const copies = ({ mirrorMaker }: AlertStack): boolean => mirrorMaker.enabled;
export const runsConnectors = (stack: AlertStack): boolean => stack.connect.enabled || copies(stack);

/** Both kinds of workers that a stack has, with their number. */
const workersOf = ({ connect, mirrorMaker }: AlertStack): (readonly [job: string, replicas: number])[] => [
  ...(connect.enabled ? [[SERVICES.connect.app, connect.replicas] as const] : []),
  // Without another cluster there are none.
  ...(mirrorMaker.enabled && Object.keys(mirrorMaker.clusters).length > 0
    ? [[MIRROR_MAKER, mirrorMaker.replicas] as const]
    : []),
];
const hasWorkers = (stack: AlertStack): boolean => workersOf(stack).length > 0;
/** A query for each of them, labelled with its name. */
const eachKind = (query: Query, make: (up: string, replicas: number) => string): string =>
  workersOf(query.stack)
    .map(([job, replicas]) => `label_replace(${make(running(query, job), replicas)}, "job", "${job}", "", "")`)
    .join(" or ");

const WORKER = "kafka_connect_connect_worker_metrics";
const ASSIGNED = "kafka_connect_connect_coordinator_metrics_assigned";

export const CONNECTORS = {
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
  KafkaMirrorMakerLagHigh: {
    summary:
      "Records of {{ $labels.topic }} reach {{ $labels.target }} {{ $value | humanize }} seconds after they were written",
    runbook: "alerts.md#connectors",
    threshold: 60,
    unit: "seconds",
    for: "10m",
    severity: "warning",
    when: copies,
    expr: ({ of }, threshold) =>
      `max by (source, target, topic) (${of("kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg")}) / 1000 > ${threshold}`,
  },
} as const satisfies Readonly<Record<string, Alert>>;
