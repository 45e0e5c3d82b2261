/** Tests that an expired entry of `allowUnsafe` has no effect, and refuses a deployment only through its rule. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { SettingsError } from "../../../../../components/shared/settings/problem.ts";
import { componentSpecsForSettings } from "../../../../../stacks/contents.ts";
import { flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../../../stacks/state/rules/check.ts";
import { loadTestSettings, TODAY } from "../../../../support/settings/load.ts";

const YESTERDAY = "2026-11-20";
const overriding = (rule: string, ...dates: readonly string[]): SettingsInput => ({
  allowUnsafe: dates.map((until) => ({ rule, reason: "a test", until })),
});
const withVolume = (data: string, input: SettingsInput = {}) =>
  loadTestSettings({ ...input, kafka: { storage: { data } } }).settings;
const shrink = (input: SettingsInput) =>
  enforceChangeRules(flattenAppliedSettings(withVolume("20Gi")), withVolume("10Gi", input), [], TODAY);

function assertRefusedAsExpired(run: () => unknown, rule: string): void {
  assert.throws(run, (error: unknown) => {
    assert.ok(error instanceof SettingsError);
    const errors = error.problems.filter(({ severity }) => severity === "error");
    assert.deepEqual(
      errors.map((problem) => problem.rule),
      [rule],
    );
    assert.match(error.message, /Your override of this rule expired on 2026-11-20\./);
    return true;
  });
}

describe("an expired override", () => {
  it("is only a warning if nothing breaks its rule", () => {
    const { warnings } = loadTestSettings(overriding("volume-shrunk", YESTERDAY));
    assert.equal(warnings.find(({ rule }) => rule === "allow-unsafe-expired")?.severity, "warning");
  });

  it("is named in the error of a stack file rule", () => {
    const input = {
      ...overriding("prod-auto-create", YESTERDAY),
      environment: "prod",
      rackAwareness: { enabled: true },
      kafka: { autoCreateTopics: true },
    };
    assertRefusedAsExpired(() => loadTestSettings(input), "prod-auto-create");
  });

  it("is named in the error of a change rule", () => {
    assertRefusedAsExpired(() => shrink(overriding("volume-shrunk", YESTERDAY)), "volume-shrunk");
  });

  it("does not hide a later entry for the same rule", () => {
    const [problem] = shrink(overriding("volume-shrunk", YESTERDAY, TODAY));
    assert.equal(problem?.remedy, `allowed until ${TODAY}: a test`);
  });

  it("no longer switches off the checks of the Jobs, and is not stored", () => {
    const describeStack = (input: SettingsInput): string => {
      const { settings } = loadTestSettings(input);
      return JSON.stringify([flattenAppliedSettings(settings), componentSpecsForSettings(settings)]);
    };
    assert.ok(describeStack(overriding("preflight", TODAY)) !== describeStack({}));
    assert.ok(describeStack(overriding("preflight", YESTERDAY)) === describeStack({}));
  });
});
