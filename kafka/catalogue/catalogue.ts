/**
 * Looks up which configuration keys a Kafka release supports, and whether a broker can change them while it runs
 * (KIP-226).
 */
import { METRICS_ALLOWLIST_KEY } from "../metrics.ts";
import { suggestSimilarDottedKeys } from "../values/suggestions.ts";
import {
  KAFKA_VERSION_LINES,
  type KafkaDistribution,
  type KafkaVersionLine,
  requireKafkaVersionInfo,
} from "../versions.ts";
import { BROKER_CONFIG_CATALOGUE } from "./brokerKeys.ts";
import { CONSUMER_CONFIG_CATALOGUE } from "./consumerKeys.ts";
import { PRODUCER_CONFIG_CATALOGUE } from "./producerKeys.ts";
import { TOPIC_CONFIG_CATALOGUE } from "./topicKeys.ts";
import { KAFKA_CONFIG_VALUE_TYPES } from "./valueTypes.ts";

/**
 * A `read-only` key needs a restart. The other modes can change at runtime, for one broker or for the whole cluster.
 */
export type ConfigUpdateMode = "read-only" | "per-broker" | "cluster-wide";

export interface BrokerKeyInfo {
  readonly dynamic: ConfigUpdateMode;
}

interface VersionRange {
  readonly first: number;
  readonly last: number;
  readonly mode: string;
}

/**
 * The keys that Kafka passes to plugins without defining them: the authorizer, the JMX reporter, tiered storage and
 * config providers. For a custom plugin with another prefix, override the rule that refuses unknown keys.
 */
const PLUGIN_KEYS: readonly (string | RegExp)[] = [
  "super.users",
  "allow.everyone.if.no.acl.found",
  "metrics.jmx.include",
  "metrics.jmx.exclude",
  /^rsm\.config\./,
  /^rlmm\.config\./,
  /^config\.providers\.[^.]+\./,
  /^cruise\.control\.metrics\./,
  /^prometheus\.metrics\.reporter\./,
];
const CONFLUENT_KEYS = /^confluent\./;
/** Matches `listener.name.<listener>.[<sasl mechanism>.]<key>`. */
const LISTENER_KEY = /^listener\.name\.[^.]+\.(?:(?:plain|gssapi|scram-sha-256|scram-sha-512|oauthbearer)\.)?(.+)$/;
/** Matches the keys that can be set per listener (KIP-103, KIP-226, KIP-612). */
const PER_LISTENER_KEYS = /^(?:ssl|sasl)\.|^(?:principal\.builder\.class|connections\.max\.reauth\.ms|max\.connection)/;

function parseCatalogue(table: Readonly<Record<string, string>>): ReadonlyMap<string, readonly VersionRange[]> {
  const at = (line: string | undefined) => KAFKA_VERSION_LINES.indexOf(line as KafkaVersionLine);
  const spans = (text: string): VersionRange[] =>
    text.split(", ").map((span) => {
      const [lines = "", ...mode] = span.split(" ");
      const [first, last] = lines.split("-");
      return { first: at(first), last: at(last), mode: mode.join(" ") };
    });
  return new Map(Object.entries(table).map(([key, text]) => [key, spans(text)]));
}

const BROKER_CATALOGUE = parseCatalogue(BROKER_CONFIG_CATALOGUE);
const TOPIC_CATALOGUE = parseCatalogue(TOPIC_CONFIG_CATALOGUE);
const VALUE_CATALOGUE = parseCatalogue(KAFKA_CONFIG_VALUE_TYPES);
const CLIENT_CATALOGUES = {
  producer: parseCatalogue(PRODUCER_CONFIG_CATALOGUE),
  consumer: parseCatalogue(CONSUMER_CONFIG_CATALOGUE),
};

/** The kinds of Java client in the catalogue. */
export type JavaClientKind = keyof typeof CLIENT_CATALOGUES;

function lookUpEntry(
  table: ReadonlyMap<string, readonly VersionRange[]>,
  version: string,
  key: string,
): string | undefined {
  const line = KAFKA_VERSION_LINES.indexOf(requireKafkaVersionInfo(version).line);
  return table.get(key)?.find(({ first, last }) => first <= line && line <= last)?.mode;
}

/**
 * Looks up a broker key in a release. Returns `undefined` for an unknown key, which Kafka would ignore with a warning.
 * @throws RangeError for an unknown version
 */
export function findBrokerConfigKey(
  version: string,
  key: string,
  distribution: KafkaDistribution = "apache",
): BrokerKeyInfo | undefined {
  const defined = lookUpEntry(BROKER_CATALOGUE, version, key);
  if (defined !== undefined) return { dynamic: defined as ConfigUpdateMode };
  const scoped = LISTENER_KEY.exec(key)?.[1];
  if (scoped !== undefined && PER_LISTENER_KEYS.test(scoped)) return findBrokerConfigKey(version, scoped, distribution);
  if (key === METRICS_ALLOWLIST_KEY) return { dynamic: "cluster-wide" };
  const plugin = PLUGIN_KEYS.some((known) => (typeof known === "string" ? known === key : known.test(key)));
  const confluent = distribution === "confluent" && CONFLUENT_KEYS.test(key);
  return plugin || confluent ? { dynamic: "read-only" } : undefined;
}

/**
 * Returns whether a release supports a topic key.
 * @throws RangeError for an unknown version
 */
export function isKnownTopicConfigKey(version: string, key: string): boolean {
  return lookUpEntry(TOPIC_CATALOGUE, version, key) !== undefined;
}

/** Returns all broker or topic keys that a release defines, sorted. */
export function knownConfigKeys(version: string, kind: "broker" | "topic"): string[] {
  const table = kind === "broker" ? BROKER_CATALOGUE : TOPIC_CATALOGUE;
  return [...table.keys()].filter((key) => lookUpEntry(table, version, key) !== undefined);
}

/**
 * Returns the version lines that support a key, for messages such as "only Kafka 4.1 to 4.3 know it". The list may be
 * empty.
 */
export function versionsSupportingKey(kind: "broker" | "topic", key: string): KafkaVersionLine[] {
  const spans = (kind === "broker" ? BROKER_CATALOGUE : TOPIC_CATALOGUE).get(key) ?? [];
  return KAFKA_VERSION_LINES.filter((_, at) => spans.some(({ first, last }) => first <= at && at <= last));
}

/**
 * Returns the type and limits of a key's value, such as `int [1,...]`, or `undefined` if any text is allowed.
 * @throws RangeError for an unknown version
 */
export function configValueType(version: string, key: string): string | undefined {
  return lookUpEntry(VALUE_CATALOGUE, version, LISTENER_KEY.exec(key)?.[1] ?? key);
}

/** Returns each type that a key has in any release. Use it if the running release is unknown. */
export const valueTypesAcrossVersions = (key: string): string[] =>
  (VALUE_CATALOGUE.get(key) ?? []).map((span) => span.mode);

/** Returns each type that a client key has in any release. The list is empty for an unknown key. */
export function clientConfigValueTypes(client: JavaClientKind, key: string): string[] {
  return (CLIENT_CATALOGUES[client].get(key) ?? []).map((span) => span.mode);
}

/** Returns the Java clients that support a key in at least one release. */
export const clientsSupportingKey = (key: string): JavaClientKind[] =>
  (["producer", "consumer"] as const).filter((client) => CLIENT_CATALOGUES[client].has(key));

/** Returns all keys that a client supports in at least one release, sorted. */
export const knownClientConfigKeys = (client: JavaClientKind): string[] => [...CLIENT_CATALOGUES[client].keys()];

/** Returns up to three suggestions for an unknown key, best first. Often there are none. */
export function suggestConfigKeys(version: string, key: string, kind: "broker" | "topic" = "broker"): string[] {
  return suggestSimilarDottedKeys(key, knownConfigKeys(version, kind));
}
