/** Rules read the objects of a stack, so settings must not pass as fine when a component cannot describe its objects. */
import assert from "node:assert/strict";
import { mock } from "node:test";
import { PARTS } from "../../components/parts.ts";
import { ui } from "../../components/ui/part.ts";
import { appliedValues } from "../../stacks/lastUp/appliedSettings.ts";
import { checkOwners } from "../../stacks/lastUp/othersObjects.ts";
import { checkChange } from "../../stacks/lastUp/rules/check.ts";
import { unchecked } from "../support/changes.ts";
import { load, rulesOf } from "../support/settings.ts";

describe("a component that throws", () => {
  const WITH_UI = { preset: "none", ui: { enabled: true } } as const;
  beforeEach(() => {
    const part = PARTS.find(({ title }) => title === ui.title);
    assert.ok(part);
    mock.method(part, "objects", () => {
      throw new Error("a bug in the UI");
    });
  });
  afterEach(() => {
    mock.restoreAll();
  });

  it("fails the check of settings that no rule refuses", () => {
    assert.throws(() => load(WITH_UI), /objects could not be generated from its settings: a bug in the UI/);
  });

  it("does not hide the error of a rule, which may be the cause", () => {
    assert.ok(rulesOf({ ...WITH_UI, kafka: { replicas: 3, replicationFactor: 5 } }).some((id) => /replica/.test(id)));
  });

  it("does not block the deployment that disables it", async () => {
    const namespace = { quota: { cpu: "100", memory: "200Gi", storage: "5Ti" } };
    const applied = appliedValues(unchecked({ ...WITH_UI, namespace }));
    const { settings } = load({ preset: "none", namespace });
    assert.deepEqual(checkChange(applied, settings), []);
    assert.deepEqual(await checkOwners({ applied }, settings, () => Promise.resolve([])), []);
  });
});
