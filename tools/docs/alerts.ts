/** Renders the table of all alerts in docs/runbooks/alerts.md. */
import { ALL_ALERTS, type AlertName } from "../../components/monitoring/alerts/catalogue.ts";
import { renderMarkdownTable } from "./table.ts";

/**
 * Describes in plain words when an alert fires by default. Use a function to quote a fixed threshold, so that the page
 * follows the alert's definition.
 */
type Condition = string | ((threshold: string) => string);

const CONDITIONS: Readonly<Record<AlertName, Condition>> = {
  KafkaBrokerDown: "Fewer brokers are up than the stack file declares, including the brokers of all pools.",
  KafkaControllerDown: "Fewer than `controllers.replicas` dedicated controllers are up.",
  KafkaPodsOutdated:
    "Brokers, controllers or ZooKeeper servers run with an earlier pod template, and no restart is making progress.",
  KafkaVoterMissing: "The metadata quorum has fewer than `controllers.replicas` voters. This alert requires Kafka 4.",
  KafkaNoActiveController: "No controller is active.",
  KafkaMultipleActiveControllers: "More than one controller reports that it is active.",
  KafkaOfflinePartitions: "A partition has no leader.",
  KafkaAvailabilityLow: (percent) => `Availability over the last 30 days is below ${percent}%.`,
  KafkaUncleanLeaderElection: "A replica that was not in sync has become the leader of a partition.",
  KafkaLeaderElectionRateHigh: (rate) => `Partition leaders change more than ${rate} times per second.`,
  KafkaUnderReplicatedPartitions: "A partition has a replica that is not in sync.",
  KafkaUnderMinIsrPartitions: "A partition has fewer in-sync replicas than `min.insync.replicas`.",
  KafkaISRShrink: "Replicas keep dropping out of the in-sync replica set (ISR).",
  KafkaReplicaLagHigh: (records) => `A follower is more than ${records} records behind its leader.`,

  KafkaProducerLatencyHigh: (ms) => `Produce requests to a broker take more than ${ms} ms on average.`,
  KafkaProduceTailLatencyHigh: (ms) => `Produce requests to a broker take more than ${ms} ms at the 99th percentile.`,
  KafkaFetchLatencyHigh: (ms) =>
    `A broker takes more than ${ms} ms to read the records for a consumer's fetch request, at the 99th percentile.`,
  KafkaRequestQueueSizeHigh: (requests) => `More than ${requests} requests are queued on a Kafka node.`,
  KafkaResponseQueueSizeHigh: (responses) => `More than ${responses} responses are queued on a Kafka node.`,
  KafkaNetworkProcessorIdleLow: (percent) => `A broker's network threads are idle less than ${percent}% of the time.`,
  KafkaRequestHandlerIdleLow: (percent) =>
    `A broker's request handler threads are idle less than ${percent}% of the time.`,
  KafkaConsumerLagHigh: (records) => `A consumer group is more than ${records} records behind on a topic.`,
  KafkaConsumerLagCritical: (records) => `A consumer group is more than ${records} records behind on a topic.`,
  KafkaConsumerGroupStalled:
    "A consumer group has members but commits no new offsets, and its lag is greater than the topic's number of partitions.",
  KafkaHeapUsageHigh: (percent) => `The heap of a Kafka node stays more than ${percent}% full.`,
  KafkaGcTimeHigh: (percent) => `A Kafka node spends more than ${percent}% of its time on garbage collection.`,
  KafkaThreadDeadlock: "A Kafka node has deadlocked threads.",
  KafkaOldClients: "Within the last day, a client has used a request version that Kafka 4 rejects.",

  KafkaConnectorFailed: "A connector or one of its tasks has failed.",
  KafkaConnectorNotStarted: "A worker could not start a connector or task that is assigned to it.",
  KafkaConnectDown: "All workers of Kafka Connect, or all workers of MirrorMaker 2, are down.",
  KafkaConnectWorkerDown: "Fewer than `connect.replicas` or `mirrorMaker.replicas` workers are up.",
  KafkaSinkLate:
    "A sink that rotates its files by time is too far behind. The limit is the longest rotation interval, rounded up to whole hours, plus one hour.",
  KafkaMirrorMakerLagHigh: (seconds) => `Records take more than ${seconds} seconds to reach the target cluster.`,

  KafkaBackupJobFailed:
    "The last successful scheduled backup is too old. The limit is the longest interval in `backup.schedule` plus two hours.",
  KafkaArchiveJobFailed:
    "The last successful scheduled archive run is too old. The limit is three times `backup.archiveEvery`.",
  KafkaRestoreNotProven:
    "A topic's last successful restore drill is too old. The limit is the longest interval in `backup.drill.schedule` plus two hours.",

  KafkaProducersThrottled: "The disk guard is throttling producers, because a broker's disk is nearly full.",
  KafkaDiskFullBeforeRetention: (seconds) =>
    `A broker's disk is forecast to be full in less than ${seconds} seconds (one day), even though retention deletes old records.`,
  KafkaDiskGuardDown: "The disk guard has no ready pod.",
  KafkaBrokersUneven:
    "A broker's disk usage or write rate is too far above the average. The limit is 1.5 times `kafka.rebalance.within`, which is 15% by default.",

  KafkaTieredCopyFailing: "A broker gets errors when it copies segments to remote storage.",
  KafkaTieredCopyLagHigh: (percent) =>
    `Segments that are waiting to be copied to remote storage take up more than ${percent}% of a broker's data volume.`,
  KafkaTieredReadsFailing: "A broker gets errors when it reads segments from remote storage.",
  KafkaTieredDeletesFailing: "A broker gets errors when it deletes segments from remote storage.",

  KafkaDiskUsageHigh: (percent) => `A volume is more than ${percent}% full.`,
  KafkaDiskUsageCritical: (percent) => `A volume is more than ${percent}% full.`,
  KafkaDiskFillPredicted: (hours) =>
    `A volume is more than half full, and will be full within ${hours} hours at the rate of the last six hours.`,
  KafkaOfflineLogDirectory: "A broker has taken a log directory offline after a disk error.",

  ZookeeperNodeDown: "Fewer than `zookeeper.replicas` ZooKeeper servers are up.",
  ZookeeperNoLeader: "ZooKeeper has no leader.",
  ZookeeperLatencyHigh: (ms) => `Writes to a ZooKeeper server take more than ${ms} ms on average.`,
  ZookeeperConnectionsHigh: (connections) => `A ZooKeeper server has more than ${connections} connections.`,

  KafkaCertificateExpiring:
    "A certificate is overdue for renewal and expires within 14 days. If half of `certificates.renewBefore` is shorter, that is the limit instead.",
  KafkaServedCertificateExpiring:
    "A broker serves a certificate that has less than 16% of its lifetime left. [A short `renewBefore` lowers this limit](#a-broker-serves-an-old-certificate).",
  KafkaListenerSecretUnusable: () =>
    "A listener's Secret is missing or unusable, and a broker still serves the previous certificate.",
  KafkaListenerWithoutCertificate: () =>
    "A listener's Secret is missing or unusable, and a broker has no valid certificate from that Secret.",
  KafkaListenerSecretExpiring: (days) =>
    `A certificate from an existing Secret expires within ${days} days, and has less than a quarter of its lifetime left.`,
  KafkaCertificateDeliveryFailed: (hours) =>
    `No delivery of client certificates has succeeded for more than ${hours} hours.`,

  KafkaExporterDown: "The exporter is not running, or Prometheus cannot scrape it.",
  KafkaExporterCannotReachBrokers: "The exporter is running, but its polls of the brokers fail.",
  KafkaMetricsMissing:
    "Prometheus cannot scrape a Kafka node, a ZooKeeper server, or a worker of Kafka Connect or MirrorMaker 2.",

  KafkaDriftCheckFailed:
    "The last successful drift check is too old. The limit is the longest interval in `topics.drift.schedule` plus two hours.",
  KafkaDeploymentDown:
    "Schema Registry, ksqlDB, the web UI, the request server or the pod that restarts connectors has no available pod.",
  KafkaCronJobFailed:
    "The last run of a scheduled rebalance, a restart after a renewal, the repair, the schema drift check or MirrorMaker's status check has failed.",
  KafkaStackPaused: (threshold) => `The stack has been paused for more than ${threshold} hours.`,
};

function describeCondition(name: AlertName): string {
  const condition = CONDITIONS[name];
  if (typeof condition === "string") return condition;
  const { threshold } = ALL_ALERTS[name];
  if (typeof threshold === "function")
    throw new Error(`The threshold of ${name} depends on the settings, so its condition must be a plain string.`);
  return condition(threshold.toLocaleString("en-US"));
}

export function renderAlertsTable(): string {
  const rows = (Object.keys(ALL_ALERTS) as AlertName[]).map((name) => {
    const { unit, for: duration, severity, runbook } = ALL_ALERTS[name];
    const link = `[\`${name}\`](${runbook.replace(/^alerts\.md/, "")})`;
    return [link, describeCondition(name), duration, severity, unit];
  });
  return renderMarkdownTable(["Alert", "Fires when", "For", "Severity", "Unit of the threshold"], rows);
}
