/** The patch relies on the SDK's internals, so a new release of the SDK could make it ineffective without an error. */
import "../../../../deploy/engine/lightSdk.ts";
import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import sdkState from "@pulumi/pulumi/runtime/state.js";

describe("the patched Pulumi SDK", () => {
  it("does not track its pending promises", () => {
    const { leakCandidates } = (sdkState as unknown as { getStore(): { leakCandidates: Set<unknown> } }).getStore();
    const trackedBefore = leakCandidates.size;
    const finish = pulumi.runtime.rpcKeepAlive();
    const trackedWhilePending = leakCandidates.size;
    finish();
    assert.equal(trackedWhilePending, trackedBefore);
  });
});
