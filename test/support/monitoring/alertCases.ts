/** The series of a healthy cluster, minute by minute, and for each alert the changes that make it fire. */
import { COMPONENT_CASES } from "../settings/componentCases.ts";
import { RESTART_JOB_SERIES_NAME, rollingRestartSeries, statefulSetSeriesName } from "./rollingRestart.ts";
import { constantSeries, EVALUATION_MINUTE, growingSeries, type PromtoolSeries, SECONDS_PER_DAY } from "./series.ts";

const each = (pods: readonly string[], make: (pod: string) => PromtoolSeries): PromtoolSeries =>
  Object.assign({}, ...pods.map(make)) as PromtoolSeries;

const [BROKERS, CONTROLLERS, MEMBERS] = ["kafka", "kafka-controller", "zookeeper"].map((set) =>
  [0, 1, 2].map((id) => `${set}-${id}`),
) as [string[], string[], string[]];
const WORKERS = ["kafka-connect-0", "kafka-connect-1", "kafka-mirror-maker-0", "kafka-mirror-maker-1"];
const up = (job: string, pod: string) => `up{job="${job}",pod="${pod}"}`;
const claim = (what: string, name = "data-kafka-0") =>
  `kubelet_volume_stats_${what}_bytes{persistentvolumeclaim="${name}"}`;
const heap = (metric: string) => `jvm_memory_${metric}_bytes{area="heap",job="kafka",pod="kafka-0"}`;
/** Returns the exporter's series for a consumer group that reads a topic. */
const reads = (topic: string, name: string, values: Readonly<Record<string, string>>): PromtoolSeries =>
  Object.fromEntries(
    Object.entries(values).map(([metric, value]) => [
      `kafka_consumergroup_${metric}{consumergroup="${name}",topic="${topic}"}`,
      value,
    ]),
  );
/** Returns values that grow by `byMinute` per minute and drop to zero every `every` minutes. */
const sawtooth = (every: number, byMinute: number): string =>
  Array.from({ length: EVALUATION_MINUTE + 20 }, (_, minute) => (minute % every) * byMinute).join(" ");
const group = (metric: string) => `kafka_consumergroup_${metric}{consumergroup="billing",topic="orders"}`;
const total = (request: string, rest: string) =>
  `kafka_network_requestmetrics_totaltimems${rest},request="${request}",pod="kafka-0"}`;
const LOOK_UP = 'kafka_network_requestmetrics_localtimems{quantile="0.99",request="FetchConsumer",pod="kafka-0"}';
const broker = (metric: string, pod = "kafka-0") => `${metric}{job="kafka",pod="${pod}"}`;
const member = (metric: string, pod = "zookeeper-0") => `zookeeper_${metric}{job="zookeeper",pod="${pod}"}`;

const requests = (request: string, version: number) =>
  `kafka_network_requestmetrics_requestspersec_total{job="kafka",pod="kafka-0",request="${request}",version="${version}"}`;
const HANDLERS = broker("kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_total");
const ACTIVE = (pod: string) => broker("kafka_controller_kafkacontroller_activecontrollercount", pod);
const worker = (metric: string, pod = "kafka-connect-0") =>
  `kafka_connect_connect_${metric}{job="${pod.slice(0, -2)}",pod="${pod}"}`;
const FAILED =
  'kafka_connect_connect_worker_metrics_connector_failed_task_count{job="kafka-connect",pod="kafka-connect-0",connector="archive"}';
const EXPORTER_POLL = 'kafka_exporter_up{job="kafka-exporter",pod="kafka-exporter-abc"}';
const LAST_DRIFT_CHECK = 'kube_cronjob_status_last_successful_time{cronjob="kafka-topics-init-drift"}';
const PAUSE_START = 'kube_configmap_created{configmap="kafka-paused"}';
const deployment = (name: string, wanted: number, available: number): PromtoolSeries => ({
  [`kube_deployment_spec_replicas{deployment="${name}"}`]: constantSeries(wanted),
  [`kube_deployment_status_replicas_available{deployment="${name}"}`]: constantSeries(available),
});
/** Returns the series of a CronJob that has started a run since its last success. */
const unfinishedCronJob = (name: string, active: number, suspended = 0): PromtoolSeries => ({
  [`kube_cronjob_status_last_successful_time{cronjob="${name}"}`]: constantSeries(-SECONDS_PER_DAY),
  [`kube_cronjob_status_last_schedule_time{cronjob="${name}"}`]: constantSeries(0),
  [`kube_cronjob_status_active{cronjob="${name}"}`]: constantSeries(active),
  [`kube_cronjob_spec_suspend{cronjob="${name}"}`]: constantSeries(suspended),
});
const CERTIFICATE = 'certmanager_certificate_expiration_timestamp_seconds{name="kafka-tls"}';
/** Returns the series of a listener's certificate that is valid from day `from` to day `to`. */
export const servedCertificateSeries = (from: number, to: number, listener = "external"): PromtoolSeries => ({
  [`kafka_certificate_not_before_timestamp_seconds{broker="0",listener="${listener}"}`]: constantSeries(
    from * SECONDS_PER_DAY,
  ),
  [`kafka_certificate_not_after_timestamp_seconds{broker="0",listener="${listener}"}`]: constantSeries(
    to * SECONDS_PER_DAY,
  ),
});

const unusableSecretSeries = (serves: string): PromtoolSeries => ({
  [`kafka_listener_secret_unusable{broker="0",listener="extra_office",secret="corp-tls",serves="${serves}"}`]:
    constantSeries(1),
});

export const HEALTHY_SERIES: PromtoolSeries = {
  [requests("Produce", 3)]: growingSeries(60),
  [requests("Metadata", 0)]: growingSeries(1),
  ...each(BROKERS, (pod) => ({
    [up("kafka", pod)]: constantSeries(1),
    [broker("kafka_server_replicamanager_leadercount", pod)]: constantSeries(20),
    [broker("kafka_server_replicamanager_underreplicatedpartitions", pod)]: constantSeries(0),
    [broker("kafka_server_replicamanager_isrshrinkspersec_total", pod)]: constantSeries(0),
  })),
  [statefulSetSeriesName("status_replicas_ready")]: constantSeries(3),
  [statefulSetSeriesName("status_replicas_updated")]: constantSeries(3),
  [statefulSetSeriesName("status_update_revision", "old")]: constantSeries(1),
  [statefulSetSeriesName("status_current_revision", "old")]: constantSeries(1),
  ...each(CONTROLLERS, (pod) => ({
    [up("kafka-controller", pod)]: constantSeries(1),
    [ACTIVE(pod)]: constantSeries(pod === "kafka-controller-0" ? 1 : 0),
    [broker("kafka_controller_kafkacontroller_offlinepartitionscount", pod)]: constantSeries(0),
  })),
  ...each(MEMBERS, (pod) => ({
    [up("zookeeper", pod)]: constantSeries(1),
    [member("num_alive_connections", pod)]: constantSeries(3),
  })),
  [up("kafka-exporter", "kafka-exporter-abc")]: constantSeries(1),
  [EXPORTER_POLL]: constantSeries(1),
  [LAST_DRIFT_CHECK]: constantSeries(0),
  ...deployment("schema-registry", 2, 2),
  ...deployment("kafka-connect-restarts", 0, 0),
  // A rebalance runs for hours, and somebody has suspended a CronJob after a failure.
  ...unfinishedCronJob("kafka-balance", 1),
  ...unfinishedCronJob("schema-registry-schemas-drift", 0, 1),
  // The stack has been paused for almost four hours when the test ends. Other ConfigMaps are much older.
  [PAUSE_START]: constantSeries(-3600 * 2),
  'kube_configmap_created{configmap="kafka-deployment"}': constantSeries(-SECONDS_PER_DAY),
  "kafka_brokers{}": constantSeries(3),
  // This certificate is valid for six days and will be renewed in one day.
  ...servedCertificateSeries(-3, 3),
  'certmanager_certificate_expiration_timestamp_seconds{name="short"}': constantSeries(3 * SECONDS_PER_DAY),
  'certmanager_certificate_renewal_timestamp_seconds{name="short"}': constantSeries(SECONDS_PER_DAY),
  [broker("kafka_controller_controllerstats_uncleanleaderelectionspersec_total")]: constantSeries(2),
  [broker("kafka_server_replicamanager_underminisrpartitioncount")]: constantSeries(0),
  [broker("kafka_server_replicafetchermanager_maxlag")]: constantSeries(100),
  [broker("kafka_log_logmanager_offlinelogdirectorycount")]: constantSeries(0),
  [broker("kafka_network_requestchannel_requestqueuesize")]: constantSeries(2),
  [broker("kafka_network_requestchannel_responsequeuesize")]: constantSeries(2),
  [broker("kafka_network_socketserver_networkprocessoravgidlepercent")]: constantSeries(0.9),
  [HANDLERS]: growingSeries(54e9),
  ...each(["Produce", "FetchConsumer"], (request) => ({
    [total(request, '{quantile="0.99"')]: constantSeries(20),
    [total(request, '_sum{job="kafka"')]: growingSeries(1000),
    [total(request, '_count{job="kafka"')]: growingSeries(100),
  })),
  // Consumers wait half a minute for records on an idle topic.
  [total("FetchConsumer", '{quantile="0.99"')]: constantSeries(30_020),
  [LOOK_UP]: constantSeries(2),
  // This broker gets very few requests, and one of them was slow.
  'kafka_network_requestmetrics_totaltimems{quantile="0.99",request="Produce",pod="kafka-1"}': constantSeries(1500),
  'kafka_network_requestmetrics_totaltimems_count{job="kafka",request="Produce",pod="kafka-1"}': growingSeries(5),
  [FAILED]: constantSeries(0),
  ...each(WORKERS, (pod) => ({
    [up(pod.slice(0, -2), pod)]: constantSeries(1),
    [worker("coordinator_metrics_assigned_connectors", pod)]: constantSeries(1),
    [worker("worker_metrics_connector_count", pod)]: constantSeries(1),
    [worker("coordinator_metrics_assigned_tasks", pod)]: constantSeries(3),
    [worker("worker_metrics_task_count", pod)]: constantSeries(3),
  })),
  // This transactional topic is fully consumed. The lag is the transaction marker at the end of each partition.
  'kafka_topic_partitions{topic="ledger"}': constantSeries(12),
  ...reads("ledger", "billing", {
    lag: constantSeries(12),
    lag_seconds: constantSeries(0),
    current_offset: constantSeries(5000),
  }),
  // This sink closes its files every hour, and commits only then.
  'kafka_topic_partitions{topic="user.events"}': constantSeries(12),
  ...reads("user.events", "connect-archive", {
    lag: sawtooth(60, 1000),
    lag_seconds: sawtooth(60, 60),
    current_offset: Array.from(
      { length: EVALUATION_MINUTE + 20 },
      (_, minute) => Math.floor(minute / 60) * 60_000,
    ).join(" "),
  }),
  'kafka_consumergroup_members{consumergroup="connect-archive"}': constantSeries(3),
  'kafka_topic_partitions{topic="orders"}': constantSeries(3),
  [group("lag")]: constantSeries(10),
  [group("current_offset")]: growingSeries(50),
  'kafka_consumergroup_members{consumergroup="billing"}': constantSeries(2),
  // The heap repeatedly fills up and is garbage collected.
  [heap("used")]: "2e8 5e8 9.5e8 ".repeat(45).trim(),
  [heap("max")]: constantSeries(1e9),
  [broker("jvm_gc_collection_seconds_sum")]: growingSeries(1),
  [broker("jvm_threads_deadlocked")]: constantSeries(0),
  [claim("available")]: constantSeries(60),
  [claim("capacity")]: constantSeries(100),
  // This volume is full, but it belongs to another application.
  [claim("available", "data-postgres-0")]: constantSeries(1),
  [claim("capacity", "data-postgres-0")]: constantSeries(100),
  [member("synced_followers")]: constantSeries(2),
  [member("updatelatency_sum")]: growingSeries(50),
  [member("updatelatency_count")]: growingSeries(10),
  [CERTIFICATE]: constantSeries(60 * SECONDS_PER_DAY),
  ...Object.fromEntries(COMPONENT_CASES.flatMap(({ well = {} }) => Object.entries(well))),
};

/** A rolling restart in which each broker takes six minutes, because the volumes are large. */
const SLOW = { brokers: 3, leads: 40, begin: 60, stops: 1, starts: 3, copies: 2, minutes: EVALUATION_MINUTE + 20 };
export const ROLLING_RESTART_SERIES: PromtoolSeries = rollingRestartSeries(SLOW);
/** The same restart, in which the last broker does not come back. */
export const STUCK_RESTART_SERIES: PromtoolSeries = rollingRestartSeries({ ...SLOW, stuck: 0 });

/** The first hours of a stack, in which the rules exist before the first scrape, and pods exist before they respond. */
export const FRESH_INSTALL_SERIES: PromtoolSeries = Object.fromEntries(
  Object.entries(HEALTHY_SERIES).flatMap(([series, values]) => {
    if (values === null) return [];
    if (/^(kube|certmanager|kubelet)_/.test(series)) return [[series, values]];
    // Workers take longer, because they pull a large image and download plugins.
    const minutes = WORKERS.some((pod) => series.includes(`pod="${pod}"`)) ? 12 : 2;
    const unanswered = series.startsWith("up{") ? "0" : "_";
    return [[series, `_ ${`${unanswered} `.repeat(minutes)}${values}`]];
  }),
);

/** The active controller restarts, and the new active controller appears only in its next scrape. */
export const LEADER_CHANGE_SERIES: PromtoolSeries = {
  [ACTIVE("kafka-controller-0")]: `1x49 stale stale 0x${EVALUATION_MINUTE - 32}`,
  [ACTIVE("kafka-controller-1")]: `0x51 1x${EVALUATION_MINUTE - 32}`,
};

const disk = (used: number): PromtoolSeries => ({ [claim("available")]: constantSeries(100 - used) });
const lag = (records: number): PromtoolSeries => ({ [group("lag")]: constantSeries(records) });
const gone = (job: string, pod: string): PromtoolSeries => ({ [up(job, pod)]: null });

/** The pod template has changed, and no restart Job is running. */
const OUTDATED_PODS: PromtoolSeries = {
  [statefulSetSeriesName("status_update_revision", "old")]: null,
  [statefulSetSeriesName("status_update_revision", "new")]: constantSeries(1),
  [statefulSetSeriesName("status_replicas_updated")]: constantSeries(0),
  [RESTART_JOB_SERIES_NAME]: constantSeries(0),
};

export const FAULT_SERIES_BY_ALERT: Readonly<Record<string, PromtoolSeries>> = {
  // An outdated pod is lost, and its replacement has the new template but does not start. This is no rolling restart.
  KafkaBrokerDown: {
    ...OUTDATED_PODS,
    [statefulSetSeriesName("status_replicas_updated")]: `0x${EVALUATION_MINUTE - 8} 1x20`,
    "kafka_brokers{}": `3x${EVALUATION_MINUTE - 8} 2x20`,
  },
  KafkaPodsOutdated: OUTDATED_PODS,
  KafkaVoterMissing: {
    [broker("kafka_server_raft_metrics_number_of_voters", "kafka-controller-0")]: constantSeries(2),
  },
  KafkaControllerDown: gone("kafka-controller", "kafka-controller-2"),
  KafkaNoActiveController: each(CONTROLLERS, (pod) => ({ [ACTIVE(pod)]: null })),
  KafkaMultipleActiveControllers: { [ACTIVE("kafka-controller-1")]: constantSeries(1) },
  KafkaOfflinePartitions: {
    [broker("kafka_controller_kafkacontroller_offlinepartitionscount", "kafka-controller-0")]: constantSeries(1),
  },
  // The cluster is unavailable for an hour, and the target allows 43 minutes per month.
  KafkaAvailabilityLow: { [broker("kafka_server_replicamanager_underminisrpartitioncount")]: "0x39 1x80" },
  KafkaUncleanLeaderElection: {
    [broker("kafka_controller_controllerstats_uncleanleaderelectionspersec_total")]: "2x98 3x20",
  },
  KafkaLeaderElectionRateHigh: {
    [broker("kafka_server_replicamanager_leadercount", "kafka-0")]: "20 80 ".repeat(60).trim(),
    [broker("kafka_server_replicamanager_leadercount", "kafka-1")]: "80 20 ".repeat(60).trim(),
  },
  KafkaUnderReplicatedPartitions: {
    [broker("kafka_server_replicamanager_underreplicatedpartitions")]: constantSeries(4),
  },
  KafkaUnderMinIsrPartitions: { [broker("kafka_server_replicamanager_underminisrpartitioncount")]: constantSeries(1) },
  KafkaISRShrink: { [broker("kafka_server_replicamanager_isrshrinkspersec_total")]: growingSeries(1) },
  KafkaReplicaLagHigh: { [broker("kafka_server_replicafetchermanager_maxlag")]: constantSeries(50_000) },
  KafkaProducerLatencyHigh: { [total("Produce", '_sum{job="kafka"')]: growingSeries(200_000) },
  KafkaProduceTailLatencyHigh: { [total("Produce", '{quantile="0.99"')]: constantSeries(1500) },
  KafkaFetchLatencyHigh: { [LOOK_UP]: constantSeries(1500) },
  KafkaRequestQueueSizeHigh: { [broker("kafka_network_requestchannel_requestqueuesize")]: constantSeries(400) },
  KafkaResponseQueueSizeHigh: { [broker("kafka_network_requestchannel_responsequeuesize")]: constantSeries(400) },
  KafkaNetworkProcessorIdleLow: {
    [broker("kafka_network_socketserver_networkprocessoravgidlepercent")]: constantSeries(0.1),
  },
  KafkaRequestHandlerIdleLow: { [HANDLERS]: growingSeries(6e9) },
  KafkaConsumerLagHigh: lag(1001),
  KafkaConsumerLagCritical: lag(10_001),
  KafkaConsumerGroupStalled: { [group("current_offset")]: constantSeries(50) },
  KafkaConnectorFailed: { [FAILED]: constantSeries(1) },
  // A task is missing, although its connector reports that it is running and no task counts as failed.
  KafkaConnectorNotStarted: { [worker("worker_metrics_task_count")]: constantSeries(2) },
  // Unscheduled pods have no address, so Prometheus does not scrape them.
  KafkaConnectDown: each(WORKERS.slice(0, 2), (pod) => ({ [up("kafka-connect", pod)]: "1x40 stale" })),
  KafkaConnectWorkerDown: gone("kafka-mirror-maker", "kafka-mirror-maker-1"),
  KafkaSinkLate: reads("user.events", "connect-archive", { lag_seconds: growingSeries(60 * 2) }),
  KafkaHeapUsageHigh: { [heap("used")]: constantSeries(9e8) },
  KafkaGcTimeHigh: { [broker("jvm_gc_collection_seconds_sum")]: growingSeries(12) },
  KafkaThreadDeadlock: { [broker("jvm_threads_deadlocked")]: constantSeries(2) },
  // A batch job sent all its requests before the first scrape, so the counter is constant.
  KafkaOldClients: { [requests("Produce", 2)]: constantSeries(21) },
  KafkaDiskUsageHigh: disk(81),
  KafkaDiskUsageCritical: disk(91),
  KafkaDiskFillPredicted: { [claim("available")]: `49-0.1x${EVALUATION_MINUTE + 20}` },
  KafkaOfflineLogDirectory: { [broker("kafka_log_logmanager_offlinelogdirectorycount")]: constantSeries(1) },
  ZookeeperNodeDown: { [up("zookeeper", "zookeeper-1")]: constantSeries(0) },
  ZookeeperNoLeader: { [member("synced_followers")]: null },
  ZookeeperLatencyHigh: { [member("updatelatency_sum")]: growingSeries(2000) },
  ZookeeperConnectionsHigh: { [member("num_alive_connections")]: constantSeries(60) },
  KafkaCertificateExpiring: { [CERTIFICATE]: constantSeries(5 * SECONDS_PER_DAY) },
  KafkaServedCertificateExpiring: servedCertificateSeries(-42, 5),
  KafkaListenerSecretExpiring: servedCertificateSeries(-340, 25, "extra_office"),
  KafkaListenerSecretUnusable: unusableSecretSeries("previous"),
  KafkaListenerWithoutCertificate: unusableSecretSeries("fallback"),
  KafkaExporterDown: { [up("kafka-exporter", "kafka-exporter-abc")]: constantSeries(0) },
  KafkaExporterCannotReachBrokers: { [EXPORTER_POLL]: constantSeries(0), "kafka_brokers{}": null },
  KafkaDeploymentDown: deployment("schema-registry", 2, 0),
  KafkaCronJobFailed: unfinishedCronJob("kafka-renewals", 0),
  KafkaStackPaused: { [PAUSE_START]: constantSeries(-3600 * 2.5) },
  KafkaDriftCheckFailed: { [LAST_DRIFT_CHECK]: constantSeries(-3600 * 3) },
  KafkaMetricsMissing: { [up("kafka", "kafka-2")]: constantSeries(0) },
  ...Object.fromEntries(COMPONENT_CASES.flatMap(({ alerts = {} }) => Object.entries(alerts))),
};
