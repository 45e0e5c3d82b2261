/** Rules read the objects of a stack, so settings must not pass as fine when a component cannot describe its objects. */
import assert from "node:assert/strict";
import { mock } from "node:test";
import { ui } from "../../../components/ui/index.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { assertNoForeignObjects } from "../../../stacks/state/foreignObjects.ts";
import { enforceChangeRules } from "../../../stacks/state/rules/check.ts";
import { uncheckedSettings } from "../../support/settings/changes.ts";
import { loadTestSettings, violatedRules } from "../../support/settings/load.ts";

describe("a component that throws", () => {
  // The label keeps these settings apart from those of other tests, whose objects may be cached.
  const WITH_UI = { preset: "none", labels: { test: "failing-component" }, ui: { enabled: true } } as const;
  beforeEach(() => {
    mock.method(ui, "objects", () => {
      throw new Error("a bug in the UI");
    });
  });
  afterEach(() => {
    mock.restoreAll();
  });

  it("fails the settings check even if no rule reports an error", () => {
    assert.throws(() => loadTestSettings(WITH_UI), /objects could not be generated from its settings: a bug in the UI/);
  });

  it("does not hide the error of a rule, which may be the cause", () => {
    assert.ok(
      violatedRules({ ...WITH_UI, kafka: { replicas: 3, replicationFactor: 5 } }).some((id) => /replica/.test(id)),
    );
  });

  it("does not block the deployment that disables it", async () => {
    const namespace = { quota: { cpu: "100", memory: "200Gi", storage: "5Ti" } };
    const applied = flattenAppliedSettings(uncheckedSettings({ ...WITH_UI, namespace }));
    const { settings } = loadTestSettings({ preset: "none", namespace });
    assert.deepEqual(enforceChangeRules(applied, settings), []);
    assert.deepEqual(await assertNoForeignObjects({ applied }, settings, () => Promise.resolve([])), []);
  });
});
