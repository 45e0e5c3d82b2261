import assert from "node:assert/strict";
import { ROOT_RESOURCE_SCOPE } from "../../../../components/shared/scope.ts";
import { beginPlatformState } from "../../../../stacks/state/runningPlatform.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

describe("a first deployment into a namespace with volumes of a platform", () => {
  it("stops if it cannot check whether that platform still runs", async () => {
    const { settings } = loadTestSettings({ preset: "none" });
    const failing = () => Promise.reject(new Error("the API server answers 500"));
    await assert.rejects(
      beginPlatformState({}, settings, {}, failing, ROOT_RESOURCE_SCOPE, true),
      /could not be listed .*answers 500/,
    );
  });
});
