/** A topic as it is stated, with everything that it inherits filled in. Of the stack file and of teams alike. */
import { segmentBytesOf, segmentTimeOf, topicSegment } from "./segments.ts";
import { tieredConfig } from "./tieredStorage.ts";
import { quantityBytes } from "./values/units.ts";

/** What people read of a topic; Kafka gets none of it. */
export interface TopicNotes {
  readonly purpose?: string | undefined;
  readonly contact?: string | undefined;
}

/** A topic with every inherited value filled in. */
export interface TopicSettings extends TopicNotes {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly minInSyncReplicas: number;
  readonly critical: boolean;
  /** Topic configs as Kafka takes them (`retention.ms`, `cleanup.policy` …), min.insync.replicas included. */
  readonly config: Readonly<Record<string, string>>;
  readonly state: "present" | "absent";
  readonly recreate: boolean;
}

/** An entry of `topics.items`. */
export interface StatedTopic extends TopicNotes {
  readonly partitions?: number | undefined;
  readonly replicationFactor?: number | undefined;
  readonly minInSyncReplicas?: number | undefined;
  /** In milliseconds; -1 for no limit. */
  readonly retention?: number | undefined;
  readonly retentionBytes?: string | undefined;
  readonly cleanupPolicy?: string | undefined;
  readonly compression?: string | undefined;
  readonly critical?: boolean | undefined;
  readonly tiered?: boolean | "stopped" | undefined;
  /** In milliseconds; default all of its retention. */
  readonly localRetention?: number | undefined;
  readonly config?: Readonly<Record<string, string>> | undefined;
  readonly state?: "present" | "absent" | undefined;
  readonly recreate?: boolean | undefined;
}

/** What topics inherit from `kafka`. */
export interface InheritedByTopics {
  readonly defaultPartitions: number;
  readonly replicationFactor: number;
  readonly minInSyncReplicas: number;
  readonly compression: string;
  readonly retention: number;
  readonly config: Readonly<Record<string, string>>;
}

/** Writes go on while one replica is down, and two replicas hold each acknowledged record where there are three. */
export function defaultMinInSync(replicationFactor: number): number {
  return Math.max(1, Math.min(2, replicationFactor - 1));
}

export function resolveTopic(name: string, topic: StatedTopic, kafka: InheritedByTopics): TopicSettings {
  const replicationFactor = topic.replicationFactor ?? kafka.replicationFactor;
  const inherited = replicationFactor === kafka.replicationFactor;
  const minInSyncReplicas =
    topic.minInSyncReplicas ?? (inherited ? kafka.minInSyncReplicas : defaultMinInSync(replicationFactor));
  const cleanupPolicy = topic.cleanupPolicy ?? "delete";
  // A compacted topic keeps the last record of each key for good; its time limit would only mislead.
  const retention = topic.retention ?? (cleanupPolicy === "compact" ? -1 : kafka.retention);
  const segment = topicSegment(cleanupPolicy === "compact" ? -1 : retention, kafka);
  const { tiered = false, localRetention = retention } = topic;
  const segments = { segmentTime: segmentTimeOf(segment, kafka), segmentBytes: segmentBytesOf({}, kafka) };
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
      ...(tiered === false ? {} : tieredConfig(tiered, { ...segments, retention, localRetention })),
      ...(topic.retentionBytes === undefined ? {} : { "retention.bytes": retentionBytes(topic.retentionBytes) }),
      ...(topic.critical === true ? { "unclean.leader.election.enable": "false" } : {}),
      ...topic.config,
    },
    state: topic.state ?? "present",
    recreate: topic.recreate ?? false,
    ...(topic.purpose === undefined ? {} : { purpose: topic.purpose }),
    ...(topic.contact === undefined ? {} : { contact: topic.contact }),
  };
}

function retentionBytes(text: string): string {
  return text === "unlimited" ? "-1" : String(Math.floor(quantityBytes(text) ?? -1));
}
