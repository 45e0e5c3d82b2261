import assert from "node:assert/strict";
import * as fc from "fast-check";
import { findBrokerConfigKey } from "../../../kafka/catalogue/catalogue.ts";
import {
  defaultKafkaImage,
  defaultKafkaVersion,
  findKafkaVersionInfo,
  KAFKA_VERSION_LINES,
  kafkaImagePaths,
  requireKafkaVersionInfo,
} from "../../../kafka/versions.ts";

describe("kafka versions", () => {
  it("support ZooKeeper on 3.9 only, and KRaft on every release line of the table", () => {
    const modes = KAFKA_VERSION_LINES.map((line) => [line, ...requireKafkaVersionInfo(`${line}.0`).coordination]);
    assert.deepEqual(modes, [
      ["3.9", "kraft", "zookeeper"],
      ["4.0", "kraft"],
      ["4.1", "kraft"],
      ["4.2", "kraft"],
      ["4.3", "kraft"],
      ["4.4", "kraft"],
    ]);
  });

  it("agree with the key catalogue on ZooKeeper and share groups", () => {
    for (const line of KAFKA_VERSION_LINES) {
      const { newest, coordination, shareGroups } = requireKafkaVersionInfo(`${line}.0`);
      assert.equal(
        findBrokerConfigKey(newest, "zookeeper.connect") !== undefined,
        coordination.includes("zookeeper"),
        line,
      );
      if (shareGroups) assert.ok(findBrokerConfigKey(newest, "share.coordinator.state.topic.min.isr"), line);
    }
  });

  it("include any patch of a known release line, and nothing else", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...KAFKA_VERSION_LINES), fc.nat(), (line, patch) => {
        assert.equal(findKafkaVersionInfo(`${line}.${patch}`)?.line, line);
      }),
    );
    for (const other of ["", "4.3", "4.3.x", "3.8.1", "5.0.0", "14.3.1", "4.3.1-rc0", "v4.3.1", "4.30.1", "4.3.1.0"])
      assert.equal(findKafkaVersionInfo(other), undefined, other);
  });

  it("that are unknown are refused with the version found and the supported versions", () => {
    assert.throws(() => requireKafkaVersionInfo("3.6.1"), /kafka\.version: found "3\.6\.1".*3\.9\.2.*4\.3\.2/);
  });

  it("default to the newest release that supports the mode and has a patch release", () => {
    assert.equal(defaultKafkaVersion("kraft"), "4.3.2");
    assert.ok(requireKafkaVersionInfo("4.4.0").optIn);
    assert.equal(defaultKafkaVersion("zookeeper"), "3.9.2");
  });

  it("R-BRK-02 have default images and paths for both distributions", () => {
    assert.equal(defaultKafkaImage("apache", "3.9.2"), "docker.io/apache/kafka:3.9.2");
    assert.equal(defaultKafkaImage("confluent", "3.9.2"), "docker.io/confluentinc/cp-kafka:7.9.0");
    assert.equal(kafkaImagePaths("apache").storage, "/opt/kafka/bin/kafka-storage.sh");
    assert.equal(kafkaImagePaths("confluent").serverStart, "/usr/bin/kafka-server-start");
  });
});
