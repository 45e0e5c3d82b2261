/**
 * The two registries that a stack may have, both with Confluent's API: where they keep schemas, what they may do on the brokers, and by
 * which variables they are set up.
 */

import type { Acl } from "../../kafka/access/acl.ts";
import { may } from "../../kafka/access/acl.ts";
import { MECHANISM } from "../../kafka/access/loginProperties.ts";
import type { SecurityProtocol } from "../../kafka/listeners.ts";
import { TLS_FILES } from "../../kafka/security/tls.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { requireVersion } from "../../kafka/versions.ts";
import { stateTopic } from "../connect/config/workers.ts";
import type { RegistryKind } from "../shared/services.ts";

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

/** Ports beside the one that clients use, which is the proxy's. */
export const REGISTRY_PORTS = {
  /** The registry's own: only the proxy connects, and with Confluent's the other replicas. */
  own: 8082,
  /** Health and metrics, with Apicurio's. */
  management: 9000,
} as const;

/** Name of the consumer groups of the registry, or how they begin. */
const GROUP = "schema-registry";

export interface RegistryFacts {
  /** Image that goes with a release of Kafka. */
  readonly image: (kafka: string) => string;
  /** Path below which it has Confluent's API. */
  readonly prefix: string;
  readonly topics: (replication: Replication) => TopicSpec[];
  readonly rights: readonly Acl[];
}
type Replication = Parameters<typeof stateTopic>[2];

/** Apicurio refuses to start over a topic that may lose records, and compacts nothing. */
const journal = (name: string, replication: Replication): TopicSpec => {
  const topic = stateTopic(name, 1, replication);
  const kept = { "cleanup.policy": "delete", "retention.ms": "-1", "retention.bytes": "-1" };
  return { ...topic, config: { ...topic.config, ...kept } };
};

const APICURIO_TOPICS = ["kafkasql-journal", "kafkasql-snapshots", "registry-events"] as const;
const CONFLUENT_TOPIC = "_schemas";
/** Where registries of either kind keep their schemas: two that write to one of them spoil both. */
export const REGISTRY_TOPICS: readonly string[] = [CONFLUENT_TOPIC, ...APICURIO_TOPICS];

export const REGISTRY_FACTS: Readonly<Record<RegistryKind, RegistryFacts>> = {
  apicurio: {
    image: () => "docker.io/apicurio/apicurio-registry:3.3.3",
    prefix: "/apis/ccompat/v7",
    topics: (replication) => APICURIO_TOPICS.map((name) => journal(name, replication)),
    rights: [
      ...APICURIO_TOPICS.flatMap((name) => may(["Read", "Write", "DescribeConfigs"], "topic", name)),
      // Each start reads all of the journal, as a group of its own.
      ...may(["Read"], "group", `${GROUP}-`, "prefixed"),
    ],
  },
  confluent: {
    image: (kafka) => `docker.io/confluentinc/cp-schema-registry:${requireVersion(kafka).confluentPlatform}.0`,
    prefix: "",
    topics: (replication) => [stateTopic(CONFLUENT_TOPIC, 1, replication)],
    rights: [...may(["Read", "Write", "DescribeConfigs"], "topic", CONFLUENT_TOPIC), ...may(["Read"], "group", GROUP)],
  },
};

export interface RegistryInput {
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  readonly compatibility: CompatibilityLevel;
  /** Folder with the authority's certificate, where connections are encrypted by one that the stack has. */
  readonly trusted: string | undefined;
}

/** Kafka's own client settings: key → value. */
function clientSettings({ protocol, trusted }: RegistryInput): Record<string, string> {
  return {
    "security.protocol": protocol,
    ...(protocol.startsWith("SASL_") ? { "sasl.mechanism": MECHANISM } : {}),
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

const variable = (prefix: string, key: string): string => `${prefix}_${key.replaceAll(/[.-]/g, "_").toUpperCase()}`;
const prefixed = (prefix: string, settings: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(settings).map(([key, value]) => [variable(prefix, key), value]));

/** Variables by which a registry is set up, but for its login. */
export function registryVariables(kind: RegistryKind, input: RegistryInput): Record<string, string> {
  if (kind === "apicurio") {
    return {
      ...prefixed("APICURIO", {
        "storage.kind": "kafkasql",
        "kafkasql.bootstrap.servers": input.brokers,
        "kafkasql.topic.auto-create": "false",
        "kafkasql.consumer.group-prefix": `${GROUP}-`,
        // It waits for as long several times at its start.
        "kafkasql.consumer.poll.timeout": "1000",
        // They are files of a pod, which go with it.
        "kafkasql.snapshot.every.seconds": "off",
        "rules.global.compatibility": input.compatibility,
        "ccompat.max-subjects": "100000",
        // Schemas of a backup come in at once, some files each.
        "import.zip.max-entry-count": "1000000",
        "import.zip.max-total-size": String(2 ** 30),
      }),
      ...prefixed("APICURIO_KAFKA_COMMON", clientSettings(input)),
      // Behind the proxy of its pod.
      QUARKUS_HTTP_HOST: "127.0.0.1",
      QUARKUS_HTTP_PORT: String(REGISTRY_PORTS.own),
      QUARKUS_HTTP_ACCESS_LOG_ENABLED: "false",
      // At each start every client tells all of its settings.
      QUARKUS_LOG_CATEGORY__ORG_APACHE_KAFKA__LEVEL: "WARN",
      QUARKUS_MANAGEMENT_PORT: String(REGISTRY_PORTS.management),
    };
  }
  // It takes those brokers alone whose protocol is the stated one.
  const brokers = input.brokers.split(",").map((broker) => `${input.protocol}://${broker}`);
  return prefixed("SCHEMA_REGISTRY", {
    listeners: `http://0.0.0.0:${REGISTRY_PORTS.own}`,
    "schema.registry.group.id": GROUP,
    "schema.compatibility.level": input.compatibility,
    "leader.election.sticky": "true",
    "kafkastore.topic": CONFLUENT_TOPIC,
    "kafkastore.group.id": GROUP,
    "kafkastore.bootstrap.servers": brokers.join(","),
    // Its default of half a second is too short for brokers that roll.
    "kafkastore.timeout.ms": "10000",
    ...Object.fromEntries(Object.entries(clientSettings(input)).map(([key, value]) => [`kafkastore.${key}`, value])),
  });
}

/** Variable that takes the line by which a registry logs in. */
export const LOGIN_VARIABLE: Readonly<Record<RegistryKind, string>> = {
  apicurio: "APICURIO_KAFKA_COMMON_SASL_JAAS_CONFIG",
  confluent: "SCHEMA_REGISTRY_KAFKASTORE_SASL_JAAS_CONFIG",
};
