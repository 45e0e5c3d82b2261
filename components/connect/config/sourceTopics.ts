/** Derives the topics that a source connector will write to from its class and its config. */

import type { DeclaredConnector } from "../settings.ts";
import { listPatternMatches, splitList, type TopicMatch } from "./javaPatterns.ts";
import { isDebeziumSource } from "./role.ts";
import { routeTopic } from "./routing.ts";

type Config = Readonly<Record<string, string>>;

export interface WrittenTopic extends TopicMatch {
  /** The config key from which the topic follows. */
  readonly key: string;
}

/** The Debezium connectors that name a topic after the entry in their list of tables. */
const NAMES_TOPICS_BY_TABLE = /^io\.debezium\.connector\.(?:postgresql|mysql|mariadb|oracle|db2|sqlserver|mongodb)\./;
const TABLE_LIST_KEYS = ["table.include.list", "collection.include.list"];

function debeziumTableTopics(className: string, prefix: string, config: Config): WrittenTopic[] {
  if (config["topic.naming.strategy"] !== undefined) return [];
  const delimiter = config["topic.delimiter"] ?? ".";
  const key = TABLE_LIST_KEYS.find((candidate) => splitList(config[candidate]).length > 0);
  if (key === undefined || !NAMES_TOPICS_BY_TABLE.test(className))
    return [{ name: prefix + delimiter, isPrefix: true, key: "topic.prefix" }];
  const starts = className.includes(".sqlserver.")
    ? splitList(config["database.names"]).map((database) => [prefix, database])
    : [[prefix]];
  const tables = splitList(config[key]).flatMap((pattern) => listPatternMatches(pattern));
  // The list ignores case, but a topic has the case of its table, which these databases store in capitals.
  const spell = (name: string): string => (/\.(?:oracle|db2)\./.test(className) ? name.toUpperCase() : name);
  return starts.flatMap((start) =>
    tables.map(({ name, isPrefix }) => ({
      name: [...start, ...spell(name).split(".")].join(delimiter),
      isPrefix,
      key,
    })),
  );
}

function jdbcTopics(prefix: string, config: Config): WrittenTopic[] {
  const key = "table.whitelist";
  const tables = splitList(config[key]).map((table) => table.slice(table.lastIndexOf(".") + 1));
  if (tables.length > 0) return tables.map((table) => ({ name: prefix + table, isPrefix: false, key }));
  return [{ name: prefix, isPrefix: !config["query"], key: "topic.prefix" }];
}

/** The keys with which other connectors name their topics. If one has both, `topic` belongs to the other system. */
const TOPIC_KEYS = ["kafka.topic", "topic"];

function topicsBeforeTransforms({ class: className, config = {} }: DeclaredConnector): WrittenTopic[] {
  const prefix = config["topic.prefix"]?.trim();
  if (isDebeziumSource(className)) return prefix === undefined ? [] : debeziumTableTopics(className, prefix, config);
  if (className.endsWith("JdbcSourceConnector")) return jdbcTopics(prefix ?? "", config);
  const key = TOPIC_KEYS.find((candidate) => config[candidate] !== undefined);
  if (key !== undefined) return splitList(config[key]).map((name) => ({ name, isPrefix: false, key }));
  // MongoDB's source can map its collections to any name.
  return prefix === undefined || "topic.namespace.map" in config
    ? []
    : [{ name: prefix, isPrefix: true, key: "topic.prefix" }];
}

/** A name with a reference or a placeholder is known only on the workers. */
const isKnownName = ({ name }: TopicMatch): boolean => /^[\w.-]+$/.test(name);

/** Returns the topics for a source's data, as far as they can be derived. */
export const deriveWrittenTopics = (connector: DeclaredConnector): WrittenTopic[] =>
  topicsBeforeTransforms(connector)
    .flatMap((topic) =>
      routeTopic(topic, connector.config ?? {}).map((routed) => ({
        ...routed,
        key: routed.name === topic.name ? topic.key : "transforms",
      })),
    )
    .filter(isKnownName);
