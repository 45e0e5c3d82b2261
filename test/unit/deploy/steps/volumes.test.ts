/** Tests what `migrate volumes` announces, and that it keeps to that plan. test/unit/components/newVolumes tests its steps. */
import assert from "node:assert/strict";
import type { VolumeReplacementClient } from "../../../../deploy/cluster/newVolumes.ts";
import { NotApprovedError } from "../../../../deploy/engine/errors.ts";
import type { OperationResult } from "../../../../deploy/engine/results.ts";
import { createPlanFingerprint } from "../../../../deploy/plan/fingerprint.ts";
import { replaceBrokerVolumes, type VolumeReplacementContext } from "../../../../deploy/steps/volumes.ts";
import type { PlatformPlan } from "../../../../stacks/plan/types.ts";
import { planAfter, planOfChange, previewOf } from "../../../support/plans.ts";
import { begun, deployed, settings } from "../../../support/settings/deployments.ts";

const previewIn = (state: string, plan: PlatformPlan = planOfChange({}, {})): OperationResult =>
  previewOf(plan, { fingerprint: createPlanFingerprint({ target: "", versions: "", settings: "", state, steps: "" }) });

/** Runs the command for a stack whose StatefulSet must be recreated, and adds its output and its changes to `events`. */
function migrate(events: string[], context: Partial<VolumeReplacementContext>): Promise<unknown> {
  const cluster: unknown = {
    isRunning: () => Promise.resolve(false),
    hasClass: () => Promise.resolve(true),
    run: () => Promise.resolve({ outcome: "planned", claims: [] }),
    readSet: () => Promise.resolve(undefined),
    orphanPods: () => Promise.resolve(events.push("orphan")),
  };
  return replaceBrokerVolumes({
    applied: settings({}),
    settings: settings({}),
    cluster: cluster as VolumeReplacementClient,
    pause: { during: (work) => work(), isLeftOver: () => assert.fail(), end: () => assert.fail() },
    say: (line) => events.push(line),
    confirm: () => Promise.reject(new Error("declined")),
    preview: () => Promise.resolve(previewIn("first")),
    up: () => assert.fail(),
    ...context,
  });
}

describe("the question before the volumes are replaced", () => {
  async function announce(plan: PlatformPlan): Promise<string> {
    const lines: string[] = [];
    await assert.rejects(migrate(lines, { preview: () => Promise.resolve(previewIn("first", plan)) }), /declined/);
    return lines.join("\n");
  }

  it("lists the restarts of the deployment that recreates the StatefulSet", async () => {
    assert.match(await announce(planOfChange({}, {})), /Its pods keep running\.$/);
    const interrupted = begun(deployed({}), { kafka: { heap: "900m" } });
    assert.match(
      await announce(planAfter(interrupted, settings({}))),
      /templates\.\nThe deployment also restarts pods:\n[^]* {2}brokers: kafka-0 to kafka-2 restart/,
    );
  });

  it("is not asked if the deployment would also delete records", async () => {
    const orders = (retention: string) => ({ topics: { items: { orders: { retention } } } });
    const plan = planAfter(begun(deployed(orders("1d")), orders("7d")), settings(orders("1d")));
    await assert.rejects(announce(plan), /would also cause "orders: retention\.ms 7d → 1d/);
  });

  it("is not asked if the deployment would remove a broker that was added by hand", async () => {
    const plan = planOfChange({}, {});
    const nodeSets = plan.restarts.nodeSets.map((set) => (set.name === "kafka" ? { ...set, scaledUpTo: 4 } : set));
    await assert.rejects(announce({ ...plan, restarts: { ...plan.restarts, nodeSets } }), /found 4 pods, expected 3/);
  });

  it("does not apply to a plan that has changed meanwhile, so the pods are not orphaned", async () => {
    const events: string[] = [];
    let state = "first";
    const migration = migrate(events, {
      preview: () => Promise.resolve(previewIn(state)),
      confirm: () => Promise.resolve(void (state = "second")),
    });
    await assert.rejects(migration, (error) => error instanceof NotApprovedError && error.differs.join() === "state");
    assert.ok(!events.includes("orphan"));
  });

  it("binds the deployment to the plan that was shown", async () => {
    const [events, previews]: [string[], OperationResult[]] = [[], [previewIn("first"), previewIn("first")]];
    const [shown] = previews;
    await migrate(events, {
      preview: () => Promise.resolve(previews.shift() ?? assert.fail()),
      confirm: () => Promise.resolve(),
      up: (plan) => Promise.resolve(events.push(plan === shown ? "up with the plan" : "up")),
    });
    assert.deepEqual(events.slice(1, 3), ["orphan", "up with the plan"]);
  });
});
