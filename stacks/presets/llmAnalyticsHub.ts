/**
 * The preset for the LLM Analytics Hub system, which runs a secured cluster. The system specifies a single cluster
 * size, which `prod` uses. The sizes of `dev` and `staging` are derived from that size, and GB is read as Gi. The
 * system specifies Kafka 3.6 on ZooKeeper 3.8.3, but the preset uses a supported Kafka version. "Assumed" marks values
 * that the system does not specify.
 */
import { DEV_CONTROLLER_RESOURCES, type Preset } from "./preset.ts";

export const LLM_ANALYTICS_HUB_PRESET: Preset = {
  base: {
    always: {
      namespace: {
        name: "llm-analytics-hub", // Assumed.
        quota: { cpu: "50", memory: "200Gi", storage: "5Ti" },
        // The system requires a LimitRange but gives no numbers. These leave room for its brokers with 4 cores and
        // 16Gi.
        limitRange: {
          default: { cpu: "1", memory: "1Gi" },
          defaultRequest: { cpu: "100m", memory: "256Mi" },
          max: { cpu: "8", memory: "32Gi" },
        },
      },
      coordination: { mode: "zookeeper" },
      kafka: {
        networkThreads: 8,
        ioThreads: 16,
        compression: "lz4",
        autoCreateTopics: false,
        defaultPartitions: 8, // Its topics have 8 to 32 partitions.
        retention: "7d",
      },
      zookeeper: { version: "3.8.3" },
      topics: {
        // All topics use the cluster's defaults: replication factor 3, min ISR 2, lz4 and 7 days.
        items: {
          "llm-events": { partitions: 32 },
          "llm-metrics": { partitions: 32 },
          "llm-analytics": { partitions: 16 },
          "llm-traces": { partitions: 32 },
          "llm-errors": { partitions: 16 },
          "llm-audit": { partitions: 8, cleanupPolicy: "compact" },
          "llm-aggregated-metrics": { partitions: 16 },
          "llm-alerts": { partitions: 8 },
          "llm-usage-stats": { partitions: 16 },
          "llm-model-performance": { partitions: 16 },
          "llm-cost-tracking": { partitions: 8 },
          "llm-user-feedback": { partitions: 8 },
          "llm-session-events": { partitions: 16 },
          "llm-deadletter": { partitions: 8 },
        },
        deadLetter: "llm-deadletter",
      },
      security: { mode: "scram-tls", betweenNodes: "scram", networkPolicies: true },
      certificates: { jks: true },
      // These hosts are placeholders, because the system chooses its real hosts before going to production.
      externalAccess: { enabled: true, hostTemplate: "kafka-{id}.example.com", bootstrapHost: "kafka.example.com" },
      rackAwareness: { enabled: true },
      // All alerts are enabled. The system promises a write latency of 50 ms.
      monitoring: {
        enabled: true,
        alerts: { KafkaProduceTailLatencyHigh: { threshold: 50 } },
        dashboards: ["cluster", "lag", "runtime", "connect"],
      },
      mirrorMaker: { enabled: true },
      backup: { enabled: true },
      clients: { producer: { "compression.type": "lz4", "batch.size": 32_768 } },
      scheduling: { antiAffinity: "required", zoneSpread: "preferred" },
    },
  },
  // Each environment sets `retentionBytes` to keep the topics within 80 % of the disk, and uses segments small enough
  // for that limit to take effect. The limit is needed because the system specifies no average rate, only 100,000
  // messages per second. That rate would write about 180 TB in 7 days, so it is treated as a burst.
  environments: {
    dev: {
      always: {
        deletionProtection: false,
        kafka: {
          replicas: 1,
          resources: { requests: { cpu: "500m", memory: "2Gi" }, limits: { memory: "2Gi" } },
          storage: { data: "20Gi", logs: "5Gi" },
          retentionBytes: "32Mi",
          config: { "log.segment.bytes": 16_777_216 },
          terminationGrace: "60s",
        },
        zookeeper: { replicas: 1 },
        scheduling: { antiAffinity: "preferred" },
        rackAwareness: { enabled: false }, // Assumed, because a single node often has no zone.
      },
      kraft: { controllers: { mode: "combined", resources: DEV_CONTROLLER_RESOURCES } },
    },
    staging: {
      always: {
        kafka: {
          replicas: 3,
          replicationFactor: 3,
          minInSyncReplicas: 2,
          resources: { requests: { cpu: "1", memory: "4Gi" }, limits: { memory: "4Gi" } },
          storage: { class: "fast-ssd", data: "100Gi", logs: "20Gi" },
          retentionBytes: "192Mi",
          config: { "log.segment.bytes": 134_217_728 },
        },
        controllers: { storage: { class: "fast-ssd" } },
        zookeeper: {
          replicas: 3,
          resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { cpu: "1", memory: "1Gi" } },
          storage: { class: "fast-ssd", data: "20Gi", logs: "10Gi" },
        },
      },
    },
    prod: {
      always: {
        profile: "production",
        benchmark: { target: { messagesPerSecond: 100_000, p99: "50ms" } },
        kafka: {
          replicas: 3,
          replicationFactor: 3,
          minInSyncReplicas: 2,
          resources: { requests: { cpu: "2", memory: "16Gi" }, limits: { cpu: "4", memory: "16Gi" } },
          heap: "8g",
          storage: { class: "fast-ssd", data: "500Gi", logs: "100Gi" },
          retentionBytes: "1536Mi",
          config: { "log.segment.bytes": 268_435_456 },
        },
        controllers: { storage: { class: "fast-ssd" } },
        zookeeper: {
          replicas: 3,
          heap: "3g",
          resources: { requests: { cpu: "500m", memory: "4Gi" }, limits: { cpu: "1", memory: "4Gi" } },
          storage: { class: "fast-ssd", data: "100Gi", logs: "50Gi" },
        },
      },
    },
  },
};
