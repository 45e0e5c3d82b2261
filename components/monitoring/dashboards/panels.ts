/** Defines each dashboard panel once, because most panels appear on several dashboards. */

import { commandLine } from "../../../kafka/values/commandLine.ts";
import { COMPONENT_PANELS } from "./componentPanels.ts";
import { aggregateBy, type DashboardPanelSpec, perPod, rate, series } from "./panelSpec.ts";

const KAFKA_NODE_JOBS = 'job=~"kafka|kafka-controller"';
/** Matches the volume claims of the Kafka and ZooKeeper nodes, such as `data-kafka-0`. */
const VOLUME_CLAIM_MATCHER = 'persistentvolumeclaim=~"(data|logs)-.+-[0-9]+"';
const topicMetric = (name: string): string => `kafka_server_brokertopicmetrics_${name}persec_total`;
const teamMetric = (name: string) => ({ [aggregateBy("team", series(`kafka_team_${name}`), "max")]: "{{team}}" });
const p99RequestTime = (request: string, legend: string) => ({
  [aggregateBy(
    "pod",
    series("kafka_network_requestmetrics_totaltimems", `request="${request}"`, 'quantile="0.99"'),
    "max",
  )]: `{{pod}} ${legend}`,
});

export const DASHBOARD_PANELS = {
  brokersUp: {
    title: "Brokers that are up",
    about: "Brokers that respond. The panel turns red if any are missing.",
    unit: "short",
    queries: { [`max(${series("kafka_brokers")})`]: "" },
    as: "number",
    alerts: ["KafkaBrokerDown"],
  },
  activeController: {
    title: "Active controllers",
    about: "Exactly one controller must be active.",
    unit: "short",
    queries: { [`sum(${series("kafka_controller_kafkacontroller_activecontrollercount")})`]: "" },
    as: "number",
    alerts: ["KafkaNoActiveController", "KafkaMultipleActiveControllers"],
  },
  offlinePartitions: {
    title: "Offline partitions",
    about: "Partitions without a leader: nobody can read or write them.",
    unit: "short",
    queries: { [`max(${series("kafka_controller_kafkacontroller_offlinepartitionscount")})`]: "" },
    as: "number",
    alerts: ["KafkaOfflinePartitions"],
  },
  underReplicated: {
    title: "Under-replicated",
    about: "Partitions with out-of-sync replicas, for example while a broker restarts.",
    unit: "short",
    queries: { [`sum(${series("kafka_server_replicamanager_underreplicatedpartitions")})`]: "" },
    as: "number",
    alerts: ["KafkaUnderReplicatedPartitions"],
  },
  underMinIsr: {
    title: "Under min ISR",
    about: "Partitions with fewer in-sync replicas than min.insync.replicas: writes with acks=all fail.",
    unit: "short",
    queries: { [`sum(${series("kafka_server_replicamanager_underminisrpartitioncount")})`]: "" },
    as: "number",
    alerts: ["KafkaUnderMinIsrPartitions"],
  },
  availability: {
    title: "Availability",
    about: "Share of the last 30 days in which every partition could be read and written.",
    unit: "percent",
    decimals: 2,
    queries: { [`100 * avg_over_time(${series("kafka_available")}[30d])`]: "" },
    as: "number",
    alerts: ["KafkaAvailabilityLow"],
  },
  topics: {
    title: "Topics",
    about: "Number of topics, including Kafka's internal topics.",
    unit: "short",
    queries: { [`count(${series("kafka_topic_partitions")})`]: "" },
    as: "number",
  },
  partitions: {
    title: "Partitions",
    about: "Partitions of all topics, replicas not counted.",
    unit: "short",
    queries: { [`sum(${series("kafka_topic_partitions")})`]: "" },
    as: "number",
  },
  messages: {
    title: "Records written, by topic",
    about: "Records per second that producers write, by topic.",
    unit: "recps",
    queries: { [aggregateBy("topic", series("kafka_messages_per_sec"))]: "{{topic}}" },
  },
  bytes: {
    title: "Bytes written and read",
    about: "Bytes per second that clients write and read, without replication between brokers.",
    unit: "Bps",
    queries: { [aggregateBy("direction", series("kafka_bytes_per_sec"))]: "{{direction}}" },
  },
  topicBytes: {
    title: "Bytes written, by topic",
    about: "Bytes per second that producers write, by topic.",
    unit: "Bps",
    queries: { [aggregateBy("topic", series("kafka_bytes_per_sec", 'direction="in"'))]: "{{topic}}" },
  },
  lag: {
    title: "Lag in records",
    about: "Records that a group has not read yet.",
    unit: "short",
    queries: {
      [aggregateBy("consumergroup, topic", series("kafka_consumer_lag"), "max")]: "{{consumergroup}} {{topic}}",
    },
    alerts: ["KafkaConsumerLagHigh", "KafkaConsumerLagCritical"],
  },
  lagSeconds: {
    title: "Lag in time",
    about: "Age of the oldest record that a group has not read yet.",
    unit: "s",
    queries: {
      [aggregateBy("consumergroup, topic", series("kafka_consumergroup_lag_seconds"), "max")]:
        "{{consumergroup}} {{topic}}",
    },
  },
  groupThroughput: {
    title: "Records read, by group",
    about: "Records per second that a group has read and committed.",
    unit: "recps",
    queries: {
      [`clamp_min(${aggregateBy("consumergroup", `deriv(${series("kafka_consumergroup_current_offset")}[$__rate_interval])`)}, 0)`]:
        "{{consumergroup}}",
    },
  },
  groupStates: {
    title: "Groups by state",
    about: "Consumer groups by state. Stable groups are reading, and Empty groups have no members.",
    unit: "short",
    queries: { [aggregateBy("state", series("kafka_consumergroup_state"))]: "{{state}}" },
  },
  groupMembers: {
    title: "Members by group",
    about: "Consumers of each group.",
    unit: "short",
    queries: { [aggregateBy("consumergroup", series("kafka_consumergroup_members"), "max")]: "{{consumergroup}}" },
  },
  cpu: {
    title: "CPU cores in use",
    about: "Cores that a node's JVM uses.",
    unit: "short",
    queries: { [aggregateBy("pod", rate("process_cpu_seconds_total", KAFKA_NODE_JOBS))]: "{{pod}}" },
  },
  memory: {
    title: "Memory of the JVM",
    about: "Memory of a node's JVM, without the page cache.",
    unit: "bytes",
    queries: perPod("process_resident_memory_bytes", KAFKA_NODE_JOBS),
  },
  disk: {
    title: "Disk usage",
    about: "Used share of each node's volumes, as reported by the kubelet.",
    unit: "percent",
    max: 100,
    queries: {
      [`100 - 100 * ${aggregateBy("persistentvolumeclaim", `${series("kubelet_volume_stats_available_bytes", VOLUME_CLAIM_MATCHER)} / ${series("kubelet_volume_stats_capacity_bytes", VOLUME_CLAIM_MATCHER)}`, "min")}`]:
        "{{persistentvolumeclaim}}",
    },
    alerts: ["KafkaDiskUsageHigh", "KafkaDiskUsageCritical"],
  },
  diskFull: {
    title: "Time until a disk is full",
    about: "Estimated from the last hour's writes and the topics' retention. 30 days means 30 days or more.",
    unit: "s",
    queries: { [aggregateBy("broker", series("kafka_broker_disk_full_seconds"), "min")]: "broker {{broker}}" },
    alerts: ["KafkaDiskFullBeforeRetention"],
  },
  overAverage: {
    title: "Load over the average",
    about: `Disk usage or write rate of each busy broker. Run \`${commandLine("rebalance <stack>")}\` to even them out.`,
    unit: "percent",
    queries: { [aggregateBy("broker", series("kafka_broker_over_average_percent"), "max")]: "broker {{broker}}" },
    alerts: ["KafkaBrokersUneven"],
  },
  guardRate: {
    title: "Quota of the disk guard",
    about: "Rate at which each producer may write while a disk is nearly full; 0 if no producer is throttled.",
    unit: "Bps",
    queries: { [`max(${series("kafka_disk_guard_producer_byte_rate")})`]: "quota" },
    alerts: ["KafkaProducersThrottled"],
  },
  network: {
    title: "Bytes in and out, by broker",
    about: "Client traffic in and out of each broker, in bytes per second.",
    unit: "Bps",
    queries: {
      [aggregateBy("pod", rate(topicMetric("bytesin"), 'topic=""'))]: "{{pod}} in",
      [aggregateBy("pod", rate(topicMetric("bytesout"), 'topic=""'))]: "{{pod}} out",
    },
  },
  networkIdle: {
    title: "Idle network threads",
    about: "Share of time in which the network threads are idle. Below the line, there are too few threads.",
    unit: "percent",
    max: 100,
    queries: {
      [`100 * ${aggregateBy("pod", series("kafka_network_socketserver_networkprocessoravgidlepercent", 'job="kafka"'), "min")}`]:
        "{{pod}}",
    },
    alerts: ["KafkaNetworkProcessorIdleLow"],
  },
  queues: {
    title: "Queued requests and responses",
    about: "Requests queued for a request thread, and responses queued for a network thread.",
    unit: "short",
    queries: {
      [aggregateBy("pod", series("kafka_network_requestchannel_requestqueuesize"), "max")]: "{{pod}} requests",
      [aggregateBy("pod", series("kafka_network_requestchannel_responsequeuesize", 'processor=""'), "max")]:
        "{{pod}} responses",
    },
    alerts: ["KafkaRequestQueueSizeHigh"],
  },
  requestTimes: {
    title: "99th percentile of request time",
    about: "Time of the slowest 1 % of requests. Fetch requests wait for records, so half a second is normal for them.",
    unit: "ms",
    queries: { ...p99RequestTime("Produce", "write"), ...p99RequestTime("FetchConsumer", "read") },
    alerts: ["KafkaProduceTailLatencyHigh"],
  },
  producerLatency: {
    title: "Mean time of a produce request",
    about: "Mean time that a broker takes for a produce request, including replication if acks=all.",
    unit: "ms",
    queries: { [aggregateBy("pod", series("kafka_producer_request_latency_avg"), "max")]: "{{pod}}" },
    alerts: ["KafkaProducerLatencyHigh"],
  },
  isrShrinks: {
    title: "ISR shrinks",
    about: "Replicas per second that leave the ISR.",
    unit: "cps",
    queries: { [aggregateBy("pod", rate("kafka_server_replicamanager_isrshrinkspersec_total"))]: "{{pod}}" },
  },
  leaders: {
    title: "Leaders by broker",
    about:
      "Partitions that each broker leads, which should be spread evenly. A step in the graph is a leader election.",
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
    about: "Partitions of each topic. A group can use at most this many consumers for the topic.",
    unit: "short",
    // Topics that start with `_` belong to Kafka and its tools. They are left out because applications do not consume
    // them and they have the most partitions.
    queries: {
      [`sort_desc(${aggregateBy("topic", series("kafka_topic_partitions", 'topic!~"_.+"'), "max")})`]: "{{topic}}",
    },
    as: "bars",
  },
  retained: {
    title: "Bytes on disk, by topic",
    about: "Disk space that each topic uses, including all replicas.",
    unit: "bytes",
    queries: { [aggregateBy("topic", series("kafka_log_size"), "max")]: "{{topic}}" },
  },
  teamPartitions: {
    title: "Partitions by team",
    about: "Partitions of all topics that belong to a team, including topics that it no longer declares.",
    unit: "short",
    queries: teamMetric("partitions"),
  },
  teamBytes: {
    title: "Bytes on disk, by team",
    about: "Disk space that a team's topics use, including all replicas.",
    unit: "bytes",
    queries: teamMetric("bytes"),
  },
  teamShare: {
    title: "Share of the partition limit",
    about: "A team's partitions as a percentage of its limit.",
    unit: "percent",
    max: 100,
    queries: {
      [`100 * ${aggregateBy("team", series("kafka_team_partitions"), "max")} / ${aggregateBy("team", series("kafka_team_limit", 'of="partitions"'), "max")}`]:
        "{{team}}",
    },
  },
  teamCost: {
    title: "Cost by team",
    about: "Partitions and GiB on disk, multiplied by the prices at the top of the page.",
    unit: "short",
    queries: {
      [`sort_desc(${aggregateBy("team", series("kafka_team_partitions"), "max")} * $partitionPrice + ${aggregateBy("team", series("kafka_team_bytes"), "max")} / 2^30 * $gibPrice)`]:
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
      [`100 * ${aggregateBy("pod", `${series("jvm_memory_used_bytes", 'area="heap"', KAFKA_NODE_JOBS)} / ${series("jvm_memory_max_bytes", 'area="heap"', KAFKA_NODE_JOBS)}`, "max")}`]:
        "{{pod}}",
    },
    alerts: ["KafkaHeapUsageHigh"],
  },
  garbage: {
    title: "Time spent on garbage collection",
    about: "Share of time that a node spends on garbage collection.",
    unit: "percent",
    queries: { [`100 * ${aggregateBy("pod", rate("jvm_gc_collection_seconds_sum", KAFKA_NODE_JOBS))}`]: "{{pod}}" },
    alerts: ["KafkaGcTimeHigh"],
  },
  ...COMPONENT_PANELS,
} as const satisfies Readonly<Record<string, DashboardPanelSpec>>;
