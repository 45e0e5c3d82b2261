/** The ksqlDB configuration: its properties, the topic that stores its statements, and its ACLs. */

import { ACL_CLUSTER_RESOURCE_NAME, type Acl, allowAcls } from "../../kafka/access/acl.ts";
import type { SecurityProtocol } from "../../kafka/listeners.ts";
import type { GroupedProperties, KafkaProperty } from "../../kafka/properties.ts";
import { TRUST_STORE_KEY } from "../../kafka/security/tls.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { type enabledServiceUrls, SHARED_SERVICES } from "../shared/services.ts";
import { renderShellTemplate, type ShellTemplateValues } from "../shared/shellTemplate.ts";

/** The `ksql.service.id`. Servers with the same id form one ksqlDB cluster, and changing the id loses all queries. */
const SERVICE_ID = "ksql_";
const INTERNAL_PREFIX = `_confluent-ksql-${SERVICE_ID}`;

export const KSQLDB_PATHS = {
  config: "/etc/kafka-platform",
  properties: "server.properties",
  login: "/run/secrets/kafka-platform/login",
  /** An in-memory folder for the properties file that contains the credentials. */
  rendered: "/run/ksqldb",
  state: "/var/lib/ksqldb",
} as const;

interface Replication {
  readonly replicationFactor: number;
  readonly minInSyncReplicas: number;
}

export interface KsqldbPropertiesInput extends Replication {
  /** All brokers, as a comma-separated list of `host:port`. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  readonly services: ReturnType<typeof enabledServiceUrls>;
  /** The number of servers. */
  readonly replicas: number;
}

/**
 * Returns each server's properties, except for its credentials and its own address, which {@link ksqldbStartScript}
 * adds.
 */
export function ksqldbProperties(input: KsqldbPropertiesInput): GroupedProperties {
  const { brokers, protocol, services, replicas, replicationFactor, minInSyncReplicas } = input;
  const optionalProperty = (key: string, value: string | undefined): KafkaProperty[] =>
    value === undefined ? [] : [[key, value]];
  return [
    {
      why: "Who these servers are, and where they listen",
      entries: [
        ["ksql.service.id", SERVICE_ID],
        ["listeners", `http://0.0.0.0:${SHARED_SERVICES.ksqldb.port}`],
        // Otherwise ksqlDB would send usage data to its vendor.
        ["confluent.support.metrics.enable", "false"],
      ],
    },
    {
      why: "The stack's own brokers",
      entries: [
        ["bootstrap.servers", brokers],
        ["security.protocol", protocol],
        ...(protocol.startsWith("SASL_") ? [["sasl.mechanism", "SCRAM-SHA-512"] as const] : []),
        // ksqlDB does not accept a PEM trust store.
        ...(protocol.endsWith("SSL")
          ? ([
              ["ssl.truststore.type", "JKS"],
              ["ssl.truststore.location", `${KSQLDB_PATHS.login}/${TRUST_STORE_KEY}`],
            ] as const)
          : []),
      ],
    },
    {
      why: "What else the stack has",
      entries: [
        ...optionalProperty("ksql.schema.registry.url", services.schemaRegistry),
        ...optionalProperty("ksql.connect.url", services.connect),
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
  ].filter(({ entries }) => entries.length > 0) as GroupedProperties;
}

/**
 * Returns the shell script that starts a server.
 * @param host the pod's host name, in which `$HOSTNAME` stands for the pod's name
 */
export function ksqldbStartScript(host: string): string {
  const { config, properties, login, rendered } = KSQLDB_PATHS;
  const values: ShellTemplateValues = {
    CONFIG: `${config}/${properties}`,
    PROPERTIES: `${rendered}/${properties}`,
    LOGIN: login,
    HOST: host,
    PORT: SHARED_SERVICES.ksqldb.port,
  };
  return renderShellTemplate("ksqldb", values, {}, import.meta.dirname);
}

/**
 * Returns the topic that holds every statement. If it is lost, all queries are lost. The server requires exactly this
 * config.
 */
export const ksqldbCommandTopic = ({ replicationFactor, minInSyncReplicas }: Replication): TopicSpec => ({
  name: `${INTERNAL_PREFIX}_command_topic`,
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

/**
 * Returns the ACLs of the ksqlDB user.
 * @param reads the topics that statements may read
 * @param writes the topics that statements may write to, in addition to ksqlDB's own
 */
export const ksqldbAcls = (reads: readonly string[], writes: readonly string[]): Acl[] => [
  ...allowAcls(["Describe", "DescribeConfigs"], "cluster", ACL_CLUSTER_RESOURCE_NAME),
  ...allowAcls(["All"], "topic", INTERNAL_PREFIX, "prefixed"),
  ...allowAcls(["All"], "topic", SERVICE_ID, "prefixed"),
  ...allowAcls(["All"], "group", INTERNAL_PREFIX, "prefixed"),
  // ksqlDB lists all topics and groups before it accepts a statement.
  ...allowAcls(["Describe", "DescribeConfigs"], "topic", "*"),
  ...allowAcls(["Describe"], "group", "*"),
  ...reads.flatMap((topic) => allowAcls(["Read"], "topic", topic)),
  ...writes.flatMap((topic) => allowAcls(["Write"], "topic", topic)),
  // Statements are written in transactions under the service id, and results under the name of each query.
  ...allowAcls(["Write"], "transactionalId", SERVICE_ID),
  ...allowAcls(["Write"], "transactionalId", INTERNAL_PREFIX, "prefixed"),
];
