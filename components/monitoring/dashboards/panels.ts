/** What dashboards show, each panel once: several dashboards share most of them. */

import { mirrors, runsConnectors, WORKERS } from "../../connect/alerts.ts";
import type { AlertStack } from "../alerts/alert.ts";
import type { AlertName } from "../alerts/catalogue.ts";
import { hasEnsemble } from "../alerts/infrastructure.ts";

export interface Panel {
  readonly title: string;
  /** What a reader should know of the number. */
  readonly about: string;
  /** As Grafana names units. */
  readonly unit: string;
  /** Query → legend, in which `{{pod}}` is that label. */
  readonly queries: Readonly<Record<string, string>>;
  /** Top of the scale, where there is one. */
  readonly max?: number;
  /** Digits after the point; default as many as Grafana likes. */
  readonly decimals?: number;
  /** Default: lines over time. */
  readonly as?: "number" | "bars";
  /** Alerts on the same number: where they fire, it is marked. */
  readonly alerts?: readonly AlertName[];
  /** Whether a stack has what this is about. Default: each has. */
  readonly when?: (stack: AlertStack) => boolean;
}

const of = (metric: string, ...matchers: readonly string[]): string =>
  `${metric}{${['namespace="$namespace"', ...matchers].join(",")}}`;
const rate = (metric: string, ...matchers: readonly string[]): string =>
  `rate(${of(metric, ...matchers)}[$__rate_interval])`;
const by = (label: string, query: string, sum = "sum"): string => `${sum} by (${label}) (${query})`;

const NODES = 'job=~"kafka|kafka-controller"';
/** Claims that nodes' volumes are: `data-kafka-0`. */
const CLAIMS = 'persistentvolumeclaim=~"(data|logs)-.+-[0-9]+"';
const topicMetric = (name: string): string => `kafka_server_brokertopicmetrics_${name}persec_total`;
const perPod = (metric: string, ...matchers: readonly string[]) => ({
  [by("pod", of(metric, ...matchers), "max")]: "{{pod}}",
});
const teamMetric = (name: string) => ({ [by("team", of(`kafka_team_${name}`), "max")]: "{{team}}" });
const slowest = (request: string, legend: string) => ({
  [by("pod", of("kafka_network_requestmetrics_totaltimems", `request="${request}"`, 'quantile="0.99"'), "max")]:
    `{{pod}} ${legend}`,
});

export const PANELS = {
  brokersUp: {
    title: "Brokers that are up",
    about: "Brokers that answer; red where some are missing.",
    unit: "short",
    queries: { [`max(${of("kafka_brokers")})`]: "" },
    as: "number",
    alerts: ["KafkaBrokerDown"],
  },
  activeController: {
    title: "Active controllers",
    about: "One controller is active; none or two is an alarm.",
    unit: "short",
    queries: { [`sum(${of("kafka_controller_kafkacontroller_activecontrollercount")})`]: "" },
    as: "number",
    alerts: ["KafkaNoActiveController", "KafkaMultipleActiveControllers"],
  },
  offlinePartitions: {
    title: "Offline partitions",
    about: "Partitions without a leader: nobody can read or write them.",
    unit: "short",
    queries: { [`max(${of("kafka_controller_kafkacontroller_offlinepartitionscount")})`]: "" },
    as: "number",
    alerts: ["KafkaOfflinePartitions"],
  },
  underReplicated: {
    title: "Under-replicated",
    about: "Partitions with replicas out of sync, as while a broker restarts.",
    unit: "short",
    queries: { [`sum(${of("kafka_server_replicamanager_underreplicatedpartitions")})`]: "" },
    as: "number",
    alerts: ["KafkaUnderReplicatedPartitions"],
  },
  underMinIsr: {
    title: "Under min ISR",
    about: "Partitions with fewer in-sync replicas than min.insync.replicas: writes with acks=all fail.",
    unit: "short",
    queries: { [`sum(${of("kafka_server_replicamanager_underminisrpartitioncount")})`]: "" },
    as: "number",
    alerts: ["KafkaUnderMinIsrPartitions"],
  },
  availability: {
    title: "Availability",
    about: "Share of the last 30 days in which every partition could be read and written.",
    unit: "percent",
    decimals: 2,
    queries: { [`100 * avg_over_time(${of("kafka_available")}[30d])`]: "" },
    as: "number",
    alerts: ["KafkaAvailabilityLow"],
  },
  topics: {
    title: "Topics",
    about: "Topics, with those that Kafka makes for itself.",
    unit: "short",
    queries: { [`count(${of("kafka_topic_partitions")})`]: "" },
    as: "number",
  },
  partitions: {
    title: "Partitions",
    about: "Partitions of all topics, replicas not counted.",
    unit: "short",
    queries: { [`sum(${of("kafka_topic_partitions")})`]: "" },
    as: "number",
  },
  messages: {
    title: "Records written, by topic",
    about: "Records a second that producers write, by topic.",
    unit: "recps",
    queries: { [by("topic", of("kafka_messages_per_sec"))]: "{{topic}}" },
  },
  bytes: {
    title: "Bytes written and read",
    about: "Bytes a second that clients write and read, without replication between brokers.",
    unit: "Bps",
    queries: { [by("direction", of("kafka_bytes_per_sec"))]: "{{direction}}" },
  },
  topicBytes: {
    title: "Bytes written, by topic",
    about: "Bytes a second that producers write, by topic.",
    unit: "Bps",
    queries: { [by("topic", of("kafka_bytes_per_sec", 'direction="in"'))]: "{{topic}}" },
  },
  lag: {
    title: "Lag in records",
    about: "Records that a group has not read yet.",
    unit: "short",
    queries: { [by("consumergroup, topic", of("kafka_consumer_lag"), "max")]: "{{consumergroup}} {{topic}}" },
    alerts: ["KafkaConsumerLagHigh", "KafkaConsumerLagCritical"],
  },
  lagSeconds: {
    title: "Lag in time",
    about: "Age of the oldest record that a group has not read yet.",
    unit: "s",
    queries: {
      [by("consumergroup, topic", of("kafka_consumergroup_lag_seconds"), "max")]: "{{consumergroup}} {{topic}}",
    },
  },
  groupThroughput: {
    title: "Records read, by group",
    about: "Records a second that a group has read and committed.",
    unit: "recps",
    queries: {
      [`clamp_min(${by("consumergroup", `deriv(${of("kafka_consumergroup_current_offset")}[$__rate_interval])`)}, 0)`]:
        "{{consumergroup}}",
    },
  },
  groupStates: {
    title: "Groups by state",
    about: "Groups by state: Stable ones read, Empty ones have no members.",
    unit: "short",
    queries: { [by("state", of("kafka_consumergroup_state"))]: "{{state}}" },
  },
  groupMembers: {
    title: "Members by group",
    about: "Consumers of each group.",
    unit: "short",
    queries: { [by("consumergroup", of("kafka_consumergroup_members"), "max")]: "{{consumergroup}}" },
  },
  cpu: {
    title: "CPU cores in use",
    about: "Cores that a node's JVM uses.",
    unit: "short",
    queries: { [by("pod", rate("process_cpu_seconds_total", NODES))]: "{{pod}}" },
  },
  memory: {
    title: "Memory of the JVM",
    about: "Memory of a node's JVM, without the page cache.",
    unit: "bytes",
    queries: perPod("process_resident_memory_bytes", NODES),
  },
  disk: {
    title: "Disk usage",
    about: "Used share of each node's volumes, by the kubelet.",
    unit: "percent",
    max: 100,
    queries: {
      [`100 - 100 * ${by("persistentvolumeclaim", `${of("kubelet_volume_stats_available_bytes", CLAIMS)} / ${of("kubelet_volume_stats_capacity_bytes", CLAIMS)}`, "min")}`]:
        "{{persistentvolumeclaim}}",
    },
    alerts: ["KafkaDiskUsageHigh", "KafkaDiskUsageCritical"],
  },
  diskFull: {
    title: "Time until a disk is full",
    about: "By the last hour's writes and the retention of topics; 30 days stands for never.",
    unit: "s",
    queries: { [by("broker", of("kafka_broker_disk_full_seconds"), "min")]: "broker {{broker}}" },
    alerts: ["KafkaDiskFullBeforeRetention"],
  },
  overAverage: {
    title: "Load over the average",
    about: "Disk usage or writes of each busy broker. `deploy balance` evens them out.",
    unit: "percent",
    queries: { [by("broker", of("kafka_broker_over_average_percent"), "max")]: "broker {{broker}}" },
    alerts: ["KafkaBrokersUneven"],
  },
  guardRate: {
    title: "Quota of the disk guard",
    about: "What each producer may write while a disk is nearly full; 0 while nobody is throttled.",
    unit: "Bps",
    queries: { [`max(${of("kafka_disk_guard_producer_byte_rate")})`]: "quota" },
    alerts: ["KafkaProducersThrottled"],
  },
  network: {
    title: "Bytes in and out, by broker",
    about: "Bytes a second of clients, in and out of each broker.",
    unit: "Bps",
    queries: {
      [by("pod", rate(topicMetric("bytesin"), 'topic=""'))]: "{{pod}} in",
      [by("pod", rate(topicMetric("bytesout"), 'topic=""'))]: "{{pod}} out",
    },
  },
  networkIdle: {
    title: "Idle network threads",
    about: "Share of time in which network threads have nothing to do. Under the line they are too few.",
    unit: "percent",
    max: 100,
    queries: {
      [`100 * ${by("pod", of("kafka_network_socketserver_networkprocessoravgidlepercent", 'job="kafka"'), "min")}`]:
        "{{pod}}",
    },
    alerts: ["KafkaNetworkProcessorIdleLow"],
  },
  queues: {
    title: "Queued requests and responses",
    about: "Requests queued for a request thread, and responses queued for a network thread.",
    unit: "short",
    queries: {
      [by("pod", of("kafka_network_requestchannel_requestqueuesize"), "max")]: "{{pod}} requests",
      [by("pod", of("kafka_network_requestchannel_responsequeuesize", 'processor=""'), "max")]: "{{pod}} responses",
    },
    alerts: ["KafkaRequestQueueSizeHigh"],
  },
  requestTimes: {
    title: "99th percentile of request time",
    about: "Slowest 1 % of requests. A fetch waits for records, so half a second is usual.",
    unit: "ms",
    queries: { ...slowest("Produce", "write"), ...slowest("FetchConsumer", "read") },
    alerts: ["KafkaProduceTailLatencyHigh"],
  },
  producerLatency: {
    title: "Mean time of a produce request",
    about: "Mean time that a broker takes for a produce request, with replication where acks=all.",
    unit: "ms",
    queries: { [by("pod", of("kafka_producer_request_latency_avg"), "max")]: "{{pod}}" },
    alerts: ["KafkaProducerLatencyHigh"],
  },
  isrShrinks: {
    title: "ISR shrinks",
    about: "Replicas a second that leave the ISR.",
    unit: "cps",
    queries: { [by("pod", rate("kafka_server_replicamanager_isrshrinkspersec_total"))]: "{{pod}}" },
  },
  leaders: {
    title: "Leaders by broker",
    about: "Partitions that a broker leads. Each step is an election; they should be spread evenly.",
    unit: "short",
    queries: perPod("kafka_server_replicamanager_leadercount"),
  },
  replicas: {
    title: "Replicas by broker",
    about: "Partitions that a broker has a replica of.",
    unit: "short",
    queries: perPod("kafka_server_replicamanager_partitioncount"),
  },
  topicPartitions: {
    title: "Partitions by topic",
    about: "Partitions of each topic: as many consumers of a group can share it.",
    unit: "short",
    // Without those of Kafka and its tools, whose names begin with `_`: they are nobody's to share, and have most.
    queries: { [`sort_desc(${by("topic", of("kafka_topic_partitions", 'topic!~"_.+"'), "max")})`]: "{{topic}}" },
    as: "bars",
  },
  retained: {
    title: "Bytes on disk, by topic",
    about: "What retention leaves of each topic on disk, all replicas together.",
    unit: "bytes",
    queries: { [by("topic", of("kafka_log_size"), "max")]: "{{topic}}" },
  },
  teamPartitions: {
    title: "Partitions by team",
    about: "Partitions of all topics that belong to a team, those that nobody asks for any more as well.",
    unit: "short",
    queries: teamMetric("partitions"),
  },
  teamBytes: {
    title: "Bytes on disk, by team",
    about: "What a team's topics have on disk, all replicas together.",
    unit: "bytes",
    queries: teamMetric("bytes"),
  },
  teamShare: {
    title: "Share of the partition limit",
    about: "Partitions of a team, of those that it may have.",
    unit: "percent",
    max: 100,
    queries: {
      [`100 * ${by("team", of("kafka_team_partitions"), "max")} / ${by("team", of("kafka_team_limit", 'of="partitions"'), "max")}`]:
        "{{team}}",
    },
  },
  teamCost: {
    title: "Cost by team",
    about: "Partitions and GiB on disk, each by the price on top of the page.",
    unit: "short",
    queries: {
      [`sort_desc(${by("team", of("kafka_team_partitions"), "max")} * $partitionPrice + ${by("team", of("kafka_team_bytes"), "max")} / 2^30 * $gibPrice)`]:
        "{{team}}",
    },
    as: "bars",
  },
  heap: {
    title: "Heap in use",
    about: "Used share of each node's heap. It falls with each collection.",
    unit: "percent",
    max: 100,
    queries: {
      [`100 * ${by("pod", `${of("jvm_memory_used_bytes", 'area="heap"', NODES)} / ${of("jvm_memory_max_bytes", 'area="heap"', NODES)}`, "max")}`]:
        "{{pod}}",
    },
    alerts: ["KafkaHeapUsageHigh"],
  },
  garbage: {
    title: "Time spent on garbage collection",
    about: "Share of time that a node spends on garbage collection.",
    unit: "percent",
    queries: { [`100 * ${by("pod", rate("jvm_gc_collection_seconds_sum", NODES))}`]: "{{pod}}" },
    alerts: ["KafkaGcTimeHigh"],
  },
  connectorTasks: {
    title: "Tasks that run",
    about: "Running tasks of each connector. A worker that restarts hands its tasks to the others.",
    unit: "short",
    queries: {
      [by("connector", of("kafka_connect_connect_worker_metrics_connector_running_task_count", WORKERS))]:
        "{{connector}}",
    },
    when: runsConnectors,
  },
  connectorsFailed: {
    title: "Tasks that failed",
    about: "Failed tasks of each connector: they stay so until somebody starts them again.",
    unit: "short",
    queries: {
      [by("connector", of("kafka_connect_connect_worker_metrics_connector_failed_task_count", WORKERS))]:
        "{{connector}}",
    },
    when: runsConnectors,
    alerts: ["KafkaConnectorFailed"],
  },
  recordErrors: {
    title: "Records with errors",
    about: "Records since the tasks' start that a connector could not read, change or write.",
    unit: "short",
    queries: {
      [by("connector", of("kafka_connect_task_error_metrics_total_record_errors", WORKERS))]: "{{connector}}",
    },
    when: runsConnectors,
  },
  copyLag: {
    title: "Replication latency",
    about: "Time from a record's writing to its arrival at the other cluster.",
    unit: "s",
    queries: {
      [`${by("target, topic", of("kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg"), "max")} / 1000`]:
        "{{target}} {{topic}}",
    },
    when: mirrors,
    alerts: ["KafkaMirrorMakerLagHigh"],
  },
  copyRate: {
    title: "Records replicated",
    about: "Records a second that arrive at the other cluster.",
    unit: "recps",
    queries: {
      [by("target, topic", of("kafka_connect_mirror_mirrorsourceconnector_record_rate"))]: "{{target}} {{topic}}",
    },
    when: mirrors,
  },
  zookeeperLatency: {
    title: "ZooKeeper: request latency",
    about: "Mean time that a server takes for a request.",
    unit: "ms",
    queries: {
      [by("pod", `${rate("zookeeper_updatelatency_sum")} / ${rate("zookeeper_updatelatency_count")}`, "max")]:
        "{{pod}}",
    },
    when: hasEnsemble,
    alerts: ["ZookeeperLatencyHigh"],
  },
  zookeeperConnections: {
    title: "ZooKeeper: connections",
    about: "Connections of each server.",
    unit: "short",
    queries: perPod("zookeeper_num_alive_connections"),
    when: hasEnsemble,
    alerts: ["ZookeeperConnectionsHigh"],
  },
} as const satisfies Readonly<Record<string, Panel>>;
