/** Tests that the restart Job rolls a failed restart back, whenever its pod is evicted. */

import assert from "node:assert/strict";
import { reportRestart } from "../../../../../components/rollout/job/restart/restart.ts";
import { readRollbackRecord } from "../../../../../components/rollout/job/rollback/record.ts";
import { LeaseLostError, NO_LEASE } from "../../../../../components/shared/runtime/lease.ts";
import { runAgentCommand } from "../../../../support/agent/runCommand.ts";
import { changedSet, type PodState, SimulatedNodes } from "../../../../support/fakes/restarts/simulatedNodes.ts";
import { podTemplate } from "../../../../support/fakes/restarts/simulatedSets.ts";
import { simulateZonedBrokers } from "../../../../support/fakes/restarts/zonedBrokers.ts";

const ROLLED_BACK =
  "StatefulSet kafka was rolled back to the last finished deployment, and all 3 pods are Ready. The stack file still has the change.";

const DENIED = { code: 400, body: { message: "denied by a policy" } };

const failing = (newPods: PodState = "crashing", sets = [changedSet("kafka", 3)]): SimulatedNodes =>
  Object.assign(new SimulatedNodes(sets), { newPods });
const deploy = (nodes: SimulatedNodes, options: Parameters<SimulatedNodes["run"]>[0] = {}) =>
  nodes.run({
    rollback: { templates: Object.fromEntries(nodes.sets.map(({ name }) => [name, `${name}-digest`])) },
    ...options,
  });
const revisions = ({ statefulSets }: SimulatedNodes): string[] =>
  [...statefulSets.values()].map(({ template, config }) => (template === config ? template : "mixed"));
const recordOf = (nodes: SimulatedNodes, name = "kafka") =>
  readRollbackRecord({ metadata: nodes.statefulSets.get(name) });
const stopsOfHealthyPods = ({ stops }: SimulatedNodes): string[] =>
  stops.filter(({ state }) => state === "healthy").map(({ name }) => name);

describe("the rollback of a failed restart", () => {
  it("restores the template and the ConfigMap, replaces the crashing pod, and still fails", async () => {
    const nodes = failing();
    const result = await deploy(nodes);
    assert.deepEqual([revisions(nodes), nodes.unhealthy, nodes.stopped], [["old"], [], ["kafka-2", "kafka-2"]]);
    assert.deepEqual(recordOf(nodes), { job: "job", cause: result.problems.join(), failedTemplate: "kafka-digest" });
    assert.ok(
      nodes.lines.join("\n").includes("The last output of container kafka in kafka-2:\n  Unrecognized VM option"),
    );
    const { code, lines } = await runAgentCommand((out) => Promise.resolve(reportRestart(result, out)));
    assert.equal(code, 1);
    assert.match(lines[0] ?? "", /^x kafka-2 keeps crashing/);
    assert.equal(lines[1], `x ${ROLLED_BACK}`);
  });

  for (const state of ["unpullable", "unschedulable", "starting", "creating", "lagging"] as const)
    it(`also follows a first pod that is ${state}`, async () => {
      const nodes = failing(state);
      assert.deepEqual((await deploy(nodes)).rollback?.lines, [ROLLED_BACK]);
      assert.deepEqual([nodes.unhealthy, stopsOfHealthyPods(nodes)], [[], ["kafka-2"]]);
    });

  it("brings back a second pod that was lost in the meantime", async () => {
    const nodes = failing();
    const { seconds } = await deploy(nodes.after(30, () => nodes.lose("kafka-0")));
    assert.deepEqual([nodes.unhealthy, nodes.outdated.length], [[], 3]);
    assert.ok(seconds < 90, `took ${seconds} s`);
  });

  it("leaves a finished pool alone, and restores the pool that failed and the pool that had not begun", async () => {
    const nodes = failing("healthy", [changedSet("a", 1, 10), changedSet("b", 1, 20), changedSet("c", 1, 30)]);
    await deploy(nodes.after(10, () => (nodes.newPods = "crashing")));
    assert.deepEqual([revisions(nodes), nodes.outdated, nodes.unhealthy], [["new", "old", "old"], ["b-0", "c-0"], []]);
    assert.deepEqual(
      ["b", "c"].map((name) => recordOf(nodes, name)?.failedTemplate),
      ["b-digest", undefined],
    );
  });

  it("leaves the Ready pods that already have the new template running", async () => {
    const nodes = failing("healthy");
    await deploy(nodes.after(10, () => (nodes.newPods = "crashing")));
    assert.deepEqual([revisions(nodes), nodes.outdated], [["old"], ["kafka-1", "kafka-0"]]);
  });

  it("ends the restart at once if a pod crashes after it was Ready, and then restarts the Ready pods too", async () => {
    const nodes = failing("healthy", [changedSet("a", 1, 10), changedSet("kafka", 3)]);
    const { problems } = await deploy(nodes.after(25, () => nodes.break("kafka-2", "crashed")));
    assert.match(problems.join(), /^kafka-2 crashed after it had become Ready: its container kafka exited with code 1/);
    assert.deepEqual(nodes.stopped.slice(0, 3), ["a-0", "kafka-2", "kafka-1"]);
    assert.deepEqual([revisions(nodes), nodes.outdated.length, nodes.unhealthy], [["old", "old"], 4, []]);
    assert.ok(!nodes.stopped.includes("kafka-0"));
    assert.deepEqual(
      nodes.stops.filter(({ state, unhealthy }) => state === "healthy" && unhealthy.length > 0),
      [],
    );
  });

  it("notices that the last pod crashes when it gets its leadership back", async () => {
    const nodes = failing("healthy");
    nodes.onLeadership = () => nodes.stops.length === 3 && nodes.break("kafka-0", "crashed");
    assert.deepEqual((await deploy(nodes)).rollback?.lines, [ROLLED_BACK]);
    assert.equal(nodes.outdated.length, 3);
  });

  it("blames only the pool whose pod has crashed after it was Ready", async () => {
    const nodes = failing("healthy", [changedSet("a", 2, 10), changedSet("b", 2, 20)]);
    await deploy(nodes.after(13, () => nodes.break("a-1", "crashed")));
    const blamed = ["a", "b"].map((name) => recordOf(nodes, name)?.failedTemplate);
    assert.deepEqual(
      [revisions(nodes), blamed],
      [
        ["old", "old"],
        ["a-digest", undefined],
      ],
    );
  });

  it("restarts the Ready pods one at a time, although the restart used batches", async () => {
    const nodes = simulateZonedBrokers(9, 100);
    nodes.onLeadership = () => nodes.stops.length === 6 && nodes.break("kafka-8", "crashed");
    await deploy(nodes, { batchSize: 3 });
    assert.deepEqual(
      nodes.batches.map(({ length }) => length),
      [1, 2, 3, 1, 1, 1, 1, 1, 1],
    );
    assert.equal(nodes.outdated.length, 9);
  });

  it("notices a recent crash that happened before the Job's pod started, but not an old crash", async () => {
    const continueAfter = async (seconds: number): Promise<string[]> => {
      const nodes = failing("healthy");
      await nodes.run({ seconds: 2 });
      await deploy(nodes.advance(seconds).break("kafka-2", "recovered"));
      return revisions(nodes);
    };
    assert.deepEqual([await continueAfter(30), await continueAfter(700)], [["old"], ["new"]]);
  });

  for (const [event, state] of [
    ["somebody kills a restarted broker", "terminated"],
    ["the Kubernetes node of a restarted broker is reset", "node-reset"],
  ] as const)
    it(`does not follow if ${event}, and the broker recovers`, async () => {
      const nodes = failing("healthy");
      const { problems } = await deploy(nodes.after(13, () => nodes.break("kafka-2", state, 20)));
      assert.deepEqual([problems, revisions(nodes)], [[], ["new"]]);
    });

  it("does not blame the template if the restart was blocked before it stopped a pod", async () => {
    const nodes = failing("healthy").break("kafka-0", "lagging");
    const { rollback } = await deploy(nodes);
    assert.match(rollback?.lines.join() ?? "", /was rolled back .*, but kafka-0 is running, but is not Ready\./);
    assert.deepEqual([revisions(nodes), nodes.stopped, recordOf(nodes)?.failedTemplate], [["old"], [], undefined]);
  });

  it("follows an error that ends the loop", async () => {
    const nodes = Object.assign(failing("healthy"), { kafkaError: new Error("wrong password") });
    assert.deepEqual([(await deploy(nodes)).problems, revisions(nodes)], [["wrong password"], ["old"]]);
  });

  it("is finished by the next pod of the Job, after whichever request the first pod is evicted", async () => {
    let requests = 0;
    const counted = failing();
    counted.intercept = () => {
      requests += 1;
      return undefined;
    };
    await deploy(counted);
    for (let last = 0; last < requests; last++) {
      const nodes = failing();
      let sent = 0;
      // A lost Lease is the one error after which the Job sends no further request.
      nodes.intercept = () => {
        if (sent++ >= last) throw new LeaseLostError("evicted");
        return undefined;
      };
      await assert.rejects(deploy(nodes), LeaseLostError);
      nodes.intercept = () => undefined;
      const { rollback } = await deploy(nodes.advance(5));
      assert.deepEqual(
        [
          rollback?.lines,
          revisions(nodes),
          nodes.unhealthy,
          stopsOfHealthyPods(nodes),
          recordOf(nodes)?.failedTemplate,
        ],
        [[ROLLED_BACK], ["old"], [], ["kafka-2"], "kafka-digest"],
        `evicted after ${last} requests`,
      );
    }
  });

  it("writes nothing once another Job has taken the Lease", async () => {
    const nodes = failing();
    let isLost = false;
    nodes.intercept = (request) => void (isLost ||= request.endsWith("-list-0"));
    const confirm = () => (isLost ? Promise.reject(new LeaseLostError("lost")) : Promise.resolve());
    await assert.rejects(deploy(nodes, { lease: { ...NO_LEASE, confirm } }), LeaseLostError);
    assert.deepEqual(revisions(nodes), ["new"]);
  });

  it("accepts an image that an admission policy has moved and pinned, but no other image", async () => {
    const run = async (image: string) => {
      const nodes = failing();
      nodes.containers = { old: [{ name: "kafka", image }] };
      nodes.listed = podTemplate("old", [{ name: "kafka", image: "kafka:4.3.2@sha256:4567" }]);
      await deploy(nodes);
      return revisions(nodes);
    };
    assert.deepEqual(await run("mirror.example/kafka:4.3.2@sha256:0123"), ["old"]);
    assert.deepEqual(await run("kafka:4.3.1@sha256:4567"), ["new"]);
  });

  it("does not blame the template for a pod that was already down", async () => {
    const nodes = failing("unschedulable").break("kafka-0", "unschedulable");
    await deploy(nodes);
    assert.deepEqual([revisions(nodes), recordOf(nodes)?.failedTemplate], [["old"], undefined]);
  });

  it("is not continued by the Job of another deployment, even if the annotation has survived", async () => {
    const nodes = failing();
    await deploy(nodes);
    Object.assign(nodes.statefulSets.get("kafka") ?? {}, { template: "new", config: "new" });
    nodes.newPods = "healthy";
    assert.deepEqual([(await deploy(nodes, { job: "next" })).problems, nodes.outdated], [[], []]);
  });

  it("reports that only the template is back if the ConfigMap is rejected after its dry run", async () => {
    const nodes = failing();
    nodes.intercept = (request) => (request === "PATCH kafka-config" ? DENIED : undefined);
    const { rollback } = await deploy(nodes);
    assert.match(
      rollback?.lines.join() ?? "",
      /old pod template again, but every pod that is lost returns with the new prop/,
    );
  });
});

describe("a failed restart that is not rolled back", () => {
  const CASES: readonly (readonly [string, (nodes: SimulatedNodes) => unknown, RegExp])[] = [
    [
      "the list is older than the pods",
      (nodes) => (nodes.listed = podTemplate("old", [{ name: "kafka", resources: { limits: { memory: "1Gi" } } }])),
      /none of its pods was Ready with the/,
    ],
    [
      "it was meant to fix a complete outage",
      (nodes) => nodes.outdated.map((name) => nodes.break(name, "crashing")),
      /none of its pods was Ready with the/,
    ],
    [
      "somebody has edited the StatefulSet",
      (nodes) => nodes.after(30, () => Object.assign(nodes.statefulSets.get("kafka") ?? {}, { generation: 3 })),
      /somebody has changed the StatefulSet/,
    ],
    [
      "admission control rejects the old ConfigMap",
      (nodes) => (nodes.intercept = (request) => (request.startsWith("PATCH kafka-config") ? DENIED : undefined)),
      /denied by a policy/,
    ],
    [
      "the list is missing",
      (nodes) => (nodes.intercept = (request) => (request.endsWith("-list-0") ? { code: 404, body: {} } : undefined)),
      /Secret kafka\/kafka-restore-objects-list-0 is missing/,
    ],
  ];
  for (const [condition, prepare, reason] of CASES)
    it(`keeps the template and reports the risk if ${condition}`, async () => {
      const nodes = failing();
      prepare(nodes);
      const [line = ""] = (await deploy(nodes)).rollback?.lines ?? [];
      assert.match(line, reason);
      assert.match(line, /^StatefulSet kafka was not rolled back, .* every pod that is lost returns with the new pod/);
      assert.deepEqual(revisions(nodes), ["new"]);
    });

  it("repeats the reason from the plan", async () => {
    const nodes = failing();
    const { rollback } = await deploy(nodes, { rollback: { obstacle: "security.mode changes" } });
    assert.match(
      rollback?.lines.join() ?? "",
      /^StatefulSet kafka was not rolled back, because security.mode changes\./,
    );
    assert.deepEqual(revisions(nodes), ["new"]);
  });
});
