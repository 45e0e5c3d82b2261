/** The cases for replication. */
import { type CasesByRule, kafka, production, topics } from "./case.ts";

const LOAD = { messagesPerSecond: 1_000, recordBytes: 10_240 };

export const REPLICATION: CasesByRule = {
  "throttle-under-writes": [
    {
      what: "a reassignment throttle below the write rate",
      rows: "R-OPS-02",
      bad: kafka({ load: LOAD, rebalance: { throttle: "5Mi" } }),
      good: kafka({ load: LOAD, rebalance: { throttle: "20Mi" } }),
      at: "kafka.rebalance.throttle",
      says: "kafka.rebalance.throttle=20Mi",
    },
  ],
  "replication-factor-over-brokers": [
    {
      what: "a replication factor above the number of brokers",
      rows: "R-PRG-17",
      bad: kafka({ replicas: 3, replicationFactor: 4 }),
      good: kafka({ replicas: 4, replicationFactor: 4 }),
      at: "kafka.replicationFactor",
      says: "kafka.replicas=4",
    },
    {
      what: "a topic with a higher replication factor than there are brokers",
      bad: topics({ a: { replicationFactor: 5 } }),
      good: topics({ a: { replicationFactor: 3 }, b: { replicationFactor: 5, state: "absent" } }),
      at: "topics.items.a.replicationFactor",
      says: "at most 3",
    },
  ],
  "production-single-copy": [
    {
      what: "a default replication factor of 1 in production",
      bad: production(kafka({ replicationFactor: 1 })),
      good: production(kafka({ replicationFactor: 2 })),
      at: "kafka.replicationFactor",
      says: "kafka.replicationFactor=3",
    },
    {
      what: "a topic with a replication factor of 1 in production",
      bad: production(topics({ a: { replicationFactor: 1 } })),
      good: production(topics({ a: { replicationFactor: 2 } })),
      at: "topics.items.a.replicationFactor",
      says: "at least 2",
    },
  ],
  "production-single-acknowledgement": [
    {
      what: "a minInSyncReplicas of 1 in production",
      bad: production(kafka({ minInSyncReplicas: 1 })),
      good: production(kafka({ minInSyncReplicas: 2 })),
      at: "kafka.minInSyncReplicas",
      says: "kafka.minInSyncReplicas=2",
    },
  ],
  "replication-not-positive": [
    {
      what: "a topic without replicas",
      bad: topics({ a: { replicationFactor: 0 } }),
      good: topics({ a: { replicationFactor: 1 } }),
      at: "topics.items.a.replicationFactor",
      says: "at least 1",
    },
    {
      what: "a topic with a minInSyncReplicas of 0",
      bad: topics({ a: { minInSyncReplicas: 0 } }),
      good: topics({ a: { minInSyncReplicas: 1 } }),
      at: "topics.items.a.minInSyncReplicas",
      says: "at least 1",
    },
  ],
  "min-isr-not-below-rf": [
    {
      what: "a minInSyncReplicas as high as the replication factor",
      rows: "R-PRG-17",
      bad: kafka({ minInSyncReplicas: 3 }),
      good: kafka({ minInSyncReplicas: 2 }),
      at: "kafka.minInSyncReplicas",
      says: "kafka.minInSyncReplicas=2",
    },
    {
      what: "a topic's minInSyncReplicas that is as high as the topic's replication factor",
      bad: topics({ a: { replicationFactor: 2, minInSyncReplicas: 2 } }),
      good: topics({ a: { replicationFactor: 2 } }),
      at: "topics.items.a.minInSyncReplicas",
      says: "at most 1",
    },
    {
      what: "a minInSyncReplicas of 2 with one broker",
      bad: kafka({ replicas: 1, minInSyncReplicas: 2 }),
      good: kafka({ replicas: 1, minInSyncReplicas: 1 }),
      at: "kafka.minInSyncReplicas",
      says: "because the replication factor is 1",
    },
  ],
  "critical-topic-weak": [
    {
      what: "a critical topic with two replicas in production",
      bad: production(topics({ a: { critical: true, replicationFactor: 2 } })),
      good: production(topics({ a: { critical: true } })),
      at: "topics.items.a.critical",
      says: "at least 3 and a minInSyncReplicas of at least 2",
    },
  ],
};
