/** Rejected changes to topics, each with the nearest change that passes. */
import { type ChangeCases, events } from "./case.ts";

export const TOPICS: ChangeCases = {
  "topic-name-taken": [
    {
      what: "a new topic whose name collides with that of a topic that remains in Kafka",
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
      what: "the deletion of a topic while delete.topic.enable is false",
      from: { kafka: { config: { "delete.topic.enable": "false" } }, ...events({}) },
      bad: { kafka: { config: { "delete.topic.enable": "false" } }, ...events({ state: "absent" }) },
      good: events({ state: "absent" }),
      at: 'topics.items["user.events"].state',
      says: "for this deployment",
    },
  ],
  "topic-keeps-less": [
    {
      what: "a shorter default retention that affects automatically created topics",
      from: { kafka: { autoCreateTopics: true, retention: "7d" } },
      bad: { kafka: { autoCreateTopics: true, retention: "1h" } },
      good: { kafka: { autoCreateTopics: true, retention: "8d" } },
      at: "kafka.retention",
      says: "Automatically created topics",
    },
    {
      what: "a shorter default retention that affects a topic without its own retention",
      from: { kafka: { retention: "30d" }, ...events({}) },
      bad: { kafka: { retention: "7d" }, ...events({}) },
      good: { kafka: { retention: "7d" }, ...events({ retention: "30d" }) },
      at: 'topics.items["user.events"].retention',
      says: "7d (previously 30d)",
    },
    {
      what: "a change from compact to compact,delete",
      from: events({ cleanupPolicy: "compact" }),
      bad: events({ cleanupPolicy: "compact,delete" }),
      good: events({ cleanupPolicy: "compact,delete", retention: "unlimited" }),
      at: 'topics.items["user.events"].retention',
      says: "previously unlimited",
    },
  ],
  "compaction-ended": [
    {
      what: "a change that exposes a compacted topic to the brokers' size limit",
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
      what: "the end of compaction as the brokers' default, which undeclared topics inherit",
      from: { kafka: { config: { "log.cleanup.policy": "compact" } } },
      bad: {},
      good: { kafka: { config: { "log.cleanup.policy": "compact" }, retention: "1d" } },
      at: 'kafka.config["log.cleanup.policy"]',
      says: "without an entry",
    },
    {
      what: "the removal of cleanupPolicy from a compacted topic",
      from: events({ cleanupPolicy: "compact" }),
      bad: events({}),
      good: events({ cleanupPolicy: "compact,delete", retention: "unlimited" }),
      at: 'topics.items["user.events"].cleanupPolicy',
      says: "override this rule to end the compaction",
    },
  ],
  "compaction-begins": [
    {
      what: "compaction as the brokers' new default, which undeclared topics inherit",
      from: { kafka: { autoCreateTopics: true } },
      bad: { kafka: { autoCreateTopics: true, config: { "log.cleanup.policy": "compact" } } },
      good: { kafka: { autoCreateTopics: true, config: { "log.cleanup.policy": "delete" } } },
      at: 'kafka.config["log.cleanup.policy"]',
      says: "without an entry",
    },
    {
      what: "enabling compaction for an existing topic",
      from: events({}),
      bad: events({ cleanupPolicy: "compact" }),
      good: events({ retention: "30d" }),
      at: 'topics.items["user.events"].cleanupPolicy',
      says: "a new topic",
    },
  ],
  "default-partitions-changed": [
    {
      what: "a higher default that would add partitions to topics that do not set their own number",
      from: events({}),
      bad: { kafka: { defaultPartitions: 6 }, ...events({}) },
      good: { kafka: { defaultPartitions: 6 }, ...events({ partitions: 1 }) },
      at: "kafka.defaultPartitions",
      says: "such as user.events",
    },
  ],
  "replication-factor-changed": [
    {
      what: "a higher replication factor for one topic",
      from: events({ replicationFactor: 2 }),
      bad: events({ replicationFactor: 3 }),
      good: events({ replicationFactor: 2, partitions: 4 }),
      at: 'topics.items["user.events"].replicationFactor',
      says: "which copies 1 partition.",
    },
    {
      what: "a higher default replication factor, with the cost for all topics that inherit it",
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
      what: "a topic that is removed from the stack file",
      from: events({}),
      bad: {},
      good: events({ state: "absent" }),
      at: 'topics.items["user.events"]',
      says: "state=absent",
    },
  ],
};
