/**
 * Debezium's sources: topics that they use beside those of their tables. Names and defaults are those of Debezium's
 * AbstractTopicNamingStrategy, KafkaSchemaHistory and KafkaSignalChannel. The latter two have clients of their own, which know neither
 * the workers' login nor their brokers.
 */

import type { Acl, Operation } from "../../../kafka/access/acl.ts";
import { may } from "../../../kafka/access/acl.ts";
import { type NamespaceAddress, serviceHost } from "../../../kafka/listeners.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { DeclaredConnector } from "../settings.ts";
import { type ClusterAccess, clientProperties, type Replication, stateTopic } from "./workers.ts";

const SOURCE = /^io\.debezium\.connector\.(?!jdbc\.)(?!.*Sink)/;
/** They read a database's log, which has changes of tables only as statements: what these led to is their schema history. */
const WITH_HISTORY = /^io\.debezium\.connector\.(?:mysql|mariadb|sqlserver|oracle|db2|informix)\./;
const KAFKA_HISTORY = "io.debezium.storage.kafka.history.KafkaSchemaHistory";

export const isDebezium = (className: string): boolean => SOURCE.test(className);

/** The stack's own cluster, as connectors may name it. */
export interface Home {
  readonly names: { readonly bootstrap: string; readonly headless: string; readonly aliases?: readonly string[] };
  readonly namespace: NamespaceAddress;
  readonly kafka: { readonly autoCreateTopics: boolean };
}

const HISTORY = "schema.history.internal";
const SIGNALS = "signal";
const DAY_MS = "86400000";
const FOREVER = { "retention.ms": "-1", "retention.bytes": "-1" };

interface OwnTopic {
  readonly kind: "history" | "changes" | "heartbeat" | "transactions" | "signals" | "notifications";
  readonly topic: string;
  readonly operations: readonly Operation[];
  /** Consumer group that it is read by. */
  readonly group?: string;
  /** Configs beside those that all of them have. */
  readonly config?: Readonly<Record<string, string>>;
}

const isOn = (value: string | undefined, otherwise: boolean): boolean =>
  value === undefined ? otherwise : value.trim().toLowerCase() === "true";
const lists = (value: string | undefined, word: string): boolean =>
  (value ?? "").split(",").some((one) => one.trim() === word);

/** Whether clients with settings below the prefix are to reach the stack's own brokers: by default, or by address. */
function goesHome(prefix: string, { config = {} }: DeclaredConnector, { names, namespace }: Home): boolean {
  const given = config[`${prefix}.kafka.bootstrap.servers`];
  if (given === undefined) return true;
  const forms = (service: string) => {
    const full = serviceHost(service, namespace);
    return [service, `${service}.${namespace.name}`, `${service}.${namespace.name}.svc`, full];
  };
  const services = [names.bootstrap, ...(names.aliases ?? [])].flatMap(forms);
  const pods = forms(names.headless);
  return given.split(",").every((address) => {
    const host = address.trim().replace(/:\d+$/, "");
    return services.includes(host) || pods.some((one) => host === one || host.endsWith(`.${one}`));
  });
}

const historyName = (connector: string): string => `kafka-connect-schema-history.${connector}`;

function ownTopics(name: string, declared: DeclaredConnector, home: Home): OwnTopic[] {
  const { config = {} } = declared;
  const prefix = config["topic.prefix"];
  if (!isDebezium(declared.class) || prefix === undefined || prefix.includes("${")) return [];
  const delimiter = config["topic.delimiter"] ?? ".";
  const writes = ["Write"] as const;
  const hasHistory = WITH_HISTORY.test(declared.class);
  const keepsHistory = hasHistory && (config[HISTORY] ?? KAFKA_HISTORY) === KAFKA_HISTORY;
  const notifications = config["notification.sink.topic.name"];
  const beats = Number(config["heartbeat.interval.ms"] ?? 0) > 0;
  return [
    ...(keepsHistory && goesHome(HISTORY, declared, home)
      ? [
          {
            kind: "history" as const,
            topic: config[`${HISTORY}.kafka.topic`] ?? historyName(name),
            operations: ["Read", "Write", "DescribeConfigs"] as const,
            group: config[`${HISTORY}.consumer.group.id`] ?? config[`${HISTORY}.name`] ?? `${prefix}-schemahistory`,
            config: FOREVER,
          },
        ]
      : []),
    ...(hasHistory && isOn(config["include.schema.changes"], true)
      ? [{ kind: "changes" as const, topic: prefix, operations: writes }]
      : []),
    ...(beats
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
    ...(isOn(config["provide.transaction.metadata"], false)
      ? [
          {
            kind: "transactions" as const,
            topic: [prefix, config["topic.transaction"] ?? "transaction"].join(delimiter),
            operations: writes,
          },
        ]
      : []),
    ...(lists(config["signal.enabled.channels"], "kafka") && goesHome(SIGNALS, declared, home)
      ? [
          {
            kind: "signals" as const,
            topic: config[`${SIGNALS}.kafka.topic`] ?? `${prefix}-signal`,
            operations: ["Read"] as const,
            group: config[`${SIGNALS}.consumer.group.id`] ?? config[`${SIGNALS}.kafka.groupId`] ?? "kafka-signal",
          },
        ]
      : []),
    ...(lists(config["notification.enabled.channels"], "sink") && notifications !== undefined
      ? [{ kind: "notifications" as const, topic: notifications, operations: writes }]
      : []),
  ];
}

/** Topic of the schema history, where it lies on the stack's own brokers. */
export const historyTopic = (name: string, declared: DeclaredConnector, home: Home): string | undefined =>
  ownTopics(name, declared, home).find(({ kind }) => kind === "history")?.topic;

/**
 * What its own clients are told, beside the connector's settings. Somebody who has given them a connection of their own keeps it.
 * @param own how the workers reach the stack's brokers
 */
export function debeziumSettings(
  name: string,
  declared: DeclaredConnector,
  { own, home }: { readonly own: ClusterAccess; readonly home: Home },
): Readonly<Record<string, string>> {
  const { config = {} } = declared;
  const kinds = ownTopics(name, declared, home).map(({ kind }) => kind);
  const connection = (prefix: string, clients: readonly string[]): Record<string, string> => {
    const stated = new RegExp(
      `^${prefix}\\.(?:producer|consumer)\\.(?:bootstrap\\.servers$|security\\.|sasl\\.|ssl\\.)`,
    );
    const hasOwn = Object.keys(config).some((key) => stated.test(key));
    return {
      [`${prefix}.kafka.bootstrap.servers`]: own.brokers,
      ...(own.login === undefined || hasOwn
        ? {}
        : Object.fromEntries(clients.flatMap((client) => clientProperties(`${prefix}.${client}.`, own)))),
    };
  };
  // Who logs in may make none: there they are made before. A topic that is there stays as it is.
  const writesMore = kinds.some((kind) => kind !== "history" && kind !== "signals");
  const says = Object.keys(config).some((key) => key.startsWith("topic.creation."));
  const makes = own.login === undefined && !home.kafka.autoCreateTopics && writesMore && !says;
  return {
    ...(makes ? { "topic.creation.default.partitions": "-1", "topic.creation.default.replication.factor": "-1" } : {}),
    ...(kinds.includes("history")
      ? { [`${HISTORY}.kafka.topic`]: historyName(name), ...connection(HISTORY, ["producer", "consumer"]) }
      : {}),
    ...(kinds.includes("signals") ? connection(SIGNALS, ["consumer"]) : {}),
  };
}

/** What the workers' user needs for them, beside what follows from `writes`. */
export const debeziumAcls = (name: string, declared: DeclaredConnector, home: Home): Acl[] =>
  ownTopics(name, declared, home).flatMap(({ topic, operations, group }) => [
    ...may(
      operations.filter((operation) => operation !== "Write" || declared.writes?.includes(topic) !== true),
      "topic",
      topic,
    ),
    ...(group === undefined ? [] : may(["Read"], "group", group)),
  ]);

/** What topics are made with. */
export interface Making extends Replication {
  readonly logsIn: boolean;
  readonly defaultPartitions: number;
}

/** Those that nobody makes else. Without logins Connect makes topics, and Debezium that of its history, as they are missing. */
export const debeziumTopics = (
  name: string,
  declared: DeclaredConnector,
  home: Home,
  { logsIn, defaultPartitions, ...replication }: Making,
): TopicSpec[] =>
  ownTopics(name, declared, home)
    .filter(({ kind }) => logsIn || (kind === "history" && declared.config?.[`${HISTORY}.kafka.topic`] === undefined))
    .map(({ kind, topic, config }) => {
      // History and signals are read in the order of their one partition. Connect made the others by the brokers' default, as long as it could.
      const spec = stateTopic(topic, kind === "history" || kind === "signals" ? 1 : defaultPartitions, replication);
      return { ...spec, config: { ...spec.config, "cleanup.policy": "delete", ...config } };
    });
