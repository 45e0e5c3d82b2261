/** Alerts on the cluster as a whole: brokers, controllers, partitions and their replicas. */

import { phaseFacts } from "../../../kafka/coordination.ts";
import { running } from "../../shared/alert.ts";
import type { Alert, AlertStack, Query } from "./alert.ts";
import { AVAILABLE, ROLLING } from "./recorded.ts";

const MONTH = 30 * 86_400;

/**
 * Running nodes of a set, below what it has: while a planned restart goes through them, one may be away.
 * @param up query of their number, without labels
 */
export const tooFew = ({ of }: Query, set: string, up: string, expected: number): string =>
  `${up} < ${expected} - (max(${of(ROLLING, `statefulset="${set}"`)}) or vector(0))`;

/** Rules may be there minutes before the first scrape: what is missing until then was never there. */
export const onceSeen = ({ of }: Query): string => `and on () ${of(AVAILABLE)}`;

/** Leaves out what a planned restart of the brokers brings with it. */
const unlessRolling = ({ of, stack }: Query): string =>
  `unless on () ${of(ROLLING, `statefulset="${stack.names.brokers}"`)}`;

const hasControllers = ({ coordination, controllers }: AlertStack): boolean =>
  controllers.mode === "dedicated" && phaseFacts(coordination).controllers.startsWith("kraft");

const controllers = ({ of }: Query): string =>
  `(sum(${of("kafka_controller_kafkacontroller_activecontrollercount")}) or vector(0))`;

export const CLUSTER = {
  KafkaBrokerDown: {
    summary: "Only {{ $value }} brokers are up",
    runbook: "alerts.md#nodes-that-are-down",
    threshold: ({ kafka }) => kafka.replicas,
    unit: "brokers that are up",
    below: true,
    for: "5m",
    severity: "critical",
    // With all brokers the exporter is gone that counts them.
    expr: (query, threshold) =>
      tooFew(
        query,
        query.stack.names.brokers,
        `(max(${query.of("kafka_brokers")}) or ${running(query, "kafka")})`,
        threshold,
      ),
  },
  KafkaControllerDown: {
    summary: "Only {{ $value }} controllers are up",
    runbook: "alerts.md#nodes-that-are-down",
    threshold: ({ controllers: { replicas } }) => replicas,
    unit: "controllers that are up",
    below: true,
    for: "5m",
    severity: "critical",
    when: hasControllers,
    expr: (query, threshold) =>
      tooFew(query, query.stack.names.controllers, running(query, "kafka-controller"), threshold),
  },
  KafkaVoterMissing: {
    summary: "The metadata quorum has only {{ $value }} voters",
    runbook: "coordination.md#add-or-remove-controllers",
    threshold: ({ controllers: { replicas } }) => replicas,
    unit: "voters",
    below: true,
    for: "30m",
    severity: "warning",
    when: ({ coordination }) => phaseFacts(coordination).controllers.startsWith("kraft"),
    // Kafka 4 has this metric; the voters of an older quorum can't change.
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
    expr: (query, threshold) => `${controllers(query)} < ${threshold} ${onceSeen(query)}`,
  },
  KafkaMultipleActiveControllers: {
    summary: "{{ $value }} controllers report that they are the active one",
    runbook: "coordination.md#split-brain",
    threshold: 1,
    unit: "active controllers",
    for: "1m",
    severity: "critical",
    expr: (query, threshold) => `${controllers(query)} > ${threshold}`,
  },
  KafkaOfflinePartitions: {
    summary: "{{ $value }} partitions are offline: they have no leader, so nobody can read or write them",
    runbook: "alerts.md#offline-partitions",
    threshold: 0,
    unit: "partitions",
    for: "1m",
    severity: "critical",
    // Each controller tells the same number.
    expr: ({ of }, threshold) => `max(${of("kafka_controller_kafkacontroller_offlinepartitionscount")}) > ${threshold}`,
  },
  KafkaAvailabilityLow: {
    summary: "Over the last 30 days all partitions could be read and written in {{ $value | humanize }} % of the time",
    runbook: "alerts.md#availability",
    threshold: 99.9,
    unit: "percent",
    below: true,
    for: "0s",
    severity: "warning",
    // What lies before the first record counts as good: one bad minute of a young cluster is no month.
    expr: ({ of }, threshold) => {
      const known = of(AVAILABLE);
      const seconds = `(time() - min_over_time(timestamp(${known})[30d:1h]))`;
      return `100 * (1 - (1 - avg_over_time(${known}[30d])) * ${seconds} / ${MONTH}) < ${threshold}`;
    },
  },
  KafkaUncleanLeaderElection: {
    summary: "Unclean leader election: an out-of-sync replica became leader, and records are lost",
    runbook: "alerts.md#unclean-elections",
    threshold: 0,
    unit: "elections",
    for: "0s",
    severity: "critical",
    expr: ({ of, range }, threshold) =>
      `sum(increase(${of("kafka_controller_controllerstats_uncleanleaderelectionspersec_total")}[${range}s])) > ${threshold}`,
  },
  KafkaLeaderElectionRateHigh: {
    summary: "{{ $value | humanize }} leader elections a second",
    runbook: "alerts.md#leaders-that-move",
    threshold: 0.1,
    unit: "elections a second",
    for: "10m",
    severity: "warning",
    // KRaft counts no elections. Each one gives a broker a partition to lead.
    expr: (query, threshold) => {
      const { of, range } = query;
      const led = of("kafka_server_replicamanager_leadercount");
      const elections = `sum_over_time(sum(clamp_min(${led} - ${led} offset 1m, 0))[${range}s:1m]) / ${range}`;
      return `${elections} > ${threshold} ${unlessRolling(query)}`;
    },
  },
  KafkaUnderReplicatedPartitions: {
    summary: "{{ $value }} partitions that {{ $labels.pod }} leads are under-replicated",
    runbook: "kafka-operations.md#under-replicated-partitions",
    threshold: 0,
    unit: "partitions of a broker",
    for: "10m",
    severity: "critical",
    expr: (query, threshold) =>
      `sum by (pod) (${query.of("kafka_server_replicamanager_underreplicatedpartitions")}) > ${threshold} ${unlessRolling(query)}`,
  },
  KafkaUnderMinIsrPartitions: {
    summary:
      "{{ $value }} partitions that {{ $labels.pod }} leads have fewer in-sync replicas than min.insync.replicas: they refuse writes with acks=all",
    runbook: "kafka-operations.md#under-replicated-partitions",
    threshold: 0,
    unit: "partitions of a broker",
    for: "1m",
    severity: "critical",
    expr: ({ of }, threshold) =>
      `sum by (pod) (${of("kafka_server_replicamanager_underminisrpartitioncount")}) > ${threshold}`,
  },
  KafkaISRShrink: {
    summary: "Replicas of partitions that {{ $labels.pod }} leads keep leaving the ISR",
    runbook: "kafka-operations.md#under-replicated-partitions",
    threshold: 0,
    unit: "replicas a second",
    // Longer than the range: one restart of a broker is over by then.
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
} as const satisfies Readonly<Record<string, Alert>>;
