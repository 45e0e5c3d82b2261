/**
 * Converts a topic to and from text. The text is stored under one ConfigMap key and mounted as a file named after the
 * topic. The program writes it and the agent reads it, and a diff of the ConfigMap shows which topics change and how.
 * For example:
 *
 * ```
 * partitions=12
 * replication.factor=3
 * cleanup.policy=delete
 * retention.ms=604800000
 * ```
 */
import { parseSimpleProperties } from "./values/propertiesFile.ts";

export interface TopicSpec {
  readonly name: string;
  /** The number of partitions, which must be at least 1. */
  readonly partitions: number;
  /** The number of replicas, which must be at least 1. */
  readonly replicationFactor: number;
  /** The topic configs with Kafka's own keys and value formats, such as `retention.ms` set to `604800000`. */
  readonly config: Readonly<Record<string, string>>;
  /** `absent` deletes the topic and its data. */
  readonly state: "present" | "absent";
  /** Whether the topic may be deleted and recreated to reduce its partitions, which loses its data. */
  readonly recreate: boolean;
}

/** Matches the topic names that are valid in Kafka and as ConfigMap keys, except that `.` and `..` are not valid. */
const TOPIC_NAME = /^[a-zA-Z0-9._-]{1,249}$/;
export const isValidTopicName = (name: string): boolean => TOPIC_NAME.test(name) && name !== "." && name !== "..";

const CONFIG_KEY = /^[a-z][a-z0-9._-]*$/;
/** The keys in the file that are not topic configs. */
const RESERVED_KEYS = new Set(["partitions", "replication.factor", "state", "recreate"]);
/**
 * These limits come from Kafka's protocol, in which the partition count is an int32 and the replication factor is an
 * int16.
 */
const MAX_PARTITIONS = 2 ** 31 - 1;
const MAX_REPLICAS = 2 ** 15 - 1;

/**
 * Renders a topic as text, with the reserved keys first and then the sorted configs. Equal topics give equal text.
 * @throws Error with the topic and key if a config does not fit on one line
 */
export function renderTopicFile(spec: TopicSpec): string {
  const lines = [`partitions=${spec.partitions}`, `replication.factor=${spec.replicationFactor}`];
  if (spec.state === "absent") lines.push("state=absent");
  if (spec.recreate) lines.push("recreate=true");
  for (const [key, value] of Object.entries(spec.config).sort(([a], [b]) => (a < b ? -1 : 1))) {
    if (RESERVED_KEYS.has(key) || !CONFIG_KEY.test(key)) {
      throw new Error(`topic ${spec.name}: found config key ${JSON.stringify(key)}, expected a Kafka topic config`);
    }
    if (value !== value.trim() || /[\r\n]/.test(value)) {
      throw new Error(
        `topic ${spec.name}: found ${key}=${JSON.stringify(value)}, expected one line without leading or trailing spaces`,
      );
    }
    lines.push(`${key}=${value}`);
  }
  return `${lines.join("\n")}\n`;
}

/**
 * Parses the text that {@link renderTopicFile} wrote.
 * @param name the file name, which is also the topic's name
 * @throws Error with the file, the line, what was found and what was expected
 */
export function parseTopicFile(name: string, text: string): TopicSpec {
  if (!isValidTopicName(name)) {
    throw new Error(`${name}: not a topic name; expected 1 to 249 of a-z A-Z 0-9 . _ - (and neither . nor ..)`);
  }
  const properties = parseSimpleProperties(name, text);

  const integer = (key: string, max: number): number => {
    const property = properties.get(key);
    if (!property) throw new Error(`${name}: key ${key} is missing, expected ${key}=<integer from 1>`);
    const value = Number(property.value);
    if (!/^\d+$/.test(property.value) || value < 1 || value > max) {
      throw new Error(`${name}:${property.line}: found ${key}=${property.value}, expected an integer from 1 to ${max}`);
    }
    return value;
  };
  const choice = <T extends string>(key: string, allowed: readonly T[], fallback: T): T => {
    const property = properties.get(key);
    if (!property) return fallback;
    const found = allowed.find((value) => value === property.value);
    if (found === undefined) {
      throw new Error(`${name}:${property.line}: found ${key}=${property.value}, expected ${allowed.join(" or ")}`);
    }
    return found;
  };

  const config: Record<string, string> = {};
  for (const [key, { value, line }] of properties) {
    if (RESERVED_KEYS.has(key)) continue;
    if (!CONFIG_KEY.test(key)) {
      throw new Error(
        `${name}:${line}: found key ${JSON.stringify(key)}, expected a topic config such as retention.ms`,
      );
    }
    config[key] = value;
  }
  return {
    name,
    partitions: integer("partitions", MAX_PARTITIONS),
    replicationFactor: integer("replication.factor", MAX_REPLICAS),
    config,
    state: choice("state", ["present", "absent"], "present"),
    recreate: choice("recreate", ["true", "false"], "false") === "true",
  };
}
