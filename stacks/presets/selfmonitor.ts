/**
 * The preset for the SelfMonitor system, which carries the events of about twenty services and specifies three
 * environments. "Assumed" marks values that the system does not specify, and all other numbers come from the system.
 * The system runs Confluent Platform 7.4 (Kafka 3.4, out of support) on ZooKeeper. The preset uses a supported Apache
 * image instead, and `kafka.distribution: confluent` switches back to Confluent.
 */
import { DEV_CONTROLLER_RESOURCES, type Preset } from "./preset.ts";

const TOPICS = [
  ...["user.events", "transaction.events", "fraud.alerts", "ml.predictions", "analytics.events", "audit.events"],
  ...["notification.events", "document.events", "compliance.events", "integration.events", "system.events"],
];
/** The consumer groups and the topics that each of them reads. */
const CONSUMER_ROLES = Object.entries({
  "analytics-service": ["user.events", "transaction.events", "analytics.events"],
  "fraud-detection": ["transaction.events", "user.events"],
  "notification-service": ["user.events", "notification.events"],
  "audit-service": ["audit.events", "compliance.events"],
  "ml-service": ["user.events", "transaction.events", "ml.predictions"],
}).map(([group, topics]) => ({ role: "consumer" as const, topics, groups: [group] }));

/** The Avro schema that the system's producers write. */
const USER_EVENT_SCHEMA = JSON.stringify({
  type: "record",
  name: "UserEvent",
  fields: [
    { name: "event_id", type: "string" },
    { name: "event_type", type: "string" },
    { name: "user_id", type: "string" },
    { name: "timestamp", type: "long" },
    { name: "data", type: "string" },
  ],
});

export const SELFMONITOR_PRESET: Preset = {
  base: {
    always: {
      namespace: { name: "kafka" },
      coordination: { mode: "zookeeper" },
      names: { zookeeperClient: "zookeeper-service" },
      kafka: {
        compression: "snappy", // The system's own tuning choice.
        defaultPartitions: 4, // Assumed. This is the lowest count among its topics.
      },
      topics: {
        // The replication factor is 3 if there are enough brokers. Min ISR is not specified, so it defaults to 2 of 3.
        items: {
          "user.events": { partitions: 12, retention: "7d" },
          "transaction.events": { partitions: 12, retention: "30d" },
          "fraud.alerts": { partitions: 8, retention: "90d" },
          "ml.predictions": { partitions: 8, retention: "7d" },
          "analytics.events": { partitions: 12, retention: "30d" },
          "audit.events": { partitions: 6, retention: "365d" },
          "notification.events": { partitions: 6, retention: "7d" },
          "document.events": { partitions: 6, retention: "30d" },
          "compliance.events": { partitions: 4, retention: "365d" },
          "integration.events": { partitions: 8, retention: "7d" },
          "system.events": { partitions: 4, retention: "30d" },
        },
      },
      schemaRegistry: {
        enabled: true,
        aliases: ["schema-registry-service"],
        schemas: { "user.events-value": USER_EVENT_SCHEMA },
      },
      connect: {
        enabled: true,
        aliases: ["kafka-connect-service"],
        // The system specifies the connector and Avro, but not where the plugins come from.
        plugins: { confluent: { converter: "io.confluent.connect.avro.AvroConverter" } },
        connectors: {
          "backup-user-events": {
            class: "io.confluent.connect.s3.S3SinkConnector",
            plugin: "confluent",
            topics: ["user.events"],
            config: {
              "tasks.max": 3,
              "s3.bucket.name": "kafka-backups",
              "storage.class": "io.confluent.connect.s3.storage.S3Storage",
              "format.class": "io.confluent.connect.s3.format.avro.AvroFormat",
              "partition.duration.ms": 86_400_000,
              // The remaining values are assumed. There is one folder per day, by the record's date in UTC.
              "s3.region": "us-east-1",
              "flush.size": 10_000,
              "partitioner.class": "io.confluent.connect.storage.partitioner.TimeBasedPartitioner",
              "path.format": "'date'=YYYY-MM-dd",
              locale: "en-US",
              timezone: "UTC",
              "timestamp.extractor": "Record",
              // A file is closed after an hour even if no more records arrive. After a crash, some records may be in
              // two files.
              "rotate.schedule.interval.ms": 3_600_000,
              "behavior.on.null.values": "ignore",
              // The connector buffers one part in memory for each partition, so use a fifth of the default size.
              "s3.part.size": 5_242_880,
            },
          },
        },
      },
      ksqldb: { enabled: true },
      ui: { enabled: true, aliases: ["kafka-ui-service"] },
      monitoring: {
        // The system specifies five alerts, all of them critical.
        allAlerts: false,
        dashboards: ["overview", "consumers", "brokers", "topics", "connect"],
        alerts: {
          KafkaBrokerDown: { for: "1m" },
          KafkaConsumerLagHigh: { threshold: 1000, for: "5m", severity: "critical" },
          KafkaDiskUsageHigh: { threshold: 80, for: "10m", severity: "critical" },
          KafkaUnderReplicatedPartitions: { for: "5m" },
          KafkaOfflinePartitions: { for: "1m" },
        },
      },
      clients: {
        // Create the namespace with the label `name: selfmonitor`, because the system's network policy selects that
        // label and nothing else sets it.
        namespaces: {
          selfmonitor: { create: true, labels: { name: "selfmonitor" }, serviceAccount: "kafka-user" },
        },
        producer: { "compression.type": "snappy" },
      },
    },
  },
  environments: {
    dev: {
      always: {
        deletionProtection: false, // Assumed.
        kafka: {
          replicas: 1,
          // The 1Gi limit is assumed. The requested 512Mi cannot hold the heap, the JVM's overhead and the page cache.
          resources: { requests: { cpu: "250m", memory: "512Mi" }, limits: { memory: "1Gi" } },
          heap: "320m", // Assumed. It is under 512Mi, with room for the log cleaner's 128 MiB buffer.
          storage: { data: "10Gi" },
          terminationGrace: "60s", // Assumed, because a single broker cannot hand over its leaders.
        },
        zookeeper: { replicas: 1 },
        connect: {
          // Assumed.
          replicas: 1,
          heap: "512m",
          resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } },
        },
        schemaRegistry: {
          replicas: 1,
          resources: { requests: { cpu: "100m", memory: "512Mi" }, limits: { memory: "1Gi" } },
        },
      },
      kraft: { controllers: { mode: "combined", resources: DEV_CONTROLLER_RESOURCES } }, // Assumed, to save a pod.
    },
    staging: {
      always: {
        kafka: {
          replicas: 3,
          replicationFactor: 3,
          // The CPU and the limits are assumed.
          resources: { requests: { cpu: "500m", memory: "1Gi" }, limits: { memory: "1Gi" } },
          storage: { data: "50Gi" },
        },
        monitoring: { enabled: true },
      },
    },
    prod: {
      always: {
        profile: "production",
        kafka: {
          replicas: 5,
          replicationFactor: 3,
          // The CPU and the limits are assumed.
          resources: { requests: { cpu: "1", memory: "2Gi" }, limits: { memory: "2Gi" } },
          storage: { data: "100Gi" },
          // The system specifies 1,000,000 events per day. The record size is assumed.
          load: { messagesPerSecond: 11.6, recordBytes: 1024 },
        },
        benchmark: { target: { messagesPerSecond: 11.6, p99: "10ms" } },
        monitoring: { enabled: true },
        security: { mode: "scram", networkPolicies: true },
        // The system uses a single user for all its services, with these consumer groups.
        users: { items: { "kafka-user": { roles: [{ role: "producer", topics: TOPICS }, ...CONSUMER_ROLES] } } },
        backup: { enabled: true, bucket: "kafka-backups", topics: ["user.events"] },
        scheduling: { antiAffinity: "required" }, // Assumed, because replicas on one host are lost together.
      },
    },
  },
};
