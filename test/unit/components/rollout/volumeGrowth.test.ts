/** Tests the expansion of volume claims, against an in-memory API server. */

import assert from "node:assert/strict";
import type { V1PersistentVolumeClaimStatus } from "@kubernetes/client-node";
import * as fc from "fast-check";
import { expandClaims } from "../../../../components/rollout/job/volumes/grow.ts";
import type { VolumeClaimClient } from "../../../../components/rollout/job/volumes/kubernetes.ts";
import type { ApiJson } from "../../../../components/shared/runtime/apiObjects.ts";
import { nextClaimExpansionStep, type VolumeClaim } from "../../../../components/shared/runtime/claims.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";
import { parseQuantityBytes } from "../../../../kafka/values/units.ts";
import { runAgentCommand } from "../../../support/agent/runCommand.ts";

type ClaimStatus = ApiJson<V1PersistentVolumeClaimStatus>;

const claim = (asked: string, capacity = asked, change: ClaimStatus = {}): VolumeClaim => ({
  spec: { resources: { requests: { storage: asked } } },
  status: { phase: "Bound", capacity: { storage: capacity }, ...change },
});
const want = { name: "data-kafka-0", size: "2Gi" };

/**
 * Fakes claims by name. An expanded claim has its new capacity at the next poll, unless `stuck` gives a reason. The
 * claim named `rejected` cannot be expanded.
 */
function fakeClaims(claims: Record<string, VolumeClaim | undefined>, stuck?: ClaimStatus, rejected?: string) {
  const patched: string[] = [];
  const fake: VolumeClaimClient = {
    read: (name) => Promise.resolve(claims[name]),
    grow: (name, size) => {
      if (name === rejected)
        return Promise.reject(new Error(`claim ${name}: the API server answered 403 no expansion`));
      patched.push(`${name}=${size}`);
      claims[name] = claim(size, stuck ? "1Gi" : size, stuck);
      return Promise.resolve();
    },
  };
  return { fake, patched };
}
async function run(claims: VolumeClaimClient, milliseconds = 10_000, ...wanted: string[]) {
  return runGrow(claims, milliseconds, wanted);
}
async function runGrow(claims: VolumeClaimClient, milliseconds: number, wanted: readonly string[], isNew = false) {
  let [stdout, stderr] = ["", ""];
  const out = createReporter(true, {
    out: { write: (text: string) => (stdout += text) },
    err: { write: (text: string) => (stderr += text) },
  });
  const sized = wanted.map((one) => one.split("=")).map(([name = "", size = ""]) => ({ name, size }));
  const code = await expandClaims(claims, sized, Date.now() + milliseconds, out, isNew);
  return { code, text: stderr, report: JSON.parse(stdout) as Record<string, unknown> };
}

describe("the expansion of claims", () => {
  it("grows a smaller claim, leaves a claim of the declared size alone, and never shrinks a larger one", () => {
    assert.deepEqual(nextClaimExpansionStep(want, claim("1Gi")), { kind: "grow", from: "1Gi" });
    assert.deepEqual(nextClaimExpansionStep(want, claim("2Gi")), { kind: "done" });
    assert.deepEqual(nextClaimExpansionStep(want, claim("2048Mi")), { kind: "done" });
    assert.deepEqual(nextClaimExpansionStep(want, claim("3Gi")), { kind: "done" });
    const inThousandths = claim("1319413953331200m", "1229Gi");
    assert.deepEqual(
      nextClaimExpansionStep({ name: "c", size: "1.2Ti" }, inThousandths),
      { kind: "done" },
      "no whole number of bytes",
    );
  });

  it("is requested if and only if a bound claim requests less than the declared size", async () => {
    const sizes = fc.integer({ min: 1, max: 4096 }).map((mebi) => `${mebi}Mi`);
    await fc.assert(
      fc.property(sizes, sizes, fc.constantFrom("Bound", "Pending", "Lost"), (asked, size, phase) => {
        const step = nextClaimExpansionStep({ name: "c", size }, claim(asked, asked, { phase }));
        const less = (parseQuantityBytes(asked) ?? 0) < (parseQuantityBytes(size) ?? 0);
        assert.equal(step.kind === "grow", phase === "Bound" && less);
      }),
    );
  });

  it("waits for a claim to be created, bound and resized, and reports the reason", () => {
    assert.match(JSON.stringify(nextClaimExpansionStep(want, undefined)), /does not exist yet/);
    assert.match(
      JSON.stringify(nextClaimExpansionStep(want, claim("1Gi", "1Gi", { phase: "Pending" }))),
      /it is Pending/,
    );
    assert.match(
      JSON.stringify(nextClaimExpansionStep(want, claim("2Gi", "1Gi"))),
      /1 GiB of 2Gi, the provisioner of its StorageClass/,
    );
    const conditions = [
      { type: "Resizing", status: "False" },
      { type: "FileSystemResizePending", status: "True", message: "waiting for the pod to be restarted" },
    ];
    assert.match(
      JSON.stringify(nextClaimExpansionStep(want, claim("2Gi", "1Gi", { conditions }))),
      /1 GiB of 2Gi, FileSystemResizePending: waiting for the pod to be restarted"/,
    );
  });

  it("does not wait for claims that a new stack has not created yet, but grows existing claims", async () => {
    const { fake, patched } = fakeClaims({ "data-kafka-0": claim("1Gi") });
    const { code } = await runGrow(fake, 10_000, ["data-kafka-0=2Gi", "data-kafka-1=2Gi"], true);
    assert.deepEqual([code, patched], [0, ["data-kafka-0=2Gi"]]);
    assert.equal((await run(fake, 100, "data-kafka-1=2Gi")).code, 1);
  });

  it("waits for a missing claim only if its StatefulSet will create it too small", async () => {
    const exitCode = async (template: VolumeClaim | undefined) => {
      const client = { ...fakeClaims({}).fake, readTemplate: () => Promise.resolve(template) };
      const targets = [{ ...want, template: ["kafka", "data"] as const }];
      return (await runAgentCommand((out) => expandClaims(client, targets, Date.now(), out))).code;
    };
    assert.deepEqual(await Promise.all([undefined, claim("2Gi"), claim("1Gi")].map(exitCode)), [0, 0, 1]);
  });

  it("does not wait for a claim of the declared size to be bound", () => {
    assert.deepEqual(nextClaimExpansionStep(want, claim("2Gi", "2Gi", { phase: "Pending" })), { kind: "done" });
  });

  it("patches each smaller claim once, and finishes when the volumes have grown", async () => {
    const { fake, patched } = fakeClaims({
      "data-kafka-0": claim("1Gi"),
      "data-kafka-1": claim("2Gi"),
      "data-kafka-2": claim("1Gi"),
    });
    const { code, report, text } = await run(fake, 10_000, "data-kafka-0=2Gi", "data-kafka-1=2Gi", "data-kafka-2=2Gi");
    assert.deepEqual([code, report["outcome"]], [0, "grown"]);
    assert.deepEqual(patched.sort(), ["data-kafka-0=2Gi", "data-kafka-2=2Gi"]);
    assert.match(text, /^PersistentVolumeClaims as declared: 3 claims, 2 expanded$/m);
    assert.equal((await run(fake, 10_000, "data-kafka-0=2Gi")).report["outcome"], "unchanged");
  });

  it("fails with the API server's message if one claim is rejected, but still grows the other claim", async () => {
    const { fake, patched } = fakeClaims({ a: claim("1Gi"), b: claim("1Gi") }, undefined, "a");
    const { code, text, report } = await run(fake, 10_000, "a=2Gi", "b=2Gi");
    assert.deepEqual([code, patched, report["grown"]], [1, ["b=2Gi"], ["b"]]);
    assert.match(text, /^x claim a: the API server answered 403 no expansion$/m);
    assert.match(text, /^failed: 1 of 2 claims did not reach the declared size$/m);
  });

  it("fails at its deadline with the claim's resize error", async () => {
    const conditions = [{ type: "ControllerResizeError", status: "True", message: "quota exceeded" }];
    const { fake } = fakeClaims({ a: claim("1Gi") }, { conditions });
    const { code, text } = await run(fake, 800, "a=2Gi");
    assert.equal(code, 1);
    assert.match(text, /^x claim a: it has 1 GiB of 2Gi, ControllerResizeError: quota exceeded$/m);
  });
});
