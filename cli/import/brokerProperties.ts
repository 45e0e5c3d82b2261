/**
 * Converts broker properties to stack settings. Each property becomes a named setting, stays a raw property, or is
 * reported as skipped.
 */
import { findBrokerConfigKey } from "../../kafka/catalogue/catalogue.ts";
import { managedBrokerKeyReason } from "../../kafka/managedKeys.ts";
import { defaultMinInSyncReplicas } from "../../kafka/topicSettings.ts";
import { mayBeSecret } from "../../kafka/values/redaction.ts";
import { defaultKafkaVersion, KAFKA_VERSION_LINES } from "../../kafka/versions.ts";
import { BROKER_PROPERTY_MAPPINGS, describeUnreadableValue } from "./brokerSettings.ts";
import type { FieldReader } from "./fields.ts";
import { isTlsOptionProperty } from "./listenerOptions.ts";
import { findPlaceholder } from "./placeholders.ts";
import { PLUGIN_PROPERTY_PREFIX } from "./tieredStorage.ts";

export type SourceBrokerProperties = Readonly<Record<string, string>>;

export interface ImportedBrokerSettings {
  /** The settings that go under `kafka` in the stack file. */
  readonly settings: Readonly<Record<string, unknown>>;
  readonly replicationFactor: number;
  readonly notes: readonly string[];
  readonly changes: readonly string[];
  readonly problems: readonly string[];
}

/** Matches properties that refer to classes, which the official Kafka image may not contain. */
const PLUGIN_CLASS_KEY = /(?:\.class(?:\.name|es)?|reporters|interceptors|\.class\.path)$/;

const REPLICATION_FACTOR_KEY = "default.replication.factor";
const OLD_TIMESTAMP_LIMIT_KEY = "log.message.timestamp.difference.max.ms";
const TIMESTAMP_LIMIT_KEY = "log.message.timestamp.after.max.ms";
const ONE_HOUR_MS = "3600000";
const NO_LIMIT = String(2n ** 63n - 1n);

/** Kafka's defaults for the properties that have a different default in a stack. */
export const KAFKA_DEFAULT_PROPERTIES: SourceBrokerProperties = {
  "auto.create.topics.enable": "true",
  "min.insync.replicas": "1",
};
/** The defaults of Kafka 3 and older that have changed since. */
export const KAFKA_3_DEFAULT_PROPERTIES: SourceBrokerProperties = { [OLD_TIMESTAMP_LIMIT_KEY]: NO_LIMIT };

/** Checks whether the stack depends on the value of a property. Secrets and the stack's own properties stay behind. */
export const isValueImported = (key: string): boolean =>
  [REPLICATION_FACTOR_KEY, "listener.security.protocol.map"].includes(key) ||
  Object.hasOwn(BROKER_PROPERTY_MAPPINGS, key) ||
  isTlsOptionProperty(key) ||
  (managedBrokerKeyReason(key) === undefined && isKnownKey(key) && !mayBeSecret(key, "value"));

const isKnownKey = (key: string): boolean =>
  key.startsWith(PLUGIN_PROPERTY_PREFIX) ||
  KAFKA_VERSION_LINES.some((line) => findBrokerConfigKey(`${line}.0`, key) !== undefined);

/**
 * Reports the placeholders in properties that would be imported, and leaves out the other properties with placeholders.
 * @param field the field that contains the properties
 * @param prefix what the source puts before each key to get the broker property
 */
export function withoutPlaceholders(
  properties: readonly (readonly [key: string, value: string])[],
  field: FieldReader,
  notes: string[],
  prefix = "",
): Record<string, string> {
  const isTemplate = ([key, value]: readonly [string, string]): boolean =>
    findPlaceholder(key) !== undefined || findPlaceholder(value) !== undefined;
  const unused: string[] = [];
  for (const [key, value] of properties.filter(isTemplate))
    if (findPlaceholder(key) !== undefined || isValueImported(prefix + key))
      field.field(key).reportPlaceholder(key, value);
    else unused.push(key);
  if (unused.length > 0)
    notes.push(
      `broker properties ${unused.join(", ")}: they contain placeholders, and the stack needs none of their values`,
    );
  return Object.fromEntries(properties.filter((property) => !isTemplate(property)));
}

/** @param version the stack's Kafka version */
export function convertBrokerProperties(
  properties: SourceBrokerProperties,
  brokers: number,
  version: string = defaultKafkaVersion("kraft"),
): ImportedBrokerSettings {
  const { [REPLICATION_FACTOR_KEY]: copies, ...others } = normalizeTimestampLimit(properties);
  const [notes, problems]: [string[], string[]] = [[], []];
  const replicationFactor = chooseReplicationFactor(copies, brokers, notes);
  const settings: Record<string, unknown> = {};
  for (const [key, [setting, read]] of Object.entries(BROKER_PROPERTY_MAPPINGS)) {
    const value = others[key];
    if (value === undefined || setting in settings) continue;
    const converted = read(value);
    const unreadable = describeUnreadableValue(`kafka.${setting}`, key, value);
    if (converted !== undefined) settings[setting] = converted;
    else if (unreadable !== undefined) problems.push(unreadable);
    else notes.push(`broker property ${key}=${value}: kafka.${setting} does not accept this value`);
  }
  if (Number(settings["minInSyncReplicas"]) > replicationFactor) {
    notes.push(
      `min.insync.replicas=${others["min.insync.replicas"]}: kafka.minInSyncReplicas is ${replicationFactor}, because it must not exceed the replication factor`,
    );
    settings["minInSyncReplicas"] = replicationFactor;
  }
  const minInSync = settings["minInSyncReplicas"] ?? defaultMinInSyncReplicas(replicationFactor);
  const implied = impliedProperties(replicationFactor, Number(minInSync));
  const config: Record<string, string> = {};
  const [owned, unknown, secret]: [string[], string[], string[]] = [[], [], []];
  for (const [key, value] of Object.entries(others)) {
    if (Object.hasOwn(BROKER_PROPERTY_MAPPINGS, key) || implied[key] === value) continue;
    const why = managedBrokerKeyReason(key);
    if (why !== undefined) owned.push(`${key}${formatReplacementHint(why)}`);
    else if (findBrokerConfigKey(version, key) === undefined || PLUGIN_CLASS_KEY.test(key)) unknown.push(key);
    else if (mayBeSecret(key, value)) secret.push(key);
    else config[key] = value;
  }
  if (owned.length > 0) notes.push(`broker properties that a stack sets itself: ${owned.join(", ")}`);
  if (unknown.length > 0)
    notes.push(`broker properties that Kafka ${version} does not know, or that name a class: ${unknown.join(", ")}`);
  if (secret.length > 0)
    notes.push(`broker properties that contain a secret, which must not be in a stack file: ${secret.join(", ")}`);
  return {
    settings: {
      ...settings,
      ...(replicationFactor === Math.min(3, brokers) ? {} : { replicationFactor }),
      ...(Object.keys(config).length > 0 ? { config } : {}),
    },
    replicationFactor,
    notes,
    problems,
    changes: describeWeakerInternalTopics(properties, brokers, replicationFactor, Number(minInSync)),
  };
}

/** A stack's internal topics follow the defaults of all topics, whereas Kafka has separate, stricter defaults for them. */
function describeWeakerInternalTopics(
  properties: SourceBrokerProperties,
  brokers: number,
  factor: number,
  minInSync: number,
): string[] {
  const sourceFactor = Math.min(brokers, Number(properties["offsets.topic.replication.factor"] ?? 3));
  const sourceMinInSync = Math.min(factor - 1, Number(properties["transaction.state.log.min.isr"] ?? 2));
  return [
    ...(factor < sourceFactor
      ? [
          `Kafka's internal topics have ${factor} replicas, like all topics; for more, set kafka.replicationFactor=${sourceFactor}`,
        ]
      : []),
    ...(minInSync < sourceMinInSync
      ? [
          `the transaction log has a min.insync.replicas of ${minInSync}, like all topics; for more, set kafka.minInSyncReplicas=${sourceMinInSync}`,
        ]
      : []),
  ];
}

const formatReplacementHint = (why: string): string => {
  const [, setting] = /; use (.*) instead$/.exec(why) ?? [];
  return setting === undefined ? "" : ` (${setting})`;
};

/**
 * Chooses the default replication factor. A source value of 1 is ignored, because the setting also applies to Kafka's
 * internal topics.
 */
function chooseReplicationFactor(sourceValue: string | undefined, brokers: number, notes: string[]): number {
  const defaultFactor = Math.min(3, brokers);
  const factor = Number(sourceValue ?? defaultFactor);
  if (Number.isInteger(factor) && factor > 1 && factor <= brokers) return factor;
  if (factor !== defaultFactor)
    notes.push(
      `${REPLICATION_FACTOR_KEY}=${sourceValue ?? ""}: kafka.replicationFactor also applies to Kafka's internal topics, so it stays ${defaultFactor}`,
    );
  return defaultFactor;
}

/** Returns the values that a stack sets anyway. A source property with the same value does not need to be imported. */
const impliedProperties = (factor: number, minInSync: number): SourceBrokerProperties => ({
  "offsets.topic.replication.factor": String(factor),
  "transaction.state.log.replication.factor": String(factor),
  "share.coordinator.state.topic.replication.factor": String(factor),
  "transaction.state.log.min.isr": String(minInSync),
  "share.coordinator.state.topic.min.isr": String(minInSync),
  "unclean.leader.election.enable": "false",
  "controlled.shutdown.enable": "true",
});

/**
 * Preserves the source's limit on future timestamps. Up to Kafka 3.9 there was no limit by default. Since 4.0, brokers
 * reject a record that is an hour ahead, which would stop mirroring at that record. Before 3.6 the property had a
 * different name.
 */
function normalizeTimestampLimit(properties: SourceBrokerProperties): SourceBrokerProperties {
  const { [OLD_TIMESTAMP_LIMIT_KEY]: old, [TIMESTAMP_LIMIT_KEY]: limit, ...others } = properties;
  const known = limit === undefined || limit === NO_LIMIT ? (old ?? limit) : limit;
  return known === undefined || known === ONE_HOUR_MS ? others : { ...others, [TIMESTAMP_LIMIT_KEY]: known };
}
