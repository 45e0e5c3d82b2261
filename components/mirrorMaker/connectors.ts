/**
 * MirrorMaker 2 as connectors: what copies topics, their settings and the positions of consumer groups from one cluster to another.
 * Source and checkpoint connector agree on names and filters, as the second finds by them what the first has copied.
 */

import type { Acl } from "../../kafka/access/acl.ts";
import { may } from "../../kafka/access/acl.ts";
import { BUFFER_BYTES } from "../../kafka/recordSizes.ts";
import type { Connector } from "../connect/config/connector.ts";
import { joined } from "../connect/config/patternLists.ts";
import { MIRROR_METRICS } from "../connect/config/workerMetrics.ts";
import { type ClusterAccess, clientProperties } from "../connect/config/workers.ts";
import { SERVICES } from "../shared/services.ts";
import { groupsLeftOut, INTERNAL_NAMES, TOPICS_LEFT_OUT } from "./filters.ts";

/** Name of the workers, and of all that belongs to them. */
export const MIRROR_MAKER = SERVICES.mirrorMaker.app;

/** One end of a copy. */
export interface MirrorEnd extends ClusterAccess {
  /** What the other cluster knows it by. */
  readonly alias: string;
  readonly replicationFactor: number;
}

export interface Mirror {
  readonly from: MirrorEnd;
  readonly to: MirrorEnd;
  /** Regular expressions of topics and groups. */
  readonly topics: readonly string[];
  readonly groups: readonly string[];
  /** prefix: `orders` arrives as `<alias>.orders`; same: as `orders`. */
  readonly names: "prefix" | "same";
  /** Whether topics at the target follow the configs of their source after they were made. */
  readonly syncsConfigs: boolean;
  readonly tasks: number;
  readonly state: Connector["state"];
  /** Largest request that the producer sends, and so the largest record that is copied. */
  readonly requestBytes: number;
  /** Whether workers leave out names that end as those of Kafka's internal topics do. */
  readonly skipsInternalNames: boolean;
  /** Further settings as {@link copyConfig} gives them, which win; topics and groups that they exclude come on top. */
  readonly config: Readonly<Record<string, string>>;
  /** Whether the workers tell Prometheus what they do. */
  readonly monitored: boolean;
}

const PACKAGE = "org.apache.kafka.connect.mirror";
const BYTES = "org.apache.kafka.connect.converters.ByteArrayConverter";

/** Seconds after which a new topic or group is copied, and a group's position arrives; Kafka's own are up to ten minutes. */
const REFRESH = "60";
const CHECKPOINTS = "10";

/** How often workers note how far they are, milliseconds: a copy is known to be whole by it. Kafka's own is a minute. */
export const NOTED_EVERY_MS = 10_000;

/** Configs that MirrorMaker leaves out unless somebody names others. */
const CONFIGS_LEFT_OUT = [
  "follower\\.replication\\.throttled\\.replicas",
  "leader\\.replication\\.throttled\\.replicas",
  "message\\.timestamp\\.difference\\.max\\.ms",
  "message\\.timestamp\\.type",
  "unclean\\.leader\\.election\\.enable",
  "min\\.insync\\.replicas",
];
/** Configs that brokers of today don't know: they refuse the whole topic for one. */
const FORMER_CONFIGS = ["message\\.format\\.version", "message\\.downconversion\\.enable", "confluent\\..*"];

/** Topic on the source that says which offset there is which one at the target. */
export const offsetSyncs = (target: string): string => `mm2-offset-syncs.${target}.internal`;

/** The connectors of one copy. */
export function mirrorConnectors(mirror: Mirror): Connector[] {
  const { from, to, topics, groups, names, syncsConfigs, tasks, state, monitored, requestBytes } = mirror;
  // A stack's own exclusions add to these: without them workers of the other cluster would run the connectors of this one.
  const {
    "topics.exclude": furtherTopics,
    "groups.exclude": furtherGroups,
    "config.properties.exclude": statedConfigs,
    ...own
  } = mirror.config;
  const topicsLeftOut = joined([
    ...TOPICS_LEFT_OUT,
    ...(mirror.skipsInternalNames ? [INTERNAL_NAMES] : []),
    ...(furtherTopics ? [furtherTopics] : []),
  ]);
  const groupsNotCopied = joined([...groupsLeftOut(groups), ...(furtherGroups ? [furtherGroups] : [])]);
  const policy = names === "prefix" ? "DefaultReplicationPolicy" : "IdentityReplicationPolicy";
  const common = {
    "source.cluster.alias": from.alias,
    "target.cluster.alias": to.alias,
    ...Object.fromEntries(clientProperties("source.cluster.", from)),
    ...Object.fromEntries(clientProperties("target.cluster.", to)),
    // The workers keep their own state on the stack's brokers; records go where the copy is.
    ...Object.fromEntries(clientProperties("producer.override.", to)),
    "producer.override.max.request.size": String(requestBytes),
    ...(requestBytes > BUFFER_BYTES ? { "producer.override.buffer.memory": String(requestBytes) } : {}),
    "replication.policy.class": `${PACKAGE}.${policy}`,
    "key.converter": BYTES,
    "value.converter": BYTES,
    "header.converter": BYTES,
  };
  const connector = (kind: string, config: Readonly<Record<string, string>>): Connector => ({
    name: `${from.alias}-to-${to.alias}.${kind}`,
    state,
    config: { "connector.class": `${PACKAGE}.Mirror${kind}Connector`, ...common, ...config, ...own },
  });
  const factor = String(to.replicationFactor);
  return [
    connector("Source", {
      "tasks.max": String(tasks),
      topics: joined(topics),
      "topics.exclude": topicsLeftOut,
      "replication.factor": factor,
      "offset-syncs.topic.replication.factor": String(from.replicationFactor),
      "refresh.topics.interval.seconds": REFRESH,
      "sync.topic.configs.enabled": String(syncsConfigs),
      "config.properties.exclude": joined([
        ...(statedConfigs === undefined ? CONFIGS_LEFT_OUT : [statedConfigs]),
        ...FORMER_CONFIGS,
      ]),
      // It would take writing away and knows neither groups nor transactions: rights at the target follow from its own declaration.
      "sync.topic.acls.enabled": "false",
      // What a transaction took back must not arrive as a record.
      "source.consumer.isolation.level": "read_committed",
      // A group that is a little behind goes on close to where it was.
      "offset.lag.max": "10",
      ...(monitored ? MIRROR_METRICS : {}),
    }),
    connector("Checkpoint", {
      "tasks.max": "1",
      topics: joined(topics),
      "topics.exclude": topicsLeftOut,
      groups: joined(groups),
      "groups.exclude": groupsNotCopied,
      "checkpoints.topic.replication.factor": factor,
      "refresh.groups.interval.seconds": REFRESH,
      "emit.checkpoints.interval.seconds": CHECKPOINTS,
      "sync.group.offsets.enabled": "true",
      "sync.group.offsets.interval.seconds": CHECKPOINTS,
    }),
    connector("Heartbeat", { "tasks.max": "1", "heartbeats.topic.replication.factor": factor }),
  ];
}

/** What the workers' user needs on the stack's own brokers, of which records are copied away. */
export function sourceAcls(topics: readonly string[], targets: readonly string[]): Acl[] {
  return [
    ...topics.flatMap((pattern) => {
      const [, prefix, open] = /^([\w-]*)(\.\*)?$/.exec(pattern) ?? [];
      const rights = ["Read", "DescribeConfigs"] as const;
      if (prefix === undefined || (prefix === "" && open !== undefined)) return may(rights, "topic", "*");
      return may(rights, "topic", prefix, open === undefined ? "literal" : "prefixed");
    }),
    ...may(["Describe"], "group", "*"),
    ...may(["Describe"], "cluster", "kafka-cluster"),
    ...targets.flatMap((alias) => may(["Create", "Read", "Write", "DescribeConfigs"], "topic", offsetSyncs(alias))),
  ];
}

/** What the workers' user needs besides where records arrive on the stack's own brokers. */
export const targetAcls = (): Acl[] => [
  ...may(["Create", "Read", "Write", "Alter", "AlterConfigs"], "topic", "*"),
  ...may(["Read"], "group", "*"),
  ...may(["Create", "Describe"], "cluster", "kafka-cluster"),
];
