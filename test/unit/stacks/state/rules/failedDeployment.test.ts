import assert from "node:assert/strict";
import { flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord, unfinishedNodeSettings } from "../../../../../stacks/state/interrupted.ts";
import { enforceChangeRules } from "../../../../../stacks/state/rules/check.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

describe("the rules for changes after a failed deployment", () => {
  it("allow the way back from another image, heap, memory limit and JVM flag", () => {
    const { settings } = loadTestSettings({});
    const kafka = {
      image: "127.0.0.1:1/kafak:4.3.1",
      heap: "512m",
      resources: { limits: { memory: "3Gi" } },
      jvmOptions: ["-Xlog:nosuchtag"],
    };
    const applied = flattenAppliedSettings(settings);
    const finished = { applied, record: createRolloutRecord(settings), stepsFinished: 1 };
    const failed = { ...finished, record: createRolloutRecord(loadTestSettings({ kafka }).settings, finished) };
    assert.notDeepEqual(unfinishedNodeSettings(failed), []);
    assert.deepEqual(enforceChangeRules(applied, settings, unfinishedNodeSettings(failed)), []);
  });
});
