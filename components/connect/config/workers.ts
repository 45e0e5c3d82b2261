/** Kafka Connect workers: their properties, the topics that they keep their state in, and what they may do on the brokers. */

import type { Acl } from "../../../kafka/access/acl.ts";
import { may } from "../../../kafka/access/acl.ts";
import type { SecurityProtocol } from "../../../kafka/listeners.ts";
import { NODE_PATHS } from "../../../kafka/paths.ts";
import type { Properties, Property } from "../../../kafka/properties.ts";
import { secretProvider, secretReference } from "../../../kafka/security/secretFiles.ts";
import { TLS_FILES } from "../../../kafka/security/tls.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";

/** Port of their REST API. */
export const REST_PORT = 8083;

/** Where a worker finds its files. */
export const WORKER_PATHS = {
  config: "/etc/kafka-platform",
  properties: "worker.properties",
  /** A folder a login, each a mounted Secret. */
  logins: "/run/secrets/kafka-platform/logins",
} as const;

/** Folder of the workers' own login. */
export const OWN_LOGIN = "own";

export const SASL_MECHANISMS = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"] as const;
export type SaslMechanism = (typeof SASL_MECHANISMS)[number];

/** How a client reaches a cluster. The login stays in its file: what Connect keeps and shows is the reference to it. */
export interface ClusterAccess {
  /** `host:port` separated by commas. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  /** Folder below {@link WORKER_PATHS}.logins; needed where clients log in, or trust an authority of their own. */
  readonly login?: string | undefined;
  /** Whether that folder has the authority's certificate; default: where connections are encrypted. */
  readonly ownAuthority?: boolean | undefined;
  /** Default SCRAM-SHA-512, as the stack's own brokers have it. */
  readonly mechanism?: SaslMechanism | undefined;
}

const reference = (login: string, key: string): string =>
  secretReference(key, { ...NODE_PATHS, secrets: `${WORKER_PATHS.logins}/${login}` });

/** Client properties for a cluster, each key with the prefix. */
export function clientProperties(prefix: string, access: ClusterAccess): Property[] {
  const { brokers, protocol, login, ownAuthority = true, mechanism = "SCRAM-SHA-512" } = access;
  const logsIn = protocol.startsWith("SASL_") && login !== undefined;
  const trusts = protocol.endsWith("SSL") && login !== undefined && ownAuthority;
  const properties: Property[] = [
    ["bootstrap.servers", brokers],
    ["security.protocol", protocol],
    ...(logsIn
      ? ([
          ["sasl.mechanism", mechanism],
          ["sasl.jaas.config", reference(login, "sasl.jaas.config")],
        ] as const)
      : []),
    ...(trusts
      ? ([
          ["ssl.truststore.type", "PEM"],
          ["ssl.truststore.certificates", reference(login, TLS_FILES.ca)],
        ] as const)
      : []),
  ];
  return properties.map(([key, value]) => [`${prefix}${key}`, value]);
}

/** Topics of a group of workers: what they are to run, how far sources have read, and how all of it does. */
export const workerTopics = (group: string) => ({
  configs: `${group}-configs`,
  offsets: `${group}-offsets`,
  status: `${group}-status`,
});

export interface Replication {
  readonly replicationFactor: number;
  readonly minInSyncReplicas: number;
}

/** A compacted topic that something of the platform keeps its state in. */
export const stateTopic = (name: string, partitions: number, replication: Replication): TopicSpec => ({
  name,
  partitions,
  replicationFactor: replication.replicationFactor,
  config: { "cleanup.policy": "compact", "min.insync.replicas": String(replication.minInSyncReplicas) },
  state: "present",
  recreate: false,
});

/** The topics of {@link workerTopics} as they are to be: Connect itself would make them with as many replicas as there are brokers. */
export function workerTopicSpecs(group: string, replication: Replication): TopicSpec[] {
  const names = workerTopics(group);
  return [
    // Connect refuses more than one.
    stateTopic(names.configs, 1, replication),
    stateTopic(names.offsets, 25, replication),
    stateTopic(names.status, 5, replication),
  ];
}

/** What workers need whatever they run. */
export const workerAcls = (group: string): Acl[] => [
  ...Object.values(workerTopics(group)).flatMap((topic) => may(["Read", "Write", "DescribeConfigs"], "topic", topic)),
  ...may(["Read"], "group", group),
];

/** Time that a worker which restarts has before others take its tasks over: Kafka's own five minutes would be a gap of five minutes. */
const REBALANCE_DELAY_MS = 30_000;

/** Properties of each worker of a group. */
export function workerProperties(group: string, own: ClusterAccess, replication: Replication): Properties {
  const topics = workerTopics(group);
  const storage = (["config", "offset", "status"] as const).flatMap((kind): Property[] => [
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
        ["listeners", `http://0.0.0.0:${REST_PORT}`],
        ["rest.advertised.host.name", "${env:POD_IP}"],
        ["rest.advertised.port", String(REST_PORT)],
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
        ...secretProvider({ ...NODE_PATHS, secrets: WORKER_PATHS.logins }).map(
          ([key, value]): Property => [key, key === "config.providers" ? `${value},env` : value],
        ),
        ["config.providers.env.class", "org.apache.kafka.common.config.provider.EnvVarConfigProvider"],
        ["config.providers.env.param.allowlist.pattern", "^POD_IP$"],
      ],
    },
    {
      why: "The stack's own brokers",
      entries: ["", "producer.", "consumer.", "admin."].flatMap((prefix) => clientProperties(prefix, own)),
    },
  ];
}
