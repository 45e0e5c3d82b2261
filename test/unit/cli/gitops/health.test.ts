import assert from "node:assert/strict";
import { argoCdHealth, fluxHealth, type StackResource } from "../../../support/gitops/healthChecks.ts";

const REFUSAL = "error: This deployment deletes data, and nobody has approved it.\n    error: an unhandled error";
const OUTPUT = `up failed: exit status 1\nstdout: Updating (prod):\n  level: "error: none"\n    ${REFUSAL}`;
const FAILED = { state: "failed", message: OUTPUT, lastAttemptedCommit: "a" };
const PENDING = { pending: ["waiting until Tue 02:00", "kafka-0 restarts"] };

const stack = (
  type: string,
  reason: string,
  status: object = {},
  spec: object = {},
  message = "from the operator",
): StackResource => ({
  metadata: { generation: 2 },
  spec,
  status: {
    observedGeneration: 2,
    conditions: [
      ...(type === "Ready" ? [] : [{ type: "Ready", status: "False", reason: "NotReady", message: "not ready" }]),
      { type, status: "True", reason, message },
    ],
    ...status,
  },
});

describe("the health checks for a Stack", () => {
  const cases: Readonly<
    Record<string, readonly [StackResource, argoCd: string, message: string | RegExp, flux: string]>
  > = {
    "an applied commit": [
      stack("Ready", "Done", { outputs: { brokers: "a" } }),
      "Healthy",
      "from the operator",
      "Current",
    ],
    "a Stack without outputs": [stack("Ready", "Done"), "Healthy", "from the operator", "Current"],
    "an empty status": [{ metadata: { generation: 1 }, spec: {}, status: {} }, "Progressing", /Waiting/, "InProgress"],
    "an edit that the operator has not seen": [
      stack("Ready", "Done", { observedGeneration: 1 }),
      "Progressing",
      /Waiting/,
      "InProgress",
    ],
    "a refusal that is retried": [
      stack("Reconciling", "Retry", { lastUpdate: FAILED }),
      "Progressing",
      REFUSAL,
      "InProgress",
    ],
    "a final refusal, despite older outputs": [
      stack("Stalled", "UpdateFailed", { lastUpdate: FAILED, outputs: PENDING }),
      "Degraded",
      REFUSAL,
      "Failed",
    ],
    "the commit after a refusal": [
      stack("Reconciling", "Processing", { lastUpdate: FAILED, currentUpdate: { commit: "b" }, outputs: PENDING }),
      "Progressing",
      "from the operator",
      "InProgress",
    ],
    "a wrong image after a refusal": [
      stack(
        "Stalled",
        "WorkspaceFailed",
        { lastUpdate: FAILED },
        {},
        "InstallationFailed: stderr: error: another image",
      ),
      "Degraded",
      "error: another image",
      "Failed",
    ],
    "a change that waits for a window": [
      stack("Ready", "Done", { outputs: PENDING }, { continueResyncOnCommitMatch: true }),
      "Suspended",
      PENDING.pending.join("\n"),
      "Current",
    ],
    "a change that would wait forever": [
      stack("Ready", "Done", { outputs: PENDING }),
      "Degraded",
      /continueResyncOnCommitMatch[^]*Tue/,
      "Failed",
    ],
  };
  for (const [name, [resource, argoCd, message, flux]] of Object.entries(cases))
    it(`judge ${name}`, () => {
      const [status, text] = argoCdHealth(resource);
      assert.deepEqual([status, fluxHealth(resource)], [argoCd, flux]);
      if (typeof message === "string") assert.equal(text, message);
      else assert.match(text, message);
    });

  it("let Argo CD wait for a Stack that has no status yet", () => {
    assert.equal(argoCdHealth({ metadata: { generation: 1 }, spec: {} })[0], "Progressing");
  });
});
