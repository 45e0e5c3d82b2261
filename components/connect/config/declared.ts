/** Connectors as a stack file has them, and all that follows from it: what Connect is told, what they may do, which Secrets they read. */

import type { Acl } from "../../../kafka/access/acl.ts";
import { may } from "../../../kafka/access/acl.ts";
import { NODE_PATHS } from "../../../kafka/paths.ts";
import { referencedFile, secretReference } from "../../../kafka/security/secretFiles.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { DeclaredConnector } from "../settings.ts";
import type { Connector } from "./connector.ts";
import { debeziumAcls, debeziumSettings, debeziumTopics, type Home, type Making } from "./debezium.ts";
import { icebergAcls, icebergSettings, icebergTopic, isIceberg } from "./iceberg.ts";
import { type ClusterAccess, WORKER_PATHS } from "./workers.ts";

/** Settings of a connector that follow from the rest of its declaration, with what to use instead. */
export const OWNED_CONNECTOR_KEYS: Readonly<Record<string, string>> = {
  name: "its name in connect.connectors",
  "connector.class": "class",
  topics: "topics",
  "topics.regex": "topics, which its rights follow from",
  "iceberg.control.topic": "the topic that each Iceberg sink gets",
  "iceberg.control.group-id-prefix": "the groups that its rights are for",
  "iceberg.coordinator.transactional.prefix": "the transactions that its rights are for",
};

/** Where records go that a sink cannot take. */
export const DEAD_LETTERS = "errors.deadletterqueue.topic.name";

/** `${database:password}`: the key of a Secret that the connector names. */
const REFERENCE = /\$\{([^:${}]+):([^:${}]+)\}/g;

/** Names of Secrets that the text of a setting refers to. */
export const secretsIn = (text: string): string[] => [...text.matchAll(REFERENCE)].map(([, name = ""]) => name);

/** `${provider:path:key}`, as Kafka's config providers have it. */
const PROVIDER_REFERENCE = /\$\{([^:${}]+):([^${}]*):([^:${}]*)\}/g;

/** References that no provider of the workers resolves: Connect would leave the text as it is, and take it for the password. */
export const foreignReferences = (text: string): { reference: string; path: string; key: string }[] =>
  [...text.matchAll(PROVIDER_REFERENCE)]
    .map(([reference, , path = "", key = ""]) => ({ reference, path, key }))
    .filter(({ reference }) => referencedFile(reference)?.startsWith(`${WORKER_PATHS.logins}/`) !== true);

/** Folder of a Secret below {@link WORKER_PATHS}.logins; the dot keeps it apart from the workers' own. */
const folderOf = (connector: string, secret: string): string => `${connector}.${secret}`;

/** Folder below {@link WORKER_PATHS}.logins → Secret. */
export const secretFolders = (name: string, { secrets = {} }: DeclaredConnector): Record<string, string> =>
  Object.fromEntries(Object.entries(secrets).map(([secret, object]) => [folderOf(name, secret), object]));

/**
 * What Connect is told of a connector.
 * @param cluster the stack's own, and how the workers reach it
 */
export function connectorOf(
  name: string,
  declared: DeclaredConnector,
  cluster: { readonly own: ClusterAccess; readonly home: Home },
): Connector {
  const { topics = [], config = {}, state = "running" } = declared;
  const resolved = Object.entries(config).map(([key, value]) => [
    key,
    value.replace(REFERENCE, (_, secret: string, file: string) =>
      secretReference(file, { ...NODE_PATHS, secrets: `${WORKER_PATHS.logins}/${folderOf(name, secret)}` }),
    ),
  ]);
  return {
    name,
    state,
    config: {
      "connector.class": declared.class,
      ...(topics.length === 0
        ? {}
        : {
            topics: topics.join(","),
            // Kafka's own guesses what a header is from its text.
            "header.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
          }),
      ...(isIceberg(declared.class) ? icebergSettings(name) : {}),
      ...debeziumSettings(name, declared, cluster),
      ...(Object.fromEntries(resolved) as Record<string, string>),
    },
  };
}

/** Topics that a connector names, with where it does. */
export function topicsOf({
  topics = [],
  writes = [],
  config = {},
}: DeclaredConnector): { topic: string; key: string }[] {
  const dead = config[DEAD_LETTERS];
  return [
    ...topics.map((topic) => ({ topic, key: "topics" })),
    ...writes.map((topic) => ({ topic, key: "writes" })),
    ...(dead === undefined ? [] : [{ topic: dead, key: `config["${DEAD_LETTERS}"]` }]),
  ];
}

/** What the workers' user needs for a connector. */
export const connectorAcls = (name: string, declared: DeclaredConnector, home: Home): Acl[] => [
  ...topicsOf(declared).flatMap(({ topic, key }) =>
    key === "topics"
      ? [...may(["Read"], "topic", topic), ...may(["Read"], "group", `connect-${name}`)]
      : may(["Write"], "topic", topic),
  ),
  ...(isIceberg(declared.class) ? icebergAcls(name) : []),
  ...debeziumAcls(name, declared, home),
];

/** Topics that a connector keeps something in, beside those that it names. */
export const ownTopics = (name: string, declared: DeclaredConnector, home: Home, making: Making): TopicSpec[] => [
  ...(isIceberg(declared.class) ? [icebergTopic(name, making)] : []),
  ...debeziumTopics(name, declared, home, making),
];

/** What workers need on top of their own topics to write what sources read exactly once. */
export const exactlyOnceAcls = (group: string): Acl[] => [
  // Of their leader, which shuts out tasks of before, and of each task.
  ...may(["Write"], "transactionalId", `connect-cluster-${group}`),
  ...may(["Write"], "transactionalId", `${group}-`, "prefixed"),
];
