/** What Prometheus sees of a cluster, minute by minute: of one that is well, and for each alert what has to be different. */
import { PART_CASES } from "./partCases.ts";
import { plannedRoll, set } from "./plannedRoll.ts";
import { ASKED, at, DAYS, growing, type Series } from "./series.ts";

const each = (pods: readonly string[], make: (pod: string) => Series): Series =>
  Object.assign({}, ...pods.map(make)) as Series;

const [BROKERS, CONTROLLERS, MEMBERS] = ["kafka", "kafka-controller", "zookeeper"].map((set) =>
  [0, 1, 2].map((id) => `${set}-${id}`),
) as [string[], string[], string[]];
const WORKERS = ["kafka-connect-0", "kafka-connect-1", "kafka-mirror-maker-0", "kafka-mirror-maker-1"];
const up = (job: string, pod: string) => `up{job="${job}",pod="${pod}"}`;
const claim = (what: string, name = "data-kafka-0") =>
  `kubelet_volume_stats_${what}_bytes{persistentvolumeclaim="${name}"}`;
const heap = (metric: string) => `jvm_memory_${metric}_bytes{area="heap",job="kafka",pod="kafka-0"}`;
/** What the exporter tells of a group that reads a topic. */
const reads = (topic: string, name: string, values: Readonly<Record<string, string>>): Series =>
  Object.fromEntries(
    Object.entries(values).map(([metric, value]) => [
      `kafka_consumergroup_${metric}{consumergroup="${name}",topic="${topic}"}`,
      value,
    ]),
  );
/** Grows by so many a minute, and begins anew every so many minutes. */
const sawtooth = (every: number, byMinute: number): string =>
  Array.from({ length: ASKED + 20 }, (_, minute) => (minute % every) * byMinute).join(" ");
const group = (metric: string) => `kafka_consumergroup_${metric}{consumergroup="billing",topic="orders"}`;
const total = (request: string, rest: string) =>
  `kafka_network_requestmetrics_totaltimems${rest},request="${request}",pod="kafka-0"}`;
const LOOK_UP = 'kafka_network_requestmetrics_localtimems{quantile="0.99",request="FetchConsumer",pod="kafka-0"}';
const broker = (metric: string, pod = "kafka-0") => `${metric}{job="kafka",pod="${pod}"}`;
const member = (metric: string, pod = "zookeeper-0") => `zookeeper_${metric}{job="zookeeper",pod="${pod}"}`;

const HANDLERS = broker("kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_total");
const ACTIVE = (pod: string) => broker("kafka_controller_kafkacontroller_activecontrollercount", pod);
const worker = (metric: string, pod = "kafka-connect-0") =>
  `kafka_connect_connect_${metric}{job="${pod.slice(0, -2)}",pod="${pod}"}`;
const FAILED =
  'kafka_connect_connect_worker_metrics_connector_failed_task_count{job="kafka-connect",pod="kafka-connect-0",connector="archive"}';
const CERTIFICATE = 'certmanager_certificate_expiration_timestamp_seconds{name="kafka-tls"}';
/** What a listener serves, valid from one day to another. */
export const served = (from: number, to: number, listener = "external"): Series => ({
  [`kafka_certificate_not_before_timestamp_seconds{broker="0",listener="${listener}"}`]: at(from * DAYS),
  [`kafka_certificate_not_after_timestamp_seconds{broker="0",listener="${listener}"}`]: at(to * DAYS),
});

export const WELL: Series = {
  ...each(BROKERS, (pod) => ({
    [up("kafka", pod)]: at(1),
    [broker("kafka_server_replicamanager_leadercount", pod)]: at(20),
    [broker("kafka_server_replicamanager_underreplicatedpartitions", pod)]: at(0),
    [broker("kafka_server_replicamanager_isrshrinkspersec_total", pod)]: at(0),
  })),
  [set("status_replicas_updated")]: at(3),
  [set("status_update_revision", "old")]: at(1),
  [set("status_current_revision", "old")]: at(1),
  ...each(CONTROLLERS, (pod) => ({
    [up("kafka-controller", pod)]: at(1),
    [ACTIVE(pod)]: at(pod === "kafka-controller-0" ? 1 : 0),
    [broker("kafka_controller_kafkacontroller_offlinepartitionscount", pod)]: at(0),
  })),
  ...each(MEMBERS, (pod) => ({ [up("zookeeper", pod)]: at(1), [member("num_alive_connections", pod)]: at(3) })),
  [up("kafka-exporter", "kafka-exporter-abc")]: at(1),
  "kafka_brokers{}": at(3),
  // A certificate of six days, a day before its renewal.
  ...served(-3, 3),
  'certmanager_certificate_expiration_timestamp_seconds{name="short"}': at(3 * DAYS),
  'certmanager_certificate_renewal_timestamp_seconds{name="short"}': at(DAYS),
  [broker("kafka_controller_controllerstats_uncleanleaderelectionspersec_total")]: at(2),
  [broker("kafka_server_replicamanager_underminisrpartitioncount")]: at(0),
  [broker("kafka_server_replicafetchermanager_maxlag")]: at(100),
  [broker("kafka_log_logmanager_offlinelogdirectorycount")]: at(0),
  [broker("kafka_network_requestchannel_requestqueuesize")]: at(2),
  [broker("kafka_network_requestchannel_responsequeuesize")]: at(2),
  [broker("kafka_network_socketserver_networkprocessoravgidlepercent")]: at(0.9),
  [HANDLERS]: growing(54e9),
  ...each(["Produce", "FetchConsumer"], (request) => ({
    [total(request, '{quantile="0.99"')]: at(20),
    [total(request, '_sum{job="kafka"')]: growing(1000),
    [total(request, '_count{job="kafka"')]: growing(100),
  })),
  // Consumers that wait half a minute for records, and there are none.
  [total("FetchConsumer", '{quantile="0.99"')]: at(30_020),
  [LOOK_UP]: at(2),
  // Hardly any requests, of which one was slow.
  'kafka_network_requestmetrics_totaltimems{quantile="0.99",request="Produce",pod="kafka-1"}': at(1500),
  'kafka_network_requestmetrics_totaltimems_count{job="kafka",request="Produce",pod="kafka-1"}': growing(5),
  [FAILED]: at(0),
  ...each(WORKERS, (pod) => ({
    [up(pod.slice(0, -2), pod)]: at(1),
    [worker("coordinator_metrics_assigned_connectors", pod)]: at(1),
    [worker("worker_metrics_connector_count", pod)]: at(1),
    [worker("coordinator_metrics_assigned_tasks", pod)]: at(3),
    [worker("worker_metrics_task_count", pod)]: at(3),
  })),
  // Written in transactions, and read to the end: of each partition the mark at its end is left.
  'kafka_topic_partitions{topic="ledger"}': at(12),
  ...reads("ledger", "billing", { lag: at(12), lag_seconds: at(0), current_offset: at(5000) }),
  // A sink that closes its files every hour, and commits only then.
  'kafka_topic_partitions{topic="user.events"}': at(12),
  ...reads("user.events", "connect-archive", {
    lag: sawtooth(60, 1000),
    lag_seconds: sawtooth(60, 60),
    current_offset: Array.from({ length: ASKED + 20 }, (_, minute) => Math.floor(minute / 60) * 60_000).join(" "),
  }),
  'kafka_consumergroup_members{consumergroup="connect-archive"}': at(3),
  'kafka_topic_partitions{topic="orders"}': at(3),
  [group("lag")]: at(10),
  [group("current_offset")]: growing(50),
  'kafka_consumergroup_members{consumergroup="billing"}': at(2),
  // A heap that fills up and is collected.
  [heap("used")]: "2e8 5e8 9.5e8 ".repeat(45).trim(),
  [heap("max")]: at(1e9),
  [broker("jvm_gc_collection_seconds_sum")]: growing(1),
  [broker("jvm_threads_deadlocked")]: at(0),
  [claim("available")]: at(60),
  [claim("capacity")]: at(100),
  // Of somebody else, and full.
  [claim("available", "data-postgres-0")]: at(1),
  [claim("capacity", "data-postgres-0")]: at(100),
  [member("synced_followers")]: at(2),
  [member("updatelatency_sum")]: growing(50),
  [member("updatelatency_count")]: growing(10),
  [CERTIFICATE]: at(60 * DAYS),
  ...Object.fromEntries(PART_CASES.flatMap(({ well = {} }) => Object.entries(well))),
};

/** Brokers restart one after another, with volumes so large that each takes six minutes. */
const SLOW = { brokers: 3, leads: 40, begin: 60, stops: 1, starts: 3, copies: 2, minutes: ASKED + 20 };
export const ROLL: Series = plannedRoll(SLOW);
/** The last of them does not come back. */
export const STUCK_ROLL: Series = plannedRoll({ ...SLOW, stuck: 0 });

/** The first hours of a stack: rules are there before the first scrape, and pods before they answer. */
export const INSTALL: Series = Object.fromEntries(
  Object.entries(WELL).flatMap(([series, values]) => {
    if (values === null) return [];
    if (/^(kube|certmanager|kubelet)_/.test(series)) return [[series, values]];
    // Workers have a large image to pull, and plugins to fetch.
    const minutes = WORKERS.some((pod) => series.includes(`pod="${pod}"`)) ? 12 : 2;
    const unanswered = series.startsWith("up{") ? "0" : "_";
    return [[series, `_ ${`${unanswered} `.repeat(minutes)}${values}`]];
  }),
);

/** The controller that leads restarts; that another one leads shows with its next scrape. */
export const OTHER_LEADER: Series = {
  [ACTIVE("kafka-controller-0")]: `1x49 stale stale 0x${ASKED - 32}`,
  [ACTIVE("kafka-controller-1")]: `0x51 1x${ASKED - 32}`,
};

const disk = (used: number): Series => ({ [claim("available")]: at(100 - used) });
const lag = (records: number): Series => ({ [group("lag")]: at(records) });
const gone = (job: string, pod: string): Series => ({ [up(job, pod)]: null });

export const WRONG: Readonly<Record<string, Series>> = {
  KafkaBrokerDown: { "kafka_brokers{}": at(2) },
  KafkaVoterMissing: { [broker("kafka_server_raft_metrics_number_of_voters", "kafka-controller-0")]: at(2) },
  KafkaControllerDown: gone("kafka-controller", "kafka-controller-2"),
  KafkaNoActiveController: each(CONTROLLERS, (pod) => ({ [ACTIVE(pod)]: null })),
  KafkaMultipleActiveControllers: { [ACTIVE("kafka-controller-1")]: at(1) },
  KafkaOfflinePartitions: {
    [broker("kafka_controller_kafkacontroller_offlinepartitionscount", "kafka-controller-0")]: at(1),
  },
  // An hour of the 43 minutes that a month has for it.
  KafkaAvailabilityLow: { [broker("kafka_server_replicamanager_underminisrpartitioncount")]: "0x39 1x80" },
  KafkaUncleanLeaderElection: {
    [broker("kafka_controller_controllerstats_uncleanleaderelectionspersec_total")]: "2x98 3x20",
  },
  KafkaLeaderElectionRateHigh: {
    [broker("kafka_server_replicamanager_leadercount", "kafka-0")]: "20 80 ".repeat(60).trim(),
    [broker("kafka_server_replicamanager_leadercount", "kafka-1")]: "80 20 ".repeat(60).trim(),
  },
  KafkaUnderReplicatedPartitions: { [broker("kafka_server_replicamanager_underreplicatedpartitions")]: at(4) },
  KafkaUnderMinIsrPartitions: { [broker("kafka_server_replicamanager_underminisrpartitioncount")]: at(1) },
  KafkaISRShrink: { [broker("kafka_server_replicamanager_isrshrinkspersec_total")]: growing(1) },
  KafkaReplicaLagHigh: { [broker("kafka_server_replicafetchermanager_maxlag")]: at(50_000) },
  KafkaProducerLatencyHigh: { [total("Produce", '_sum{job="kafka"')]: growing(200_000) },
  KafkaProduceTailLatencyHigh: { [total("Produce", '{quantile="0.99"')]: at(1500) },
  KafkaFetchLatencyHigh: { [LOOK_UP]: at(1500) },
  KafkaRequestQueueSizeHigh: { [broker("kafka_network_requestchannel_requestqueuesize")]: at(400) },
  KafkaResponseQueueSizeHigh: { [broker("kafka_network_requestchannel_responsequeuesize")]: at(400) },
  KafkaNetworkProcessorIdleLow: { [broker("kafka_network_socketserver_networkprocessoravgidlepercent")]: at(0.1) },
  KafkaRequestHandlerIdleLow: { [HANDLERS]: growing(6e9) },
  KafkaConsumerLagHigh: lag(1001),
  KafkaConsumerLagCritical: lag(10_001),
  KafkaConsumerGroupStalled: { [group("current_offset")]: at(50) },
  KafkaConnectorFailed: { [FAILED]: at(1) },
  // Its connector says that it runs, and no task counts as failed.
  KafkaConnectorNotStarted: { [worker("worker_metrics_task_count")]: at(2) },
  // Pods that wait for a node have no address, so nobody asks them.
  KafkaConnectDown: each(WORKERS.slice(0, 2), (pod) => ({ [up("kafka-connect", pod)]: "1x40 stale" })),
  KafkaConnectWorkerDown: gone("kafka-mirror-maker", "kafka-mirror-maker-1"),
  KafkaSinkLate: reads("user.events", "connect-archive", { lag_seconds: growing(60 * 2) }),
  KafkaHeapUsageHigh: { [heap("used")]: at(9e8) },
  KafkaGcTimeHigh: { [broker("jvm_gc_collection_seconds_sum")]: growing(12) },
  KafkaThreadDeadlock: { [broker("jvm_threads_deadlocked")]: at(2) },
  KafkaDiskUsageHigh: disk(81),
  KafkaDiskUsageCritical: disk(91),
  KafkaDiskFillPredicted: { [claim("available")]: `49-0.1x${ASKED + 20}` },
  KafkaOfflineLogDirectory: { [broker("kafka_log_logmanager_offlinelogdirectorycount")]: at(1) },
  ZookeeperNodeDown: { [up("zookeeper", "zookeeper-1")]: at(0) },
  ZookeeperNoLeader: { [member("synced_followers")]: null },
  ZookeeperLatencyHigh: { [member("updatelatency_sum")]: growing(2000) },
  ZookeeperConnectionsHigh: { [member("num_alive_connections")]: at(60) },
  KafkaCertificateExpiring: { [CERTIFICATE]: at(5 * DAYS) },
  KafkaServedCertificateExpiring: served(-42, 5),
  KafkaExporterDown: { [up("kafka-exporter", "kafka-exporter-abc")]: at(0) },
  KafkaMetricsMissing: { [up("kafka", "kafka-2")]: at(0) },
  ...Object.fromEntries(PART_CASES.flatMap(({ alerts = {} }) => Object.entries(alerts))),
};
