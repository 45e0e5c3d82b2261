/** Versions, images, brokers and voters. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { type CasesByRule, kafka, production, topics } from "./case.ts";

const leaving = (emptyVoters: string[]): SettingsInput => ({
  coordination: { mode: "zookeeper", phase: "kraft", emptyVoters },
});

const lost = (emptyVoters: string[]): SettingsInput => ({ coordination: { quorum: "dynamic", emptyVoters } });

const MIRROR_TARGET = { dr: { brokers: "kafka.dr.example.com:9093", secret: "dr-login" } };

const ZONE = "topology.kubernetes.io/zone";
const STRICT = { enabled: true, strict: true };
const withPool = (pool: object) => ({
  rackAwareness: STRICT,
  kafka: { pools: { extra: { firstId: 10, replicas: 2, ...pool } } },
});

export const CLUSTER: CasesByRule = {
  "selector-too-narrow": [
    {
      what: "a selector for one zone with strict racks",
      bad: { rackAwareness: STRICT, scheduling: { nodeSelector: { [ZONE]: "north" } } },
      good: { rackAwareness: STRICT, scheduling: { nodeSelector: { "topology.kubernetes.io/region": "north" } } },
      at: `scheduling.nodeSelector["${ZONE}"]`,
      says: "rackAwareness.strict requires 3",
    },
    {
      what: "controllers in one zone of a CSI driver, unless there is only one controller",
      bad: { rackAwareness: STRICT, controllers: { nodeSelector: { "topology.gke.io/zone": "north" } } },
      good: { rackAwareness: STRICT, controllers: { replicas: 1, nodeSelector: { "topology.gke.io/zone": "north" } } },
      at: 'controllers.nodeSelector["topology.gke.io/zone"]',
      says: "pods of kafka-controller stay Pending",
    },
    {
      what: "a pool that selects its zone with a label instead of the setting",
      bad: withPool({ nodeSelector: { [ZONE]: "north" } }),
      good: withPool({ zone: "north" }),
      at: `kafka.pools.extra.nodeSelector["${ZONE}"]`,
      says: "set kafka.pools.extra.zone=north",
    },
    {
      what: "a pool whose selector has another zone under another label",
      bad: withPool({ zone: "north", nodeSelector: { "topology.gke.io/zone": "south" } }),
      good: withPool({ zone: "north", nodeSelector: { "topology.gke.io/zone": "north" } }),
      at: 'kafka.pools.extra.nodeSelector["topology.gke.io/zone"]',
      says: "two zones at once",
    },
    {
      what: "a selector for one host with required anti-affinity",
      bad: { scheduling: { antiAffinity: "required", nodeSelector: { "kubernetes.io/hostname": "big" } } },
      good: { scheduling: { antiAffinity: "preferred", nodeSelector: { "kubernetes.io/hostname": "big" } } },
      at: 'scheduling.nodeSelector["kubernetes.io/hostname"]',
      says: "scheduling.antiAffinity=preferred",
    },
  ],
  "racks-in-one-zone": [
    {
      what: "rack awareness with a selector for one zone",
      bad: { rackAwareness: { enabled: true }, scheduling: { nodeSelector: { [ZONE]: "north" } } },
      good: { rackAwareness: { enabled: false }, scheduling: { nodeSelector: { [ZONE]: "north" } } },
      at: `scheduling.nodeSelector["${ZONE}"]`,
      says: "Rack awareness has no effect",
    },
    {
      what: "listed racks that the selector puts into one zone",
      bad: { rackAwareness: { enabled: true, zones: ["a", "b"] }, scheduling: { nodeSelector: { [ZONE]: "a" } } },
      good: { rackAwareness: { enabled: true, zones: ["a", "b"] } },
      at: `scheduling.nodeSelector["${ZONE}"]`,
      says: "claim the racks a, b",
    },
    {
      what: "all controllers in one zone",
      bad: { rackAwareness: { enabled: true }, controllers: { nodeSelector: { [ZONE]: "north" } } },
      good: { rackAwareness: { enabled: true }, controllers: { nodeSelector: { workload: "quorum" } } },
      at: `controllers.nodeSelector["${ZONE}"]`,
      says: "stops the whole cluster",
    },
  ],
  "concurrent-restarts-ineffective": [
    {
      what: "concurrent restarts without rack awareness",
      bad: { kafka: { replicas: 6, maxConcurrentRestarts: 2 } },
      good: { kafka: { replicas: 6, maxConcurrentRestarts: 2 }, rackAwareness: { enabled: true } },
      at: "kafka.maxConcurrentRestarts",
      says: "nearly all brokers share partitions",
    },
    {
      what: "concurrent restarts of combined nodes",
      bad: { kafka: { maxConcurrentRestarts: 2 }, controllers: { mode: "combined" } },
      good: { controllers: { mode: "combined" } },
      at: "kafka.maxConcurrentRestarts",
      says: "always restarts alone",
    },
  ],
  "zones-unused": [
    {
      what: "a list of zones while rack awareness is disabled",
      bad: { rackAwareness: { zones: ["a", "b"] } },
      good: { rackAwareness: { enabled: true, zones: ["a", "b"] } },
      at: "rackAwareness.zones",
      says: "set rackAwareness.enabled=true",
    },
  ],
  "zone-spread-required": [
    {
      what: "a required zone spread, which can keep a pod away from its volume",
      bad: { scheduling: { zoneSpread: "required" }, kafka: { replicas: 5 } },
      good: { scheduling: { zoneSpread: "required" }, kafka: { replicas: 3 } },
      at: "scheduling.zoneSpread",
      says: "preferred",
    },
  ],
  "zones-all-alike": [
    {
      what: "a list of zones that puts all brokers into the same zone",
      bad: { rackAwareness: { enabled: true, zones: ["a", "a", "a", "b"] } },
      good: { rackAwareness: { enabled: true, zones: ["a", "a", "b"] } },
      at: "rackAwareness.zones",
      says: "for all 3 brokers",
    },
  ],
  "kafka-version-unknown": [
    {
      what: "a version older than the oldest supported release line",
      bad: kafka({ version: "3.8.1" }),
      good: kafka({ version: "3.9.1" }),
      at: "kafka.version",
      says: "3.9, 4.0, 4.1, 4.2, 4.3",
    },
    {
      what: "an unknown version with MirrorMaker, whose rules need the version",
      bad: { ...kafka({ version: "2" }), mirrorMaker: { enabled: true, clusters: MIRROR_TARGET } },
      good: { ...kafka({ version: "3.9.1" }), mirrorMaker: { enabled: true, clusters: MIRROR_TARGET } },
      at: "kafka.version",
      says: "3.9, 4.0, 4.1, 4.2, 4.3",
    },
    {
      what: "Kafka 3.6 in ZooKeeper mode",
      rows: "R-CRD-32",
      bad: { ...kafka({ version: "3.6.1" }), coordination: { mode: "zookeeper" } },
      good: { ...kafka({ version: "3.9.2" }), coordination: { mode: "zookeeper" } },
      at: "kafka.version",
      says: "3.9",
    },
    {
      what: "a version without a patch number",
      bad: kafka({ version: "4.2" }),
      good: kafka({ version: "4.2.0" }),
      at: "kafka.version",
      says: "4.3.2",
    },
  ],
  "metadata-version-unknown": [
    {
      what: "a metadata version without its -IV suffix",
      bad: kafka({ metadataVersion: "4.2" }),
      good: kafka({ metadataVersion: "4.2-IV1" }),
      at: "kafka.metadataVersion",
      says: "4.2-IV1",
    },
  ],
  "metadata-version-above-kafka": [
    {
      what: "a metadata version that the brokers do not know",
      bad: kafka({ version: "4.1.2", metadataVersion: "4.2-IV0" }),
      good: kafka({ version: "4.1.2", metadataVersion: "3.9-IV0" }),
      at: "kafka.metadataVersion",
      says: "kafka.metadataVersion=4.1-IV1",
    },
  ],
  "zookeeper-with-kafka-4": [
    {
      what: "ZooKeeper with Kafka 4",
      rows: "R-CRD-03",
      bad: { coordination: { mode: "zookeeper" }, kafka: { version: "4.0.0" } },
      good: { coordination: { mode: "zookeeper" }, kafka: { version: "3.9.2" } },
      at: "kafka.version",
      says: "kafka.version=3.9.2",
    },
  ],
  "zookeeper-version-unknown": [
    {
      what: "ZooKeeper 3.6, which still uses log4j",
      bad: { coordination: { mode: "zookeeper" }, zookeeper: { version: "3.6.4" } },
      good: { coordination: { mode: "zookeeper" }, zookeeper: { version: "3.8.3" } },
      at: "zookeeper.version",
      says: "3.8 or 3.9",
    },
  ],
  "empty-voter-unknown": [
    {
      what: "a pod in emptyVoters that is not a voter",
      bad: { coordination: { emptyVoters: ["kafka-0"] } },
      good: { coordination: { emptyVoters: ["kafka-controller-0"] } },
      at: "coordination.emptyVoters",
      says: "kafka-controller-2",
    },
  ],
  "empty-voters-elect": [
    {
      what: "a majority of the controllers in emptyVoters",
      bad: { coordination: { emptyVoters: ["kafka-controller-0", "kafka-controller-1"] } },
      good: { coordination: { emptyVoters: ["kafka-controller-0"] } },
      at: "coordination.emptyVoters",
      says: "at most 1 of 3",
    },
    {
      what: "a majority of the controllers in emptyVoters during the migration from ZooKeeper",
      bad: leaving(["kafka-controller-0", "kafka-controller-1"]),
      good: leaving(["kafka-controller-0", "zookeeper-1"]),
      at: "coordination.emptyVoters",
      says: "at most 1 of 3",
    },
    {
      what: "a majority of the ZooKeeper ensemble in emptyVoters",
      bad: leaving(["zookeeper-1", "zookeeper-2"]),
      good: leaving(["zookeeper-0", "zookeeper-1", "zookeeper-2"]),
      at: "coordination.emptyVoters",
      says: "at most 1 of 3",
    },
    {
      what: "all voters of a dynamic quorum in emptyVoters, and suggests an override",
      bad: lost(["kafka-controller-0", "kafka-controller-1", "kafka-controller-2"]),
      good: lost(["kafka-controller-0"]),
      at: "coordination.emptyVoters",
      says: "allow this rule and give that as the reason",
    },
    {
      what: "most voters of a dynamic quorum in emptyVoters, and suggests listing all of them",
      bad: lost(["kafka-controller-0", "kafka-controller-1"]),
      good: lost(["kafka-controller-0"]),
      at: "coordination.emptyVoters",
      says: "list all voters",
    },
  ],
  "empty-voters-allowed": [
    {
      what: "an entry in emptyVoters, and advises removing it in the next deployment",
      bad: { coordination: { emptyVoters: ["kafka-controller-0"] } },
      good: { coordination: { emptyVoters: [] } },
      at: "coordination.emptyVoters",
      says: "in the next deployment",
    },
  ],
  "dynamic-quorum-release": [
    {
      what: "a dynamic quorum on Kafka 4.0",
      rows: "R-CRD-28",
      bad: { coordination: { quorum: "dynamic" }, kafka: { version: "4.0.2" } },
      good: { coordination: { quorum: "dynamic" }, kafka: { version: "4.1.2" } },
      at: "coordination.quorum",
      says: "Kafka 4.1 or newer",
    },
  ],
  "phase-without-zookeeper": [
    {
      what: "a migration phase in KRaft mode",
      rows: "R-CRD-31",
      bad: { coordination: { mode: "kraft", phase: "dual-write" } },
      good: { coordination: { mode: "kraft", phase: "kraft" } },
      at: "coordination.phase",
      says: "remove coordination.phase",
    },
  ],
  "migration-needs-dedicated": [
    {
      what: "a migration to combined nodes",
      rows: "R-CRD-28",
      bad: { coordination: { mode: "zookeeper", phase: "controllers" }, controllers: { mode: "combined" } },
      good: { coordination: { mode: "zookeeper", phase: "controllers" }, controllers: { mode: "dedicated" } },
      at: "controllers.mode",
      says: "controllers.mode=dedicated",
    },
  ],
  "image-distribution-mismatch": [
    {
      what: "a Confluent image with the Apache distribution",
      bad: kafka({ image: "registry.example/confluentinc/cp-kafka:8.3.0" }),
      good: kafka({ image: "registry.example/confluentinc/cp-kafka:8.3.0", distribution: "confluent" }),
      at: "kafka.image",
      says: "kafka.distribution=confluent",
    },
  ],
  "image-without-scripts": [
    {
      what: "Bitnami's image, whose scripts are in another folder",
      bad: kafka({ image: "docker.io/bitnami/kafka:4.3.1" }),
      good: kafka({ image: "registry.example/mirror/kafka:4.3.1" }),
      at: "kafka.image",
      says: "a mirror of the official image",
    },
    {
      what: "an image without scripts",
      bad: kafka({ image: "apache/kafka-native:4.3.1" }),
      good: kafka({ image: "apache/kafka:4.3.1" }),
      at: "kafka.image",
      says: "apache/kafka",
    },
    {
      what: "Confluent's ZooKeeper image",
      bad: { coordination: { mode: "zookeeper" }, zookeeper: { image: "confluentinc/cp-zookeeper:7.9.2" } },
      good: { coordination: { mode: "zookeeper" }, zookeeper: { image: "registry.example/zookeeper:3.8.4" } },
      at: "zookeeper.image",
      says: "the layout of zookeeper",
    },
  ],
  "image-version-mismatch": [
    {
      what: "an image whose version differs from kafka.version",
      bad: kafka({ image: "apache/kafka:4.2.0", version: "4.3.2" }),
      good: kafka({ image: "apache/kafka:4.2.0" }),
      at: "kafka.image",
      says: "kafka.version=4.2.0",
    },
    {
      what: "a Confluent image whose version does not match kafka.version",
      rows: "R-CRD-03",
      bad: kafka({ version: "3.9.2", distribution: "confluent", image: "confluentinc/cp-kafka:8.0.0" }),
      good: kafka({ version: "3.9.2", distribution: "confluent", image: "confluentinc/cp-kafka:7.9.1" }),
      at: "kafka.image",
      says: "Confluent Platform 7.9",
    },
  ],
  "prod-latest-tag": [
    {
      what: "the latest tag",
      bad: production({ agent: { image: "node:latest" } }),
      good: production({ agent: { image: "node:24" } }),
      at: "agent.image",
      says: "node:<release>",
    },
    {
      what: "an image without a tag, even if its registry has a port",
      bad: production(kafka({ image: "registry:5000/apache/kafka" })),
      good: production(kafka({ image: `registry:5000/apache/kafka@sha256:${"0123".repeat(16)}` })),
      at: "kafka.image",
      says: "or a digest",
    },
  ],
  "even-quorum": [
    {
      what: "two dedicated controllers",
      bad: { controllers: { replicas: 2 } },
      good: { controllers: { replicas: 3 } },
      at: "controllers.replicas",
      says: "controllers.replicas=3",
    },
    {
      what: "four combined nodes",
      bad: { controllers: { mode: "combined" }, kafka: { replicas: 4 } },
      good: { controllers: { mode: "dedicated" }, kafka: { replicas: 4 } },
      at: "kafka.replicas",
      says: "controllers.mode=dedicated",
    },
    {
      what: "four ZooKeeper nodes",
      rows: "R-CRD-05",
      bad: { coordination: { mode: "zookeeper" }, zookeeper: { replicas: 4 } },
      good: { coordination: { mode: "zookeeper" }, zookeeper: { replicas: 5 } },
      at: "zookeeper.replicas",
      says: "an odd number",
    },
  ],
  "quorum-too-large": [
    {
      what: "seven combined voters",
      bad: { controllers: { mode: "combined" }, kafka: { replicas: 7 } },
      good: { controllers: { mode: "combined" }, kafka: { replicas: 5 } },
      at: "kafka.replicas",
      says: "at most 5",
    },
    {
      what: "nine dedicated voters",
      bad: { controllers: { replicas: 9 } },
      good: { controllers: { replicas: 7 } },
      at: "controllers.replicas",
      says: "at most 7",
    },
  ],
  "prod-single-voter": [
    {
      what: "one controller in production",
      bad: production({ controllers: { replicas: 1 } }),
      good: production({ controllers: { replicas: 3 } }),
      at: "controllers.replicas",
      says: "3 or 5",
    },
    {
      what: "one ZooKeeper node in production",
      rows: "R-CRD-05",
      bad: production({ coordination: { mode: "zookeeper" }, zookeeper: { replicas: 1 } }),
      good: production({ coordination: { mode: "zookeeper" }, zookeeper: { replicas: 3 } }),
      at: "zookeeper.replicas",
      says: "3 or 5",
    },
  ],
  "prod-under-three-brokers": [
    {
      what: "two brokers in production",
      bad: production(kafka({ replicas: 2 })),
      good: production(kafka({ replicas: 3 })),
      at: "kafka.replicas",
      says: "kafka.replicas=3",
    },
  ],
  "prod-combined-controllers": [
    {
      what: "combined nodes in production",
      bad: production({ controllers: { mode: "combined" } }),
      good: production({ controllers: { mode: "dedicated" } }),
      at: "controllers.mode",
      says: "kafka-platform migrate <stack> controllers",
    },
  ],
  "too-many-brokers": [
    {
      what: "so many brokers that their ids would overlap with the controllers' ids",
      bad: kafka({ replicas: 101 }),
      good: kafka({ replicas: 100 }),
      at: "kafka.replicas",
      says: "at most 100",
    },
  ],
  "too-many-pods": [
    {
      what: "a million controllers",
      bad: { controllers: { mode: "dedicated", replicas: 1_000_000 } },
      good: { controllers: { mode: "dedicated", replicas: 3 } },
      at: "controllers.replicas",
      says: "set controllers.replicas=3",
    },
    {
      what: "too many Connect workers",
      bad: { connect: { enabled: true, replicas: 10_001 } },
      good: { connect: { enabled: true, replicas: 2 } },
      at: "connect.replicas",
      says: "at most 10,000",
    },
  ],
  "too-many-topics": [
    {
      what: "100,001 topics",
      bad: topics(Object.fromEntries(Array.from({ length: 100_001 }, (_, index) => [`t${index}`, {}]))),
      good: topics({ a: {} }),
      at: "topics.items",
      says: "at most 100,000",
    },
  ],
  "too-many-users": [
    {
      what: "100,001 users",
      bad: { users: { items: Object.fromEntries(Array.from({ length: 100_001 }, (_, index) => [`u${index}`, {}])) } },
      good: {},
      at: "users.items",
      says: "at most 100,000",
    },
  ],
  "too-many-partitions": [
    {
      what: "too many partitions in one topic",
      bad: topics({ a: { partitions: 2_000_000_000 } }),
      good: topics({ a: { partitions: 2000 } }),
      at: "topics.items.a.partitions",
      says: "at most 1,000,000",
    },
    {
      what: "too many partitions in total",
      bad: topics(Object.fromEntries(["a", "b", "c", "d", "e", "f"].map((name) => [name, { partitions: 900_000 }]))),
      good: topics({ a: { partitions: 2000 } }),
      at: "topics.items",
      says: "at most 5,000,000",
    },
  ],
  "partitions-per-broker": [
    {
      what: "more replicas than the maximum number of brokers could hold",
      bad: topics({ a: { partitions: 1_000_000 } }),
      good: topics({ a: { partitions: 4000 } }),
      at: "topics.items",
      says: "split the topics over several clusters",
    },
    {
      what: "more than 4,000 replicas per broker",
      bad: topics({ a: { partitions: 4001 } }),
      good: topics({ a: { partitions: 4000 } }),
      at: "topics.items",
      says: "kafka.replicas=4",
    },
  ],
};
