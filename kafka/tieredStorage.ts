/** Defines Kafka's keys for tiered storage (KIP-405), and builds the configs of a tiered topic. */

type Config = Readonly<Record<string, string>>;

export const TIERED_STORAGE_KEYS = {
  /** The first three keys are broker keys. */
  system: "remote.log.storage.system.enable",
  plugin: "remote.log.storage.manager.class.name",
  listener: "remote.log.metadata.manager.listener.name",
  /** The remaining keys are topic keys. */
  topic: "remote.storage.enable",
  deleteOnDisable: "remote.log.delete.on.disable",
} as const;

/** Parses a boolean in the same way as Kafka. */
export const parseKafkaBoolean = (value: string | undefined): boolean => value?.trim().toLowerCase() === "true";

const BUILT_IN_METADATA_MANAGER =
  "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager";

/** Returns the prefix of the keys of Kafka's own remote log metadata manager, or undefined if brokers don't run it. */
export function builtInMetadataManagerPrefix(config: Config): string | undefined {
  const manager = config["remote.log.metadata.manager.class.name"] ?? BUILT_IN_METADATA_MANAGER;
  if (manager !== BUILT_IN_METADATA_MANAGER || !parseKafkaBoolean(config[TIERED_STORAGE_KEYS.system])) return undefined;
  return config["remote.log.metadata.manager.impl.prefix"] ?? "rlmm.config.";
}

export const isTieredTopic = ({ config }: { readonly config: Config }): boolean =>
  parseKafkaBoolean(config[TIERED_STORAGE_KEYS.topic]);

/** The special local retention that means "the same as the topic's total retention". It is Kafka's default. */
export const FULL_LOCAL_RETENTION = -2;

const [MINUTE, DAY] = [60_000, 86_400_000];
/**
 * This is less than Kafka's 1 GiB, so that busy partitions upload their records sooner. Each segment becomes three
 * objects in the bucket.
 */
const TIERED_SEGMENT_BYTES = 256 * 2 ** 20;

interface TieredTopicInput {
  /** The retention in milliseconds, or -1 for unlimited. */
  readonly retention: number;
  readonly localRetention: number;
  /** The size limits of a partition in total and on the brokers. A negative or missing value means unlimited. */
  readonly retentionBytes?: number;
  readonly localRetentionBytes?: number;
  /** The segment time and size that the topic would have without tiered storage. */
  readonly segmentTime: number;
  readonly segmentBytes: number;
  /** The size of the largest record, which must fit into a segment. Defaults to a size that does. */
  readonly recordBytes?: number;
}

/**
 * Returns the topic configs for tiered storage.
 * @param tiered `stopped` uploads nothing new, but keeps uploaded data readable until its retention expires
 */
export function tieredTopicConfig(tiered: true | "stopped", topic: TieredTopicInput): Config {
  // Kafka rejects a local retention while uploads are disabled, because it would delete records that exist nowhere
  // else.
  if (tiered === "stopped")
    return {
      [TIERED_STORAGE_KEYS.topic]: "true",
      "remote.log.copy.disable": "true",
      "local.retention.ms": String(FULL_LOCAL_RETENTION),
      "local.retention.bytes": String(FULL_LOCAL_RETENTION),
    };
  const local = topic.retention < 0 ? topic.localRetention : Math.min(topic.localRetention, topic.retention);
  const { retentionBytes = -1, localRetentionBytes = -1 } = topic;
  const localBytes = retentionBytes < 0 ? localRetentionBytes : Math.min(localRetentionBytes, retentionBytes);
  return {
    [TIERED_STORAGE_KEYS.topic]: "true",
    "local.retention.ms": String(local),
    ...(localBytes < 0 ? {} : { "local.retention.bytes": String(localBytes) }),
    // Only closed segments are uploaded, so with Kafka's default a quiet partition would upload nothing for a week.
    "segment.ms": String(Math.min(topic.segmentTime, DAY, Math.max(10 * MINUTE, Math.floor(local / 2)))),
    "segment.bytes": String(Math.min(topic.segmentBytes, Math.max(TIERED_SEGMENT_BYTES, topic.recordBytes || 0))),
  };
}
