/** Maps broker and topic properties to the equivalent named settings of a stack file. */
import { TOPIC_COMPRESSION_TYPES } from "../../kafka/compressions.ts";
import { redactPropertyValue } from "../../kafka/values/redaction.ts";
import { formatDuration } from "../../kafka/values/units.ts";

/**
 * Converts a property's value to the stack file's format. Returns undefined if the setting cannot express the value.
 */
type ValueConverter = (value: string) => unknown;
type SettingMappings = Readonly<Record<string, readonly [setting: string, read: ValueConverter]>>;

/** Unlimited retention is written either as -1 or as the largest 64-bit integer. */
const UNLIMITED_THRESHOLD = 2 ** 63;
const NUMBER = /^-?\d+$/;

const toCount: ValueConverter = (value) => (/^[1-9]\d*$/.test(value) ? Number(value) : undefined);
const toDuration =
  (unit: number): ValueConverter =>
  (value) => {
    const number = Number(value);
    if (!NUMBER.test(value) || number === 0) return undefined;
    return number < 0 || number * unit >= UNLIMITED_THRESHOLD ? "unlimited" : formatDuration(number * unit);
  };
const toSize: ValueConverter = (value) => {
  const bytes = Number(value);
  if (!NUMBER.test(value) || bytes === 0) return undefined;
  return bytes < 0 || bytes >= UNLIMITED_THRESHOLD ? "unlimited" : value;
};
const toCompression: ValueConverter = (value) => TOPIC_COMPRESSION_TYPES.find((codec) => codec === value.toLowerCase());

/** If several properties map to one setting, the property with the finest unit wins, so it is listed first. */
export const BROKER_PROPERTY_MAPPINGS: SettingMappings = {
  "num.network.threads": ["networkThreads", toCount],
  "num.io.threads": ["ioThreads", toCount],
  "num.partitions": ["defaultPartitions", toCount],
  "min.insync.replicas": ["minInSyncReplicas", toCount],
  "auto.create.topics.enable": [
    "autoCreateTopics",
    (value) => (/^(?:true|false)$/i.test(value) ? value.toLowerCase() === "true" : undefined),
  ],
  "compression.type": ["compression", toCompression],
  "log.retention.ms": ["retention", toDuration(1)],
  "log.retention.minutes": ["retention", toDuration(60_000)],
  "log.retention.hours": ["retention", toDuration(3_600_000)],
  "log.retention.bytes": ["retentionBytes", toSize],
};

export const TOPIC_PROPERTY_MAPPINGS: SettingMappings = {
  "retention.ms": ["retention", toDuration(1)],
  "retention.bytes": ["retentionBytes", toSize],
  "cleanup.policy": [
    "cleanupPolicy",
    (value) =>
      value
        .split(",")
        .map((policy) => policy.trim())
        .sort()
        .join(","),
  ],
  "compression.type": ["compression", toCompression],
  "min.insync.replicas": ["minInSyncReplicas", toCount],
};

/**
 * Returns a problem if a value that no setting accepts is not even a number. It then stands for another value, which the
 * stack's default would silently replace.
 */
export const describeUnreadableValue = (setting: string, key: string, value: string): string | undefined =>
  NUMBER.test(value)
    ? undefined
    : `${setting}: found ${key}=${redactPropertyValue(key, value)} in the source, expected a value that Kafka accepts; set ${setting} to the value that the old cluster uses`;
