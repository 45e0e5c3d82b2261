import assert from "node:assert/strict";
import { type AppliedSettingsByPath, flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { pinKafkaReleaseLine } from "../../../../../stacks/state/pinnedDefaults.ts";
import { enforceChangeRules } from "../../../../../stacks/state/rules/check.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

const applied = (version: string): AppliedSettingsByPath =>
  flattenAppliedSettings(loadTestSettings({ kafka: { version } }).settings);

describe("the Kafka version of a running stack that does not specify it", () => {
  it("stays on its release line if the default is on another line, and no rule refuses the stack", () => {
    const before = applied("4.2.1");
    const { settings } = loadTestSettings({}, pinKafkaReleaseLine({}, before));
    assert.equal(settings.kafka.version, "4.2.1");
    assert.equal(settings.kafka.metadataVersion, "4.2-IV1");
    assert.deepEqual(enforceChangeRules(before, settings), []);
  });

  it("follows the default if the stack is on the default's release line, or was never deployed", () => {
    for (const before of [applied("4.3.1"), undefined, {}]) assert.deepEqual(pinKafkaReleaseLine({}, before), {});
  });

  it("is not pinned once the stack file sets kafka.version or kafka.image", () => {
    for (const kafka of [{ version: "4.3.2" }, { image: "docker.io/apache/kafka:4.3.2" }])
      assert.deepEqual(pinKafkaReleaseLine({ kafka }, applied("4.2.1")), {});
  });

  it("stays on Kafka 3.9 after the migration from ZooKeeper", () => {
    assert.deepEqual(pinKafkaReleaseLine({ coordination: { mode: "kraft" } }, applied("3.9.2")), {
      "kafka.version": "3.9.2",
    });
    assert.deepEqual(pinKafkaReleaseLine({ coordination: { mode: "zookeeper" } }, applied("4.3.2")), {});
  });
});
