/** Topics. */
import { type CasesByRule, kafka, topics } from "./case.ts";

export const TOPICS: CasesByRule = {
  "partitions-not-positive": [
    {
      what: "a topic without partitions",
      bad: topics({ a: { partitions: 0 } }),
      good: topics({ a: { partitions: 1 } }),
      at: "topics.items.a.partitions",
      says: "at least 1",
    },
  ],
  "topic-name-invalid": [
    {
      what: "a topic name that Kafka rejects",
      bad: topics({ "user events": {} }),
      good: topics({ "user.events": {} }),
      at: 'topics.items["user events"]',
      says: "1 to 249",
    },
    {
      what: "a topic name of 250 characters",
      bad: topics({ ["a".repeat(250)]: {} }),
      good: topics({ ["a".repeat(249)]: {} }),
      at: `topics.items.${"a".repeat(250)}`,
      says: "1 to 249",
    },
    {
      what: "a topic name that is not a valid ConfigMap key",
      bad: topics({ "..orders": {} }),
      good: topics({ ".orders": {} }),
      at: 'topics.items["..orders"]',
      says: "two dots",
    },
    {
      what: "the name of one of Kafka's internal topics",
      bad: topics({ __consumer_offsets: {} }),
      good: topics({ _schemas: {}, "__debezium-heartbeat.shop": {}, __CruiseControlMetrics: {} }),
      at: "topics.items.__consumer_offsets",
      says: "Kafka creates this topic itself",
    },
    {
      what: "a dead-letter topic name that Kafka rejects",
      bad: { topics: { deadLetter: "dead letter" } },
      good: { topics: { deadLetter: "dead-letter" } },
      at: "topics.deadLetter",
      says: "1 to 249",
    },
  ],
  "topic-name-collision": [
    {
      what: "two topic names that differ only by . and _",
      bad: topics({ "user.events": {}, user_events: {} }),
      good: topics({ "user.events": {}, "user-events": {} }),
      at: "topics.items.user_events",
      says: "user.events and user_events",
    },
  ],
  "compaction-off": [
    {
      what: "a disabled log cleaner in a stack with compacted topics",
      bad: {
        ...kafka({ config: { "log.cleaner.enable": false } }),
        ...topics({ state: { cleanupPolicy: "compact" } }),
      },
      good: {
        ...kafka({ config: { "log.cleaner.enable": true } }),
        ...topics({ state: { cleanupPolicy: "compact" } }),
      },
      at: 'kafka.config["log.cleaner.enable"]',
      says: "compacts __consumer_offsets, state",
    },
    {
      what: "a disabled log cleaner even if only Kafka's internal topics are compacted",
      bad: kafka({ config: { "log.cleaner.enable": "False" } }),
      good: kafka({}),
      at: 'kafka.config["log.cleaner.enable"]',
      says: "__consumer_offsets",
    },
    {
      what: "a disabled log cleaner, while the heap is not reported as too small for the cleaner's buffer",
      bad: kafka({ heap: "128m", config: { "log.cleaner.enable": false } }),
      good: kafka({ heap: "128m", config: { "log.cleaner.dedupe.buffer.size": 16_777_216 } }),
      at: 'kafka.config["log.cleaner.enable"]',
      says: "remove it",
    },
  ],
  "compact-with-retention": [
    {
      what: "a time limit on a topic that is only compacted",
      bad: topics({ a: { cleanupPolicy: "compact", retention: "7d" } }),
      good: topics({ a: { cleanupPolicy: "compact,delete", retention: "7d" } }),
      at: "topics.items.a.retention",
      says: "compact,delete",
    },
  ],
  "retention-under-size-limit": [
    {
      what: "a topic with unlimited retention that inherits the brokers' size limit",
      bad: { kafka: { retentionBytes: "1Gi" }, ...topics({ a: { retention: "unlimited" } }) },
      good: { kafka: { retentionBytes: "1Gi" }, ...topics({ a: { retention: "unlimited", retentionBytes: "1Gi" } }) },
      at: "topics.items.a.retention",
      says: "or to unlimited if",
    },
    {
      what: "a topic with a long retention that inherits the brokers' size limit",
      bad: { kafka: { retentionBytes: "1Gi" }, ...topics({ a: { retention: "365d" } }) },
      good: { kafka: { retentionBytes: "1Gi" }, ...topics({ a: { retention: "365d", retentionBytes: "9Gi" }, b: {} }) },
      at: "topics.items.a.retention",
      says: "with 1Gi per partition",
    },
  ],
  "unbounded-topic": [
    {
      what: "a topic with neither a time limit nor a size limit",
      bad: topics({ a: { retention: "unlimited" } }),
      good: topics({ a: { retention: "unlimited", retentionBytes: "1Gi" } }),
      at: "topics.items.a.retention",
      says: "a time or size limit",
    },
  ],
  "segment-over-retention": [
    {
      what: "a topic whose segments outlive its retention",
      bad: topics({ a: { retention: "1h", config: { "segment.ms": 86_400_000 } } }),
      good: topics({ a: { retention: "1d", config: { "segment.ms": 86_400_000 } } }),
      at: 'topics.items.a.config["segment.ms"]',
      says: "after 1d, with a retention of 1h",
    },
    {
      what: "brokers whose segments outlive the retention of a topic",
      bad: { kafka: { config: { "log.roll.hours": 24 } }, ...topics({ a: { retention: "1h" } }) },
      good: { kafka: { config: { "log.roll.hours": 24 } }, ...topics({ a: { cleanupPolicy: "compact" } }) },
      at: 'kafka.config["log.roll.hours"]',
      says: "a retention of 1h of a",
    },
  ],
  "client-property-misspelt": [
    {
      what: "a group config in clients.consumer",
      bad: { clients: { consumer: { "share.auto.offset.reset": "earliest" } } },
      good: { clients: { consumer: { "share.acknowledgement.mode": "explicit" } } },
      at: 'clients.consumer["share.auto.offset.reset"]',
      says: "it is a group config",
    },
    {
      what: "a consumer property in clients.producer",
      bad: { clients: { producer: { "max.poll.records": 100 } } },
      good: { clients: { consumer: { "max.poll.records": 100 } } },
      at: 'clients.producer["max.poll.records"]',
      says: "move it to clients.consumer",
    },
    {
      what: "a broker property in clients.consumer",
      bad: { clients: { consumer: { "message.max.bytes": 1_000_000 } } },
      good: { kafka: { config: { "message.max.bytes": 1_000_000 } } },
      at: 'clients.consumer["message.max.bytes"]',
      says: "it is a broker property",
    },
    {
      what: "a misspelt producer property, but not a property of another client library",
      bad: { clients: { producer: { "linger.mss": 5 } } },
      good: { clients: { producer: { "queue.buffering.max.ms": 5, "sasl.mechanisms": "PLAIN" } } },
      at: 'clients.producer["linger.mss"]',
      says: "did you mean linger.ms?",
    },
  ],
  "producer-not-idempotent": [
    {
      what: "an idempotent producer with acks=1",
      bad: { clients: { producer: { acks: "1" } } },
      good: { clients: { producer: { acks: "1", "enable.idempotence": "false" } } },
      at: "clients.producer.acks",
      says: "can cause duplicate records",
    },
  ],
};
