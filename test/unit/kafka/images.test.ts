import assert from "node:assert/strict";
import { imageJavaVersion, isOfficialKafkaImage, kafkaVersionFromImage } from "../../../kafka/images.ts";

describe("kafka images", () => {
  it("R-BRK-02 have their Kafka version read from their tag", () => {
    assert.equal(kafkaVersionFromImage("docker.io/apache/kafka:4.3.1", "apache"), "4.3.1");
    assert.equal(
      kafkaVersionFromImage(`registry:5000/kafka-with-plugins:4.2.1-b7@sha256:${"0".repeat(64)}`, "apache"),
      "4.2.1",
    );
    assert.match(kafkaVersionFromImage("confluentinc/cp-kafka:8.2.3", "confluent") ?? "", /^4\.2\.\d+$/);
  });

  it("have no known version if the tag is not a Kafka version or belongs to another distribution", () => {
    for (const image of ["apache/kafka", "apache/kafka:latest", "registry:5000/apache/kafka", "acme/kafka:1.0.3"])
      assert.equal(kafkaVersionFromImage(image, "apache"), undefined, image);
    assert.equal(kafkaVersionFromImage("confluentinc/cp-kafka:8.2.3", "apache"), undefined);
  });

  it("count as official only if they come from the Apache or Confluent repository", () => {
    const official = ["apache/kafka", "docker.io/apache/kafka:4.3.2", "confluentinc/cp-kafka:8.3.0"];
    const others = ["mirror.example/apache/kafka:4.3.2", "docker.io/acme/apache/kafka", "apache/kafka-plus:4.3.2"];
    assert.deepEqual([...official, ...others].filter(isOfficialKafkaImage), official);
  });

  it("are assumed to have their release line's Java version if known, or else the minimum for brokers", () => {
    assert.equal(imageJavaVersion("apache/kafka:4.3.2", "4.3.2"), 21);
    assert.equal(imageJavaVersion("acme/kafka:4.3.2", "4.3.2"), 17);
    assert.equal(imageJavaVersion("apache/kafka:5.0.0", "5.0.0"), 17);
  });
});
