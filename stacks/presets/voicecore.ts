/**
 * The preset for the VoiceCore AI system, which carries call events in a service mesh. The system specifies a single
 * cluster size, which `prod` uses. The sizes of `dev` and `staging` are derived from that size, and GB is read as Gi.
 * The system chooses ZooKeeper for production, and KRaft with combined nodes for new clusters. "Assumed" marks values
 * that the system does not specify.
 */
import { DEV_CONTROLLER_RESOURCES, type Preset } from "./preset.ts";

/**
 * Builds the Avro schema of an event. The system requires a schema for each topic but specifies none, so the fields
 * come from its only example, a call event.
 */
const eventSchema = (name: string, ...ids: readonly string[]): string =>
  JSON.stringify({
    type: "record",
    name,
    namespace: "voicecore.events", // Assumed.
    fields: ["tenant_id", ...ids, "event_type", "data"].map((field) => ({ name: field, type: "string" })),
  });
const SCHEMAS = {
  "call.events-value": eventSchema("CallEvent", "call_id"),
  "ai.interactions-value": eventSchema("AiInteraction"),
  "crm.updates-value": eventSchema("CrmUpdate"),
  "system.metrics-value": eventSchema("SystemMetric"),
  "notification.events-value": eventSchema("NotificationEvent"),
  "integration.events-value": eventSchema("IntegrationEvent"),
  "analytics.events-value": eventSchema("AnalyticsEvent"),
  "billing.transactions-value": eventSchema("BillingTransaction"),
  "security.audit-value": eventSchema("SecurityAudit"),
};

export const VOICECORE_PRESET: Preset = {
  base: {
    always: {
      namespace: {
        name: "kafka",
        istioInjection: true,
        // Assumed. The mesh's init container needs NET_ADMIN, which the stricter standards don't allow.
        podSecurity: "privileged",
      },
      coordination: { mode: "zookeeper" },
      kafka: {
        networkThreads: 8,
        ioThreads: 8,
        compression: "snappy",
        defaultPartitions: 12, // Its topics have 12 to 24 partitions.
        retention: "7d", // Assumed.
      },
      zookeeper: {
        resources: { requests: { cpu: "1", memory: "2Gi" }, limits: { memory: "2Gi" } },
        storage: { data: "10Gi" },
      },
      topics: {
        items: {
          "call.events": { partitions: 24 },
          "ai.interactions": { partitions: 24 },
          "crm.updates": { partitions: 12 },
          "system.metrics": { partitions: 24 },
          "notification.events": { partitions: 12 },
          "integration.events": { partitions: 12 },
          "analytics.events": { partitions: 24 },
          // Both cleanup policies are set, because the topic is compacted and also has a time limit. `retentionBytes`
          // is unlimited, so that the environments' size limit never deletes billing records early.
          "billing.transactions": {
            partitions: 12,
            critical: true,
            cleanupPolicy: "compact,delete",
            retention: "30d",
            retentionBytes: "unlimited",
          },
          // The system calls this compacted topic immutable, which is only true while every event has a unique key.
          "security.audit": { partitions: 12, critical: true, cleanupPolicy: "compact" },
        },
        deadLetter: "dead-letter.events", // The topic is required, and its name is assumed.
      },
      schemaRegistry: {
        enabled: true,
        replicas: 2,
        resources: { requests: { cpu: "1", memory: "2Gi" }, limits: { memory: "2Gi" } },
        schemas: SCHEMAS,
      },
      connect: {
        enabled: true,
        replicas: 2,
        resources: { requests: { cpu: "2", memory: "4Gi" }, limits: { memory: "4Gi" } },
        // The system uses JDBC, Elasticsearch, S3 and the Avro converter, but does not specify where they come from.
        plugins: { confluent: { converter: "io.confluent.connect.avro.AvroConverter" } },
      },
      monitoring: {
        enabled: true,
        // The system specifies eight alerts, all of them critical.
        allAlerts: false,
        dashboards: ["watch", "connect"],
        alerts: {
          KafkaBrokerDown: { for: "5m" },
          KafkaOfflinePartitions: { for: "5m" },
          KafkaUnderReplicatedPartitions: { for: "10m" },
          KafkaConsumerLagHigh: { threshold: 1000, for: "10m", severity: "critical" },
          KafkaProducerLatencyHigh: { threshold: 1000, for: "5m", severity: "critical" },
          KafkaDiskUsageHigh: { threshold: 80, for: "10m", severity: "critical" },
          // The system specifies no thresholds for these alerts.
          KafkaISRShrink: { severity: "critical" },
          KafkaLeaderElectionRateHigh: { severity: "critical" },
        },
      },
      clients: {
        producer: {
          "compression.type": "snappy",
          "linger.ms": 10,
          "max.in.flight.requests.per.connection": 5, // Specified as "limited". Idempotence keeps order up to 5.
        },
        consumer: { "isolation.level": "read_committed", "enable.auto.commit": false },
      },
      scheduling: { antiAffinity: "required" },
    },
    kraft: { names: { brokers: "kafka-kraft" }, controllers: { mode: "combined" } },
  },
  // Each environment sets `retentionBytes` to keep the topics within 80 % of the disk, and uses segments small enough
  // for that limit to take effect. The limit is needed because the system specifies no average rate, only 1,000,000
  // events per second. That rate would fill 300 GB within two minutes, so it is treated as a burst.
  environments: {
    dev: {
      always: {
        deletionProtection: false,
        kafka: {
          replicas: 1,
          resources: { requests: { cpu: "500m", memory: "2Gi" }, limits: { memory: "2Gi" } },
          storage: { data: "20Gi" },
          retentionBytes: "64Mi",
          config: { "log.segment.bytes": 33_554_432 },
          terminationGrace: "60s",
        },
        zookeeper: { replicas: 1 },
        connect: {
          replicas: 1,
          heap: "512m",
          resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } },
        },
        schemaRegistry: {
          replicas: 1,
          resources: { requests: { cpu: "100m", memory: "512Mi" }, limits: { memory: "1Gi" } },
        },
        scheduling: { antiAffinity: "preferred" },
      },
      kraft: { controllers: { resources: DEV_CONTROLLER_RESOURCES } },
    },
    staging: {
      always: {
        kafka: {
          replicas: 3,
          replicationFactor: 3,
          minInSyncReplicas: 2,
          resources: { requests: { cpu: "1", memory: "4Gi" }, limits: { memory: "4Gi" } },
          storage: { data: "50Gi" },
          retentionBytes: "192Mi",
          config: { "log.segment.bytes": 67_108_864 },
        },
      },
    },
    prod: {
      always: {
        profile: "production",
        benchmark: { target: { messagesPerSecond: 1_000_000, p99: null } },
        kafka: {
          replicas: 3,
          replicationFactor: 3,
          minInSyncReplicas: 2,
          // Request the specified 4 cores but set no CPU limit, because throttling makes a broker fall out of the ISR.
          resources: { requests: { cpu: "4", memory: "8Gi" }, limits: { memory: "8Gi" } },
          heap: "4g",
          storage: { data: "100Gi" },
          retentionBytes: "384Mi",
          config: { "log.segment.bytes": 134_217_728 },
        },
      },
    },
  },
};
