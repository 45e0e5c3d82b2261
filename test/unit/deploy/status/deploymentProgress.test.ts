import assert from "node:assert/strict";
import { determineProgress } from "../../../../deploy/status/deploymentProgress.ts";
import type { ExportedResource, ExportedState, HistoryEntry } from "../../../../deploy/status/pulumiState.ts";

const stash = (name: string, input: unknown): ExportedResource => ({
  urn: `urn:pulumi:shop::kafka-platform::pulumi:index:Stash::${name}`,
  type: "pulumi:index:Stash",
  outputs: { input },
});
const root = (outputs = {}): ExportedResource => ({ urn: "stack", type: "pulumi:pulumi:Stack", outputs });
const RECORD = { format: 2, number: 1, begun: [] };
const begun = (change = {}) => stash("steps", { ...RECORD, ...change });
const applied = stash("applied", { format: 2, number: 1, settings: {} });
const stateOf = (...resources: ExportedResource[]): ExportedState => ({
  manifest: { time: "2026-01-01T13:00:00.987654321+01:00" },
  resources,
});
const entry = (result: string, change: Partial<HistoryEntry> = {}): HistoryEntry => ({
  kind: "update",
  result,
  endTime: "2026-01-01T12:00:00.000Z",
  ...change,
});

describe("the progress of the last deployment", () => {
  const finished = stateOf(begun(), applied);
  const pending = { ...finished, pending_operations: [{}] };
  const [succeeded, refused] = [entry("succeeded"), entry("failed", { resourceChanges: { same: 1, read: 1 } })];
  const failed = entry("failed", { resourceChanges: { update: 1 } });
  const earlier = entry("succeeded", { endTime: "2026-01-01T11:00:00.000Z" });
  const unready = stateOf(begun(), applied, { urn: "job", type: "job", initErrors: ["failed"] });
  const withOutputs = (appliedShape: string, stepsFinished = 1) =>
    stateOf(
      begun(),
      stash("applied", { format: 2, number: 1, settings: { b: "2", a: "1" } }),
      root({ appliedShape, stepsFinished }),
    );
  const killed = withOutputs("a = 1\nb = 1\n");
  const legacy = stateOf(
    stash("steps", { number: 1, begun: [] }),
    stash("applied", "digest"),
    root({ appliedShape: "a = 1\n", stepsFinished: 1 }),
  );
  const cases: [expected: string, when: string, state: ExportedState, history: HistoryEntry[] | undefined][] = [
    ["none", "a rule refused the first deployment", stateOf(root()), [refused]],
    ["unfinished", "the first deployment failed", stateOf(begun()), [failed]],
    ["unfinished", "a rollout has not finished", stateOf(begun({ number: 2 }), applied), undefined],
    [
      "unfinished",
      "a change without restarts has not finished",
      stateOf(begun({ settings: "new" }), applied),
      undefined,
    ],
    ["unfinished", "--target skipped changes", stateOf(begun(), applied, root({ stepsFinished: RECORD })), [succeeded]],
    [
      "unfinished",
      "only a refusal and a refresh followed a failure",
      finished,
      [entry("succeeded", { kind: "refresh" }), refused, failed],
    ],
    ["unfinished", "its only step failed", unready, [refused]],
    ["finished", "a refresh has found a resource that is not ready", unready, [succeeded]],
    ["finished", "a rule refused a later deployment", finished, [refused, succeeded, failed]],
    ["finished", "an earlier deployment left a pending operation", pending, [succeeded]],
    ["finished", "the state was edited afterwards", finished, [earlier]],
    ["finished", "the first release wrote the state", legacy, [succeeded]],
    ["running", "an operation is pending and the state is newer than the history", pending, [earlier]],
    ["finished", "the outputs have the applied settings", withOutputs("a = 1\nb = 2\n"), [earlier]],
    ["running", "it has applied its settings, but has not stored its outputs", killed, [earlier]],
    ["unfinished", "a refusal followed a deployment that did not store its outputs", killed, [refused, earlier]],
    ["unfinished", "the outputs are those of an earlier rollout", withOutputs("a = 1\nb = 2\n", 0), undefined],
    ["running", "the backend reports it", finished, [{ kind: "update", result: "in-progress" }]],
  ];
  for (const [expected, when, state, history] of cases)
    it(`is ${expected} if ${when}`, () => {
      assert.equal(determineProgress(state, history), expected);
    });
});
