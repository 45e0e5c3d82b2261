/** Memory, disk and quotas. */

import type { SettingsInput } from "../../../../../../components/schema.ts";
import { type CasesByRule, kafka, memory, production, WITHOUT_LIMIT } from "./case.ts";

const BUFFER = "log.cleaner.dedupe.buffer.size";

export const CAPACITY: CasesByRule = {
  "heap-over-memory": [
    {
      what: "a heap as large as the memory",
      rows: "R-PRG-17",
      bad: kafka({ heap: "2g" }),
      good: kafka({ heap: "1g" }),
      at: "kafka.heap",
      says: "kafka.heap=1024m",
    },
    {
      what: "a heap that fits the limit but not the request",
      bad: kafka({ heap: "3g", resources: memory("2Gi", "8Gi") }),
      good: kafka({ heap: "3g", resources: memory("8Gi", "8Gi") }),
      at: "kafka.heap",
      says: "requests.memory",
    },
    {
      what: "a controller heap as large as the controller's memory",
      bad: { controllers: { heap: "1g" } },
      good: { controllers: { heap: "1g", resources: { requests: { memory: "2Gi" }, limits: { memory: "2Gi" } } } },
      at: "controllers.heap",
      says: "1Gi",
    },
  ],
  "heap-over-limit": [
    {
      what: "a controller heap that leaves no room for the JVM's overhead",
      bad: { controllers: { heap: "900m" } },
      good: { controllers: { heap: "700m" } },
      at: "controllers.heap",
      says: "controllers.resources.limits.memory=1253Mi",
    },
    {
      what: "a ZooKeeper heap that leaves no room for the JVM's overhead",
      bad: { coordination: { mode: "zookeeper" }, zookeeper: { heap: "1000m" } },
      good: { coordination: { mode: "zookeeper" }, zookeeper: { heap: "512m" } },
      at: "zookeeper.heap",
      says: "1.3 GiB",
    },
    {
      what: "a broker heap that leaves no room for the JVM's overhead",
      bad: kafka({ heap: "1800m" }),
      good: kafka({ heap: "1200m" }),
      at: "kafka.heap",
      says: "of JVM overhead",
    },
  ],
  "cleaner-buffer-over-heap": [
    {
      what: "a log cleaner buffer as large as the heap",
      bad: kafka({ heap: "1g", config: { [BUFFER]: 2 ** 30 } }),
      good: kafka({ heap: "1g", config: { [BUFFER]: 2 ** 29 } }),
      at: `kafka.config["${BUFFER}"]`,
      says: `kafka.config["${BUFFER}"]=715128832`,
    },
    {
      what: "a derived heap that is too small for the log cleaner's default buffer",
      bad: kafka({ resources: memory("256Mi", "1Gi") }),
      good: kafka({ resources: memory("384Mi", "1Gi") }),
      at: "kafka.heap",
      says: "kafka.heap=192m",
    },
  ],
  "memory-under-peak": [
    {
      what: "a small broker whose memory limit leaves no room for the JIT compiler",
      bad: kafka({ heap: "256m", resources: { requests: { memory: "640Mi" }, limits: { memory: "640Mi" } } }),
      good: kafka({ heap: "256m", resources: { requests: { memory: "640Mi" }, limits: { memory: "736Mi" } } }),
      at: "kafka.resources.limits.memory",
      says: "kafka.resources.limits.memory=736Mi",
    },
  ],
  "page-cache-starved": [
    {
      what: "a heap that leaves too little memory for the page cache",
      bad: kafka({ heap: "1400m" }),
      good: kafka({ heap: "1200m" }),
      at: "kafka.heap",
      says: "for the page cache",
    },
    {
      what: "a page cache that is too small for 30 s of the declared load",
      bad: kafka({ load: { messagesPerSecond: 50_000, recordBytes: 1024 }, retention: "1m" }),
      good: kafka({ load: { messagesPerSecond: 1000, recordBytes: 1024 }, retention: "1m" }),
      at: "kafka.heap",
      says: "30 s of writes",
    },
  ],
  "limit-below-request": [
    {
      what: "a memory limit below the request",
      bad: kafka({ resources: memory("4Gi", "3Gi") }),
      good: kafka({ resources: memory("4Gi", "4Gi") }),
      at: "kafka.resources.limits.memory",
      says: "kafka.resources.limits.memory=4Gi",
    },
    {
      what: "a CPU limit below the request",
      bad: { agent: { resources: { requests: { cpu: 1 }, limits: { cpu: "500m" } } } },
      good: { agent: { resources: { requests: { cpu: 1 }, limits: { cpu: "1000m" } } } },
      at: "agent.resources.limits.cpu",
      says: "at least the 1",
    },
  ],
  "prod-no-limits": [
    {
      what: "a container without a memory limit in production",
      rows: "R-NS-09",
      bad: { environment: "prod", ...WITHOUT_LIMIT },
      good: { environment: "prod" },
      at: "kafka.resources.limits.memory",
      says: "a memory limit",
    },
  ],
  "prod-memory-not-guaranteed": [
    {
      what: "a production broker whose memory limit exceeds its request",
      bad: production(kafka({ resources: memory("2Gi", "4Gi") })),
      good: production(kafka({ resources: memory("4Gi", "4Gi") })),
      at: "kafka.resources.requests.memory",
      says: "4Gi",
    },
  ],
  "disk-too-small": [
    {
      what: "a write rate and retention that would overfill the disk, and shows the numbers",
      bad: kafkaAndTopic({ messagesPerSecond: 100, recordBytes: 1024 }),
      good: kafkaAndTopic({ messagesPerSecond: 10, recordBytes: 1024 }),
      at: "kafka.storage.data",
      says: "100 messages/s of 1024 B",
    },
  ],
  "log-volume-too-small": [
    {
      what: "a log volume that a broker's logs would fill",
      bad: kafka({ storage: { logs: "2Gi" } }),
      good: kafka({ storage: { logs: "3Gi" } }),
      at: "kafka.storage.logs",
      says: "kafka.storage.logs=3Gi",
    },
    {
      what: "a log volume that has no room for the audit log",
      bad: { security: { mode: "scram" }, controllers: { storage: { logs: "3Gi" } } },
      good: { security: { mode: "scram" }, controllers: { storage: { logs: "4Gi" } } },
      at: "controllers.storage.logs",
      says: "controllers.storage.logs=4Gi",
    },
  ],
  "size-limit-over-disk": [
    {
      what: "size limits that together exceed the disk",
      rows: "R-BRK-30",
      bad: { kafka: { retentionBytes: "1Gi" }, topics: { items: { a: { partitions: 9 } } } },
      good: { kafka: { retentionBytes: "512Mi" }, topics: { items: { a: { partitions: 9 } } } },
      at: "kafka.retentionBytes",
      says: "80 %",
    },
    {
      what: "a size limit of one topic that exceeds the disk by itself",
      bad: {
        kafka: { storage: { data: "20Gi" } },
        topics: { items: { metrics: { partitions: 100, retentionBytes: "10Gi" } } },
      },
      good: {
        kafka: { storage: { data: "20Gi" } },
        topics: { items: { metrics: { partitions: 10, retentionBytes: "512Mi" } } },
      },
      at: "topics.items.metrics.retentionBytes",
      says: "raise kafka.storage.data",
    },
  ],
  "disk-under-own-topics": [
    {
      what: "a volume that consumer offsets alone could fill",
      bad: { kafka: { storage: { data: "2Gi" } } },
      good: { kafka: { storage: { data: "10Gi" } } },
      at: "kafka.storage.data",
      says: "__consumer_offsets",
    },
  ],
  "quota-too-small": [
    {
      what: "a quota below the pods' requests",
      bad: { namespace: { quota: { cpu: "2", memory: "200Gi", storage: "5Ti" } } },
      good: { namespace: { quota: { cpu: "3", memory: "200Gi", storage: "5Ti" } } },
      at: "namespace.quota.cpu",
      says: "2.41 cores",
    },
  ],
  "quota-under-growth": [
    {
      what: "a quota that rejects the expansion of the data volumes",
      bad: {
        kafka: { storage: { data: "100Gi", max: "1Ti" } },
        namespace: { quota: { cpu: "20", memory: "40Gi", storage: "340Gi" } },
      },
      good: {
        kafka: { storage: { data: "100Gi", max: "1Ti" } },
        namespace: { quota: { cpu: "20", memory: "40Gi", storage: "3102Gi" } },
      },
      at: "namespace.quota.storage",
      says: "set namespace.quota.storage=3102Gi",
    },
  ],
  "limit-range-too-small": [
    {
      what: "a LimitRange below the largest container",
      bad: { namespace: { limitRange: limitRange("1Gi") } },
      good: { namespace: { limitRange: limitRange("2Gi") } },
      at: "namespace.limitRange.max.memory",
      says: "the 2Gi of kafka.resources",
    },
    {
      what: "a LimitRange below the resources of the agent, which every deployment runs",
      bad: { namespace: { limitRange: limitRange("2Gi") }, agent: { resources: memory("3Gi", "3Gi") } },
      good: { namespace: { limitRange: limitRange("3Gi") }, agent: { resources: memory("3Gi", "3Gi") } },
      at: "namespace.limitRange.max.memory",
      says: "the 3Gi of agent.resources",
    },
  ],
  "limit-range-disorder": [
    {
      what: "a default limit above the maximum",
      bad: { namespace: { limitRange: { ...limitRange("2Gi"), default: { cpu: "1", memory: "4Gi" } } } },
      good: { namespace: { limitRange: { ...limitRange("2Gi"), default: { cpu: "1", memory: "2Gi" } } } },
      at: "namespace.limitRange.default.memory",
      says: "namespace.limitRange.default.memory=2Gi",
    },
    {
      what: "a default request above the default limit",
      bad: { namespace: { limitRange: { ...limitRange("2Gi"), defaultRequest: { cpu: "200m", memory: "128Mi" } } } },
      good: { namespace: { limitRange: { ...limitRange("2Gi"), defaultRequest: { cpu: "0.1", memory: "128Mi" } } } },
      at: "namespace.limitRange.defaultRequest.cpu",
      says: "at most the 100m",
    },
  ],
};

function kafkaAndTopic(load: { messagesPerSecond: number; recordBytes: number }): SettingsInput {
  return { kafka: { load }, topics: { items: { a: { partitions: 12 } } } };
}

function limitRange(max: string) {
  const small = { cpu: "100m", memory: "128Mi" };
  return { default: small, defaultRequest: small, max: { cpu: "8", memory: max } };
}
