/** Imports Strimzi's pod templates, and tiered storage from any source. */
import assert from "node:assert/strict";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { type ImportedFile, importedFile } from "./importedFile.ts";
import { cluster, inFolder, specs } from "./strimziFixtures.ts";

function imported(kafka: object, pool: object = {}, topicConfig: object = {}): ImportedFile {
  const { Kafka, KafkaNodePool, KafkaTopic } = specs();
  const text = cluster({
    Kafka: { kafka: { ...Kafka.kafka, ...kafka } },
    KafkaNodePool: { ...KafkaNodePool, roles: ["broker", "controller"], ...pool },
    KafkaTopic: { ...KafkaTopic, config: topicConfig },
  });
  return importedFile(inFolder({ "all.yaml": text }, (folder) => readClusterFromStrimzi(folder)));
}

describe("import --strimzi: templates", () => {
  const template = {
    pod: { metadata: { annotations: { owner: "shop" } }, tolerations: [{ key: "kafka", operator: "Exists" }] },
    kafkaContainer: {
      env: [
        { name: "TZ", value: "UTC" },
        { name: "KAFKA_OPTS", value: "-Da=b" },
      ],
    },
    perPodService: { metadata: { labels: { a: "b" } } },
  };

  it("become additions and scheduling, and the rest is reported", () => {
    const { at, report, errors } = imported({ template });
    assert.deepEqual(errors, []);
    assert.deepEqual(at("additions"), {
      kafka: { annotations: { owner: "shop" }, env: [{ name: "TZ", value: "UTC" }] },
    });
    assert.deepEqual(at("scheduling.tolerations"), template.pod.tolerations);
    assert.match(report, /env\[KAFKA_OPTS\]: the rule addition-taken/);
    assert.match(report, /kafka.template.perPodService: /);
  });

  it("of a pool replace only the same section of the cluster's template", () => {
    const { at } = imported({ template }, { template: { pod: { metadata: { labels: { tier: "hot" } } } } });
    assert.deepEqual(at("additions"), { kafka: { labels: { tier: "hot" }, env: [{ name: "TZ", value: "UTC" }] } });
  });
});

describe("import: tiered storage", () => {
  const tiered = { "remote.storage.enable": true, "retention.ms": 30 * 86_400_000, "local.retention.ms": 7_200_000 };
  const plugin = (config: object) => ({
    image: "example.com/kafka-with-plugin:1",
    tieredStorage: {
      type: "custom",
      remoteStorageManager: {
        className: "io.aiven.kafka.tieredstorage.RemoteStorageManager",
        classPath: "/opt/tiers/*",
        config,
      },
    },
  });

  it("reports that encryption is lost, and how to provide a plugin that the source does not show", () => {
    const config = { "storage.s3.bucket.name": "cold", "storage.s3.region": "eu-west-1", "encryption.enabled": true };
    const { report } = imported({ tieredStorage: plugin(config).tieredStorage });
    assert.match(report, /does not encrypt segments/);
    assert.match(report, /core and s3 archives .* set tieredStorage.plugin.image=/);
  });

  it("keeps the bucket, the plugin and the tiered topics, but no credentials", () => {
    const config = {
      "storage.s3.bucket.name": "cold-records",
      "storage.s3.region": "eu-west-1",
      "storage.aws.secret.access.key": "pw-b1",
      "storage.s3.endpoint.url": "https://shop:pw-b1@s3.shop.test",
    };
    const { at, errors, text } = imported(plugin(config), {}, tiered);
    assert.deepEqual(errors, []);
    assert.deepEqual(at("tieredStorage"), {
      bucket: "cold-records",
      region: "eu-west-1",
      plugin: { image: "example.com/kafka-with-plugin:1", folder: "/opt/tiers" },
    });
    assert.deepEqual(at("topics.items.orders"), {
      partitions: 6,
      retention: "30d",
      tiered: true,
      localRetention: "2h",
    });
    assert.doesNotMatch(text, /pw-b1/);
  });

  it("turns the volume of the file system backend into the claim", () => {
    const template = {
      pod: { volumes: [{ name: "nfs", persistentVolumeClaim: { claimName: "archive" } }] },
      kafkaContainer: { volumeMounts: [{ name: "nfs", mountPath: "/mnt/nfs" }] },
    };
    const { at } = imported(plugin({ "storage.root": "/mnt/nfs/kafka/" }), { template }, tiered);
    assert.deepEqual([at("tieredStorage.claim"), at("additions")], ["archive", undefined]);
  });

  it("uses the brokers' local retention, and recognises a stopped topic", () => {
    const topic = (name: string, config: Record<string, string>) => ({
      name,
      partitions: 1,
      replicationFactor: 3,
      config: { "remote.storage.enable": "true", ...config },
    });
    const topics = [
      topic("a", { "local.retention.bytes": "1073741824" }),
      topic("b", { "remote.log.copy.disable": "true" }),
    ];
    const config = { "log.local.retention.ms": "60000" };
    const { at } = importedFile({
      from: "a test",
      mode: "plaintext",
      brokers: 3,
      config,
      topics,
      users: [],
      notes: [],
    });
    assert.deepEqual(at("topics.items.a"), {
      partitions: 1,
      tiered: true,
      localRetention: "1m",
      localRetentionBytes: "1073741824",
    });
    assert.equal(at("topics.items.b.tiered"), "stopped");
  });

  it("refers to the disk guard for Strimzi's disk quota", () => {
    assert.match(imported({ quotas: { type: "strimzi" } }).report, /kafka.quotas: use kafka.diskGuard/);
  });
});
