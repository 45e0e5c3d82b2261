/** The cases for the contents of the brokers' image, such as its classes and the JVM flags that its Java accepts. */

import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { JsonObject } from "../../../../../../components/shared/settings/path.ts";
import { deepMergeSettings } from "../../../../../../stacks/settings/merge.ts";
import { type CasesByRule, kafka } from "./case.ts";
import { KAFKA_KEYS } from "./kafkaKeys.ts";
import { TIERED_STORAGE } from "./tieredStorage.ts";

const CRUISE_CONTROL = "com.linkedin.kafka.cruisecontrol.metricsreporter.CruiseControlMetricsReporter";
const JMX = "org.apache.kafka.common.metrics.JmxReporter";
const OWN = "registry.example/kafka-with-plugins:4.3.2";

/** A key, a class that Kafka's image lacks, and an alternative that the image contains. */
const CLASSES = [
  ["metric.reporters", `${JMX}, ${CRUISE_CONTROL}`, JMX],
  [
    "principal.builder.class",
    "org.example.Names",
    "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder",
  ],
  ["group.consumer.assignors", "range,org.example.Assignor", "range"],
  ["create.topic.policy.class.name", "org.example.Policy", ""],
  ["client.quota.callback.class", "org.example.Quotas", ""],
  // This class exists only in Kafka's test jar.
  ["remote.log.storage.manager.class.name", "org.apache.kafka.server.log.remote.storage.LocalTieredStorage", ""],
  ["rlmm.config.remote.log.metadata.producer.interceptor.classes", "org.example.Interceptor", ""],
  // This key is not listed in kafka/pluginClasses.ts, but every key that ends in `.class` takes a class name.
  [
    "rlmm.config.remote.log.metadata.producer.partitioner.class",
    "org.example.Partitioner",
    "org.apache.kafka.clients.producer.RoundRobinPartitioner",
  ],
] as const;

const DR = { brokers: "kafka.dr.example.com:9092", protocol: "PLAINTEXT" } as const;
const COPIES = { enabled: true, clusters: { dr: DR } };
const AVRO = "io.confluent.connect.avro.AvroConverter";

const classes = (key: string, value: string, image?: string): SettingsInput =>
  kafka({ ...(image === undefined ? {} : { image }), config: value === "" ? {} : { [key]: value } });

/** Returns the same cases with a custom image, so that the plugin classes in their good inputs are accepted. */
const withPlugins = (cases: CasesByRule[string] = []): CasesByRule[string] => {
  const inOwnImage = (input: SettingsInput | JsonObject) => deepMergeSettings(input, kafka({ image: OWN }));
  return cases.map((one) => ({ ...one, bad: inOwnImage(one.bad), good: inOwnImage(one.good) }));
};

export const IMAGE_CONTENT: CasesByRule = {
  "tiered-storage-missing": withPlugins(TIERED_STORAGE["tiered-storage-missing"]),
  "class-not-in-image": [
    ...CLASSES.map(([key, bad, good]) => ({
      what: `a third-party class in ${key}`,
      bad: classes(key, bad),
      good: classes(key, good),
      at: `kafka.config["${key}"]`,
      says: "set kafka.image to your own image",
    })),
    ...(["producer.interceptor.classes", "producer.partitioner.class"] as const).map((key) => ({
      what: `a third-party class in MirrorMaker's ${key}`,
      bad: { mirrorMaker: { ...COPIES, config: { [key]: "org.example.Own" } } },
      good: { ...kafka({ image: OWN }), mirrorMaker: { ...COPIES, config: { [key]: "org.example.Own" } } },
      at: `mirrorMaker.config["${key}"]`,
      says: "org.example.Own",
    })),
    {
      what: "a third-party class in the config of one MirrorMaker cluster",
      bad: {
        mirrorMaker: { ...COPIES, clusters: { dr: { ...DR, config: { "consumer.interceptor.classes": "a.B" } } } },
      },
      good: { mirrorMaker: { ...COPIES, clusters: { dr: { ...DR, config: { "consumer.max.poll.records": 5 } } } } },
      at: 'mirrorMaker.clusters.dr.config["consumer.interceptor.classes"]',
      says: "a.B",
    },
    {
      what: "a default converter that no Connect plugin provides",
      bad: { connect: { enabled: true, config: { "value.converter": AVRO } } },
      good: { connect: { enabled: true, config: { "value.converter": AVRO }, plugins: { avro: { image: "avro:8" } } } },
      at: 'connect.config["value.converter"]',
      says: "connect.plugins",
    },
    {
      what: "a third-party class if kafka.image is the official image, but not if it is a custom image",
      bad: classes("metric.reporters", CRUISE_CONTROL, "apache/kafka:4.3.2"),
      good: classes("metric.reporters", CRUISE_CONTROL, OWN),
      at: 'kafka.config["metric.reporters"]',
      says: "in apache/kafka:4.3.2",
    },
  ],
  "jvm-flag-removed": [
    ...(KAFKA_KEYS["jvm-flag-removed"] ?? []),
    {
      what: "a flag that Java 17 accepts but the official image's Java 21 does not",
      bad: kafka({ jvmOptions: ["-XX:-UseBiasedLocking"] }),
      good: kafka({ jvmOptions: ["-XX:-UseBiasedLocking"], image: OWN }),
      at: "kafka.jvmOptions",
      says: "Java 21",
    },
    {
      what: "a removed flag for the controllers, even on Kafka 3.9",
      bad: { ...kafka({ version: "3.9.2" }), controllers: { jvmOptions: ["-XX:+UseContainerCpuShares"] } },
      good: { ...kafka({ version: "3.9.2" }), controllers: { jvmOptions: ["-XX:+UseContainerSupport"] } },
      at: "controllers.jvmOptions",
      says: "-XX:ActiveProcessorCount",
    },
  ],
};
