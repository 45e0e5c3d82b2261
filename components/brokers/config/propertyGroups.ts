/**
 * Builds the sections of server.properties from the settings. serverProperties.ts decides which sections each node
 * gets.
 */
import { type BrokerIdsView, countBrokers } from "../../../kafka/brokers/ids.ts";
import { findBrokerConfigKey } from "../../../kafka/catalogue/catalogue.ts";
import type { CoordinationSettingsView, NodeCoordinationMode } from "../../../kafka/coordination.ts";
import { type KafkaNodeRole, POD_CONFIG_PLACEHOLDERS } from "../../../kafka/listeners.ts";
import { managedBrokerKeyReason } from "../../../kafka/managedKeys.ts";
import { type MetricsSettingsView, withPlatformReporters } from "../../../kafka/metrics.ts";
import { dataDirectories, KAFKA_NODE_PATHS } from "../../../kafka/paths.ts";
import type { KafkaProperty, PropertyGroup } from "../../../kafka/properties.ts";
import {
  formatQuorumVoters,
  isDynamicQuorum,
  type QuorumSettingsView,
  quorumBootstrapServers,
} from "../../../kafka/quorum.ts";
import {
  brokerMaxRequestBytes,
  MAX_REQUEST_BYTES_KEY,
  type RecordSizeSettingsView,
} from "../../../kafka/recordSizes.ts";
import type { SecuritySettingsView } from "../../../kafka/security/modes.ts";
import { configuredLogRoll, segmentMsForRetention } from "../../../kafka/segments.ts";
import { parseCpuCores, parseQuantityBytes } from "../../../kafka/values/units.ts";
import type { ExternalListenersSettingsView } from "../../externalAccess/externalListeners.ts";
import type { ExternalAccessSettings } from "../../externalAccess/listener.ts";
import { usesZooKeeperTls } from "../../zookeeper/ensembleTls.ts";
import { type ZooKeeperInput, zookeeperConnectString } from "../../zookeeper/zookeeper.ts";
import { zookeeperClientTlsProperties } from "../../zookeeper/zookeeperTls.ts";

/**
 * The subset of {@link Settings} that determines the properties. Durations are in milliseconds, and -1 means unlimited.
 */
export interface ServerPropertiesInput extends QuorumSettingsView, SecuritySettingsView, MetricsSettingsView {
  readonly rackAwareness: { readonly enabled: boolean };
  readonly coordination: CoordinationSettingsView & QuorumSettingsView["coordination"];
  readonly zookeeper: ZooKeeperInput["zookeeper"];
  readonly names: QuorumSettingsView["names"] & ZooKeeperInput["names"];
  readonly listeners: SecuritySettingsView["listeners"] & ExternalListenersSettingsView["listeners"];
  readonly externalAccess: ExternalAccessSettings;
  readonly kafka: {
    readonly version: string;
    readonly replicas: number;
    readonly pools?: BrokerIdsView["kafka"]["pools"];
    readonly networkThreads: number;
    readonly ioThreads: number;
    readonly compression: string;
    readonly autoCreateTopics: boolean;
    readonly defaultPartitions: number;
    readonly replicationFactor: number;
    readonly minInSyncReplicas: number;
    readonly retention: number;
    /** A size per partition, or `unlimited`. */
    readonly retentionBytes: string;
    readonly resources: {
      readonly requests: { readonly cpu: string };
      readonly limits: { readonly cpu?: string | undefined };
    };
    readonly config: Readonly<Record<string, string>>;
  };
  /** The declared topics, if any. */
  readonly topics?: RecordSizeSettingsView["topics"];
  readonly teams?: RecordSizeSettingsView["teams"];
}

/**
 * Caps the replication factor at the number of brokers, and min ISR so that one broker can be down. With a single
 * broker, both are 1.
 */
export function effectiveReplication(kafka: ServerPropertiesInput["kafka"]): { factor: number; minInSync: number } {
  const factor = Math.min(kafka.replicationFactor, countBrokers({ kafka }));
  return { factor, minInSync: Math.min(kafka.minInSyncReplicas, Math.max(1, factor - 1)) };
}

export function nodeIdentityProperties(role: KafkaNodeRole, node: NodeCoordinationMode): PropertyGroup {
  const why = "Identity: the init script puts in the id and the name of each pod.";
  if (node.startsWith("zookeeper")) return { why, entries: [["broker.id", POD_CONFIG_PLACEHOLDERS.nodeId]] };
  return {
    why,
    entries: [
      ["node.id", POD_CONFIG_PLACEHOLDERS.nodeId],
      ["process.roles", role === "combined" ? "broker,controller" : role],
    ],
  };
}

export function quorumProperties(input: QuorumSettingsView): PropertyGroup {
  if (isDynamicQuorum(input))
    return {
      why: "Quorum: the metadata log knows its voters; these are asked for it first.",
      entries: [
        ["controller.quorum.bootstrap.servers", quorumBootstrapServers(input)],
        ["controller.quorum.fetch.timeout.ms", "2000"],
      ],
    };
  return {
    why: "Quorum: a fixed set of voters by pod name, which resolves before a pod is ready.",
    entries: [
      ["controller.quorum.voters", formatQuorumVoters(input)],
      ["controller.quorum.fetch.timeout.ms", "2000"],
    ],
  };
}

/**
 * Limits how long a broker waits for a response from the active controller. The broker looks for a new controller only
 * after a request has failed, and a dead host leaves its connections open. With Kafka's default of 30 seconds, a leader
 * cannot add a replica back to the ISR for that long, so a partition below `min.insync.replicas` rejects all writes.
 * The timeout is not lower than 10 seconds because a broker also repeats a forwarded admin request that is merely slow.
 *
 * Use this only with KRaft. With ZooKeeper, the same key limits the controller's much larger requests to brokers.
 */
export function controllerTimeoutProperties(): PropertyGroup {
  return {
    why: "Failover: stop waiting for an active controller that no longer responds, and look for the new one.",
    entries: [["controller.socket.timeout.ms", "10000"]],
    waitsForRestart: true,
  };
}

/** Enables rack awareness, which also lets consumers fetch from a follower in their own zone (KIP-392). */
export function rackProperties({ rackAwareness }: ServerPropertiesInput): PropertyGroup {
  return {
    why: "Rack: replicas are spread over zones, and a consumer that names its client.rack reads from its own.",
    entries: rackAwareness.enabled
      ? [
          ["broker.rack", POD_CONFIG_PLACEHOLDERS.zone],
          ["replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector"],
        ]
      : [],
  };
}

/** @param migrating whether the node takes part in migrating metadata to the KRaft quorum */
export function zookeeperProperties(input: ServerPropertiesInput, migrating: boolean): PropertyGroup {
  return {
    why: "ZooKeeper: every member of the ensemble by pod name, and time for the first of them to come up.",
    entries: [
      ["zookeeper.connect", zookeeperConnectString(input)],
      ["zookeeper.session.timeout.ms", "18000"],
      ["zookeeper.connection.timeout.ms", "60000"],
      ...(usesZooKeeperTls(input) ? zookeeperClientTlsProperties(KAFKA_NODE_PATHS) : []),
      ...(migrating ? [["zookeeper.metadata.migration.enable", "true"] as const] : []),
    ],
  };
}

/** @param metadata whether the node also stores the metadata log */
export function logDirProperties(metadata = true): PropertyGroup {
  const directories = dataDirectories();
  return {
    why: "Storage: sub-directories of the volume, so that lost+found is not taken for a partition.",
    entries: [
      ["log.dirs", directories.log],
      ...(metadata ? [["metadata.log.dir", directories.metadata] as const] : []),
    ],
  };
}

/** @param appliesDefaults whether this node chooses the replication factor of a topic that specifies none */
export function durabilityProperties({ kafka }: ServerPropertiesInput, appliesDefaults: boolean): PropertyGroup {
  const { factor, minInSync } = effectiveReplication(kafka);
  return {
    why: "Durability: an acknowledged record survives the loss of a broker.",
    entries: [
      ...(appliesDefaults ? [["default.replication.factor", String(factor)] as const] : []),
      ["min.insync.replicas", String(minInSync)],
      ["unclean.leader.election.enable", "false"],
    ],
  };
}

/** @param appliesDefaults whether this node chooses the partition count of a topic that specifies none */
export function topicDefaultProperties({ kafka }: ServerPropertiesInput, appliesDefaults: boolean): PropertyGroup {
  const bytes = kafka.retentionBytes === "unlimited" ? -1 : Math.floor(parseQuantityBytes(kafka.retentionBytes) ?? -1);
  return {
    why: "Topics that do not say otherwise.",
    entries: [
      ...(appliesDefaults ? [["num.partitions", String(kafka.defaultPartitions)] as const] : []),
      ["compression.type", kafka.compression],
      ["log.retention.ms", String(kafka.retention)],
      // Omit log.roll.ms if the user sets a roll time, because it would override log.roll.hours. Otherwise always set
      // it, because running brokers do not fall back to a default that has a different name.
      ...(configuredLogRoll(kafka.config)
        ? []
        : [["log.roll.ms", String(segmentMsForRetention(kafka.retention))] as const]),
      ["log.retention.bytes", String(bytes)],
      ["auto.create.topics.enable", String(kafka.autoCreateTopics)],
      ["delete.topic.enable", "true"],
    ],
  };
}

export function leaderBalanceProperties({ kafka }: ServerPropertiesInput): PropertyGroup {
  const share: KafkaProperty = ["leader.imbalance.per.broker.percentage", "10"];
  return {
    why: "Balance: leadership returns to the preferred replicas after a roll.",
    entries: [
      ["auto.leader.rebalance.enable", "true"],
      ["leader.imbalance.check.interval.seconds", "300"],
      // Kafka 4.0 removed this key, because KRaft rebalances every partition regardless of the imbalance.
      ...(findBrokerConfigKey(kafka.version, share[0]) ? [share] : []),
    ],
  };
}

/**
 * A consumer group that is inactive for longer loses its offsets. By default it then restarts at the newest record and
 * skips the retained records. Kafka's default of seven days is shorter than the retention of many topics.
 */
const OFFSET_RETENTION_DAYS = 90;

export function internalTopicProperties({ kafka }: ServerPropertiesInput): PropertyGroup {
  const { factor, minInSync } = effectiveReplication(kafka);
  const share = "share.coordinator.state.topic";
  const entries: KafkaProperty[] = [
    ["offsets.topic.replication.factor", String(factor)],
    ["offsets.retention.minutes", String(OFFSET_RETENTION_DAYS * 24 * 60)],
    ["transaction.state.log.replication.factor", String(factor)],
    ["transaction.state.log.min.isr", String(minInSync)],
  ];
  if (findBrokerConfigKey(kafka.version, `${share}.replication.factor`))
    entries.push([`${share}.replication.factor`, String(factor)], [`${share}.min.isr`, String(minInSync)]);
  return { why: "Internal topics are as safe as the others, as far as the number of brokers allows.", entries };
}

/** All pools get the same values, because a cluster-wide value would override a pool's own. */
export function threadProperties({ kafka }: ServerPropertiesInput): PropertyGroup {
  const cores = parseCpuCores(kafka.resources.limits.cpu ?? kafka.resources.requests.cpu) ?? 1;
  return {
    why: "Threads of the request path, and those that read logs in parallel after a crash.",
    entries: [
      ["num.network.threads", String(kafka.networkThreads)],
      ["num.io.threads", String(kafka.ioThreads)],
      ["num.recovery.threads.per.data.dir", String(Math.max(4, Math.ceil(cores)))],
    ],
  };
}

export function socketProperties(input: ServerPropertiesInput): PropertyGroup {
  return {
    why: "Socket buffers at Kafka's defaults, written out as the place to tune them.",
    entries: [
      ["socket.send.buffer.bytes", "102400"],
      ["socket.receive.buffer.bytes", "102400"],
      [MAX_REQUEST_BYTES_KEY, String(brokerMaxRequestBytes(input))],
      ["replica.socket.receive.buffer.bytes", "65536"],
    ],
  };
}

export function lifecycleProperties(): PropertyGroup {
  return {
    why: "Leaders move away before a stop; a start waits for the quorum, as controllers may still pull their image.",
    entries: [
      ["controlled.shutdown.enable", "true"],
      ["initial.broker.registration.timeout.ms", "300000"],
    ],
  };
}

export function userConfigProperties(input: ServerPropertiesInput): PropertyGroup {
  const allowed = Object.entries(input.kafka.config)
    .filter(([key]) => managedBrokerKeyReason(key) === undefined)
    .map((property) => withPlatformReporters(input, property));
  return { why: "kafka.config of the stack file.", entries: allowed.sort(([a], [b]) => (a < b ? -1 : 1)) };
}
