/**
 * Derives everything that follows from a connector in the stack file: its Connect config, its ACLs and the Secrets that
 * it reads.
 */

import type { Acl } from "../../../kafka/access/acl.ts";
import { allowAcls } from "../../../kafka/access/acl.ts";
import { expandAclInput } from "../../../kafka/access/userSettings.ts";
import { KAFKA_NODE_PATHS } from "../../../kafka/paths.ts";
import { parseSecretFileReference, secretFileReference } from "../../../kafka/security/secretFiles.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { DeclaredConnector } from "../settings.ts";
import type { ConnectorSpec } from "./connector.ts";
import {
  type ConnectorTopicDefaults,
  debeziumAcls,
  debeziumClientConfig,
  debeziumTopics,
  type StackKafkaClusterRef,
} from "./debezium.ts";
import { icebergAcls, icebergControlConfig, icebergControlTopicSpec, isIcebergSink } from "./iceberg.ts";
import { listPatternMatches } from "./javaPatterns.ts";
import { isSink, SINK_GROUP_KEY, sinkGroup, TOPICS_REGEX_KEY } from "./role.ts";
import { type ClusterConnection, CONNECT_WORKER_PATHS } from "./workers.ts";

/** The connector config keys that are derived from the rest of the declaration, each with what to use instead. */
export const RESERVED_CONNECTOR_KEYS: Readonly<Record<string, string>> = {
  name: "the connector's key in connect.connectors",
  "connector.class": "class",
  topics: "topics",
  "iceberg.control.topic": "the control topic that the platform creates for each Iceberg sink",
  "iceberg.control.group-id-prefix": "the default group prefix, which the connector's ACLs cover",
  "iceberg.coordinator.transactional.prefix": "the default transactional prefix, which the connector's ACLs cover",
};

/** The config key of the topic that receives the records which a sink cannot process. */
export const DEAD_LETTER_TOPIC_KEY = "errors.deadletterqueue.topic.name";

/** Matches a reference such as `${database:password}`, which is a key of a Secret that the connector lists. */
const SECRET_REFERENCE = /\$\{([^:${}]+):([^:${}]+)\}/g;

/** Returns the names of the Secrets that a config value refers to. */
export const referencedSecretNames = (text: string): string[] =>
  [...text.matchAll(SECRET_REFERENCE)].map(([, name = ""]) => name);

/** Matches `${provider:path:key}`, the syntax of Kafka's config providers. */
const PROVIDER_REFERENCE = /\$\{([^:${}]+):([^${}]*):([^:${}]*)\}/g;

/**
 * Returns the references that none of the workers' config providers resolves. Connect would leave such text unchanged
 * and use it as the password.
 */
export const findUnresolvableProviderRefs = (text: string): { reference: string; path: string; key: string }[] =>
  [...text.matchAll(PROVIDER_REFERENCE)]
    .map(([reference, , path = "", key = ""]) => ({ reference, path, key }))
    .filter(
      ({ reference }) => parseSecretFileReference(reference)?.startsWith(`${CONNECT_WORKER_PATHS.logins}/`) !== true,
    );

/**
 * Returns a Secret's folder under {@link CONNECT_WORKER_PATHS}.logins. The dot keeps it distinct from the workers' own
 * folder.
 */
const secretFolder = (connector: string, secret: string): string => `${connector}.${secret}`;

/** Maps each of a connector's folders under {@link CONNECT_WORKER_PATHS}.logins to the Secret that is mounted there. */
export const connectorSecretFolders = (name: string, { secrets = {} }: DeclaredConnector): Record<string, string> =>
  Object.fromEntries(Object.entries(secrets).map(([secret, object]) => [secretFolder(name, secret), object]));

/** The start of the names of the workers' own topics, such as their configs and the schema histories. */
export const WORKER_TOPIC_PREFIX = "kafka-connect-";

const escapePattern = (text: string): string => text.replaceAll(/[^\w-]/g, "\\$&");

/** Connect accepts either a list of topics or a pattern. Next to a pattern, `topics` and `prefixes` only give ACLs. */
function subscriptionConfig(declared: DeclaredConnector): Record<string, string> | undefined {
  const { topics = [], prefixes = [], config = {} } = declared;
  const written = config[TOPICS_REGEX_KEY]?.trim();
  if (written === undefined && (prefixes.length === 0 || !isSink(declared)))
    return topics.length === 0 ? undefined : { topics: topics.join(",") };
  const pattern =
    written ?? [...topics.map(escapePattern), ...prefixes.map((prefix) => `${escapePattern(prefix)}.*`)].join("|");
  const deadLetters = config[DEAD_LETTER_TOPIC_KEY]?.trim();
  const mayMatch = (topic: string): boolean =>
    listPatternMatches(pattern).some(({ name, isPrefix }) => isPrefix && topic.startsWith(name));
  const excluded = [
    // All connectors have the workers' user, so no ACL keeps a sink from copying these topics.
    ...(mayMatch(WORKER_TOPIC_PREFIX) ? [WORKER_TOPIC_PREFIX] : []),
    // Connect rejects a sink that would read its own dead letters.
    ...(deadLetters && mayMatch(deadLetters) ? [`${escapePattern(deadLetters)}$`] : []),
  ];
  return { [TOPICS_REGEX_KEY]: excluded.length === 0 ? pattern : `(?!${excluded.join("|")})(?:${pattern})` };
}

/**
 * Returns the connector as it is sent to Connect.
 * @param cluster the stack's own cluster, and how the workers connect to it
 */
export function buildConnectorSpec(
  name: string,
  declared: DeclaredConnector,
  cluster: { readonly own: ClusterConnection; readonly home: StackKafkaClusterRef },
): ConnectorSpec {
  const { config = {}, secrets = {}, state = "running", autoRestart } = declared;
  const subscription = subscriptionConfig(declared);
  const toFileReference = (text: string, secret: string, file: string): string => {
    const folder = `${CONNECT_WORKER_PATHS.logins}/${secretFolder(name, secret)}`;
    // Other text of this form belongs to the plugin.
    return Object.hasOwn(secrets, secret) ? secretFileReference(file, { ...KAFKA_NODE_PATHS, secrets: folder }) : text;
  };
  const resolved = Object.entries(config).map(([key, value]) => [
    key,
    value.replace(SECRET_REFERENCE, toFileReference),
  ]);
  return {
    name,
    state,
    ...(autoRestart === false && { autoRestart }),
    config: {
      "connector.class": declared.class,
      ...(subscription === undefined
        ? {}
        : {
            ...subscription,
            // Kafka's default header converter would guess a header's type from its text.
            "header.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
          }),
      ...(isIcebergSink(declared.class) ? icebergControlConfig(name, config[SINK_GROUP_KEY]?.trim()) : {}),
      ...debeziumClientConfig(name, declared, cluster),
      ...(Object.fromEntries(resolved) as Record<string, string>),
      ...(TOPICS_REGEX_KEY in config && subscription),
    },
  };
}

/** Returns the topics that a connector refers to, each with the key that refers to it. */
export function connectorTopicReferences({
  topics = [],
  writes = [],
  config = {},
}: DeclaredConnector): { topic: string; key: string }[] {
  const deadLetterTopic = config[DEAD_LETTER_TOPIC_KEY];
  return [
    ...topics.map((topic) => ({ topic, key: "topics" })),
    ...writes.map((topic) => ({ topic, key: "writes" })),
    ...(deadLetterTopic === undefined ? [] : [{ topic: deadLetterTopic, key: `config["${DEAD_LETTER_TOPIC_KEY}"]` }]),
  ];
}

function sinkPatternAcls({ prefixes = [], config = {} }: DeclaredConnector): Acl[] {
  const pattern = config[TOPICS_REGEX_KEY];
  const matches = pattern === undefined ? [] : listPatternMatches(pattern).filter(({ name }) => name !== "");
  return [
    ...prefixes.flatMap((prefix) => allowAcls(["Read"], "topic", prefix, "prefixed")),
    ...matches.flatMap(({ name, isPrefix }) => allowAcls(["Read"], "topic", name, isPrefix ? "prefixed" : "literal")),
  ];
}

function sourceAcls({ prefixes = [], config = {} }: DeclaredConnector): Acl[] {
  const createsTopics = config["topic.creation.default.partitions"] !== undefined;
  const offsetsTopic = config["offsets.storage.topic"]?.trim();
  return [
    ...prefixes.flatMap((prefix) =>
      allowAcls(createsTopics ? ["Write", "Create"] : ["Write"], "topic", prefix, "prefixed"),
    ),
    // The workers create this topic with the settings that it needs.
    ...(offsetsTopic ? allowAcls(["Read", "Write", "Create", "DescribeConfigs"], "topic", offsetsTopic) : []),
  ];
}

/** Returns the ACLs that the workers' user needs for a connector. */
export const connectorAcls = (name: string, declared: DeclaredConnector, cluster: StackKafkaClusterRef): Acl[] => [
  ...connectorTopicReferences(declared).flatMap(({ topic, key }) =>
    allowAcls([key === "topics" ? "Read" : "Write"], "topic", topic),
  ),
  ...(subscriptionConfig(declared) ? allowAcls(["Read"], "group", sinkGroup(name, declared.config)) : []),
  ...(isSink(declared) ? sinkPatternAcls(declared) : sourceAcls(declared)),
  ...(isIcebergSink(declared.class) ? icebergAcls(name, declared.config?.[SINK_GROUP_KEY]?.trim()) : []),
  ...debeziumAcls(name, declared, cluster),
  ...(declared.acls ?? []).flatMap(expandAclInput),
];

/** Returns the topics that a connector uses internally, in addition to those that it lists. */
export const connectorInternalTopics = (
  name: string,
  declared: DeclaredConnector,
  cluster: StackKafkaClusterRef,
  defaults: ConnectorTopicDefaults,
): TopicSpec[] => [
  ...(isIcebergSink(declared.class) ? [icebergControlTopicSpec(name, defaults)] : []),
  ...debeziumTopics(name, declared, cluster, defaults),
];

/** Returns the additional ACLs that workers need to write source records exactly once. */
export const exactlyOnceSourceAcls = (group: string): Acl[] => [
  // The first id belongs to the leader, which fences old tasks. The prefix covers the id of each task.
  ...allowAcls(["Write"], "transactionalId", `connect-cluster-${group}`),
  ...allowAcls(["Write"], "transactionalId", `${group}-`, "prefixed"),
];
