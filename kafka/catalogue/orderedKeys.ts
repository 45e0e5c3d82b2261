/**
 * A pair of broker keys in which the first must not exceed the second, or the broker does not start. Each key comes
 * with its default, because either may be unset. The pairs come from `KafkaConfig.validateValues`, `LogConfig`,
 * `GroupCoordinatorConfig` and `ShareGroupConfig` in Kafka 3.9 to 4.4.
 */
type KeyOrdering = readonly [lower: string, number, upper: string, number];

/**
 * The pairs in which the first key must be strictly less than the second. They come from `GroupCoordinatorConfig` in
 * Kafka 4.0 and later.
 */
export const STRICTLY_ORDERED_KEY_PAIRS: readonly KeyOrdering[] = ["consumer", "share", "streams"].map((group) => [
  `group.${group}.heartbeat.interval.ms`,
  5_000,
  `group.${group}.session.timeout.ms`,
  45_000,
]);

/**
 * Group keys that must lie between a `min` and a `max` key. For example, `group.share.session.timeout.ms` must be at
 * least `group.share.min.session.timeout.ms`.
 */
const BOUNDED_GROUP_KEYS: readonly (readonly [group: string, key: string, min: number, own: number, max: number])[] = [
  ...["consumer", "share", "streams"].flatMap((group) => [
    [group, "session.timeout.ms", 45_000, 45_000, 60_000] as const,
    [group, "heartbeat.interval.ms", 5_000, 5_000, 15_000] as const,
    [group, "assignment.interval.ms", 0, 1_000, 15_000] as const,
  ]),
  ["share", "record.lock.duration.ms", 15_000, 30_000, 60_000],
  ["share", "partition.max.record.locks", 100, 2_000, 4_000],
  ["share", "delivery.count.limit", 2, 5, 10],
];

export const ORDERED_BROKER_KEY_PAIRS: readonly KeyOrdering[] = [
  ...BOUNDED_GROUP_KEYS.flatMap(([group, key, min, defaultValue, max]): KeyOrdering[] => [
    [`group.${group}.min.${key}`, min, `group.${group}.${key}`, defaultValue],
    [`group.${group}.${key}`, defaultValue, `group.${group}.max.${key}`, max],
  ]),
  ["group.share.max.size", 200, "group.share.max.share.sessions", 2_000],
  ["group.streams.num.standby.replicas", 0, "group.streams.max.standby.replicas", 2],
  ["group.streams.num.warmup.replicas", 2, "group.streams.max.warmup.replicas", 20],
  ["group.streams.min.task.offset.interval.ms", 15_000, "group.streams.task.offset.interval.ms", 60_000],
  ["log.cleaner.min.compaction.lag.ms", 0, "log.cleaner.max.compaction.lag.ms", Number.POSITIVE_INFINITY],
  ["replica.fetch.wait.max.ms", 500, "replica.socket.timeout.ms", 30_000],
  ["replica.fetch.wait.max.ms", 500, "replica.lag.time.max.ms", 30_000],
];
