import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { OperationResult } from "../../../../deploy/engine/results.ts";
import { formatOtherSettings } from "../../../../deploy/plan/settingChanges.ts";
import { planChanges } from "../../../../stacks/plan/changes.ts";
import { formatChangedSetting } from "../../../../stacks/plan/text.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { begun, deployed, settings } from "../../../support/settings/deployments.ts";

const STACK = { preset: "none", topics: { items: { orders: {} } } } satisfies SettingsInput;
/** Release 0.5.0 stored the same settings for this stack as release 0.6.0, except these. */
const ADDED_IN_0_6_0: readonly string[] = [
  "allowDataLoss",
  "logging.format",
  "maintenance.timeZone",
  "maintenance.windows",
  "repair.createClientSecrets",
  "repair.enabled",
  "unattended",
];

describe("the changed settings after an update from release 0.5.0", () => {
  const current = Object.entries(flattenAppliedSettings(settings(STACK)));
  const applied = Object.fromEntries(current.filter(([path]) => !ADDED_IN_0_6_0.includes(path)));
  function changedBy(edit: SettingsInput): string[] {
    const stackFile = { ...STACK, ...edit };
    return planChanges({ applied }, settings(stackFile), { stackFile }).settings.map(formatChangedSetting);
  }

  it("include no new default", () => {
    assert.equal(current.length - Object.keys(applied).length, ADDED_IN_0_6_0.length);
    assert.deepEqual(changedBy({}), []);
  });

  it("include a new setting that the user has written, and not the defaults next to it", () => {
    assert.deepEqual(changedBy({ repair: { enabled: true } }), ["repair.enabled: none → true"]);
    assert.deepEqual(changedBy({ logging: { format: "json" } }), ['logging.format: none → "json"']);
  });

  it("include an old setting that has another value", () => {
    assert.deepEqual(changedBy({ deletionProtection: true }), ["deletionProtection: false → true"]);
  });
});

describe("the changed settings after a failed deployment", () => {
  const previous = begun(deployed(STACK), { ...STACK, kafka: { retention: "30d", config: { "max.connections": 20 } } });

  it("include the values that go back, and show a duration with its unit", () => {
    const platformPlans = [{ ...planChanges(previous, settings(STACK)), safeguards: [] }];
    const lines = formatOtherSettings(
      { platformPlans, restartPlan: [], steps: [] } as unknown as OperationResult,
      true,
    );
    assert.deepEqual(lines, ['kafka.config["max.connections"]: "20" → none', "kafka.retention: 30d → 7d"]);
  });
});
