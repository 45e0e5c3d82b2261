/**
 * Pairs each topic key with the broker keys that set its default. Kafka does not recognize a topic key in the broker
 * configuration, or the reverse. The pairs come from `ServerTopicConfigSynonyms` in Kafka 3.9 to 4.4.
 */
const SYNONYMS: readonly (readonly [topic: string, ...broker: string[]])[] = [
  ["cleanup.policy", "log.cleanup.policy"],
  ["delete.retention.ms", "log.cleaner.delete.retention.ms"],
  ["file.delete.delay.ms", "log.segment.delete.delay.ms"],
  ["flush.messages", "log.flush.interval.messages"],
  ["flush.ms", "log.flush.interval.ms", "log.flush.scheduler.interval.ms"],
  ["index.interval.bytes", "log.index.interval.bytes"],
  ["local.retention.bytes", "log.local.retention.bytes"],
  ["local.retention.ms", "log.local.retention.ms"],
  ["max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms"],
  ["max.message.bytes", "message.max.bytes"],
  ["message.downconversion.enable", "log.message.downconversion.enable"],
  ["message.timestamp.after.max.ms", "log.message.timestamp.after.max.ms"],
  ["message.timestamp.before.max.ms", "log.message.timestamp.before.max.ms"],
  ["message.timestamp.difference.max.ms", "log.message.timestamp.difference.max.ms"],
  ["message.timestamp.type", "log.message.timestamp.type"],
  ["min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio"],
  ["min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms"],
  ["preallocate", "log.preallocate"],
  ["remote.copy.lag.bytes", "log.remote.copy.lag.bytes"],
  ["remote.copy.lag.ms", "log.remote.copy.lag.ms"],
  ["retention.bytes", "log.retention.bytes"],
  ["retention.ms", "log.retention.ms", "log.retention.minutes", "log.retention.hours"],
  ["segment.bytes", "log.segment.bytes"],
  ["segment.index.bytes", "log.index.size.max.bytes"],
  ["segment.jitter.ms", "log.roll.jitter.ms", "log.roll.jitter.hours"],
  ["segment.ms", "log.roll.ms", "log.roll.hours"],
];

const TOPIC_TO_BROKER = new Map(SYNONYMS.map(([topic, broker = ""]) => [topic, broker]));
const BROKER_TO_TOPIC = new Map(SYNONYMS.flatMap(([topic, ...brokers]) => brokers.map((broker) => [broker, topic])));

/**
 * Translates a topic key to its broker key, or the reverse. Returns `undefined` if the key has no synonym of the wanted
 * kind.
 */
export const findConfigKeySynonym = (wanted: "broker" | "topic", key: string): string | undefined =>
  (wanted === "broker" ? TOPIC_TO_BROKER : BROKER_TO_TOPIC).get(key);
