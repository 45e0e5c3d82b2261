/** Rejected changes to topics, each with the nearest change that passes. */
import { type ChangeCases, events } from "./case.ts";

export const TOPICS: ChangeCases = {
  "topic-name-taken": [
    {
      what: "another name that Kafka takes for that of a topic which stays",
      from: events({}),
      bad: { topics: { items: { user_events: {} } } },
      good: { topics: { items: { "user-events": {} } } },
      at: "topics.items.user_events",
      says: "collide with those of user.events",
    },
  ],
  "partitions-decreased": [
    {
      what: "fewer partitions",
      rows: "R-TOP-09",
      from: events({ partitions: 12 }),
      bad: events({ partitions: 6 }),
      good: events({ partitions: 6, recreate: true }),
      at: 'topics.items["user.events"].partitions',
      says: "at least 12",
    },
  ],
  "topic-deletion-off": [
    {
      what: "a topic to be deleted where brokers delete none",
      from: { kafka: { config: { "delete.topic.enable": "false" } }, ...events({}) },
      bad: { kafka: { config: { "delete.topic.enable": "false" } }, ...events({ state: "absent" }) },
      good: events({ state: "absent" }),
      at: 'topics.items["user.events"].state',
      says: "for this deployment",
    },
  ],
  "recreate-kept": [
    {
      what: "a permission to delete that was for the up before",
      rows: "R-TOP-11",
      from: events({ partitions: 6, recreate: true }),
      bad: events({ partitions: 6, recreate: true }),
      good: events({ partitions: 6 }),
      at: 'topics.items["user.events"].recreate',
      says: "remove recreate",
    },
  ],
  "topic-keeps-less": [
    {
      what: "a default that reaches topics which brokers have made on their first use",
      from: { kafka: { autoCreateTopics: true, retention: "7d" } },
      bad: { kafka: { autoCreateTopics: true, retention: "1h" } },
      good: { kafka: { autoCreateTopics: true, retention: "8d" } },
      at: "kafka.retention",
      says: "Automatically created topics",
    },
    {
      what: "a default that reaches a topic which states none",
      from: { kafka: { retention: "30d" }, ...events({}) },
      bad: { kafka: { retention: "7d" }, ...events({}) },
      good: { kafka: { retention: "7d" }, ...events({ retention: "30d" }) },
      at: 'topics.items["user.events"].retention',
      says: "7d (previously 30d)",
    },
    {
      what: "a compacted topic that is to be deleted from as well",
      from: events({ cleanupPolicy: "compact" }),
      bad: events({ cleanupPolicy: "compact,delete" }),
      good: events({ cleanupPolicy: "compact,delete", retention: "unlimited" }),
      at: 'topics.items["user.events"].retention',
      says: "previously unlimited",
    },
  ],
  "compaction-ended": [
    {
      what: "a compacted topic that the brokers' size limit would reach",
      from: { kafka: { retentionBytes: "1Gi" }, ...events({ cleanupPolicy: "compact" }) },
      bad: {
        kafka: { retentionBytes: "1Gi" },
        ...events({ cleanupPolicy: "compact,delete", retention: "unlimited" }),
      },
      good: {
        kafka: { retentionBytes: "1Gi" },
        ...events({ cleanupPolicy: "compact,delete", retention: "unlimited", retentionBytes: "unlimited" }),
      },
      at: 'topics.items["user.events"].cleanupPolicy',
      says: "retentionBytes unlimited",
    },
    {
      what: "the end of the brokers' own compaction, which topics without an entry follow",
      from: { kafka: { config: { "log.cleanup.policy": "compact" } } },
      bad: {},
      good: { kafka: { config: { "log.cleanup.policy": "compact" }, retention: "1d" } },
      at: 'kafka.config["log.cleanup.policy"]',
      says: "without an entry",
    },
    {
      what: "a line that is taken out of a topic",
      from: events({ cleanupPolicy: "compact" }),
      bad: events({}),
      good: events({ cleanupPolicy: "compact,delete", retention: "unlimited" }),
      at: 'topics.items["user.events"].cleanupPolicy',
      says: "override this rule to end the compaction",
    },
  ],
  "compaction-begins": [
    {
      what: "compaction by the brokers' default, which topics without an entry follow",
      from: { kafka: { autoCreateTopics: true } },
      bad: { kafka: { autoCreateTopics: true, config: { "log.cleanup.policy": "compact" } } },
      good: { kafka: { autoCreateTopics: true, config: { "log.cleanup.policy": "delete" } } },
      at: 'kafka.config["log.cleanup.policy"]',
      says: "without an entry",
    },
    {
      what: "a topic that is to keep the last record of each key alone",
      from: events({}),
      bad: events({ cleanupPolicy: "compact" }),
      good: events({ retention: "30d" }),
      at: 'topics.items["user.events"].cleanupPolicy',
      says: "a new topic",
    },
  ],
  "default-partitions-changed": [
    {
      what: "a default by which topics would grow that nobody named",
      from: events({}),
      bad: { kafka: { defaultPartitions: 6 }, ...events({}) },
      good: { kafka: { defaultPartitions: 6 }, ...events({ partitions: 1 }) },
      at: "kafka.defaultPartitions",
      says: "such as user.events",
    },
  ],
  "replication-factor-changed": [
    {
      what: "more copies of one topic",
      from: events({ replicationFactor: 2 }),
      bad: events({ replicationFactor: 3 }),
      good: events({ replicationFactor: 2, partitions: 4 }),
      at: 'topics.items["user.events"].replicationFactor',
      says: "which copies 1 partition.",
    },
    {
      what: "more copies by default, once for all topics that follow it",
      from: { kafka: { replicationFactor: 2 }, ...events({}) },
      bad: { kafka: { replicationFactor: 3 }, ...events({}) },
      good: {
        kafka: { replicationFactor: 2 },
        topics: { items: { "user.events": {}, more: { replicationFactor: 3 } } },
      },
      at: "kafka.replicationFactor",
      says: "The change raises the replication factor from 2 to 3, which copies 1 partition and the internal topics",
    },
  ],
  "topic-left-out": [
    {
      what: "a topic that nothing names any more",
      from: events({}),
      bad: {},
      good: events({ state: "absent" }),
      at: 'topics.items["user.events"]',
      says: "state=absent",
    },
  ],
};
