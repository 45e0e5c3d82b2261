import assert from "node:assert/strict";
import fc from "fast-check";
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
  it("offers ZooKeeper on 3.9 only, and KRaft on every line of the table", () => {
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

  it("agrees with the keys that the releases have: ZooKeeper's, and share groups' internal topic", () => {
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

  it("takes any patch of a known line and nothing else", () => {
    fc.assert(
      fc.property(fc.constantFrom(...KAFKA_VERSION_LINES), fc.nat(), (line, patch) => {
        assert.equal(findKafkaVersionInfo(`${line}.${patch}`)?.line, line);
      }),
    );
    for (const other of ["", "4.3", "4.3.x", "3.8.1", "5.0.0", "14.3.1", "4.3.1-rc0", "v4.3.1", "4.30.1", "4.3.1.0"])
      assert.equal(findKafkaVersionInfo(other), undefined, other);
  });

  it("names what it found and what it knows where a version is not in the table", () => {
    assert.throws(() => requireKafkaVersionInfo("3.6.1"), /kafka\.version: found "3\.6\.1".*3\.9\.2.*4\.3\.2/);
  });

  it("defaults to the newest release that runs in the mode and that an upgrade was run to", () => {
    assert.equal(defaultKafkaVersion("kraft"), "4.3.2");
    assert.ok(requireKafkaVersionInfo("4.4.0").untried);
    assert.equal(defaultKafkaVersion("zookeeper"), "3.9.2");
  });

  it("R-BRK-02 knows images and paths of both distributions", () => {
    assert.equal(defaultKafkaImage("apache", "3.9.2"), "docker.io/apache/kafka:3.9.2");
    assert.equal(defaultKafkaImage("confluent", "3.9.2"), "docker.io/confluentinc/cp-kafka:7.9.0");
    assert.equal(kafkaImagePaths("apache").storage, "/opt/kafka/bin/kafka-storage.sh");
    assert.equal(kafkaImagePaths("confluent").serverStart, "/usr/bin/kafka-server-start");
  });
});
