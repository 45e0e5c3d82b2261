/**
 * Builds the MirrorMaker 2 connectors that replicate topics, topic configs and consumer group offsets from one cluster
 * to another. The source and checkpoint connectors must use the same naming policy and filters, because the checkpoint
 * connector uses them to find the mirrored topics.
 */

import type { Acl } from "../../kafka/access/acl.ts";
import { allowAcls } from "../../kafka/access/acl.ts";
import { DEFAULT_PRODUCER_BUFFER_BYTES } from "../../kafka/recordSizes.ts";
import type { ConnectorSpec } from "../connect/config/connector.ts";
import { joinPatternList } from "../connect/config/patternLists.ts";
import { MIRROR_METRICS_CONFIG } from "../connect/config/workerMetrics.ts";
import { type ClusterConnection, clusterClientProperties } from "../connect/config/workers.ts";
import { SHARED_SERVICES } from "../shared/services.ts";
import { EXCLUDED_TOPIC_PATTERNS, excludedGroupPatterns, INTERNAL_TOPIC_SUFFIX_PATTERN } from "./filters.ts";

/** The name of the MirrorMaker workers and of the objects that belong to them. */
export const MIRROR_MAKER_NAME = SHARED_SERVICES.mirrorMaker.app;

/** The source or the target cluster of a replication flow. */
export interface MirrorCluster extends ClusterConnection {
  /** The name under which the other cluster knows this cluster. */
  readonly alias: string;
  readonly replicationFactor: number;
}

/** The settings of one replication flow, from which its connectors are built. */
export interface MirrorFlowSpec {
  readonly from: MirrorCluster;
  readonly to: MirrorCluster;
  /** Regular expressions that select the topics and consumer groups to replicate. */
  readonly topics: readonly string[];
  readonly groups: readonly string[];
  /** With `prefix`, the topic `orders` is named `<alias>.orders` on the target. With `same`, it keeps its name. */
  readonly names: "prefix" | "same";
  /** Whether mirrored topics keep following the configs of their source topics after they are created. */
  readonly syncsConfigs: boolean;
  readonly tasks: number;
  readonly state: ConnectorSpec["state"];
  /** The producer's maximum request size, which also limits the size of a replicated record. */
  readonly requestBytes: number;
  /** Whether the workers skip topics whose names end like those of Kafka's internal topics. */
  readonly skipsInternalNames: boolean;
  /**
   * Extra properties from {@link toMirrorConnectorConfig}. They override the defaults, except that topic and group
   * exclusions are added to the defaults.
   */
  readonly config: Readonly<Record<string, string>>;
  /** Whether the workers expose Prometheus metrics. */
  readonly monitored: boolean;
}

const MIRROR_JAVA_PACKAGE = "org.apache.kafka.connect.mirror";
const BYTE_ARRAY_CONVERTER = "org.apache.kafka.connect.converters.ByteArrayConverter";

/**
 * How soon a new topic or group is discovered, and how soon a group's offsets reach the target. Kafka's defaults are up
 * to ten minutes.
 */
const REFRESH_INTERVAL_SECONDS = "60";
const CHECKPOINT_INTERVAL_SECONDS = "10";

/**
 * How often the workers commit their source offsets, which show whether replication has caught up. Kafka's default is
 * one minute.
 */
export const MIRROR_OFFSET_FLUSH_MS = 10_000;

/** The topic configs that MirrorMaker does not replicate, unless the stack sets a different list. */
const DEFAULT_EXCLUDED_CONFIGS = [
  "follower\\.replication\\.throttled\\.replicas",
  "leader\\.replication\\.throttled\\.replicas",
  "message\\.timestamp\\.difference\\.max\\.ms",
  "message\\.timestamp\\.type",
  "unclean\\.leader\\.election\\.enable",
  "min\\.insync\\.replicas",
];
/** Topic configs that current brokers do not know. A broker rejects the whole topic if it has any of them. */
const UNSUPPORTED_CONFIGS = ["message\\.format\\.version", "message\\.downconversion\\.enable", "confluent\\..*"];

/** Returns the name of the topic on the source that maps source offsets to target offsets. */
export const offsetSyncsTopicName = (target: string): string => `mm2-offset-syncs.${target}.internal`;

/** Returns the source, checkpoint and heartbeat connectors of one replication flow. */
export function mirrorFlowConnectors(mirror: MirrorFlowSpec): ConnectorSpec[] {
  const { from, to, topics, groups, names, syncsConfigs, tasks, state, monitored, requestBytes } = mirror;
  // The stack's exclusions extend the defaults instead of replacing them. Without the defaults, the other cluster's
  // workers would run this cluster's connectors.
  const {
    "topics.exclude": extraExcludedTopics,
    "groups.exclude": extraExcludedGroups,
    "config.properties.exclude": customExcludedConfigs,
    ...overrides
  } = mirror.config;
  const excludedTopics = joinPatternList([
    ...EXCLUDED_TOPIC_PATTERNS,
    ...(mirror.skipsInternalNames ? [INTERNAL_TOPIC_SUFFIX_PATTERN] : []),
    ...(extraExcludedTopics ? [extraExcludedTopics] : []),
  ]);
  const excludedGroups = joinPatternList([
    ...excludedGroupPatterns(groups),
    ...(extraExcludedGroups ? [extraExcludedGroups] : []),
  ]);
  const policy = names === "prefix" ? "DefaultReplicationPolicy" : "IdentityReplicationPolicy";
  const common = {
    "source.cluster.alias": from.alias,
    "target.cluster.alias": to.alias,
    ...Object.fromEntries(clusterClientProperties("source.cluster.", from)),
    ...Object.fromEntries(clusterClientProperties("target.cluster.", to)),
    // The workers keep their state on the stack's own brokers, so the producer must be pointed at the target
    // explicitly.
    ...Object.fromEntries(clusterClientProperties("producer.override.", to)),
    "producer.override.max.request.size": String(requestBytes),
    ...(requestBytes > DEFAULT_PRODUCER_BUFFER_BYTES
      ? { "producer.override.buffer.memory": String(requestBytes) }
      : {}),
    "replication.policy.class": `${MIRROR_JAVA_PACKAGE}.${policy}`,
    "key.converter": BYTE_ARRAY_CONVERTER,
    "value.converter": BYTE_ARRAY_CONVERTER,
    "header.converter": BYTE_ARRAY_CONVERTER,
  };
  const connector = (kind: string, config: Readonly<Record<string, string>>): ConnectorSpec => ({
    name: `${from.alias}-to-${to.alias}.${kind}`,
    state,
    config: { "connector.class": `${MIRROR_JAVA_PACKAGE}.Mirror${kind}Connector`, ...common, ...config, ...overrides },
  });
  const factor = String(to.replicationFactor);
  return [
    connector("Source", {
      "tasks.max": String(tasks),
      topics: joinPatternList(topics),
      "topics.exclude": excludedTopics,
      "replication.factor": factor,
      "offset-syncs.topic.replication.factor": String(from.replicationFactor),
      "refresh.topics.interval.seconds": REFRESH_INTERVAL_SECONDS,
      "sync.topic.configs.enabled": String(syncsConfigs),
      "config.properties.exclude": joinPatternList([
        ...(customExcludedConfigs === undefined ? DEFAULT_EXCLUDED_CONFIGS : [customExcludedConfigs]),
        ...UNSUPPORTED_CONFIGS,
      ]),
      // MirrorMaker's ACL sync drops write permissions and ignores groups and transactions, so the target declares its
      // ACLs itself.
      "sync.topic.acls.enabled": "false",
      // Records of aborted transactions must not be replicated.
      "source.consumer.isolation.level": "read_committed",
      // A small value lets a slightly lagging group resume close to its position on the source.
      "offset.lag.max": "10",
      ...(monitored ? MIRROR_METRICS_CONFIG : {}),
    }),
    connector("Checkpoint", {
      "tasks.max": "1",
      topics: joinPatternList(topics),
      "topics.exclude": excludedTopics,
      groups: joinPatternList(groups),
      "groups.exclude": excludedGroups,
      "checkpoints.topic.replication.factor": factor,
      "refresh.groups.interval.seconds": REFRESH_INTERVAL_SECONDS,
      "emit.checkpoints.interval.seconds": CHECKPOINT_INTERVAL_SECONDS,
      "sync.group.offsets.enabled": "true",
      "sync.group.offsets.interval.seconds": CHECKPOINT_INTERVAL_SECONDS,
    }),
    connector("Heartbeat", { "tasks.max": "1", "heartbeats.topic.replication.factor": factor }),
  ];
}

/** Returns the ACLs that the workers' user needs on the stack's brokers when they are the source of a flow. */
export function mirrorSourceAcls(topics: readonly string[], targets: readonly string[]): Acl[] {
  return [
    ...topics.flatMap((pattern) => {
      const [, prefix, wildcard] = /^([\w-]*)(\.\*)?$/.exec(pattern) ?? [];
      const operations = ["Read", "DescribeConfigs"] as const;
      if (prefix === undefined || (prefix === "" && wildcard !== undefined)) return allowAcls(operations, "topic", "*");
      return allowAcls(operations, "topic", prefix, wildcard === undefined ? "literal" : "prefixed");
    }),
    ...allowAcls(["Describe"], "group", "*"),
    ...allowAcls(["Describe"], "cluster", "kafka-cluster"),
    ...targets.flatMap((alias) =>
      allowAcls(["Create", "Read", "Write", "DescribeConfigs"], "topic", offsetSyncsTopicName(alias)),
    ),
  ];
}

/**
 * Returns the additional ACLs that the workers' user needs on the stack's brokers when they are the target of a flow.
 */
export const mirrorTargetAcls = (): Acl[] => [
  ...allowAcls(["Create", "Read", "Write", "Alter", "AlterConfigs"], "topic", "*"),
  ...allowAcls(["Read"], "group", "*"),
  ...allowAcls(["Create", "Describe"], "cluster", "kafka-cluster"),
];
