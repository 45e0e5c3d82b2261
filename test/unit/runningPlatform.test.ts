import assert from "node:assert/strict";
import { IN_STACK } from "../../components/shared/scope.ts";
import { beginState } from "../../stacks/lastUp/runningPlatform.ts";
import { load } from "../support/settings.ts";

describe("a first deployment into a namespace with volumes of a platform", () => {
  it("stops if it cannot check whether that platform still runs", async () => {
    const { settings } = load({ preset: "none" });
    const failing = () => Promise.reject(new Error("the API server answers 500"));
    await assert.rejects(beginState({}, settings, {}, failing, IN_STACK, true), /could not be listed .*answers 500/);
  });
});
