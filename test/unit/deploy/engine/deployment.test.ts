/** Tests that the library's `up` keeps to the plan that it receives. */
import assert from "node:assert/strict";
import { NotApprovedError } from "../../../../deploy/engine/errors.ts";
import { preview, up } from "../../../../deploy/engine/operations.ts";
import type { OperationResult } from "../../../../deploy/engine/results.ts";
import type { FingerprintPart } from "../../../../deploy/plan/fingerprint.ts";
import { PLAN_FOLDER_ENV, type PlanRequest, readPlanRequest } from "../../../../stacks/plan/handover.ts";
import { planOfChange, planWith } from "../../../support/plans.ts";
import { type LibraryProject, openLibraryProject } from "../../../support/releasedForms/library.ts";
import { inPlanFolder } from "../../../support/releasedForms/program.ts";

const orders = (retention: string) => ({ topics: { items: { orders: { retention } } } });
const differsIn = (part: FingerprintPart) => (error: unknown) => {
  assert.ok(error instanceof NotApprovedError, String(error));
  assert.deepEqual(error.differs, [part]);
  return true;
};

describe("a deployment that receives a plan", () => {
  const planned = planOfChange(orders("7d"), orders("1d"));
  let project: LibraryProject;
  /** The result of a preview, as a service would store it. */
  let stored: OperationResult;
  beforeEach(async () => {
    project = await openLibraryProject();
    project.useEngine({ plans: () => [planned] });
    stored = JSON.parse(JSON.stringify(await preview("shop", project.options))) as OperationResult;
  });
  afterEach(() => {
    project.close();
  });
  const deploy = (plan: OperationResult) => up("shop", { ...project.options, plan, dataLoss: "allow" });
  const verbs = (): string[] => project.runs.map(({ verb }) => verb);

  it("passes it to the program, even if it went through JSON", async () => {
    const requests: PlanRequest[] = [];
    project.useEngine({
      plans: () => [planned],
      onRun: ({ env }) => requests.push(inPlanFolder(env[PLAN_FOLDER_ENV], readPlanRequest)),
    });
    const result = await deploy(stored);
    assert.deepEqual(verbs(), ["preview", "up"]);
    assert.deepEqual(requests, [{ confirmed: stored.platformPlans, isStateReliable: true }]);
    assert.deepEqual(result.platformPlans?.[0]?.losses, planned.losses);
  });

  it("does not start if it cannot read whether an earlier update has failed", async () => {
    project.useEngine({ plans: () => [planned], isStateUnreadable: true });
    await assert.rejects(deploy(stored), /the bucket is busy/);
    assert.deepEqual(verbs(), ["preview"]);
  });

  it("is not approved if another deployment has run since the preview", async () => {
    project.useEngine({ plans: () => [planOfChange(orders("30d"), orders("1d"))] });
    await assert.rejects(deploy(stored), differsIn("state"));
  });

  it("lists what the program has found in the cluster and the plan lacks", async () => {
    project.useEngine({ plans: () => [{ ...planned, volumes: ["data-kafka-0 is reused"] }] });
    await assert.rejects(deploy(stored), /Nothing was changed\. .*\n {2}Not in the plan: data-kafka-0 is reused$/);
  });

  it("does not claim that nothing was changed if a later platform differs from its plan", async () => {
    const later = planWith({ name: "later" });
    project.useEngine({ plans: () => [planned, later] });
    const plan = structuredClone(await preview("shop", project.options));
    const type = "kubernetes:core/v1:ConfigMap";
    project.useEngine({
      plans: () => [planned, { ...later, volumes: ["data-kafka-0 is reused"] }],
      onRun: ({ emit }) => {
        emit({ resourcePreEvent: { metadata: { op: "update", type, urn: `urn:pulumi:shop::p::${type}::first` } } });
      },
    });
    await assert.rejects(deploy(plan), (error) => {
      assert.ok(error instanceof NotApprovedError, String(error));
      assert.match(error.message, /Other resources had already changed/);
      assert.deepEqual(
        error.outcomes.map(({ line }) => line),
        planned.losses.map(({ line }) => line),
      );
      return true;
    });
  });

  it("hides the secrets in the logs and values that its plan quotes", async () => {
    const change = { kind: "Service", name: "kafka", title: "Service kafka", path: "spec", keepsPods: false } as const;
    const description = "Somebody set https://bob:s3cretpw@example.com.";
    const quoting = planWith({
      downPods: ["kafka-0 crashes: Bearer abcDEF123456"],
      manualChanges: [{ ...change, effect: "removes", description }],
    });
    project.useEngine({ plans: () => [quoting] });
    const plan = await preview("shop", project.options);
    assert.doesNotMatch(JSON.stringify([plan, await deploy(plan)]), /abcDEF123456|s3cretpw/);
  });

  it("does not start the engine for the plan of another stack", async () => {
    await assert.rejects(deploy({ ...stored, stack: "billing" }), differsIn("target"));
    assert.deepEqual(verbs(), ["preview"]);
  });

  it("does not start the engine for the plan of another cluster", async () => {
    project.selectCluster("second");
    await assert.rejects(deploy(stored), differsIn("target"));
    assert.deepEqual(verbs(), ["preview"]);
  });

  it("previews again if the plan lacks the typed plans, and deploys only if the fingerprint is the same", async () => {
    const { platformPlans: _plans, ...released } = stored;
    const { fingerprint: _fingerprint, ...unidentified } = released;
    await assert.rejects(deploy(unidentified), NotApprovedError);
    project.useEngine({ plans: () => [planned], step: "replace" });
    await assert.rejects(deploy(released), differsIn("steps"));
    assert.deepEqual(verbs(), ["preview", "preview", "preview"]);
    project.useEngine({ plans: () => [planned] });
    await deploy(released);
    assert.deepEqual(verbs().slice(3), ["preview", "up"]);
  });

  it("does not delete a resource of the user's own program that the plan did not list", async () => {
    const type = "aws:s3/bucket:Bucket";
    const metadata = { op: "delete", type, urn: `urn:pulumi:shop::kafka-platform::${type}::invoices` };
    project.useEngine({
      plans: () => [planned],
      onRun: ({ emit }) => {
        emit({ resourcePreEvent: { metadata } });
      },
    });
    project.write("Pulumi.yaml", "name: kafka-platform\nruntime: python\n");
    const deployment = up("shop", { ...project.options, program: undefined, plan: stored, dataLoss: "allow" });
    await assert.rejects(deployment, /Not in the plan: delete .*invoices/);
    assert.deepEqual(verbs(), ["preview", "preview"]);
  });
});
