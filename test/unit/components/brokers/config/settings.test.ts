/** Compares the brokers of the four presets with separately written values, down to the properties that Kafka reads. */
import assert from "node:assert/strict";
import { brokerProperties, controllerProperties } from "../../../../../components/brokers/config/serverProperties.ts";
import { flattenProperties } from "../../../../../kafka/properties.ts";
import type { PresetEnvironment, PresetName } from "../../../../../stacks/presets/index.ts";
import { presetSettings, presetValueAt, violatedRules } from "../../../../support/settings/load.ts";

const DAY = 86_400_000;
const SYSTEMS = ["llm-analytics-hub", "voicecore", "selfmonitor", "amazon-api"] as const;
const ENVIRONMENTS = ["dev", "staging", "prod"] as const;

/** Returns a property of a broker or controller. Since 4.3, dedicated controllers have the defaults for new topics. */
const property = (preset: PresetName, key: string, environment: PresetEnvironment = "prod") => {
  const { settings } = presetSettings(preset, environment);
  const controllers =
    settings.controllers.mode === "dedicated" ? flattenProperties(controllerProperties(settings)) : [];
  return new Map([...controllers, ...flattenProperties(brokerProperties(settings))]).get(key);
};

/** Returns the production value of a setting for each preset, in the order of SYSTEMS. */
const said = (path: string) => SYSTEMS.map((system) => presetValueAt(system, "prod", path));

describe("the presets' broker settings", () => {
  it("R-BRK-01 have the number of brokers that each system specifies", () => {
    assert.deepEqual(said("kafka.replicas"), [3, 3, 5, 3]);
  });

  it("R-BRK-03 R-BRK-04 have the CPU and memory that each system specifies", () => {
    assert.deepEqual(said("kafka.resources"), [
      { requests: { cpu: "2", memory: "16Gi" }, limits: { cpu: "4", memory: "16Gi" } },
      { requests: { cpu: "4", memory: "8Gi" }, limits: { memory: "8Gi" } },
      { requests: { cpu: "1", memory: "2Gi" }, limits: { memory: "2Gi" } },
      { requests: { cpu: "500m", memory: "1Gi" }, limits: { cpu: "1000m", memory: "2Gi" } },
    ]);
  });

  it("R-BRK-05 have the specified heaps, and accept a 4 GB heap for SelfMonitor only with enough memory", () => {
    assert.deepEqual(said("kafka.heap"), ["8g", "4g", undefined, undefined]);
    const tuned = { preset: "selfmonitor", environment: "prod", kafka: { heap: "4g" } } as const;
    assert.ok(violatedRules(tuned).includes("heap-over-memory"));
    const memory = { requests: { memory: "8Gi" }, limits: { memory: "8Gi" } };
    assert.ok(!violatedRules({ ...tuned, kafka: { heap: "4g", resources: memory } }).includes("heap-over-memory"));
  });

  it("R-BRK-07 R-BRK-08 have the volume sizes and StorageClass that each system specifies", () => {
    assert.deepEqual(said("kafka.storage"), [
      { class: "fast-ssd", data: "500Gi", logs: "100Gi", max: null },
      { class: null, data: "100Gi", logs: null, max: null },
      { class: null, data: "100Gi", logs: null, max: null },
      { class: null, data: "10Gi", logs: null, max: null },
    ]);
  });

  it("R-BRK-09 use replication factor 3 and min.insync.replicas 2 in production", () => {
    for (const preset of SYSTEMS) {
      assert.equal(property(preset, "default.replication.factor"), "3");
      assert.equal(property(preset, "min.insync.replicas"), "2");
    }
  });

  it("R-BRK-10 R-BRK-11 create topics automatically only for amazon-api, with 3 partitions", () => {
    assert.equal(property("amazon-api", "num.partitions"), "3");
    assert.deepEqual(
      SYSTEMS.map((preset) => property(preset, "auto.create.topics.enable")),
      ["false", "false", "false", "true"],
    );
  });

  it("R-BRK-12 disable unclean leader election and enable automatic leader rebalancing", () => {
    assert.equal(property("llm-analytics-hub", "unclean.leader.election.enable"), "false");
    assert.equal(property("llm-analytics-hub", "auto.leader.rebalance.enable"), "true");
  });

  it("R-BRK-13 R-BRK-14 have the specified numbers of network and I/O threads", () => {
    const threads = (key: string) =>
      (["llm-analytics-hub", "voicecore"] as const).map((preset) => property(preset, key));
    assert.deepEqual(threads("num.network.threads"), ["8", "8"]);
    assert.deepEqual(threads("num.io.threads"), ["16", "8"]);
  });

  it("R-BRK-15 R-BRK-16 have the compression and retention that each system specifies", () => {
    assert.deepEqual(
      SYSTEMS.map((preset) => property(preset, "compression.type")),
      ["lz4", "snappy", "snappy", "producer"],
    );
    for (const preset of SYSTEMS) assert.equal(property(preset, "log.retention.ms"), String(7 * DAY));
  });

  it("R-BRK-29 cap the replication of new and internal topics at SelfMonitor's single dev broker", () => {
    const keys = ["default.replication.factor", "min.insync.replicas", "offsets.topic.replication.factor"];
    for (const key of [...keys, "transaction.state.log.replication.factor", "transaction.state.log.min.isr"])
      assert.equal(property("selfmonitor", key, "dev"), "1", key);
  });

  it("R-BRK-30 limit retention by size for high-volume systems, and fit the disks in every environment", () => {
    for (const preset of ["llm-analytics-hub", "voicecore"] as const) {
      for (const environment of ENVIRONMENTS) {
        assert.notEqual(property(preset, "log.retention.bytes", environment), "-1");
        const warned = presetSettings(preset, environment).warnings.map(({ rule }) => rule);
        assert.ok(!warned.includes("size-limit-over-disk"), `${preset}/${environment}`);
      }
    }
    const { items } = presetSettings("voicecore", "prod").settings.topics;
    const billing = items.find(({ name }) => name === "billing.transactions");
    assert.equal(billing?.config["retention.bytes"], "-1");
  });
});
