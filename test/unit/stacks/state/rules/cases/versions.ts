/** Rejected changes to Kafka and metadata versions, each with the nearest change that passes. */
import { type ChangeCases, events, zookeeper } from "./case.ts";

export const VERSIONS: ChangeCases = {
  "zookeeper-downgraded": [
    {
      what: "an older ZooKeeper",
      from: { ...zookeeper(3), zookeeper: { replicas: 3, version: "3.9.3" } },
      bad: { ...zookeeper(3), zookeeper: { replicas: 3, version: "3.8.4" } },
      good: { ...zookeeper(3), zookeeper: { replicas: 3, version: "3.9.4" } },
      at: "zookeeper.version",
      says: "3.9.3 or newer",
    },
  ],
  "old-clients-cut-off": [
    {
      what: "the upgrade from Kafka 3.9 to 4",
      from: { kafka: { version: "3.9.1" } },
      bad: { kafka: { version: "4.3.1", metadataVersion: "3.9-IV0" } },
      good: { kafka: { version: "3.9.2" } },
      at: "kafka.version",
      says: "--old-clients",
    },
  ],
  "distribution-changed": [
    {
      what: "Confluent's image in place of Apache's",
      from: {},
      bad: { kafka: { distribution: "confluent" } },
      good: { kafka: { distribution: "apache" } },
      at: "kafka.distribution",
      says: "other paths",
    },
  ],
  "own-topics-partitions": [
    {
      what: "another number of partitions for an internal topic that already exists",
      from: {},
      bad: { kafka: { config: { "offsets.topic.num.partitions": 100 } } },
      good: { kafka: { config: { "offsets.retention.minutes": 20_160 } } },
      at: 'kafka.config["offsets.topic.num.partitions"]',
      says: "for nothing",
    },
  ],
  "kafka-downgraded": [
    {
      what: "a downgrade to a release line that cannot read the metadata",
      from: { kafka: { version: "4.2.1" } },
      bad: { kafka: { version: "4.1.2" } },
      good: { kafka: { version: "4.2.0" } },
      at: "kafka.version",
      says: "4.2-IV1",
    },
  ],
  "formatted-by-newer": [
    {
      what: "Kafka 4.3 after 4.4",
      from: { kafka: { version: "4.4.0", metadataVersion: "4.3-IV0" } },
      bad: { kafka: { version: "4.3.2" } },
      good: { kafka: { version: "4.4.0", metadataVersion: "4.3-IV0" } },
      at: "kafka.version",
      says: "Ready with 4.4.0",
    },
  ],
  "upgrade-in-one-step": [
    {
      what: "an upgrade to Kafka 4 together with the switch from ZooKeeper to KRaft",
      from: zookeeper(3),
      bad: { kafka: { version: "4.3.1" } },
      good: { ...zookeeper(3), kafka: { version: "3.9.1" } },
      at: "kafka.version",
      says: "in a separate deployment",
    },
  ],
  "topic-value-before-upgrade": [
    {
      what: "an upgrade to Kafka 4.1 together with the larger segment.bytes that it requires of a topic",
      from: { kafka: { version: "4.0.2" }, ...events({ config: { "segment.bytes": "524288" } }) },
      bad: { kafka: { version: "4.1.2" }, ...events({ config: { "segment.bytes": "1048576" } }) },
      good: { kafka: { version: "4.0.2" }, ...events({ config: { "segment.bytes": "1048576" } }) },
      at: "kafka.version",
      says: "until that config is at least 1048576",
    },
  ],
  "metadata-downgraded": [
    {
      what: "a metadata version below the finalised one",
      from: { kafka: { version: "4.3.1", metadataVersion: "4.2-IV1" } },
      bad: { kafka: { version: "4.3.1", metadataVersion: "4.2-IV0" } },
      good: { kafka: { version: "4.3.1", metadataVersion: "4.3-IV0" } },
      at: "kafka.metadataVersion",
      says: "4.2-IV1 or newer",
    },
  ],
};
