/**
 * Determines how long a partition writes to one segment. Brokers delete whole segments and measure a segment's age from
 * its last record, so a segment that stays open longer than the retention keeps records for too long.
 */
import { HOUR_MS } from "./values/units.ts";

type Config = Readonly<Record<string, string>>;

/** Kafka's default for log.roll.hours. */
const DEFAULT_ROLL_MS = 168 * HOUR_MS;
/** Brokers only check for expired segments every five minutes, so shorter segments would just create more files. */
const MIN_ROLL_MS = HOUR_MS / 6;

/**
 * Returns how long a segment may stay open for a given retention. Both are in milliseconds, and a retention of -1 means
 * unlimited.
 */
export const segmentMsForRetention = (retention: number): number =>
  retention < 0 ? DEFAULT_ROLL_MS : Math.min(DEFAULT_ROLL_MS, Math.max(MIN_ROLL_MS, retention));

/** If both keys are set, the first takes precedence. */
const ROLL_KEYS = [
  ["log.roll.ms", 1],
  ["log.roll.hours", HOUR_MS],
] as const;

/** Returns the segment roll time that `kafka.config` sets as the default for all topics, if any. */
export function configuredLogRoll(config: Config): { readonly key: string; readonly time: number } | undefined {
  const found = ROLL_KEYS.find(([key]) => config[key] !== undefined);
  return found && { key: found[0], time: Number(config[found[0]]) * found[1] };
}

interface BrokerDefaults {
  readonly config: Config;
  readonly retention: number;
}

/** Returns how long a topic's segments stay open, in milliseconds. */
export const effectiveSegmentMs = (topic: Config, brokers: BrokerDefaults): number =>
  Number(topic["segment.ms"] ?? configuredLogRoll(brokers.config)?.time ?? segmentMsForRetention(brokers.retention));

export const DEFAULT_SEGMENT_BYTES = 2 ** 30;

/** Returns the size limit of a topic's segments. */
export const effectiveSegmentBytes = (topic: Config, brokers: BrokerDefaults): number =>
  Number(topic["segment.bytes"] ?? brokers.config["log.segment.bytes"] ?? DEFAULT_SEGMENT_BYTES);

/**
 * Returns the `segment.ms` config for a topic that does not set it. The result is empty if `kafka.config` sets the roll
 * time, or if no retention is shorter than Kafka's default.
 * @param retention in milliseconds, or -1 for unlimited
 */
export function defaultTopicSegmentConfig(retention: number, brokers: BrokerDefaults): Config {
  const times = [segmentMsForRetention(retention), segmentMsForRetention(brokers.retention)];
  if (configuredLogRoll(brokers.config) || times.every((time) => time === DEFAULT_ROLL_MS)) return {};
  return { "segment.ms": String(times[0]) };
}
