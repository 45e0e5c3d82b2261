/**
 * Resolves a topic's settings by filling in all inherited values. It handles topics from the stack file and from teams.
 */
import { MAX_MESSAGE_BYTES_KEYS } from "./recordSizes.ts";
import { defaultTopicSegmentConfig, effectiveSegmentBytes, effectiveSegmentMs } from "./segments.ts";
import { tieredTopicConfig } from "./tieredStorage.ts";
import { parseQuantityBytes } from "./values/units.ts";

/** Documentation about a topic, which is never sent to Kafka. */
export interface TopicDocumentationFields {
  readonly purpose?: string | undefined;
  readonly contact?: string | undefined;
}

/** A topic with every inherited value filled in. */
export interface TopicSettings extends TopicDocumentationFields {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly minInSyncReplicas: number;
  readonly critical: boolean;
  /** The topic configs in Kafka's format, such as `retention.ms`, `cleanup.policy` and `min.insync.replicas`. */
  readonly config: Readonly<Record<string, string>>;
  readonly state: "present" | "absent";
  readonly recreate: boolean;
}

/** An entry of `topics.items`. */
export interface TopicInput extends TopicDocumentationFields {
  readonly partitions?: number | undefined;
  readonly replicationFactor?: number | undefined;
  readonly minInSyncReplicas?: number | undefined;
  /** The retention in milliseconds, or -1 for unlimited. */
  readonly retention?: number | undefined;
  readonly retentionBytes?: string | undefined;
  readonly cleanupPolicy?: string | undefined;
  readonly compression?: string | undefined;
  readonly critical?: boolean | undefined;
  readonly tiered?: boolean | "stopped" | undefined;
  /** The local retention in milliseconds. Defaults to the total retention. */
  readonly localRetention?: number | undefined;
  readonly localRetentionBytes?: string | undefined;
  readonly config?: Readonly<Record<string, string>> | undefined;
  readonly state?: "present" | "absent" | undefined;
  readonly recreate?: boolean | undefined;
}

/** The `kafka` settings that topics inherit. */
export interface TopicDefaults {
  readonly defaultPartitions: number;
  readonly replicationFactor: number;
  readonly minInSyncReplicas: number;
  readonly compression: string;
  readonly retention: number;
  /** The size limit of a partition. Defaults to unlimited. */
  readonly retentionBytes?: string;
  /** The local retention of tiered topics in milliseconds. */
  readonly localRetention?: number;
  readonly config: Readonly<Record<string, string>>;
}

/**
 * Returns a value that allows writes while one replica is down. With three replicas, each acknowledged record is stored
 * on two.
 */
export function defaultMinInSyncReplicas(replicationFactor: number): number {
  return Math.max(1, Math.min(2, replicationFactor - 1));
}

export function resolveTopicSettings(name: string, topic: TopicInput, kafka: TopicDefaults): TopicSettings {
  const replicationFactor = topic.replicationFactor ?? kafka.replicationFactor;
  const inherited = replicationFactor === kafka.replicationFactor;
  const minInSyncReplicas =
    topic.minInSyncReplicas ?? (inherited ? kafka.minInSyncReplicas : defaultMinInSyncReplicas(replicationFactor));
  const cleanupPolicy = topic.cleanupPolicy ?? "delete";
  // A compacted topic keeps each key's latest record forever, so a time limit would only be misleading.
  const retention = topic.retention ?? (cleanupPolicy === "compact" ? -1 : kafka.retention);
  const segment = defaultTopicSegmentConfig(cleanupPolicy === "compact" ? -1 : retention, kafka);
  const { tiered = false, localRetention = kafka.localRetention ?? retention } = topic;
  const sizes = {
    retentionBytes: Number(toKafkaRetentionBytes(topic.retentionBytes ?? kafka.retentionBytes ?? "unlimited")),
    localRetentionBytes: Number(toKafkaRetentionBytes(topic.localRetentionBytes ?? "unlimited")),
  };
  const segments = {
    segmentTime: effectiveSegmentMs(segment, kafka),
    segmentBytes: effectiveSegmentBytes({}, kafka),
    recordBytes: Number(
      topic.config?.[MAX_MESSAGE_BYTES_KEYS.topic] ?? kafka.config[MAX_MESSAGE_BYTES_KEYS.brokers] ?? 0,
    ),
  };
  return {
    name,
    partitions: topic.partitions ?? kafka.defaultPartitions,
    replicationFactor,
    minInSyncReplicas,
    critical: topic.critical ?? false,
    config: {
      "cleanup.policy": cleanupPolicy,
      "compression.type": topic.compression ?? kafka.compression,
      "min.insync.replicas": String(minInSyncReplicas),
      "retention.ms": String(retention),
      ...segment,
      ...(tiered === false ? {} : tieredTopicConfig(tiered, { ...segments, ...sizes, retention, localRetention })),
      ...(topic.retentionBytes === undefined ? {} : { "retention.bytes": toKafkaRetentionBytes(topic.retentionBytes) }),
      ...(topic.critical === true ? { "unclean.leader.election.enable": "false" } : {}),
      ...topic.config,
    },
    state: topic.state ?? "present",
    recreate: topic.recreate ?? false,
    ...(topic.purpose === undefined ? {} : { purpose: topic.purpose }),
    ...(topic.contact === undefined ? {} : { contact: topic.contact }),
  };
}

function toKafkaRetentionBytes(text: string): string {
  return text === "unlimited" ? "-1" : String(Math.floor(parseQuantityBytes(text) ?? -1));
}
