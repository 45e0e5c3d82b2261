/** Tests that an update does not lower the brokers' size limit while requested topics still inherit it. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { SettingsError, type SettingsProblem } from "../../../../../components/shared/settings/problem.ts";
import { type AppliedSettingsByPath, flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../../../stacks/state/rules/check.ts";
import { uncheckedSettings } from "../../../../support/settings/changes.ts";

const stack = (retentionBytes: string, requests = true): SettingsInput => ({
  security: { mode: "scram" },
  kafka: { retentionBytes },
  teams: { items: { shop: { requests }, billing: {} } },
});

const applied = (input: SettingsInput): AppliedSettingsByPath => flattenAppliedSettings(uncheckedSettings(input));

const appliedByEarlierRelease = (input: SettingsInput): AppliedSettingsByPath =>
  Object.fromEntries(
    Object.entries(applied(input)).filter(([path]) => !["unattended", "allowDataLoss"].includes(path)),
  );

function errorsOf(previous: AppliedSettingsByPath, next: SettingsInput): readonly SettingsProblem[] {
  try {
    enforceChangeRules(previous, uncheckedSettings(next));
    return [];
  } catch (error) {
    if (error instanceof SettingsError) return error.problems.filter(({ severity }) => severity === "error");
    throw error;
  }
}

describe("a lower kafka.retentionBytes in a stack with team requests", () => {
  for (const before of ["unlimited", "10Gi"]) {
    it(`is refused in the update from an earlier release that had ${before}`, () => {
      const [problem, ...others] = errorsOf(appliedByEarlierRelease(stack(before)), stack("1Gi"));
      assert.deepEqual(
        [problem?.rule, problem?.path, others],
        ["requested-topics-keep-less", "kafka.retentionBytes", []],
      );
      assert.match(problem?.message ?? "", /requested by shop /);
      assert.ok(problem?.remedy.startsWith(`keep kafka.retentionBytes=${before} `), problem?.remedy);
    });

    it(`is accepted after one deployment that keeps ${before}`, () => {
      assert.deepEqual(errorsOf(appliedByEarlierRelease(stack(before)), stack(before)), []);
      assert.deepEqual(errorsOf(applied(stack(before)), stack("1Gi")), []);
    });
  }

  it("does not affect an update that raises the limit, or in which no team has made requests", () => {
    assert.deepEqual(errorsOf(appliedByEarlierRelease(stack("1Gi")), stack("unlimited")), []);
    assert.deepEqual(errorsOf(appliedByEarlierRelease(stack("10Gi", false)), stack("1Gi", false)), []);
  });

  it("does not affect an update that adds the first team with requests", () => {
    for (const teams of [{}, { teams: { items: { billing: {} } } }]) {
      const before = appliedByEarlierRelease({ security: { mode: "scram" }, ...teams });
      assert.deepEqual(errorsOf(before, stack("1Gi")), []);
    }
  });
});
