/** What is known of ksqlDB: its properties, the topic that it keeps its statements in, and what it may do on the brokers. */

import { type Acl, CLUSTER_NAME, may } from "../../kafka/access/acl.ts";
import type { SecurityProtocol } from "../../kafka/listeners.ts";
import type { Properties, Property } from "../../kafka/properties.ts";
import { TRUST_STORE } from "../../kafka/security/tls.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { SERVICES, type servicesOn } from "../shared/services.ts";
import { shellText, type Values } from "../shared/shellText.ts";

/** `ksql.service.id`: servers that share it are one ksqlDB. Its queries are lost under another one. */
const SERVICE_ID = "ksql_";
const INTERNAL = `_confluent-ksql-${SERVICE_ID}`;

export const KSQLDB_PATHS = {
  config: "/etc/kafka-platform",
  properties: "server.properties",
  login: "/run/secrets/kafka-platform/login",
  /** In memory, for the file with the login in it. */
  rendered: "/run/ksqldb",
  state: "/var/lib/ksqldb",
} as const;

interface Replication {
  readonly replicationFactor: number;
  readonly minInSyncReplicas: number;
}

export interface KsqldbInput extends Replication {
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  readonly services: ReturnType<typeof servicesOn>;
  /** Servers. */
  readonly replicas: number;
}

/** Properties of each server but for its login and its own address, which {@link ksqldbStart} adds. */
export function ksqldbProperties(input: KsqldbInput): Properties {
  const { brokers, protocol, services, replicas, replicationFactor, minInSyncReplicas } = input;
  const url = (key: string, value: string | undefined): Property[] => (value === undefined ? [] : [[key, value]]);
  return [
    {
      why: "Who these servers are, and where they listen",
      entries: [
        ["ksql.service.id", SERVICE_ID],
        ["listeners", `http://0.0.0.0:${SERVICES.ksqldb.port}`],
        // It would tell its maker how it is used.
        ["confluent.support.metrics.enable", "false"],
      ],
    },
    {
      why: "The stack's own brokers",
      entries: [
        ["bootstrap.servers", brokers],
        ["security.protocol", protocol],
        ...(protocol.startsWith("SASL_") ? [["sasl.mechanism", "SCRAM-SHA-512"] as const] : []),
        // It refuses PEM.
        ...(protocol.endsWith("SSL")
          ? ([
              ["ssl.truststore.type", "JKS"],
              ["ssl.truststore.location", `${KSQLDB_PATHS.login}/${TRUST_STORE}`],
            ] as const)
          : []),
      ],
    },
    {
      why: "What else the stack has",
      entries: [
        ...url("ksql.schema.registry.url", services.schemaRegistry),
        ...url("ksql.connect.url", services.connect),
      ],
    },
    {
      why: "Topics of its own have as many replicas as the stack's; those for results begin with a word that it has rights to",
      entries: [
        ["ksql.internal.topic.replicas", String(replicationFactor)],
        ["ksql.internal.topic.min.insync.replicas", String(minInSyncReplicas)],
        ["ksql.streams.replication.factor", String(replicationFactor)],
        ["ksql.output.topic.name.prefix", SERVICE_ID],
      ],
    },
    {
      why: "Each record counts once; the state of queries outlives a restart",
      entries: [
        ["ksql.streams.processing.guarantee", "exactly_once_v2"],
        ["ksql.streams.state.dir", KSQLDB_PATHS.state],
        ...(replicas > 1
          ? ([
              ["ksql.streams.num.standby.replicas", "1"],
              ["ksql.query.pull.enable.standby.reads", "true"],
              ["ksql.heartbeat.enable", "true"],
            ] as const)
          : []),
      ],
    },
  ].filter(({ entries }) => entries.length > 0) as Properties;
}

/**
 * Starts a server.
 * @param host of the pod, which `$HOSTNAME` names in it
 */
export function ksqldbStart(host: string): string {
  const { config, properties, login, rendered } = KSQLDB_PATHS;
  const values: Values = {
    CONFIG: `${config}/${properties}`,
    PROPERTIES: `${rendered}/${properties}`,
    LOGIN: login,
    HOST: host,
    PORT: SERVICES.ksqldb.port,
  };
  return shellText("ksqldb", values, {}, import.meta.dirname);
}

/** Holds every statement: lost, all queries are. The server wants it exactly so. */
export const commandTopic = ({ replicationFactor, minInSyncReplicas }: Replication): TopicSpec => ({
  name: `${INTERNAL}_command_topic`,
  partitions: 1,
  replicationFactor,
  config: {
    "cleanup.policy": "delete",
    "min.insync.replicas": String(minInSyncReplicas),
    "retention.ms": "-1",
    "unclean.leader.election.enable": "false",
  },
  state: "present",
  recreate: false,
});

/** @param reads topics that statements may read, @param writes those that they may write to beside its own */
export const ksqldbAcls = (reads: readonly string[], writes: readonly string[]): Acl[] => [
  ...may(["Describe", "DescribeConfigs"], "cluster", CLUSTER_NAME),
  ...may(["All"], "topic", INTERNAL, "prefixed"),
  ...may(["All"], "topic", SERVICE_ID, "prefixed"),
  ...may(["All"], "group", INTERNAL, "prefixed"),
  // It lists all before it takes a statement.
  ...may(["Describe", "DescribeConfigs"], "topic", "*"),
  ...may(["Describe"], "group", "*"),
  ...reads.flatMap((topic) => may(["Read"], "topic", topic)),
  ...writes.flatMap((topic) => may(["Write"], "topic", topic)),
  // Statements are written in transactions under its own name, results under that of each query.
  ...may(["Write"], "transactionalId", SERVICE_ID),
  ...may(["Write"], "transactionalId", INTERNAL, "prefixed"),
];
