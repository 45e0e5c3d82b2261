/**
 * The topics that Debezium sources use in addition to those of their tables. Names and defaults follow Debezium's
 * AbstractTopicNamingStrategy, KafkaSchemaHistory and KafkaSignalChannel. The last two have their own Kafka clients,
 * which know neither the workers' credentials nor their brokers.
 */

import type { Acl, AclOperation } from "../../../kafka/access/acl.ts";
import { allowAcls } from "../../../kafka/access/acl.ts";
import { type NamespaceDnsSettings, serviceHostname } from "../../../kafka/listeners.ts";
import { isValidTopicName, type TopicSpec } from "../../../kafka/topicFile.ts";
import type { DeclaredConnector } from "../settings.ts";
import type { TopicMatch } from "./javaPatterns.ts";
import { isDebeziumSource } from "./role.ts";
import { routeTopic } from "./routing.ts";
import {
  type ClusterConnection,
  clusterClientProperties,
  compactedStateTopicSpec,
  type ReplicationSettings,
} from "./workers.ts";

/**
 * These connectors read a database log that records table changes only as statements, so they keep the results in a
 * schema history.
 */
const HISTORY_CLASS_PATTERN = /^io\.debezium\.connector\.(?:mysql|mariadb|sqlserver|oracle|db2|informix)\./;
const KAFKA_HISTORY = "io.debezium.storage.kafka.history.KafkaSchemaHistory";

/** The stack's own cluster, with the names under which connectors may refer to it. */
export interface StackKafkaClusterRef {
  readonly names: { readonly bootstrap: string; readonly headless: string; readonly aliases?: readonly string[] };
  readonly namespace: NamespaceDnsSettings;
  readonly kafka: { readonly autoCreateTopics: boolean };
}

const HISTORY_PREFIX = "schema.history.internal";
const SIGNAL_PREFIX = "signal";
const DAY_MS = "86400000";
const UNLIMITED_RETENTION = { "retention.ms": "-1", "retention.bytes": "-1" };

interface InternalTopic {
  readonly kind: "history" | "changes" | "heartbeat" | "transactions" | "signals" | "notifications";
  readonly topic: string;
  readonly operations: readonly AclOperation[];
  /** The consumer group that reads the topic. */
  readonly group?: string;
  /** Topic configs in addition to those that all internal topics have. */
  readonly config?: Readonly<Record<string, string>>;
}

const parseBoolean = (value: string | undefined, fallback: boolean): boolean =>
  value === undefined ? fallback : value.trim().toLowerCase() === "true";
const listContains = (value: string | undefined, word: string): boolean =>
  (value ?? "").split(",").some((item) => item.trim() === word);

/**
 * Returns whether the clients that are configured under the prefix connect to the stack's own brokers, by default or by
 * an explicit address.
 */
function targetsStackCluster(
  prefix: string,
  { config = {} }: DeclaredConnector,
  cluster: StackKafkaClusterRef,
): boolean {
  const servers = config[`${prefix}.kafka.bootstrap.servers`];
  return servers === undefined || isStackAddress(servers, cluster);
}

/** Returns whether a value of `bootstrap.servers` lists only the stack's own brokers. */
export function isStackAddress(servers: string, { names, namespace }: StackKafkaClusterRef): boolean {
  const hostNames = (service: string) => {
    const full = serviceHostname(service, namespace);
    return [service, `${service}.${namespace.name}`, `${service}.${namespace.name}.svc`, full];
  };
  const services = [names.bootstrap, ...(names.aliases ?? [])].flatMap(hostNames);
  const pods = hostNames(names.headless);
  return servers.split(",").every((address) => {
    const host = address
      .trim()
      .replace(/^\w+:\/\//, "")
      .replace(/:\d+$/, "");
    return services.includes(host) || pods.some((podHost) => host === podHost || host.endsWith(`.${podHost}`));
  });
}

const defaultHistoryTopic = (connector: string): string => `kafka-connect-schema-history.${connector}`;

/** Heartbeats and similar records pass through the connector's transforms. The schema history does not. */
const routeInternalTopic = ({ kind, topic }: InternalTopic, { config = {} }: DeclaredConnector): TopicMatch[] =>
  kind === "history" || kind === "signals" ? [] : routeTopic({ name: topic, isPrefix: false }, config, false);

/** The original topics are included, because not every transform is known. */
function internalTopics(name: string, declared: DeclaredConnector, cluster: StackKafkaClusterRef): InternalTopic[] {
  return configuredTopics(name, declared, cluster).flatMap((original) => [
    original,
    // A routed topic may also receive rows, so it does not get the short retention of heartbeats.
    ...routeInternalTopic(original, declared)
      .filter(({ name: topic, isPrefix }) => !isPrefix && topic !== original.topic && isValidTopicName(topic))
      .map(({ name: topic }) => ({ kind: original.kind, topic, operations: original.operations })),
  ]);
}

/** Returns the prefixes of the internal topics whose names depend on their records, and which therefore get no ACL. */
export const routedInternalPrefixes = (
  name: string,
  declared: DeclaredConnector,
  cluster: StackKafkaClusterRef,
): TopicMatch[] =>
  configuredTopics(name, declared, cluster)
    .flatMap((topic) => routeInternalTopic(topic, declared))
    .filter((topic) => topic.isPrefix && topic.name !== "");

function configuredTopics(name: string, declared: DeclaredConnector, cluster: StackKafkaClusterRef): InternalTopic[] {
  const { config = {} } = declared;
  const prefix = config["topic.prefix"];
  if (!isDebeziumSource(declared.class) || prefix === undefined || prefix.includes("${")) return [];
  const delimiter = config["topic.delimiter"] ?? ".";
  const writes = ["Write"] as const;
  const hasHistory = HISTORY_CLASS_PATTERN.test(declared.class);
  const keepsHistory = hasHistory && (config[HISTORY_PREFIX] ?? KAFKA_HISTORY) === KAFKA_HISTORY;
  const notifications = config["notification.sink.topic.name"];
  const hasHeartbeat = Number(config["heartbeat.interval.ms"] ?? 0) > 0;
  return [
    ...(keepsHistory && targetsStackCluster(HISTORY_PREFIX, declared, cluster)
      ? [
          {
            kind: "history" as const,
            topic: config[`${HISTORY_PREFIX}.kafka.topic`] ?? defaultHistoryTopic(name),
            operations: ["Read", "Write", "DescribeConfigs"] as const,
            group:
              config[`${HISTORY_PREFIX}.consumer.group.id`] ??
              config[`${HISTORY_PREFIX}.name`] ??
              `${prefix}-schemahistory`,
            config: UNLIMITED_RETENTION,
          },
        ]
      : []),
    ...(hasHistory && parseBoolean(config["include.schema.changes"], true)
      ? [{ kind: "changes" as const, topic: prefix, operations: writes }]
      : []),
    ...(hasHeartbeat
      ? [
          {
            kind: "heartbeat" as const,
            topic:
              config["topic.heartbeat.name"] ??
              [config["topic.heartbeat.prefix"] ?? "__debezium-heartbeat", prefix].join(delimiter),
            operations: writes,
            config: { "retention.ms": DAY_MS },
          },
        ]
      : []),
    ...(parseBoolean(config["provide.transaction.metadata"], false)
      ? [
          {
            kind: "transactions" as const,
            topic: [prefix, config["topic.transaction"] ?? "transaction"].join(delimiter),
            operations: writes,
          },
        ]
      : []),
    ...(listContains(config["signal.enabled.channels"], "kafka") &&
    targetsStackCluster(SIGNAL_PREFIX, declared, cluster)
      ? [
          {
            kind: "signals" as const,
            topic: config[`${SIGNAL_PREFIX}.kafka.topic`] ?? `${prefix}-signal`,
            operations: ["Read"] as const,
            group:
              config[`${SIGNAL_PREFIX}.consumer.group.id`] ??
              config[`${SIGNAL_PREFIX}.kafka.groupId`] ??
              "kafka-signal",
          },
        ]
      : []),
    ...(listContains(config["notification.enabled.channels"], "sink") && notifications !== undefined
      ? [{ kind: "notifications" as const, topic: notifications, operations: writes }]
      : []),
  ];
}

/** Returns the schema history topic, if it is stored on the stack's own brokers. */
export const schemaHistoryTopic = (
  name: string,
  declared: DeclaredConnector,
  cluster: StackKafkaClusterRef,
): string | undefined => internalTopics(name, declared, cluster).find(({ kind }) => kind === "history")?.topic;

/**
 * Returns the settings for Debezium's own Kafka clients, which are added to the connector's config. If the user has
 * configured a connection for these clients, it is kept.
 * @param own how the workers connect to the stack's brokers
 */
export function debeziumClientConfig(
  name: string,
  declared: DeclaredConnector,
  { own, home }: { readonly own: ClusterConnection; readonly home: StackKafkaClusterRef },
): Readonly<Record<string, string>> {
  const { config = {} } = declared;
  const kinds = internalTopics(name, declared, home).map(({ kind }) => kind);
  const connection = (prefix: string, clients: readonly string[]): Record<string, string> => {
    const connectionKeyPattern = new RegExp(
      `^${prefix}\\.(?:producer|consumer)\\.(?:bootstrap\\.servers$|security\\.|sasl\\.|ssl\\.)`,
    );
    const hasOwnConnection = Object.keys(config).some((key) => connectionKeyPattern.test(key));
    return {
      [`${prefix}.kafka.bootstrap.servers`]: own.brokers,
      ...(own.login === undefined || hasOwnConnection
        ? {}
        : Object.fromEntries(clients.flatMap((client) => clusterClientProperties(`${prefix}.${client}.`, own)))),
    };
  };
  // With authentication the workers may not create topics, so the topics are created beforehand. An existing topic is
  // left unchanged.
  const writesInternalTopics = kinds.some((kind) => kind !== "history" && kind !== "signals");
  const configuresTopicCreation = Object.keys(config).some((key) => key.startsWith("topic.creation."));
  const enablesTopicCreation =
    own.login === undefined && !home.kafka.autoCreateTopics && writesInternalTopics && !configuresTopicCreation;
  return {
    ...(enablesTopicCreation
      ? { "topic.creation.default.partitions": "-1", "topic.creation.default.replication.factor": "-1" }
      : {}),
    ...(kinds.includes("history")
      ? {
          [`${HISTORY_PREFIX}.kafka.topic`]: defaultHistoryTopic(name),
          ...connection(HISTORY_PREFIX, ["producer", "consumer"]),
        }
      : {}),
    ...(kinds.includes("signals") ? connection(SIGNAL_PREFIX, ["consumer"]) : {}),
  };
}

/**
 * Returns the ACLs that the workers' user needs for the internal topics, in addition to those derived from `writes`.
 */
export const debeziumAcls = (name: string, declared: DeclaredConnector, cluster: StackKafkaClusterRef): Acl[] =>
  internalTopics(name, declared, cluster).flatMap(({ topic, operations, group }) => [
    ...allowAcls(
      operations.filter((operation) => operation !== "Write" || declared.writes?.includes(topic) !== true),
      "topic",
      topic,
    ),
    ...(group === undefined ? [] : allowAcls(["Read"], "group", group)),
  ]);

/** The settings that a connector's internal topics are created with. */
export interface ConnectorTopicDefaults extends ReplicationSettings {
  readonly logsIn: boolean;
  readonly defaultPartitions: number;
}

/**
 * Returns the internal topics that nothing else creates. Without authentication, Connect creates missing topics and
 * Debezium creates its history topic.
 */
export const debeziumTopics = (
  name: string,
  declared: DeclaredConnector,
  cluster: StackKafkaClusterRef,
  { logsIn, defaultPartitions, ...replication }: ConnectorTopicDefaults,
): TopicSpec[] =>
  internalTopics(name, declared, cluster)
    .filter(
      ({ kind }) => logsIn || (kind === "history" && declared.config?.[`${HISTORY_PREFIX}.kafka.topic`] === undefined),
    )
    .map(({ kind, topic, config }) => {
      // History and signals must be read in order, so they get one partition. The other topics get the brokers'
      // default, as they would if Connect created them.
      const spec = compactedStateTopicSpec(
        topic,
        kind === "history" || kind === "signals" ? 1 : defaultPartitions,
        replication,
      );
      return { ...spec, config: { ...spec.config, "cleanup.policy": "delete", ...config } };
    });
