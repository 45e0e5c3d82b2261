/** The preflight while pods of a pool wait for a Kubernetes node. Kafka is healthy, because they have never run. */
import assert from "node:assert/strict";
import { readStatefulSets } from "../../../../../components/rollout/job/preflight/nodePods.ts";
import { planPodRepair } from "../../../../../components/rollout/job/preflight/repairPlan.ts";
import { usePreflightRunner } from "../../../../support/agent/preflight.ts";
import { declareBrokers } from "../../../../support/agent/remainingBrokers.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";
import { type FakePool, fakeNodePods } from "../../../../support/fakes/fakeNodePods.ts";

const restarting: FakePool = { name: "a", firstId: 10, pods: ["bad ready", "bad ready"] };
const unchanged: FakePool = { ...restarting, pods: ["good ready", "good ready"] };
const pending: FakePool = { name: "b", firstId: 20, pods: ["good pending"] };

describe("the preflight beside a pool that cannot be scheduled", function () {
  this.timeout(30_000);
  const flight = usePreflightRunner();
  /** @param replicas the new size of pool b */
  async function run(pools: readonly FakePool[], replicas: number): Promise<string> {
    const { api, planned } = fakeNodePods({ controllers: ["good ready"], brokers: [] }, pools);
    const sets = planned.map((set) => (set.pool?.name === "b" ? { ...set, replicas } : set));
    const nodeChecks = {
      imageProblems: () => Promise.resolve([]),
      repairPlan: async () => planPodRepair(await readStatefulSets(api, sets), false),
    };
    const declared = declareBrokers(replicas === 0 ? [10, 11] : [10, 11, 20]);
    const { report, lines } = await flight(fakeBrokers([10, 11], { "t-0": [10, 11] }), { ...declared, nodeChecks });
    return `${String(report["outcome"])}\n${lines.join("\n")}`;
  }

  it("refuses to restart another pool, whose Kubernetes nodes the waiting pod could take", async () => {
    const refusal = /^refused.*brokers-b-0 cannot be scheduled.*StatefulSet brokers-a.*set kafka\.restartFirst=b/s;
    assert.match(await run([restarting, pending], 1), refusal);
    assert.match(await run([pending, restarting], 1), refusal);
    assert.match(await run([restarting, pending], 0), refusal);
  });

  it("accepts a deployment that removes the waiting pod first, or restarts nothing", async () => {
    assert.match(await run([pending, restarting], 0), /^ready/);
    assert.match(await run([unchanged, pending], 1), /^ready/);
  });
});
