import assert from "node:assert/strict";
import * as fc from "fast-check";
import { kafkaSchema } from "../../../../components/brokers/settings.ts";
import {
  findBrokerConfigKey,
  isKnownTopicConfigKey,
  knownConfigKeys,
  suggestConfigKeys,
  versionsSupportingKey,
} from "../../../../kafka/catalogue/catalogue.ts";
import { validateConfigValue } from "../../../../kafka/catalogue/validateValue.ts";
import { managedBrokerKeyReason, managedTopicKeyReason } from "../../../../kafka/managedKeys.ts";
import { editDistance, suggestSimilarWords } from "../../../../kafka/values/suggestions.ts";
import { KAFKA_VERSION_LINES } from "../../../../kafka/versions.ts";

const newest = (line: string) => `${line}.0`;

describe("catalogue of configuration keys", () => {
  const known: [key: string, version: string, mode: string | undefined][] = [
    ["node.id", "4.3.1", "read-only"],
    ["num.io.threads", "4.3.1", "cluster-wide"],
    ["ssl.keystore.location", "4.3.1", "per-broker"],
    ["advertised.listeners", "3.9.2", "per-broker"],
    ["advertised.listeners", "4.3.1", "read-only"],
    ["zookeeper.connect", "3.9.2", "read-only"],
    ["zookeeper.connect", "4.0.2", undefined],
    ["cordoned.log.dirs", "4.2.1", undefined],
    ["cordoned.log.dirs", "4.3.0", "per-broker"],
    ["listener.name.client.ssl.keystore.location", "4.3.1", "per-broker"],
    ["listener.name.client.scram-sha-512.sasl.jaas.config", "4.3.1", "per-broker"],
    ["listener.name.client.num.partitions", "4.3.1", undefined],
    ["super.users", "4.3.1", "read-only"],
    ["rsm.config.bucket", "4.3.1", "read-only"],
    ["confluent.telemetry.enabled", "4.3.1", undefined],
    ["no.such.key", "4.3.1", undefined],
  ];
  for (const [key, version, mode] of known)
    it(`${mode === undefined ? "does not know" : "knows"} ${key} on Kafka ${version}`, () => {
      assert.equal(findBrokerConfigKey(version, key)?.dynamic, mode);
    });

  it("knows confluent.* keys for the Confluent distribution", () => {
    assert.ok(findBrokerConfigKey("4.3.1", "confluent.telemetry.enabled", "confluent"));
  });

  it("knows topic keys by version", () => {
    assert.ok(isKnownTopicConfigKey("4.3.1", "retention.ms"));
    assert.ok(isKnownTopicConfigKey("3.9.2", "message.format.version"));
    assert.ok(!isKnownTopicConfigKey("4.0.2", "message.format.version"));
    assert.deepEqual(versionsSupportingKey("topic", "message.format.version"), ["3.9"]);
    assert.deepEqual(versionsSupportingKey("broker", "cordoned.log.dirs"), ["4.3", "4.4"]);
    assert.deepEqual(versionsSupportingKey("broker", "no.such.key"), []);
  });

  it("contains hundreds of broker keys and dozens of topic keys for every release line", () => {
    for (const line of KAFKA_VERSION_LINES) {
      assert.ok(knownConfigKeys(newest(line), "broker").length > 300, line);
      assert.ok(knownConfigKeys(newest(line), "topic").length > 30, line);
    }
  });

  it("suggests the key that was meant", () => {
    assert.deepEqual(suggestConfigKeys("4.3.1", "num.io.thread"), ["num.io.threads"]);
    assert.deepEqual(suggestConfigKeys("4.3.1", "log.retention.hour"), ["log.retention.hours"]);
    assert.deepEqual(suggestConfigKeys("4.3.1", "retention.mss", "topic"), ["retention.ms"]);
    assert.deepEqual(suggestConfigKeys("4.3.1", "completely.different.thing"), []);
  });

  it("suggests a known key for any key that lacks one character", async () => {
    const keys = knownConfigKeys("4.3.1", "broker");
    await fc.assert(
      fc.property(fc.constantFrom(...keys), fc.nat(), (key, at) => {
        const cut = at % key.length;
        assert.ok(suggestConfigKeys("4.3.1", key.slice(0, cut) + key.slice(cut + 1)).length > 0);
      }),
      { numRuns: 30 },
    );
  });
});

describe("values of configuration keys", () => {
  const values: [key: string, value: string, version: string, expected: string | undefined][] = [
    ["num.replica.fetchers", "0", "4.3.1", "at least 1"],
    ["num.replica.fetchers", "0", "4.1.2", undefined],
    ["num.io.threads", "+8", "4.3.1", undefined],
    ["num.io.threads", "8.5", "4.3.1", "a whole number"],
    ["log.message.timestamp.type", "foo", "4.3.1", "one of CreateTime, LogAppendTime"],
    ["log.message.timestamp.type", "LogAppendTime", "4.3.1", undefined],
    ["log.cleanup.policy", "delete,compact", "4.3.1", undefined],
    ["log.cleanup.policy", "delete, Compact", "4.3.1", "any of compact, delete"],
    ["max.message.bytes", "3000000000", "4.3.1", "at most 2147483647"],
    ["min.cleanable.dirty.ratio", "50", "4.3.1", "at most 1"],
    ["min.cleanable.dirty.ratio", ".5", "4.3.1", undefined],
    ["flush.messages", "9223372036854775807", "4.3.1", undefined],
    ["log.cleaner.io.max.bytes.per.second", "1.7976931348623157E308", "4.3.1", undefined],
    ["message.format.version", "3.0", "3.9.2", undefined],
    ["listener.name.client.ssl.client.auth", "yes", "4.3.1", "one of required, requested, none"],
    ["super.users", "User:admin", "4.3.1", undefined],
    ["log.roll.ms", "-1", "4.3.1", "at least 1"],
    ["log.roll.ms", "1", "4.3.1", undefined],
    ["log.roll.jitter.ms", "-1", "4.3.1", "at least 0"],
    ["log.cleaner.threads", "0", "4.3.1", "at least 1"],
    ["compression.gzip.level", "0", "4.3.1", "1 to 9, or -1"],
    ["compression.gzip.level", "10", "4.3.1", "1 to 9, or -1"],
    ["compression.gzip.level", "-1", "4.3.1", undefined],
    ["offsets.topic.compression.codec", "5", "4.3.1", "0 to 4, for none, gzip, snappy, lz4 and zstd"],
    [
      "group.coordinator.rebalance.protocols",
      "consumer",
      "4.3.1",
      "a list that includes classic, which brokers need to start",
    ],
    ["group.coordinator.rebalance.protocols", "consumer, classic", "4.3.1", undefined],
    ["group.consumer.migration.policy", "both", "4.3.1", "one of disabled, downgrade, upgrade, bidirectional"],
    ["group.consumer.migration.policy", "Upgrade", "4.3.1", undefined],
    [
      "max.connections.per.ip.overrides",
      "10.0.0.1",
      "4.3.1",
      "addresses with their limits, such as 10.0.0.1:100,10.0.0.2:200",
    ],
    ["max.connections.per.ip.overrides", "10.0.0.1:5, ::1: 6", "4.3.1", undefined],
    ["max.connections.per.ip.overrides", "", "4.3.1", undefined],
    ["remote.log.manager.copier.thread.pool.size", "0", "3.9.2", "at least 1, or -1"],
    ["remote.log.manager.copier.thread.pool.size", "-1", "3.9.2", undefined],
  ];
  for (const [key, value, version, expected] of values)
    it(`${expected === undefined ? "may" : "must not"} include ${key}=${value} on Kafka ${version}`, () => {
      assert.equal(validateConfigValue(version, key, value), expected);
    });
});

describe("the choices of kafka.compression", () => {
  it("are valid values of compression.type in every Kafka version", () => {
    for (const line of KAFKA_VERSION_LINES)
      for (const word of kafkaSchema.shape.compression.options)
        assert.equal(validateConfigValue(newest(line), "compression.type", word), undefined, word);
  });
});

describe("edit distance", () => {
  it("is a metric that counts a swap of neighbours as one", async () => {
    assert.equal(editDistance("retention", "retnetion"), 1);
    const word = fc.string({ maxLength: 8 });
    await fc.assert(
      fc.property(word, word, (a, b) => {
        assert.equal(editDistance(a, b), editDistance(b, a));
        assert.equal(editDistance(a, b) === 0, a === b);
        assert.ok(editDistance(a, b) <= Math.max(a.length, b.length));
      }),
    );
  });

  it("suggests the nearest word, and nothing if no word is similar", () => {
    assert.deepEqual(suggestSimilarWords("replica", ["replicas", "heap", "replicate"], 1), ["replicas"]);
    assert.deepEqual(suggestSimilarWords("x", ["replicas"]), []);
  });
});

describe("keys that the platform manages", () => {
  const owned: [key: string, use: RegExp][] = [
    ["listeners", /listeners\.additional/],
    ["advertised.listeners", /externalAccess/],
    ["node.id", /ordinal/],
    ["broker.id", /ordinal/],
    ["process.roles", /controllers\.mode/],
    ["controller.quorum.voters", /controllers\.replicas/],
    ["log.dirs", /kafka\.storage/],
    ["inter.broker.listener.name", /listeners/],
    ["default.replication.factor", /kafka\.replicationFactor/],
    ["min.insync.replicas", /kafka\.minInSyncReplicas/],
    ["num.io.threads", /kafka\.ioThreads/],
    ["listener.name.client.ssl.keystore.location", /certificates\.issuer/],
    ["zookeeper.connect", /coordination\.mode/],
    ["log.retention.hours", /kafka\.retention/],
  ];
  for (const [key, use] of owned)
    it(`include ${key}, with a hint at what to use instead`, () => {
      assert.match(managedBrokerKeyReason(key) ?? "", use);
    });

  it("do not include the keys that users may set", () => {
    for (const key of ["message.max.bytes", "log.segment.bytes", "log.dirs.x", "replica.lag.time.max.ms"])
      assert.equal(managedBrokerKeyReason(key), undefined, key);
    assert.match(managedTopicKeyReason("retention.ms") ?? "", /retention/);
    assert.equal(managedTopicKeyReason("segment.bytes"), undefined);
  });
});
