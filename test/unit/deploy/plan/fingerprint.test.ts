import assert from "node:assert/strict";
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import { createPlanFingerprint, createPlanRecorder, diffFingerprints } from "../../../../deploy/plan/fingerprint.ts";

interface Resource {
  readonly op?: string;
  readonly type?: string;
  readonly name: string;
  readonly old?: object;
  readonly next?: object;
  readonly keys?: readonly string[];
}

const BROKERS: Resource = {
  name: "brokers",
  type: "kubernetes:apps/v1:StatefulSet",
  old: { heap: 1 },
  next: { heap: 2 },
};
const JOB: Resource = { name: "verify", op: "replace", old: { image: "a" }, next: { image: "a" }, keys: ["a", "b"] };
const applied = (heap: string): Resource => ({
  name: "applied",
  type: "pulumi:index:Stash",
  old: { input: { format: 2, settings: { "kafka.heap": '"1g"' } } },
  next: { input: { format: 2, settings: { "kafka.heap": heap } } },
});

function planned(...resources: readonly Resource[]) {
  const seen = createPlanRecorder();
  for (const { op = "update", type = "kubernetes:batch/v1:Job", name, old, next, keys } of resources) {
    const urn = `urn:pulumi:prod::kafka-platform::${type}::${name}`;
    const state = (inputs?: object) => inputs && { urn, type, id: name, inputs, outputs: {} };
    const metadata = { op, urn, type, old: state(old), new: state(next), keys };
    seen.onEvent({ resourcePreEvent: { metadata } } as unknown as EngineEvent);
  }
  return seen;
}
const fingerprint = (...resources: readonly Resource[]) =>
  createPlanFingerprint({ target: "a", versions: "1", ...planned(...resources).parts() });

describe("deploy: the fingerprint of a plan", () => {
  const plan = fingerprint(BROKERS, JOB, applied('"2g"'));

  it("is the same for the same plan, regardless of the order of the engine's events", () => {
    const later = { ...JOB, op: "update", keys: ["b", "a"] };
    assert.deepEqual(diffFingerprints(plan, fingerprint(applied('"2g"'), later, BROKERS)), []);
  });
  it("shows whether the settings, steps, state or target differ", () => {
    const differs = (...resources: readonly Resource[]) => diffFingerprints(plan, fingerprint(...resources));
    assert.deepEqual(differs(BROKERS, JOB, applied('"3g"')), ["settings", "steps"]);
    assert.deepEqual(differs({ ...BROKERS, old: { heap: 3 } }, JOB, applied('"2g"')), ["state"]);
    assert.deepEqual(differs({ ...BROKERS, op: "replace" }, JOB, applied('"2g"')), ["steps"]);
    assert.deepEqual(
      diffFingerprints(plan, createPlanFingerprint({ ...planned().parts(), target: "b", versions: "1" }))[0],
      "target",
    );
    assert.equal(diffFingerprints("yes", plan).length, 5);
  });
});
