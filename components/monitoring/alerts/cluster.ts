/** Alerts on the cluster as a whole: brokers, controllers, partitions and replicas. */

import { countBrokers } from "../../../kafka/brokers/ids.ts";
import { restartBatchSize } from "../../../kafka/brokers/restartBatches.ts";
import { migrationPhaseLayout } from "../../../kafka/coordination.ts";
import { runningPodsQuery } from "../../shared/alert.ts";
import type { AlertSettingsView, MonitoringAlert, MonitoringQueryContext } from "./alert.ts";
import { brokerStatefulSetNames, nodeStatefulSetsPattern, statefulSetMatcher } from "./brokerSets.ts";
import { AVAILABILITY_METRIC, ROLLING_RESTART_METRIC } from "./recordingRules.ts";

const MONTH_SECONDS = 30 * 86_400;

/**
 * Returns a PromQL condition for a StatefulSet that has too few running pods. Some pods may be missing during a rolling
 * restart.
 * @param statefulSets the name of the StatefulSet, or the names of several that restart one after the other
 * @param up the query for the number of running pods, without labels
 * @param batchSize how many pods restart at the same time
 */
export const tooFewNodesExpr = (
  { of }: MonitoringQueryContext,
  statefulSets: string | readonly string[],
  up: string,
  expected: number,
  batchSize = 1,
): string =>
  `${up} < ${expected} - ${batchSize > 1 ? `${batchSize} * ` : ""}(max(${of(ROLLING_RESTART_METRIC, statefulSetMatcher([statefulSets].flat()))}) or vector(0))`;

/**
 * Returns a PromQL clause that suppresses an alert until the first scrape, because the rules can be loaded minutes
 * earlier.
 */
export const onlyAfterFirstScrapePromql = ({ of }: MonitoringQueryContext): string =>
  `and on () ${of(AVAILABILITY_METRIC)}`;

/** Returns a PromQL clause that suppresses an alert during a rolling restart of the brokers. */
const unlessRolling = ({ of, stack }: MonitoringQueryContext): string =>
  `unless on () ${of(ROLLING_RESTART_METRIC, statefulSetMatcher(brokerStatefulSetNames(stack)))}`;

const hasDedicatedControllers = ({ coordination, controllers }: AlertSettingsView): boolean =>
  controllers.mode === "dedicated" && migrationPhaseLayout(coordination).controllers.startsWith("kraft");

const activeControllersExpr = ({ of }: MonitoringQueryContext): string =>
  `(sum(${of("kafka_controller_kafkacontroller_activecontrollercount")}) or vector(0))`;

export const CLUSTER_HEALTH_ALERTS = {
  KafkaBrokerDown: {
    summary: "Only {{ $value }} brokers are up",
    runbook: "alerts.md#nodes-that-are-down",
    threshold: countBrokers,
    unit: "brokers",
    below: true,
    for: "5m",
    severity: "critical",
    // Fall back to the scrape targets, because the exporter reports no broker count when all brokers are down.
    expr: (query, threshold) =>
      tooFewNodesExpr(
        query,
        brokerStatefulSetNames(query.stack),
        `(max(${query.of("kafka_brokers")}) or ${runningPodsQuery(query, "kafka")})`,
        threshold,
        restartBatchSize(query.stack),
      ),
  },
  KafkaControllerDown: {
    summary: "Only {{ $value }} controllers are up",
    runbook: "alerts.md#nodes-that-are-down",
    threshold: ({ controllers: { replicas } }) => replicas,
    unit: "controllers",
    below: true,
    for: "5m",
    severity: "critical",
    when: hasDedicatedControllers,
    expr: (query, threshold) =>
      tooFewNodesExpr(query, query.stack.names.controllers, runningPodsQuery(query, "kafka-controller"), threshold),
  },
  KafkaPodsOutdated: {
    summary: "StatefulSet {{ $labels.statefulset }} has pods that still run with an earlier pod template",
    runbook: "alerts.md#outdated-pods",
    threshold: 0,
    unit: "pods",
    for: "1h",
    severity: "warning",
    // Compare with the ready pods, because Kubernetes never counts a pod that is stuck in termination as updated.
    expr: ({ of, stack }, threshold) => {
      const sets = `statefulset=~"${nodeStatefulSetsPattern(stack)}"`;
      const [ready, updated] = ["ready", "updated"].map(
        (what) => `max by (statefulset) (${of(`kube_statefulset_status_replicas_${what}`, sets)})`,
      );
      return `${ready} - ${updated} > ${threshold} unless on () ${of(ROLLING_RESTART_METRIC)}`;
    },
  },
  KafkaVoterMissing: {
    summary: "The metadata quorum has only {{ $value }} voters",
    runbook: "coordination.md#add-or-remove-controllers",
    threshold: ({ controllers: { replicas } }) => replicas,
    unit: "voters",
    below: true,
    for: "30m",
    severity: "warning",
    when: ({ coordination }) => migrationPhaseLayout(coordination).controllers.startsWith("kraft"),
    // Only Kafka 4 has this metric. The voters of an older quorum cannot change anyway.
    expr: ({ of }, threshold) => `max(${of("kafka_server_raft_metrics_number_of_voters")}) < ${threshold}`,
  },
  KafkaNoActiveController: {
    summary: "The cluster has no active controller",
    runbook: "coordination.md#controller-election-failure",
    threshold: 1,
    unit: "active controllers",
    below: true,
    for: "1m",
    severity: "critical",
    expr: (query, threshold) => `${activeControllersExpr(query)} < ${threshold} ${onlyAfterFirstScrapePromql(query)}`,
  },
  KafkaMultipleActiveControllers: {
    summary: "{{ $value }} controllers each report that they are the active controller",
    runbook: "coordination.md#split-brain",
    threshold: 1,
    unit: "active controllers",
    for: "1m",
    severity: "critical",
    expr: (query, threshold) => `${activeControllersExpr(query)} > ${threshold}`,
  },
  KafkaOfflinePartitions: {
    summary: "{{ $value }} partitions have no leader, so clients cannot read or write them",
    runbook: "alerts.md#offline-partitions",
    threshold: 0,
    unit: "partitions",
    for: "1m",
    severity: "critical",
    // Use max instead of sum, because every controller reports the same number.
    expr: ({ of }, threshold) => `max(${of("kafka_controller_kafkacontroller_offlinepartitionscount")}) > ${threshold}`,
  },
  KafkaAvailabilityLow: {
    summary: "Availability over the last 30 days is only {{ $value | humanize }}%",
    runbook: "alerts.md#availability",
    threshold: 99.9,
    unit: "percent",
    below: true,
    for: "0s",
    severity: "warning",
    // The time before the first sample counts as available, so that one bad minute in a new cluster does not count as a
    // bad month.
    expr: ({ of }, threshold) => {
      const known = of(AVAILABILITY_METRIC);
      const seconds = `(time() - min_over_time(timestamp(${known})[30d:1h]))`;
      return `100 * (1 - (1 - avg_over_time(${known}[30d])) * ${seconds} / ${MONTH_SECONDS}) < ${threshold}`;
    },
  },
  KafkaUncleanLeaderElection: {
    summary: "An out-of-sync replica became leader in an unclean election, so acknowledged records may be lost",
    runbook: "alerts.md#unclean-elections",
    threshold: 0,
    unit: "elections",
    for: "0s",
    severity: "critical",
    expr: ({ of, range }, threshold) =>
      `sum(increase(${of("kafka_controller_controllerstats_uncleanleaderelectionspersec_total")}[${range}s])) > ${threshold}`,
  },
  KafkaLeaderElectionRateHigh: {
    summary: "Partition leaders change {{ $value | humanize }} times per second",
    runbook: "alerts.md#leaders-that-move",
    threshold: 0.1,
    unit: "elections per second",
    for: "10m",
    severity: "warning",
    // KRaft has no election metric, so count the increases in each broker's number of leaders.
    expr: (query, threshold) => {
      const { of, range } = query;
      const led = of("kafka_server_replicamanager_leadercount");
      const elections = `sum_over_time(sum(clamp_min(${led} - ${led} offset 1m, 0))[${range}s:1m]) / ${range}`;
      return `${elections} > ${threshold} ${unlessRolling(query)}`;
    },
  },
  KafkaUnderReplicatedPartitions: {
    summary: "{{ $value }} partitions led by {{ $labels.pod }} are under-replicated",
    runbook: "kafka-operations.md#under-replicated-partitions",
    threshold: 0,
    unit: "partitions per broker",
    for: "10m",
    severity: "critical",
    expr: (query, threshold) =>
      `sum by (pod) (${query.of("kafka_server_replicamanager_underreplicatedpartitions")}) > ${threshold} ${unlessRolling(query)}`,
  },
  KafkaUnderMinIsrPartitions: {
    summary:
      "{{ $value }} partitions led by {{ $labels.pod }} have fewer in-sync replicas than min.insync.replicas, so they reject writes with acks=all",
    runbook: "kafka-operations.md#under-replicated-partitions",
    threshold: 0,
    unit: "partitions per broker",
    for: "1m",
    severity: "critical",
    expr: ({ of }, threshold) =>
      `sum by (pod) (${of("kafka_server_replicamanager_underminisrpartitioncount")}) > ${threshold}`,
  },
  KafkaISRShrink: {
    summary: "Replicas keep dropping out of the ISR of partitions led by {{ $labels.pod }}",
    runbook: "kafka-operations.md#under-replicated-partitions",
    threshold: 0,
    unit: "replicas per second",
    // This is longer than the query range, so that a single broker restart does not fire the alert.
    for: "10m",
    severity: "warning",
    expr: ({ of, range }, threshold) =>
      `sum by (pod) (rate(${of("kafka_server_replicamanager_isrshrinkspersec_total")}[${range}s])) > ${threshold}`,
  },
  KafkaReplicaLagHigh: {
    summary: "A follower on {{ $labels.pod }} is {{ $value }} records behind its leader",
    runbook: "kafka-operations.md#under-replicated-partitions",
    threshold: 10_000,
    unit: "records",
    for: "10m",
    severity: "warning",
    expr: ({ of }, threshold) => `max by (pod) (${of("kafka_server_replicafetchermanager_maxlag")}) > ${threshold}`,
  },
} as const satisfies Readonly<Record<string, MonitoringAlert>>;
