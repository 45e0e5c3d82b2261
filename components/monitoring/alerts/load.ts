/** Alerts on whether brokers and applications keep up with the load: requests, consumer groups and memory. */

import { nonSinkGroupMatchers } from "../../connect/sinks.ts";
import type { MonitoringAlert, MonitoringQueryContext } from "./alert.ts";

const MIN_REQUESTS = 100;
/**
 * Returns a PromQL condition on the 99th percentile of a request type. It also requires enough recent requests, because
 * the percentile of a few requests is just the slowest one, and brokers keep reporting old values when requests stop.
 */
const p99LatencyExpr = (
  { of, range }: MonitoringQueryContext,
  request: string,
  threshold: number,
  stage = "total",
): string => {
  const kind = `request="${request}"`;
  const time = of(`kafka_network_requestmetrics_${stage}timems`, kind, 'quantile="0.99"');
  const count = of("kafka_network_requestmetrics_totaltimems_count", kind);
  return `max by (pod) (${time}) > ${threshold} and sum by (pod) (increase(${count}[${range}s])) > ${MIN_REQUESTS}`;
};

const KAFKA_NODE_JOBS = 'job=~"kafka|kafka-controller"';
/** Sink connectors are excluded, because only their lag in time is meaningful. See components/connect/sinks.ts. */
const consumerLagExpr = ({ of, stack }: MonitoringQueryContext): string =>
  `max by (consumergroup, topic) (${of("kafka_consumergroup_lag", ...nonSinkGroupMatchers(stack))})`;
const lagAboveThreshold = (query: MonitoringQueryContext, threshold: number): string =>
  `${consumerLagExpr(query)} > ${threshold}`;

export const KAFKA_LOAD_ALERTS = {
  KafkaProducerLatencyHigh: {
    summary: "Produce requests to {{ $labels.pod }} take {{ $value | humanize }} ms on average",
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
    expr: (query, threshold) => p99LatencyExpr(query, "Produce", threshold),
  },
  KafkaFetchLatencyHigh: {
    summary:
      "{{ $labels.pod }} takes {{ $value | humanize }} ms to read the records for a fetch request, at the 99th percentile",
    runbook: "alerts.md#slow-requests",
    threshold: 1000,
    unit: "ms",
    for: "5m",
    severity: "warning",
    // Use the local time, because the total time includes the wait for new records, which each client sets with
    // `fetch.max.wait.ms`.
    expr: (query, threshold) => p99LatencyExpr(query, "FetchConsumer", threshold, "local"),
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
    summary: "The network threads of {{ $labels.pod }} are idle only {{ $value | humanize }}% of the time",
    runbook: "alerts.md#slow-requests",
    threshold: 30,
    unit: "percent",
    below: true,
    for: "10m",
    severity: "warning",
    expr: ({ of }, threshold) =>
      `100 * min by (pod) (${of("kafka_network_socketserver_networkprocessoravgidlepercent", 'job="kafka"')}) < ${threshold}`,
  },
  KafkaRequestHandlerIdleLow: {
    summary: "The request handler threads of {{ $labels.pod }} are idle only {{ $value | humanize }}% of the time",
    runbook: "alerts.md#slow-requests",
    threshold: 30,
    unit: "percent",
    below: true,
    for: "10m",
    severity: "warning",
    // Despite its name, this metric counts nanoseconds.
    expr: ({ of, range }, threshold) =>
      `100 * min by (pod) (rate(${of("kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_total", 'job="kafka"')}[${range}s])) / 1e9 < ${threshold}`,
  },
  KafkaConsumerLagHigh: {
    summary: "Consumer group {{ $labels.consumergroup }} is {{ $value }} records behind on topic {{ $labels.topic }}",
    runbook: "kafka-operations.md#lag-that-grows",
    threshold: 1000,
    unit: "records",
    for: "10m",
    severity: "warning",
    expr: lagAboveThreshold,
  },
  KafkaConsumerLagCritical: {
    summary: "Consumer group {{ $labels.consumergroup }} is {{ $value }} records behind on topic {{ $labels.topic }}",
    runbook: "kafka-operations.md#lag-that-grows",
    threshold: 10_000,
    unit: "records",
    for: "10m",
    severity: "critical",
    expr: lagAboveThreshold,
  },
  KafkaConsumerGroupStalled: {
    summary:
      "Consumer group {{ $labels.consumergroup }} has members, but is not reading the {{ $value }} records that are waiting in topic {{ $labels.topic }}",
    runbook: "kafka-operations.md#lag-that-grows",
    threshold: 0,
    unit: "records beyond one per partition",
    for: "15m",
    severity: "warning",
    expr: (query, threshold) => {
      const read = `changes(${query.of("kafka_consumergroup_current_offset")}[${query.range}s])`;
      const members = `max by (consumergroup) (${query.of("kafka_consumergroup_members")})`;
      // A transaction marker takes up an offset, so a lag of one per partition can remain after everything is read.
      const marks = `max by (topic) (${query.of("kafka_topic_partitions")})`;
      return `${consumerLagExpr(query)} > on (topic) group_left () (${marks} + ${threshold}) and max by (consumergroup, topic) (${read}) == 0 and on (consumergroup) ${members} > 0`;
    },
  },
  KafkaHeapUsageHigh: {
    summary: "The heap of {{ $labels.pod }} stays {{ $value | humanize }}% full",
    runbook: "alerts.md#memory-and-threads",
    threshold: 85,
    unit: "percent",
    for: "10m",
    severity: "warning",
    // Use the minimum over several minutes, because a healthy heap also fills up between two garbage collections.
    expr: ({ of, range }, threshold) => {
      const bytes = (metric: string) => of(metric, 'area="heap"', KAFKA_NODE_JOBS);
      const used = `min_over_time(${bytes("jvm_memory_used_bytes")}[${range}s])`;
      return `100 * max by (pod) (${used} / ${bytes("jvm_memory_max_bytes")}) > ${threshold}`;
    },
  },
  KafkaGcTimeHigh: {
    summary: "{{ $labels.pod }} spends {{ $value | humanize }}% of its time on garbage collection",
    runbook: "alerts.md#memory-and-threads",
    threshold: 10,
    unit: "percent",
    for: "5m",
    severity: "warning",
    expr: ({ of, range }, threshold) =>
      `100 * sum by (pod) (rate(${of("jvm_gc_collection_seconds_sum", KAFKA_NODE_JOBS)}[${range}s])) > ${threshold}`,
  },
  KafkaThreadDeadlock: {
    summary: "{{ $value }} threads of {{ $labels.pod }} are deadlocked",
    runbook: "alerts.md#memory-and-threads",
    threshold: 0,
    unit: "threads",
    for: "1m",
    severity: "critical",
    expr: ({ of }, threshold) => `max by (pod) (${of("jvm_threads_deadlocked", KAFKA_NODE_JOBS)}) > ${threshold}`,
  },
} as const satisfies Readonly<Record<string, MonitoringAlert>>;
