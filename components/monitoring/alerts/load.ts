/** Alerts on how brokers and applications keep up: requests, consumer groups, memory. */

import { otherThanSinks } from "../../connect/sinks.ts";
import type { Alert, Query } from "./alert.ts";

const HUNDRED = 100;
/**
 * Longest requests of a kind but for one in a hundred. Of fewer than that it is the slowest alone, and brokers go on telling the last ones
 * when there are no more: hence the second half.
 */
const slowest = ({ of, range }: Query, request: string, threshold: number, stage = "total"): string => {
  const kind = `request="${request}"`;
  const time = of(`kafka_network_requestmetrics_${stage}timems`, kind, 'quantile="0.99"');
  const count = of("kafka_network_requestmetrics_totaltimems_count", kind);
  return `max by (pod) (${time}) > ${threshold} and sum by (pod) (increase(${count}[${range}s])) > ${HUNDRED}`;
};

const NODES = 'job=~"kafka|kafka-controller"';
/** Of sinks only time tells, see connect/sinks.ts. */
const lagOf = ({ of, stack }: Query): string =>
  `max by (consumergroup, topic) (${of("kafka_consumergroup_lag", ...otherThanSinks(stack))})`;
const lag = (query: Query, threshold: number): string => `${lagOf(query)} > ${threshold}`;

export const LOAD = {
  KafkaProducerLatencyHigh: {
    summary: "{{ $labels.pod }} takes {{ $value | humanize }} ms on average for a produce request",
    runbook: "alerts.md#slow-requests",
    threshold: 1000,
    unit: "ms",
    for: "5m",
    severity: "warning",
    expr: ({ of }, threshold) => `${of("kafka_producer_request_latency_avg")} > ${threshold}`,
  },
  KafkaProduceTailLatencyHigh: {
    summary: "Produce requests to {{ $labels.pod }} take {{ $value | humanize }} ms at the 99th percentile",
    runbook: "alerts.md#slow-requests",
    threshold: 1000,
    unit: "ms",
    for: "5m",
    severity: "warning",
    expr: (query, threshold) => slowest(query, "Produce", threshold),
  },
  KafkaFetchLatencyHigh: {
    summary:
      "{{ $labels.pod }} takes {{ $value | humanize }} ms to look up the records of a fetch at the 99th percentile",
    runbook: "alerts.md#slow-requests",
    threshold: 1000,
    unit: "ms",
    for: "5m",
    severity: "warning",
    // Not in total, which counts the wait for new records: as long as each client likes, by its fetch.max.wait.ms.
    expr: (query, threshold) => slowest(query, "FetchConsumer", threshold, "local"),
  },
  KafkaRequestQueueSizeHigh: {
    summary: "{{ $value }} requests are queued on {{ $labels.pod }}",
    runbook: "alerts.md#slow-requests",
    threshold: 100,
    unit: "requests",
    for: "5m",
    severity: "warning",
    expr: ({ of }, threshold) => `max by (pod) (${of("kafka_network_requestchannel_requestqueuesize")}) > ${threshold}`,
  },
  KafkaResponseQueueSizeHigh: {
    summary: "{{ $value }} responses are queued on {{ $labels.pod }}",
    runbook: "alerts.md#slow-requests",
    threshold: 100,
    unit: "responses",
    for: "5m",
    severity: "warning",
    expr: ({ of }, threshold) =>
      `max by (pod) (${of("kafka_network_requestchannel_responsequeuesize", 'processor=""')}) > ${threshold}`,
  },
  KafkaNetworkProcessorIdleLow: {
    summary: "Network threads of {{ $labels.pod }} are idle for only {{ $value | humanize }} % of their time",
    runbook: "alerts.md#slow-requests",
    threshold: 30,
    unit: "percent idle",
    below: true,
    for: "10m",
    severity: "warning",
    expr: ({ of }, threshold) =>
      `100 * min by (pod) (${of("kafka_network_socketserver_networkprocessoravgidlepercent", 'job="kafka"')}) < ${threshold}`,
  },
  KafkaRequestHandlerIdleLow: {
    summary: "Request threads of {{ $labels.pod }} are idle for only {{ $value | humanize }} % of their time",
    runbook: "alerts.md#slow-requests",
    threshold: 30,
    unit: "percent idle",
    below: true,
    for: "10m",
    severity: "warning",
    // Nanoseconds, whatever the name says.
    expr: ({ of, range }, threshold) =>
      `100 * min by (pod) (rate(${of("kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_total", 'job="kafka"')}[${range}s])) / 1e9 < ${threshold}`,
  },
  KafkaConsumerLagHigh: {
    summary: "{{ $labels.consumergroup }} is {{ $value }} records behind on {{ $labels.topic }}",
    runbook: "kafka-operations.md#lag-that-grows",
    threshold: 1000,
    unit: "records",
    for: "10m",
    severity: "warning",
    expr: lag,
  },
  KafkaConsumerLagCritical: {
    summary: "{{ $labels.consumergroup }} is {{ $value }} records behind on {{ $labels.topic }}",
    runbook: "kafka-operations.md#lag-that-grows",
    threshold: 10_000,
    unit: "records",
    for: "10m",
    severity: "critical",
    expr: lag,
  },
  KafkaConsumerGroupStalled: {
    summary:
      "{{ $labels.consumergroup }} has members, and reads none of the {{ $value }} records that wait in {{ $labels.topic }}",
    runbook: "kafka-operations.md#lag-that-grows",
    threshold: 0,
    unit: "records more than the topic has partitions",
    for: "15m",
    severity: "warning",
    expr: (query, threshold) => {
      const read = `changes(${query.of("kafka_consumergroup_current_offset")}[${query.range}s])`;
      const members = `max by (consumergroup) (${query.of("kafka_consumergroup_members")})`;
      // A transaction ends with a mark that takes an offset, so one a partition may stay when all is read.
      const marks = `max by (topic) (${query.of("kafka_topic_partitions")})`;
      return `${lagOf(query)} > on (topic) group_left () (${marks} + ${threshold}) and max by (consumergroup, topic) (${read}) == 0 and on (consumergroup) ${members} > 0`;
    },
  },
  KafkaHeapUsageHigh: {
    summary: "The heap of {{ $labels.pod }} stays {{ $value | humanize }} % full",
    runbook: "alerts.md#memory-and-threads",
    threshold: 85,
    unit: "percent",
    for: "10m",
    severity: "warning",
    // The least of some minutes: between two collections a heap fills up, and is well.
    expr: ({ of, range }, threshold) => {
      const bytes = (metric: string) => of(metric, 'area="heap"', NODES);
      const used = `min_over_time(${bytes("jvm_memory_used_bytes")}[${range}s])`;
      return `100 * max by (pod) (${used} / ${bytes("jvm_memory_max_bytes")}) > ${threshold}`;
    },
  },
  KafkaGcTimeHigh: {
    summary: "{{ $labels.pod }} spends {{ $value | humanize }} % of its time on garbage collection",
    runbook: "alerts.md#memory-and-threads",
    threshold: 10,
    unit: "percent",
    for: "5m",
    severity: "warning",
    expr: ({ of, range }, threshold) =>
      `100 * sum by (pod) (rate(${of("jvm_gc_collection_seconds_sum", NODES)}[${range}s])) > ${threshold}`,
  },
  KafkaThreadDeadlock: {
    summary: "{{ $value }} threads of {{ $labels.pod }} are deadlocked",
    runbook: "alerts.md#memory-and-threads",
    threshold: 0,
    unit: "threads",
    for: "1m",
    severity: "critical",
    expr: ({ of }, threshold) => `max by (pod) (${of("jvm_threads_deadlocked", NODES)}) > ${threshold}`,
  },
} as const satisfies Readonly<Record<string, Alert>>;
