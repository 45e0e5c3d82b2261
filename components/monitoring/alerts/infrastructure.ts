/** Alerts on what brokers stand on and what stands around them: disks, ZooKeeper, certificates and metrics themselves. */

import { phaseFacts } from "../../../kafka/coordination.ts";
import { encrypts } from "../../../kafka/security/modes.ts";
import { running } from "../../shared/alert.ts";
import { SERVICES } from "../../shared/services.ts";
import { certifiesEnsemble } from "../../zookeeper/ensembleTls.ts";
import type { Alert, AlertStack, Query } from "./alert.ts";
import { onceSeen, tooFew } from "./cluster.ts";

/** Pods that expose metrics, but for the exporter, which has an alert of its own. */
const SCRAPED = ["kafka", "kafka-controller", "zookeeper", SERVICES.connect.app, SERVICES.mirrorMaker.app];
const DAY = 86_400;
export const hasEnsemble = ({ coordination }: AlertStack): boolean => phaseFacts(coordination).ensemble;

/** Claims of nodes' volumes: `data-kafka-0`. */
const claims = ({ names }: AlertStack): string =>
  `persistentvolumeclaim=~"(data|logs)-(${names.brokers}|${names.controllers}|${names.zookeeper})-[0-9]+"`;

const usedPercent = ({ of, stack }: Query): string => {
  const [available, capacity] = ["available", "capacity"].map((what) =>
    of(`kubelet_volume_stats_${what}_bytes`, claims(stack)),
  );
  return `100 * max by (persistentvolumeclaim) (1 - ${available} / ${capacity})`;
};

export const INFRASTRUCTURE = {
  KafkaDiskUsageHigh: {
    summary: "{{ $labels.persistentvolumeclaim }} is {{ $value | humanize }} % full",
    runbook: "alerts.md#disks",
    threshold: 80,
    unit: "percent",
    for: "10m",
    severity: "warning",
    expr: (query, threshold) => `${usedPercent(query)} > ${threshold}`,
  },
  KafkaDiskUsageCritical: {
    summary: "{{ $labels.persistentvolumeclaim }} is {{ $value | humanize }} % full: a node without space stops",
    runbook: "alerts.md#disks",
    threshold: 90,
    unit: "percent",
    for: "5m",
    severity: "critical",
    expr: (query, threshold) => `${usedPercent(query)} > ${threshold}`,
  },
  KafkaDiskFillPredicted: {
    summary: "{{ $labels.persistentvolumeclaim }} will be full within a day at the present rate",
    runbook: "alerts.md#disks",
    threshold: 24,
    unit: "hours",
    for: "30m",
    severity: "warning",
    // A disk that is hardly used yet fills up at first, until records reach their retention.
    expr: (query, threshold) => {
      const free = query.of("kubelet_volume_stats_available_bytes", claims(query.stack));
      return `max by (persistentvolumeclaim) (predict_linear(${free}[6h], ${threshold * 3600})) < 0 and ${usedPercent(query)} > 50`;
    },
  },
  KafkaOfflineLogDirectory: {
    summary: "{{ $labels.pod }} has an offline log directory: its disk failed",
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
    unit: "servers that are up",
    below: true,
    for: "5m",
    severity: "critical",
    when: hasEnsemble,
    expr: (query, threshold) => tooFew(query, query.stack.names.zookeeper, running(query, "zookeeper"), threshold),
  },
  ZookeeperNoLeader: {
    summary: "ZooKeeper has no leader: the cluster's metadata cannot change",
    runbook: "coordination.md#controller-election-failure",
    threshold: 1,
    unit: "leaders",
    below: true,
    for: "1m",
    severity: "critical",
    when: hasEnsemble,
    // Only the leader tells how many follow it.
    expr: (query, threshold) =>
      `(count(${query.of("zookeeper_synced_followers")}) or vector(0)) < ${threshold} ${onceSeen(query)}`,
  },
  ZookeeperLatencyHigh: {
    summary: "Requests to {{ $labels.pod }} take {{ $value | humanize }} ms",
    runbook: "alerts.md#zookeeper",
    threshold: 100,
    unit: "ms",
    for: "5m",
    severity: "warning",
    when: hasEnsemble,
    // Its own average is one since its start.
    expr: ({ of, range }, threshold) => {
      const [sum, count] = ["sum", "count"].map((what) => `rate(${of(`zookeeper_updatelatency_${what}`)}[${range}s])`);
      return `max by (pod) (${sum} / ${count}) > ${threshold}`;
    },
  },
  ZookeeperConnectionsHigh: {
    summary: "{{ $labels.pod }} has {{ $value }} connections",
    runbook: "alerts.md#zookeeper",
    // 80 % of what a member grants to one address, maxClientCnxns of components/zookeeper/zookeeper.ts.
    threshold: 48,
    unit: "connections of a server",
    for: "5m",
    severity: "warning",
    when: hasEnsemble,
    expr: ({ of }, threshold) => `max by (pod) (${of("zookeeper_num_alive_connections")}) > ${threshold}`,
  },
  KafkaCertificateExpiring: {
    summary: "The certificate {{ $labels.name }} expires in {{ $value | humanize }} days",
    runbook: "alerts.md#certificates",
    // Half of the time in which it is renewed, so that a renewal is late by then.
    threshold: ({ certificates: { renewBefore } }) => Math.min(14, renewBefore / 1000 / DAY / 2),
    unit: "days",
    below: true,
    for: "1h",
    severity: "warning",
    when: (stack) => encrypts(stack) || certifiesEnsemble(stack),
    expr: ({ of, stack }, threshold) => {
      // The second is how Prometheus calls the label where that of cert-manager's own pod has taken its place.
      const [expiry, renewal] = ["expiration", "renewal"]
        .map((what) => `certmanager_certificate_${what}_timestamp_seconds`)
        .map((name) => `min by (name) (${of(name)} or ${name}{exported_namespace="${stack.namespace.name}"})`);
      // An issuer may grant so short a lifetime that the renewal is not due by then.
      return `(${expiry} - time()) / ${DAY} < ${threshold} unless ${renewal} > time()`;
    },
  },
  KafkaServedCertificateExpiring: {
    summary:
      "Listener {{ $labels.listener }} of broker {{ $labels.broker }} serves a certificate with {{ $value | humanize }} % of its lifetime left",
    runbook: "alerts.md#certificates",
    // A share fits every lifetime: half of that at which certificates are renewed, a third for clients outside.
    threshold: ({ certificates: { renewBefore, duration = renewBefore } }) =>
      Math.min(16, Number(((50 * renewBefore) / duration).toPrecision(2))),
    unit: "percent",
    below: true,
    for: "15m",
    severity: "critical",
    when: encrypts,
    expr: ({ of, stack }, threshold) => {
      const metric = (what: string) => `kafka_certificate_not_${what}_timestamp_seconds`;
      const [start, end] = [of(metric("before")), of(metric("after"))];
      const share = `min by (broker, listener) (100 * (${end} - time()) / (${end} - ${start}))`;
      // The nodes' certificate is renewed a fixed time before its end, which is a smaller share where an issuer grants more.
      const { renewBefore, duration = renewBefore } = stack.certificates;
      const seconds = Math.round((threshold / 100) * (duration / 1000));
      const notLate = `${of(metric("after"), 'listener="client"')} - time() > ${seconds}`;
      return `${share} < ${threshold} unless on (broker, listener) ${notLate}`;
    },
  },
  KafkaExporterDown: {
    summary: "No exporter reports the lag of consumer groups",
    runbook: "alerts.md#metrics-that-are-missing",
    threshold: 1,
    unit: "exporters that answer",
    below: true,
    for: "5m",
    severity: "warning",
    expr: (query, threshold) => `${running(query, "kafka-exporter")} < ${threshold}`,
  },
  KafkaMetricsMissing: {
    summary: "{{ $labels.pod }} exposes no metrics",
    runbook: "alerts.md#metrics-that-are-missing",
    threshold: 1,
    unit: "answers",
    below: true,
    for: "15m",
    severity: "warning",
    expr: ({ of }, threshold) => `min by (pod) (${of("up", `job=~"${SCRAPED.join("|")}"`)}) < ${threshold}`,
  },
} as const satisfies Readonly<Record<string, Alert>>;
