/** Builds the connection settings for applications, as environment variables and properties files. */

import type { SecurityProtocol } from "../../kafka/listeners.ts";
import { formatPropertyLine } from "../../kafka/properties.ts";
import { memoizeByValue } from "../shared/memoize.ts";
import { shardConfigMapFiles } from "../shared/shards.ts";

export interface ClientConnection {
  /**
   * The comma-separated `host:port` addresses of all brokers. Prefer this list, because it survives the loss of any
   * broker.
   */
  readonly brokers: string;
  /** The `host:port` address of the bootstrap Service. */
  readonly bootstrap: string;
  readonly securityProtocol: SecurityProtocol;
}

export interface ClientRecommendations {
  readonly topics: readonly string[];
  /** Recommended producer properties. */
  readonly producer: Readonly<Record<string, string>>;
  /** Recommended consumer properties. */
  readonly consumer: Readonly<Record<string, string>>;
}

/**
 * Linux cannot start a program with a variable of more than 131,071 bytes, so every container with such a variable
 * would fail to start.
 */
const MAX_VARIABLE_LENGTH = 100_000;

/**
 * Returns the data of the ConfigMap, which is environment variables for `envFrom` and two properties files. `env`
 * overrides the other keys. Each topic gets a variable such as `KAFKA_TOPIC_ORDER_CREATED`. Topics whose variables
 * would collide (`a.b` and `a-b`) get none, but are still listed in `KAFKA_TOPICS`.
 */
export function clientConfigMapData(
  connection: ClientConnection,
  recommendations: ClientRecommendations,
  env: Readonly<Record<string, string>> = {},
): Record<string, string> {
  const compression = recommendations.producer["compression.type"];
  const names = [...recommendations.topics].sort().join(",");
  const topics = topicConfigMapShards(recommendations.topics);
  return {
    KAFKA_BROKERS: connection.brokers,
    KAFKA_BOOTSTRAP_SERVERS: connection.bootstrap,
    KAFKA_SECURITY_PROTOCOL: connection.securityProtocol,
    ...(compression === undefined ? {} : { KAFKA_COMPRESSION_TYPE: compression }),
    ...(names.length > MAX_VARIABLE_LENGTH ? {} : { KAFKA_TOPICS: names }),
    ...(topics.length === 1 ? topics[0] : {}),
    "producer.properties": propertiesText({ ...connectionProperties(connection), ...recommendations.producer }),
    "consumer.properties": propertiesText({ ...connectionProperties(connection), ...recommendations.consumer }),
    ...env,
  };
}

/**
 * Splits the topic variables into shards. Thousands of topics need several shards, which then become separate
 * ConfigMaps.
 */
export const topicConfigMapShards = memoizeByValue((topics: readonly string[]): Record<string, string>[] =>
  shardConfigMapFiles(Object.entries(topicEnvVariables(topics))),
);

/**
 * Returns the data of the Secret, which is a properties file that command-line tools and libraries can use directly.
 */
export function clientSecretData(connection: ClientConnection): Record<string, string> {
  return { "client.properties": propertiesText(connectionProperties(connection)) };
}

/** The maximum length of a ConfigMap key. A topic name alone may have 249 characters. */
const MAX_KEY_LENGTH = 253;

/** Returns a variable for each topic, such as `KAFKA_TOPIC_ORDER_CREATED=order.created`. */
export function topicEnvVariables(topics: readonly string[]): Record<string, string> {
  const variable = (topic: string) => `KAFKA_TOPIC_${topic.toUpperCase().replaceAll(/[^A-Z0-9]/g, "_")}`;
  const owners = Map.groupBy([...topics].sort(), variable);
  return Object.fromEntries(
    [...owners].flatMap(([key, [topic, ...others]]) =>
      topic && !others.length && key.length <= MAX_KEY_LENGTH ? [[key, topic]] : [],
    ),
  );
}

function connectionProperties(connection: ClientConnection): Record<string, string> {
  return { "bootstrap.servers": connection.brokers, "security.protocol": connection.securityProtocol };
}

function propertiesText(properties: Readonly<Record<string, string>>): string {
  return Object.entries(properties)
    .map((property) => `${formatPropertyLine(property)}\n`)
    .join("");
}
