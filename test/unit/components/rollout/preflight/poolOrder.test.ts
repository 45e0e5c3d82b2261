/** Which deployments the preflight lets through while a broker of a pool is down or restarting. */
import assert from "node:assert/strict";
import { readStatefulSets } from "../../../../../components/rollout/job/preflight/nodePods.ts";
import { planPodRepair } from "../../../../../components/rollout/job/preflight/repairPlan.ts";
import { usePreflightRunner } from "../../../../support/agent/preflight.ts";
import { declareBrokers } from "../../../../support/agent/remainingBrokers.ts";
import { stopBroker } from "../../../../support/agent/replicaCommands.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";
import { type FakePod, type FakePool, fakeNodePods } from "../../../../support/fakes/fakeNodePods.ts";

const IDS = [10, 11, 20, 21];
const UNCHANGED: readonly FakePod[] = ["good ready", "good ready"];
const OUTDATED: readonly FakePod[] = ["bad ready", "bad ready"];
const BROKEN: readonly FakePod[] = ["bad ready", "bad crashing"];
const a = (pods: readonly FakePod[]): FakePool => ({ name: "a", firstId: 10, pods });
const b = (pods: readonly FakePod[]): FakePool => ({ name: "b", firstId: 20, pods });

function brokersWithout(down: readonly number[]) {
  const fake = fakeBrokers(IDS, { "t-0": [10, 11, 20], "t-1": [10, 20, 21] });
  for (const id of down) stopBroker(fake, id);
  return fake;
}

describe("the preflight of a stack with pools", function () {
  this.timeout(30_000);
  const flight = usePreflightRunner();
  /** @param pools in restart order */
  async function run(down: readonly number[], pools: readonly FakePool[], restartTogether = false) {
    const { api, planned } = fakeNodePods({ controllers: ["good ready"], brokers: [] }, pools);
    const nodeChecks = {
      imageProblems: () => Promise.resolve([]),
      repairPlan: async () => planPodRepair(await readStatefulSets(api, planned), restartTogether),
    };
    const { report, lines } = await flight(brokersWithout(down), { ...declareBrokers(IDS), nodeChecks });
    return `${String(report["outcome"])}\n${lines.join("\n")}`;
  }

  it("refuses to restart one pool before a later pool with a broken broker, and accepts the opposite order", async () => {
    const halfRestarted = b(["good ready", "bad crashing"]);
    assert.match(
      await run([21], [a(OUTDATED), halfRestarted]),
      /^refused.*would restart StatefulSet brokers-a before it replaces brokers-b-1, which is down; to replace it first, set kafka\.restartFirst=b/s,
    );
    assert.match(await run([21], [halfRestarted, a(OUTDATED)]), /^ready/);
  });

  it("gives the same remedy for a broker that does not crash but never becomes ready", async () => {
    const stuck = b(["bad ready", "bad starting"]);
    assert.match(await run([21], [a(OUTDATED), stuck]), /^refused.*set kafka\.restartFirst=b/s);
    assert.match(await run([21], [stuck, a(OUTDATED)]), /^ready/);
  });

  it("accepts the repair of a later pool if no earlier pool restarts", async () => {
    assert.match(await run([21], [a(UNCHANGED), b(BROKEN)]), /^ready/);
    assert.match(await run([20, 21], [a(UNCHANGED), b(["bad crashing", "bad crashing"])]), /^ready/);
  });

  it("refuses to restart a later pool while the last broker of an unchanged pool is down", async () => {
    assert.match(
      await run([11], [a(["good ready", "good starting"]), b(OUTDATED)]),
      /^refused.*does not change brokers-a-1, and would restart StatefulSet brokers-b/s,
    );
  });

  it("tolerates the last broker of only one pool", async () => {
    const lastDown: readonly FakePod[] = ["good ready", "good starting"];
    assert.match(await run([21], [a(UNCHANGED), b(lastDown)]), /^ready/);
    assert.match(await run([11, 21], [a(lastDown), b(lastDown)]), /^refused/);
  });

  it("tolerates no broker that is down if it cannot read the pods", async () => {
    const { report } = await flight(brokersWithout([21]), declareBrokers(IDS));
    assert.equal(report["outcome"], "refused");
  });

  it("repairs two pools only with kafka.restartTogether, and only if no healthy pool restarts", async () => {
    const both = [a(BROKEN), b(BROKEN)];
    assert.match(await run([11, 21], both), /^refused.*set kafka\.restartTogether=true/s);
    assert.match(await run([11, 21], both, true), /^ready/);
    assert.match(
      await run([11], [a(BROKEN), b(OUTDATED)], true),
      /^refused.*kafka\.restartTogether would restart StatefulSet brokers-b while brokers-a-1 is down/s,
    );
  });

  it("does not start a pool while another is between two pods of a rolling restart", async () => {
    const rolling: readonly FakePod[] = ["bad ready", "good ready"];
    assert.match(
      await run([], [a(OUTDATED), b(rolling)]),
      /^refused.*brokers-b has not finished an earlier rolling restart, and StatefulSet brokers-a would restart/s,
    );
    assert.match(await run([], [a(["good ready", "restarted ready"]), b(OUTDATED)]), /^refused/);
  });

  it("continues an interrupted rolling restart, because the later pools wait for it", async () => {
    assert.match(await run([], [a(["bad ready", "good ready"]), b(OUTDATED)]), /^ready/);
  });
});
