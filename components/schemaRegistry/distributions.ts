/**
 * The two schema registries that a stack can run, both of which serve Confluent's API. This file defines their topics,
 * their ACLs and the environment variables that configure them.
 */

import type { Acl } from "../../kafka/access/acl.ts";
import { allowAcls } from "../../kafka/access/acl.ts";
import { SCRAM_MECHANISM } from "../../kafka/access/loginProperties.ts";
import type { SecurityProtocol } from "../../kafka/listeners.ts";
import { TLS_FILES } from "../../kafka/security/tls.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { requireKafkaVersionInfo } from "../../kafka/versions.ts";
import { compactedStateTopicSpec } from "../connect/config/workers.ts";
import type { LogFormat } from "../shared/logs/format.ts";
import type { SchemaRegistryKind } from "../shared/services.ts";

export const COMPATIBILITY_LEVELS = [
  "BACKWARD",
  "BACKWARD_TRANSITIVE",
  "FORWARD",
  "FORWARD_TRANSITIVE",
  "FULL",
  "FULL_TRANSITIVE",
  "NONE",
] as const;
export type CompatibilityLevel = (typeof COMPATIBILITY_LEVELS)[number];

/** The ports other than the client port, which belongs to the proxy. */
export const SCHEMA_REGISTRY_PORTS = {
  /** The registry's own port. Only the proxy connects to it, and with Confluent's registry so do the other replicas. */
  own: 8082,
  /** Apicurio's port for health checks and metrics. */
  management: 9000,
} as const;

/** The name, or the name prefix, of the registry's consumer groups. */
const CONSUMER_GROUP = "schema-registry";

export interface RegistryDistribution {
  /** Returns the image that matches a Kafka version. */
  readonly image: (kafka: string) => string;
  /** The path under which the registry serves Confluent's API. */
  readonly prefix: string;
  readonly topics: (replication: Replication) => TopicSpec[];
  /** The ACLs of the registry's Kafka user. */
  readonly rights: readonly Acl[];
}
type Replication = Parameters<typeof compactedStateTopicSpec>[2];

/**
 * Returns an Apicurio topic. Apicurio does not start on a topic that may lose records, and it does not use compaction.
 */
const journalTopic = (name: string, replication: Replication): TopicSpec => {
  const topic = compactedStateTopicSpec(name, 1, replication);
  const keepForever = { "cleanup.policy": "delete", "retention.ms": "-1", "retention.bytes": "-1" };
  return { ...topic, config: { ...topic.config, ...keepForever } };
};

const APICURIO_TOPICS = ["kafkasql-journal", "kafkasql-snapshots", "registry-events"] as const;
const CONFLUENT_TOPIC = "_schemas";
/**
 * The topics in which either kind of registry stores its schemas. Two registries that write to the same topic corrupt
 * each other.
 */
export const SCHEMA_REGISTRY_TOPICS: readonly string[] = [CONFLUENT_TOPIC, ...APICURIO_TOPICS];

export const REGISTRY_DISTRIBUTIONS: Readonly<Record<SchemaRegistryKind, RegistryDistribution>> = {
  apicurio: {
    image: () => "docker.io/apicurio/apicurio-registry:3.3.3",
    prefix: "/apis/ccompat/v7",
    topics: (replication) => APICURIO_TOPICS.map((name) => journalTopic(name, replication)),
    rights: [
      ...APICURIO_TOPICS.flatMap((name) => allowAcls(["Read", "Write", "DescribeConfigs"], "topic", name)),
      // Each start reads the whole journal with a new consumer group.
      ...allowAcls(["Read"], "group", `${CONSUMER_GROUP}-`, "prefixed"),
    ],
  },
  confluent: {
    image: (kafka) => `docker.io/confluentinc/cp-schema-registry:${requireKafkaVersionInfo(kafka).confluentPlatform}.0`,
    prefix: "",
    topics: (replication) => [compactedStateTopicSpec(CONFLUENT_TOPIC, 1, replication)],
    rights: [
      ...allowAcls(["Read", "Write", "DescribeConfigs"], "topic", CONFLUENT_TOPIC),
      ...allowAcls(["Read"], "group", CONSUMER_GROUP),
    ],
  },
};

export interface RegistryEnvInput {
  /** All brokers, as a comma-separated list of `host:port`. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  readonly compatibility: CompatibilityLevel;
  /** The folder with the CA certificate, if connections are encrypted with the stack's CA. */
  readonly trusted: string | undefined;
  /** Defaults to `text`. Only Apicurio can write JSON. */
  readonly logFormat?: LogFormat | undefined;
}

/** Returns the standard Kafka client settings for the connection. */
function clientSettings({ protocol, trusted }: RegistryEnvInput): Record<string, string> {
  return {
    "security.protocol": protocol,
    ...(protocol.startsWith("SASL_") ? { "sasl.mechanism": SCRAM_MECHANISM } : {}),
    ...(protocol.endsWith("SSL")
      ? {
          "ssl.endpoint.identification.algorithm": "https",
          ...(trusted === undefined
            ? {}
            : { "ssl.truststore.type": "PEM", "ssl.truststore.location": `${trusted}/${TLS_FILES.ca}` }),
        }
      : {}),
  };
}

const toVariableName = (prefix: string, key: string): string =>
  `${prefix}_${key.replaceAll(/[.-]/g, "_").toUpperCase()}`;
const toVariables = (prefix: string, settings: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(settings).map(([key, value]) => [toVariableName(prefix, key), value]));

/** Returns the environment variables that configure a registry, except for its credentials. */
export function registryEnvVariables(kind: SchemaRegistryKind, input: RegistryEnvInput): Record<string, string> {
  if (kind === "apicurio") {
    return {
      ...toVariables("APICURIO", {
        "storage.kind": "kafkasql",
        "kafkasql.bootstrap.servers": input.brokers,
        "kafkasql.topic.auto-create": "false",
        "kafkasql.consumer.group-prefix": `${CONSUMER_GROUP}-`,
        // Apicurio waits for this timeout several times during startup.
        "kafkasql.consumer.poll.timeout": "1000",
        // Snapshots are files in the pod, so they would be lost with it.
        "kafkasql.snapshot.every.seconds": "off",
        "rules.global.compatibility": input.compatibility,
        "ccompat.max-subjects": "100000",
        // A backup's schemas are imported all at once, with several files per schema.
        "import.zip.max-entry-count": "1000000",
        "import.zip.max-total-size": String(2 ** 30),
      }),
      ...toVariables("APICURIO_KAFKA_COMMON", clientSettings(input)),
      // Listen on loopback only, behind the pod's proxy.
      QUARKUS_HTTP_HOST: "127.0.0.1",
      QUARKUS_HTTP_PORT: String(SCHEMA_REGISTRY_PORTS.own),
      QUARKUS_HTTP_ACCESS_LOG_ENABLED: "false",
      // Otherwise every Kafka client logs all of its settings at each start.
      QUARKUS_LOG_CATEGORY__ORG_APACHE_KAFKA__LEVEL: "WARN",
      QUARKUS_MANAGEMENT_PORT: String(SCHEMA_REGISTRY_PORTS.management),
      ...(input.logFormat === "json" && {
        QUARKUS_LOG_CONSOLE_JSON_ENABLED: "true",
        QUARKUS_LOG_CONSOLE_JSON_LOG_FORMAT: "ecs",
        // Otherwise an exception becomes a nested object instead of `error.stack_trace`.
        QUARKUS_LOG_CONSOLE_JSON_EXCEPTION_OUTPUT_TYPE: "formatted",
      }),
    };
  }
  // Confluent's registry only uses the brokers whose protocol matches the configured one.
  const brokers = input.brokers.split(",").map((broker) => `${input.protocol}://${broker}`);
  return toVariables("SCHEMA_REGISTRY", {
    listeners: `http://0.0.0.0:${SCHEMA_REGISTRY_PORTS.own}`,
    "schema.registry.group.id": CONSUMER_GROUP,
    "schema.compatibility.level": input.compatibility,
    "leader.election.sticky": "true",
    "kafkastore.topic": CONFLUENT_TOPIC,
    "kafkastore.group.id": CONSUMER_GROUP,
    "kafkastore.bootstrap.servers": brokers.join(","),
    // The default of half a second is too short during a rolling restart of the brokers.
    "kafkastore.timeout.ms": "10000",
    ...Object.fromEntries(Object.entries(clientSettings(input)).map(([key, value]) => [`kafkastore.${key}`, value])),
  });
}

/** The environment variable that holds the JAAS config with which a registry authenticates. */
export const REGISTRY_JAAS_VARIABLE: Readonly<Record<SchemaRegistryKind, string>> = {
  apicurio: "APICURIO_KAFKA_COMMON_SASL_JAAS_CONFIG",
  confluent: "SCHEMA_REGISTRY_KAFKASTORE_SASL_JAAS_CONFIG",
};
