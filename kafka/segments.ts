/**
 * How long a partition writes into one segment. Brokers delete whole segments, and count a segment's age from its last record:
 * one that takes records for longer than the retention keeps them for as long.
 */
import { HOUR } from "./values/units.ts";

type Config = Readonly<Record<string, string>>;

/** Kafka's default for log.roll.hours. */
const USUAL = 168 * HOUR;
/** Brokers look for what to delete every five minutes; shorter segments would only be more files. */
const SHORTEST = HOUR / 6;

/** The longest time that a segment may take records where these are kept for so long, in milliseconds; -1 is unlimited. */
export const segmentTime = (retention: number): number =>
  retention < 0 ? USUAL : Math.min(USUAL, Math.max(SHORTEST, retention));

/** Of the two keys the first one counts. */
const ROLL = [
  ["log.roll.ms", 1],
  ["log.roll.hours", HOUR],
] as const;

/** What `kafka.config` says of it, for all topics that state nothing. */
export function statedRoll(config: Config): { readonly key: string; readonly time: number } | undefined {
  const found = ROLL.find(([key]) => config[key] !== undefined);
  return found && { key: found[0], time: Number(config[found[0]]) * found[1] };
}

interface Brokers {
  readonly config: Config;
  readonly retention: number;
}

/** How long a topic's segments take records. */
export const segmentTimeOf = (topic: Config, brokers: Brokers): number =>
  Number(topic["segment.ms"] ?? statedRoll(brokers.config)?.time ?? segmentTime(brokers.retention));

/** How large they get; Kafka's default is 1 GiB. */
export const segmentBytesOf = (topic: Config, brokers: Brokers): number =>
  Number(topic["segment.bytes"] ?? brokers.config["log.segment.bytes"] ?? 2 ** 30);

/**
 * The `segment.ms` of a topic that says nothing of it: none where `kafka.config` decides, and none where nobody keeps records
 * for less than Kafka's default.
 * @param retention in milliseconds; -1 for records that no time limit ends
 */
export function topicSegment(retention: number, brokers: Brokers): Config {
  const times = [segmentTime(retention), segmentTime(brokers.retention)];
  if (statedRoll(brokers.config) || times.every((time) => time === USUAL)) return {};
  return { "segment.ms": String(times[0]) };
}
