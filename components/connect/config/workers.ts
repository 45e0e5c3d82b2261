/** The basics of Kafka Connect workers: their properties, the topics that hold their state, and their ACLs. */

import type { Acl } from "../../../kafka/access/acl.ts";
import { allowAcls } from "../../../kafka/access/acl.ts";
import type { SecurityProtocol } from "../../../kafka/listeners.ts";
import { KAFKA_NODE_PATHS } from "../../../kafka/paths.ts";
import type { GroupedProperties, KafkaProperty } from "../../../kafka/properties.ts";
import { secretConfigProviderProperties, secretFileReference } from "../../../kafka/security/secretFiles.ts";
import { TLS_FILES } from "../../../kafka/security/tls.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";

/** The port of the workers' REST API. */
export const CONNECT_REST_PORT = 8083;

export const CONNECT_WORKER_CONTAINER = "connect";

/** Where a worker finds its files. */
export const CONNECT_WORKER_PATHS = {
  config: "/etc/kafka-platform",
  properties: "worker.properties",
  /** Contains one folder per set of credentials, each a mounted Secret. */
  logins: "/run/secrets/kafka-platform/logins",
} as const;

/** The folder that holds the workers' own credentials. */
export const WORKER_LOGIN_FOLDER = "own";

export const CONNECT_SASL_MECHANISMS = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"] as const;
export type ConnectSaslMechanism = (typeof CONNECT_SASL_MECHANISMS)[number];

/**
 * How a client connects to a cluster. The credentials stay in their file, so Connect only stores and shows a reference
 * to them.
 */
export interface ClusterConnection {
  /** A comma-separated list of `host:port`. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  /**
   * The credentials folder under {@link CONNECT_WORKER_PATHS}.logins. It is required if clients authenticate or trust a
   * private CA.
   */
  readonly login?: string | undefined;
  /** Whether that folder contains the CA certificate. By default it does if connections are encrypted. */
  readonly ownAuthority?: boolean | undefined;
  /** The default is SCRAM-SHA-512, which the stack's own brokers use. */
  readonly mechanism?: ConnectSaslMechanism | undefined;
}

const loginFileReference = (login: string, key: string): string =>
  secretFileReference(key, { ...KAFKA_NODE_PATHS, secrets: `${CONNECT_WORKER_PATHS.logins}/${login}` });

/** Returns the client properties for a cluster, with the prefix added to each key. */
export function clusterClientProperties(prefix: string, access: ClusterConnection): KafkaProperty[] {
  const { brokers, protocol, login, ownAuthority = true, mechanism = "SCRAM-SHA-512" } = access;
  const authenticates = protocol.startsWith("SASL_") && login !== undefined;
  const needsTrustStore = protocol.endsWith("SSL") && login !== undefined && ownAuthority;
  const properties: KafkaProperty[] = [
    ["bootstrap.servers", brokers],
    ["security.protocol", protocol],
    ...(authenticates
      ? ([
          ["sasl.mechanism", mechanism],
          ["sasl.jaas.config", loginFileReference(login, "sasl.jaas.config")],
        ] as const)
      : []),
    ...(needsTrustStore
      ? ([
          ["ssl.truststore.type", "PEM"],
          ["ssl.truststore.certificates", loginFileReference(login, TLS_FILES.ca)],
        ] as const)
      : []),
  ];
  return properties.map(([key, value]) => [`${prefix}${key}`, value]);
}

/**
 * Returns the names of a worker group's topics, which hold the connector configs, the source offsets and the statuses.
 */
export const connectWorkerTopicNames = (group: string) => ({
  configs: `${group}-configs`,
  offsets: `${group}-offsets`,
  status: `${group}-status`,
});

export interface ReplicationSettings {
  readonly replicationFactor: number;
  readonly minInSyncReplicas: number;
}

/** Returns a compacted topic in which a platform component stores its state. */
export const compactedStateTopicSpec = (
  name: string,
  partitions: number,
  replication: ReplicationSettings,
): TopicSpec => ({
  name,
  partitions,
  replicationFactor: replication.replicationFactor,
  config: { "cleanup.policy": "compact", "min.insync.replicas": String(replication.minInSyncReplicas) },
  state: "present",
  recreate: false,
});

/**
 * Returns the specs of the {@link connectWorkerTopicNames} topics. They are declared because Connect itself would
 * create them with as many replicas as there are brokers.
 */
export function connectWorkerTopicSpecs(group: string, replication: ReplicationSettings): TopicSpec[] {
  const names = connectWorkerTopicNames(group);
  return [
    // Connect rejects a config topic with more than one partition.
    compactedStateTopicSpec(names.configs, 1, replication),
    compactedStateTopicSpec(names.offsets, 25, replication),
    compactedStateTopicSpec(names.status, 5, replication),
  ];
}

/** Returns the ACLs that workers need, whichever connectors they run. */
export const connectWorkerAcls = (group: string): Acl[] => [
  ...Object.values(connectWorkerTopicNames(group)).flatMap((topic) =>
    allowAcls(["Read", "Write", "DescribeConfigs"], "topic", topic),
  ),
  ...allowAcls(["Read"], "group", group),
];

/**
 * How long a restarting worker has before the others take over its tasks. Kafka's default of five minutes would mean a
 * five-minute outage.
 */
const REBALANCE_DELAY_MS = 30_000;

/** Returns the properties that every worker of a group has. */
export function commonWorkerProperties(
  group: string,
  connection: ClusterConnection,
  replication: ReplicationSettings,
): GroupedProperties {
  const topics = connectWorkerTopicNames(group);
  const storage = (["config", "offset", "status"] as const).flatMap((kind): KafkaProperty[] => [
    [`${kind}.storage.topic`, topics[kind === "config" ? "configs" : kind === "offset" ? "offsets" : "status"]],
    [`${kind}.storage.replication.factor`, String(replication.replicationFactor)],
  ]);
  const converter = "org.apache.kafka.connect.converters.ByteArrayConverter";
  return [
    { why: "The group, and the topics that it keeps its state in", entries: [["group.id", group], ...storage] },
    {
      why: "Records are copied as they are unless a connector says otherwise",
      entries: [
        ["key.converter", converter],
        ["value.converter", converter],
      ],
    },
    {
      why: "Workers reach each other by their addresses",
      entries: [
        ["listeners", `http://0.0.0.0:${CONNECT_REST_PORT}`],
        ["rest.advertised.host.name", "${env:POD_IP}"],
        ["rest.advertised.port", String(CONNECT_REST_PORT)],
        ["scheduled.rebalance.max.delay.ms", String(REBALANCE_DELAY_MS)],
      ],
    },
    {
      why: "Plugins tell of themselves: looking into every class takes a start three times as long",
      entries: [["plugin.discovery", "service_load"]],
    },
    {
      why: "Connectors read logins from their files, and nothing else of the pod",
      entries: [
        ...secretConfigProviderProperties({ ...KAFKA_NODE_PATHS, secrets: CONNECT_WORKER_PATHS.logins }).map(
          ([key, value]): KafkaProperty => [key, key === "config.providers" ? `${value},env` : value],
        ),
        ["config.providers.env.class", "org.apache.kafka.common.config.provider.EnvVarConfigProvider"],
        ["config.providers.env.param.allowlist.pattern", "^POD_IP$"],
      ],
    },
    {
      why: "The stack's own brokers",
      entries: ["", "producer.", "consumer.", "admin."].flatMap((prefix) =>
        clusterClientProperties(prefix, connection),
      ),
    },
  ];
}
