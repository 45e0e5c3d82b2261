/** Tests the progress of a restart Job against the lines that the restart loop really prints. */
import assert from "node:assert/strict";
import { restartOutdatedCommand } from "../../../../components/rollout/job/index.ts";
import { runRestartLoop } from "../../../../components/rollout/job/restart/loop.ts";
import type { NodePod } from "../../../../components/rollout/job/restart/nodePod.ts";
import type { DeployedNodeSet } from "../../../../components/rollout/job/restart/outdated.ts";
import { readWorkloadActivity } from "../../../../deploy/progress/activityReader.ts";
import type { KubernetesClient } from "../../../../stacks/apiServer/client.ts";

type State = "old" | "starting" | "new";

async function show(
  states: readonly State[],
  log: string | undefined,
  restart: DeployedNodeSet["restart"] = "changed",
) {
  const sets = [{ name: "kafka", replicas: states.length, existing: 3, restart }];
  const { role, args } = restartOutdatedCommand.withInput({ role: "brokers", sets, startTimeout: 1, checks: true });
  const containers = [{ name: role, command: ["node", "agent.mjs", role, ...args] }];
  const job = { metadata: { name: "job-x" }, spec: { containers }, status: { phase: "Running" } };
  const pods = states.map((state, ordinal) => ({
    metadata: { name: `kafka-${ordinal}`, labels: { "controller-revision-hash": state === "old" ? "old" : "new" } },
    status: { conditions: [{ type: "Ready", status: state === "starting" ? "False" : "True" }] },
  }));
  const core = {
    listNamespacedPod: ({ labelSelector }: { labelSelector: string }) =>
      Promise.resolve({ items: labelSelector.includes("job-name") ? [job] : pods }),
    readNamespacedPodLog: () => (log === undefined ? Promise.reject(new Error("403")) : Promise.resolve(log)),
  };
  const items = [{ metadata: { name: "kafka" }, status: { updateRevision: "new" } }];
  const client = { core, apps: { listNamespacedStatefulSet: () => Promise.resolve({ items }) } };
  const workload = { kind: "Job", namespace: "kafka", name: "job", restarting: new Set<string>() };
  return Object.values(await readWorkloadActivity(client as unknown as KubernetesClient, workload, String)).join(": ");
}

describe("the activity of a restart Job", () => {
  it("shows the pod that restarts, its position among the outdated pods, and what the loop waits for", async () => {
    const states: State[] = ["old", "new", "old"];
    const shown: Promise<string>[] = [];
    const blockers = [[], ["broker 2 is not in sync"]];
    let log = "";
    const say = (line: string): void => {
      log += `${line}\n`;
      shown.push(show([...states], log));
      if (line.endsWith("is starting")) states[states.indexOf("starting")] = "new";
    };
    const toPod = (state: State, ordinal: number): NodePod => ({
      ...{ name: `kafka-${ordinal}`, uid: state, isReady: state !== "starting", isServing: true },
      condition: "is starting",
      restartReason: state === "old" ? "its pod template has changed" : undefined,
    });
    const choose = (candidates: readonly NodePod[]) => {
      const reasons = blockers.shift() ?? [];
      return Promise.resolve(reasons.length > 0 ? { waiting: reasons } : { batch: candidates.slice(-1) });
    };
    const stop = ({ name }: NodePod): Promise<undefined> => {
      states[Number(name.at(-1))] = "starting";
      return Promise.resolve(undefined);
    };
    const options = { deadline: Date.now() + 20_000, startTimeout: 20_000, period: 1, say };
    await runRestartLoop({ readPods: () => Promise.resolve(states.map(toPod)), choose, stop }, options);
    assert.deepEqual(await Promise.all(shown), [
      "Restarting kafka-2 (1 of 2)",
      "Restarting kafka-2 (1 of 2): kafka-2 is starting",
      "1 pod left to restart",
      "Waiting to restart the next pod (2 of 2): broker 2 is not in sync",
      "Restarting kafka-0 (2 of 2)",
      "Restarting kafka-0 (2 of 2): kafka-0 is starting",
      "3 of 3 pods ready",
    ]);
  });

  it("counts the ready pods of a scale-up, and ignores outdated pods that the Job leaves alone", async () => {
    assert.equal(
      await show(["old", "old", "old", "starting"], "waiting: kafka-3 is starting\n", "none"),
      "3 of 4 pods ready; kafka-3 is starting",
    );
  });

  it("counts the outdated pods if the account may not read logs", async () => {
    assert.equal(await show(["old", "old", "starting"], undefined), "2 pods left to restart");
  });
});
