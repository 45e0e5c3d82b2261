/** Alerts on the brokers' infrastructure: disks, ZooKeeper, certificates and the metrics themselves. */

import { migrationPhaseLayout } from "../../../kafka/coordination.ts";
import { hasListenerSecrets, listListenersWithCertificate } from "../../../kafka/security/listenerCertificates.ts";
import { usesTls } from "../../../kafka/security/modes.ts";
import { runningPodsQuery } from "../../shared/alert.ts";
import { SHARED_SERVICES } from "../../shared/services.ts";
import { hasZooKeeperCertificate } from "../../zookeeper/ensembleTls.ts";
import type { AlertSettingsView, MonitoringAlert, MonitoringQueryContext } from "./alert.ts";
import { nodeStatefulSetsPattern } from "./brokerSets.ts";
import { onlyAfterFirstScrapePromql, tooFewNodesExpr } from "./cluster.ts";

const SERVED_FROM = "kafka_certificate_not_before_timestamp_seconds";
const SERVED_UNTIL = "kafka_certificate_not_after_timestamp_seconds";
const SECRET_UNUSABLE = "kafka_listener_secret_unusable";
/** The default lifetime of cert-manager's certificates. */
const TYPICAL_LIFETIME_DAYS = 90;

/** Returns a query for the share of its lifetime that each served certificate has left. */
function servedPercentLeft(of: MonitoringQueryContext["of"]): string {
  const [start, end] = [of(SERVED_FROM), of(SERVED_UNTIL)];
  return `min by (broker, listener) (100 * (${end} - time()) / (${end} - ${start}))`;
}

/** Returns a label matcher for the listeners that use an existing Secret, or undefined if there are none. */
function secretListenersMatcher(stack: AlertSettingsView): string | undefined {
  const names = listListenersWithCertificate(stack)
    .filter(({ source }) => source === "secret")
    .map(({ kafkaName }) => kafkaName.toLowerCase());
  return names.length === 0 ? undefined : `listener=~"${names.join("|")}"`;
}

/** The jobs that expose metrics, except for the exporter, which has a dedicated alert. */
const SCRAPED_JOBS = [
  "kafka",
  "kafka-controller",
  "zookeeper",
  SHARED_SERVICES.connect.app,
  SHARED_SERVICES.mirrorMaker.app,
];
const DAY_SECONDS = 86_400;
export const runsZooKeeper = ({ coordination }: AlertSettingsView): boolean =>
  migrationPhaseLayout(coordination).ensemble;

/** Returns a label matcher for the volume claims of the Kafka and ZooKeeper nodes, such as `data-kafka-0`. */
const volumeClaimMatcher = (stack: AlertSettingsView): string =>
  `persistentvolumeclaim=~"(data|logs)-(${nodeStatefulSetsPattern(stack)})-[0-9]+"`;

const usedPercent = ({ of, stack }: MonitoringQueryContext): string => {
  const [available, capacity] = ["available", "capacity"].map((what) =>
    of(`kubelet_volume_stats_${what}_bytes`, volumeClaimMatcher(stack)),
  );
  return `100 * max by (persistentvolumeclaim) (1 - ${available} / ${capacity})`;
};

export const INFRASTRUCTURE_ALERTS = {
  KafkaDiskUsageHigh: {
    summary: "Volume {{ $labels.persistentvolumeclaim }} is {{ $value | humanize }}% full",
    runbook: "alerts.md#disks",
    threshold: 80,
    unit: "percent",
    for: "10m",
    severity: "warning",
    expr: (query, threshold) => `${usedPercent(query)} > ${threshold}`,
  },
  KafkaDiskUsageCritical: {
    summary:
      "Volume {{ $labels.persistentvolumeclaim }} is {{ $value | humanize }}% full, and its server will stop if it runs out of space",
    runbook: "alerts.md#disks",
    threshold: 90,
    unit: "percent",
    for: "5m",
    severity: "critical",
    expr: (query, threshold) => `${usedPercent(query)} > ${threshold}`,
  },
  KafkaDiskFillPredicted: {
    summary: "Volume {{ $labels.persistentvolumeclaim }} will be full within a day at the current rate",
    runbook: "alerts.md#disks",
    threshold: 24,
    unit: "hours",
    for: "30m",
    severity: "warning",
    // The disk must be more than half full, because a new disk always fills up until its records reach their retention.
    expr: (query, threshold) => {
      const free = query.of("kubelet_volume_stats_available_bytes", volumeClaimMatcher(query.stack));
      return `max by (persistentvolumeclaim) (predict_linear(${free}[6h], ${threshold * 3600})) < 0 and ${usedPercent(query)} > 50`;
    },
  },
  KafkaOfflineLogDirectory: {
    summary: "{{ $labels.pod }} has taken a log directory offline after a disk error",
    runbook: "alerts.md#disks",
    threshold: 0,
    unit: "log directories",
    for: "1m",
    severity: "critical",
    expr: ({ of }, threshold) => `max by (pod) (${of("kafka_log_logmanager_offlinelogdirectorycount")}) > ${threshold}`,
  },
  ZookeeperNodeDown: {
    summary: "Only {{ $value }} ZooKeeper servers are up",
    runbook: "alerts.md#nodes-that-are-down",
    threshold: ({ zookeeper }) => zookeeper.replicas,
    unit: "servers",
    below: true,
    for: "5m",
    severity: "critical",
    when: runsZooKeeper,
    expr: (query, threshold) =>
      tooFewNodesExpr(query, query.stack.names.zookeeper, runningPodsQuery(query, "zookeeper"), threshold),
  },
  ZookeeperNoLeader: {
    summary: "ZooKeeper has no leader, so the cluster's metadata cannot change",
    runbook: "coordination.md#controller-election-failure",
    threshold: 1,
    unit: "leaders",
    below: true,
    for: "1m",
    severity: "critical",
    when: runsZooKeeper,
    // Only the leader reports the number of followers.
    expr: (query, threshold) =>
      `(count(${query.of("zookeeper_synced_followers")}) or vector(0)) < ${threshold} ${onlyAfterFirstScrapePromql(query)}`,
  },
  ZookeeperLatencyHigh: {
    summary: "Writes to {{ $labels.pod }} take {{ $value | humanize }} ms on average",
    runbook: "alerts.md#zookeeper",
    threshold: 100,
    unit: "ms",
    for: "5m",
    severity: "warning",
    when: runsZooKeeper,
    // Compute the average from rates, because ZooKeeper's own average covers its whole uptime.
    expr: ({ of, range }, threshold) => {
      const [sum, count] = ["sum", "count"].map((what) => `rate(${of(`zookeeper_updatelatency_${what}`)}[${range}s])`);
      return `max by (pod) (${sum} / ${count}) > ${threshold}`;
    },
  },
  ZookeeperConnectionsHigh: {
    summary: "{{ $labels.pod }} has {{ $value }} connections",
    runbook: "alerts.md#zookeeper",
    // This is 80 % of the connections that a server allows per address (`maxClientCnxns` in
    // components/zookeeper/zookeeper.ts).
    threshold: 48,
    unit: "connections per server",
    for: "5m",
    severity: "warning",
    when: runsZooKeeper,
    expr: ({ of }, threshold) => `max by (pod) (${of("zookeeper_num_alive_connections")}) > ${threshold}`,
  },
  KafkaCertificateExpiring: {
    summary: "The certificate {{ $labels.name }} expires in {{ $value | humanize }} days",
    runbook: "alerts.md#certificates",
    // The threshold is half of the renewal window, so that the renewal is overdue when the alert fires.
    threshold: ({ certificates: { renewBefore } }) => Math.min(14, renewBefore / 1000 / DAY_SECONDS / 2),
    unit: "days",
    below: true,
    for: "1h",
    severity: "warning",
    when: (stack) => usesTls(stack) || hasZooKeeperCertificate(stack),
    expr: ({ of, stack }, threshold) => {
      // Prometheus renames the label to `exported_namespace` if the namespace of cert-manager's pod overrides it.
      const [expiry, renewal] = ["expiration", "renewal"]
        .map((what) => `certmanager_certificate_${what}_timestamp_seconds`)
        .map((name) => `min by (name) (${of(name)} or ${name}{exported_namespace="${stack.namespace.name}"})`);
      // An issuer may grant such a short lifetime that the renewal is not yet due at the threshold.
      return `(${expiry} - time()) / ${DAY_SECONDS} < ${threshold} unless ${renewal} > time()`;
    },
  },
  KafkaServedCertificateExpiring: {
    summary:
      "Listener {{ $labels.listener }} of broker {{ $labels.broker }} serves a certificate with {{ $value | humanize }}% of its lifetime left",
    runbook: "alerts.md#certificates",
    // A percentage suits any lifetime. It is half of the share at which certificates are renewed, which is a third for
    // the external listener.
    threshold: ({ certificates: { renewBefore, duration = renewBefore } }) =>
      Math.min(16, Number(((50 * renewBefore) / duration).toPrecision(2))),
    unit: "percent",
    below: true,
    for: "15m",
    severity: "critical",
    when: usesTls,
    expr: ({ of, stack }, threshold) => {
      // The Kafka nodes' certificate is renewed at a fixed time before expiry, which is a smaller share if the issuer
      // grants a longer lifetime.
      const { renewBefore, duration = renewBefore } = stack.certificates;
      const seconds = Math.round((threshold / 100) * (duration / 1000));
      const unlessLeft = (matcher: string, least: number) =>
        ` unless on (broker, listener) ${of(SERVED_UNTIL, matcher)} - time() > ${least}`;
      // A certificate from an existing Secret may last for years, so that the percentage alone would fire months early.
      const fromSecrets = secretListenersMatcher(stack);
      const secretSeconds = Math.round((threshold / 100) * TYPICAL_LIFETIME_DAYS * DAY_SECONDS);
      return [
        `${servedPercentLeft(of)} < ${threshold}`,
        unlessLeft('listener="client"', seconds),
        fromSecrets === undefined ? "" : unlessLeft(fromSecrets, secretSeconds),
      ].join("");
    },
  },
  KafkaListenerSecretExpiring: {
    summary:
      "The certificate that listener {{ $labels.listener }} serves from an existing Secret expires in {{ $value | humanize }} days",
    runbook: "alerts.md#certificates",
    // The platform cannot renew this certificate, and its owner may need weeks to get a new one.
    threshold: 30,
    unit: "days",
    below: true,
    for: "1h",
    severity: "warning",
    when: hasListenerSecrets,
    expr: ({ of, stack }, threshold) => {
      const days = `min by (listener) (${of(SERVED_UNTIL, secretListenersMatcher(stack) ?? "")} - time()) / ${DAY_SECONDS}`;
      // Tools that renew short-lived certificates usually do so when a third of the lifetime is left.
      return `${days} < ${threshold} and on (listener) ${servedPercentLeft(of)} < 25`;
    },
  },
  KafkaListenerSecretUnusable: {
    summary:
      "Listener {{ $labels.listener }} cannot use Secret {{ $labels.secret }}, and keeps its previous certificate on {{ $value }} brokers",
    runbook: "alerts.md#a-listeners-secret-is-unusable",
    threshold: 0,
    unit: "brokers",
    for: "10m",
    severity: "warning",
    when: hasListenerSecrets,
    expr: ({ of }, threshold) =>
      `count by (listener, secret) (${of(SECRET_UNUSABLE, 'serves="previous"')}) > ${threshold}`,
  },
  KafkaListenerWithoutCertificate: {
    summary:
      "Listener {{ $labels.listener }} has no valid certificate from Secret {{ $labels.secret }} on {{ $value }} brokers",
    runbook: "alerts.md#a-listeners-secret-is-unusable",
    threshold: 0,
    unit: "brokers",
    for: "5m",
    severity: "critical",
    when: hasListenerSecrets,
    expr: ({ of }, threshold) =>
      `count by (listener, secret) (${of(SECRET_UNUSABLE, 'serves!="previous"')}) > ${threshold}`,
  },
  KafkaExporterDown: {
    summary: "The exporter is down, so consumer lag is not monitored",
    runbook: "alerts.md#metrics-that-are-missing",
    threshold: 1,
    unit: "pods",
    below: true,
    for: "5m",
    severity: "warning",
    expr: (query, threshold) => `${runningPodsQuery(query, "kafka-exporter")} < ${threshold}`,
  },
  KafkaExporterCannotReachBrokers: {
    summary: "The exporter cannot reach the brokers or log in to them, so consumer lag is not monitored",
    runbook: "alerts.md#the-exporter-cannot-reach-the-brokers",
    threshold: 1,
    unit: "successful polls",
    below: true,
    for: "5m",
    severity: "warning",
    // Such an exporter still answers scrapes, so KafkaExporterDown does not fire. While its pod is being replaced, one
    // working pod is enough.
    expr: ({ of }, threshold) => `max(${of("kafka_exporter_up")}) < ${threshold}`,
  },
  KafkaMetricsMissing: {
    summary: "Prometheus cannot scrape the metrics of {{ $labels.pod }}",
    runbook: "alerts.md#metrics-that-are-missing",
    threshold: 1,
    unit: "successful scrapes",
    below: true,
    for: "15m",
    severity: "warning",
    expr: ({ of }, threshold) => `min by (pod) (${of("up", `job=~"${SCRAPED_JOBS.join("|")}"`)}) < ${threshold}`,
  },
} as const satisfies Readonly<Record<string, MonitoringAlert>>;
