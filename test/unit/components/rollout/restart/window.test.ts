/** Tests the restart Job of a deployment whose maintenance window closes while the Job runs. */
import assert from "node:assert/strict";
import type { Maintenance } from "../../../../../components/maintenance/windows.ts";
import { WINDOW_CLOSED } from "../../../../../components/rollout/job/restart/loop.ts";
import { reportMissedWindow } from "../../../../../components/rollout/job/restart/restart.ts";
import { createRestartWindow } from "../../../../../components/rollout/job/restart/window.ts";
import { restartJobName } from "../../../../../components/rollout/names.ts";
import type { ApiServerClient } from "../../../../../components/shared/runtime/apiServer.ts";
import { NO_LEASE } from "../../../../../components/shared/runtime/lease.ts";
import { runAgentCommand } from "../../../../support/agent/runCommand.ts";
import { changedSet, SimulatedNodes, type SimulatedRun } from "../../../../support/fakes/restarts/simulatedNodes.ts";

/** The simulated clock starts on a Tuesday at midnight. */
const MAINTENANCE: Maintenance = { timeZone: "UTC", windows: [{ days: ["Mon"], from: "22:00", to: "00:01" }] };
const CLOSES_AFTER_SECONDS = 60;
const ALL_BROKERS = ["kafka-2", "kafka-1", "kafka-0"];

/**
 * Creates the restart Jobs of these roles.
 * @returns a function that runs a new pod of the last role's Job
 */
function createJob(nodes: SimulatedNodes, earlier?: SimulatedNodes) {
  const all = earlier ? [earlier, nodes] : [nodes];
  const items = all.flatMap(({ role, now }) => [
    { metadata: { name: `${restartJobName(role)}-0123abcd`, creationTimestamp: new Date(now).toISOString() } },
    { metadata: { name: `${restartJobName(role)}-4567cdef`, creationTimestamp: "2026-01-01T00:00:00Z" } },
  ]);
  nodes.intercept = (request) => (request === "GET jobs" ? { code: 200, body: { items } } : undefined);
  const api: ApiServerClient = {
    namespace: "kafka",
    send: (method, ref, body) =>
      (earlier && ref.name?.startsWith("kafka-controller") ? earlier : nodes).api.send(method, ref, body),
  };
  const roles = all.map(({ role, sets }) => ({
    role,
    sets: sets.map(({ name, existing }) => ({ name, replicas: existing })),
  }));
  return (options: SimulatedRun = {}) =>
    nodes.run({ ...options, window: createRestartWindow(api, { maintenance: MAINTENANCE, roles }) });
}

function reassigningFor(seconds: number): SimulatedNodes {
  const nodes = new SimulatedNodes();
  nodes.kafka.reassigningTo = 0;
  nodes.kafka.lag = () => 1e9 - (nodes.now % 1e9);
  return nodes.after(seconds, () => {
    nodes.kafka.reassigningTo = undefined;
  });
}

describe("a restart that has not begun when the maintenance window closes", () => {
  it("stops no pod, and ends at once, if a reassignment or a lagging replica has delayed it", async () => {
    for (const nodes of [reassigningFor(600), new SimulatedNodes().break("kafka-0", "lagging", 600)]) {
      const { problems, pending, seconds } = await createJob(nodes)();
      assert.deepEqual([nodes.stopped, problems, pending], [[], [WINDOW_CLOSED], ALL_BROKERS]);
      assert.equal(seconds, CLOSES_AFTER_SECONDS);
      assert.match(nodes.lines.join(), /being reassigned to broker 0|kafka-0 is running, but is not Ready/);
    }
  });

  it("stops no pod if the Job starts late, even without the checks", async () => {
    for (const checks of [true, false]) {
      const nodes = new SimulatedNodes().advance(CLOSES_AFTER_SECONDS);
      assert.deepEqual([(await createJob(nodes)({ checks })).problems, nodes.stopped], [[WINDOW_CLOSED], []]);
    }
  });

  it("stops no pod if the window closes during the last request before the stop", async () => {
    const nodes = new SimulatedNodes();
    let requests = 0;
    const confirm = (): Promise<void> => {
      if (++requests === 2) nodes.advance(CLOSES_AFTER_SECONDS);
      return Promise.resolve();
    };
    const { problems } = await createJob(nodes)({ lease: { ...NO_LEASE, confirm } });
    assert.deepEqual([problems, nodes.stopped], [[WINDOW_CLOSED], []]);
  });

  it("replaces a pod that is down, but no other pod", async () => {
    const nodes = new SimulatedNodes().break("kafka-1", "crashing").advance(CLOSES_AFTER_SECONDS);
    assert.deepEqual([(await createJob(nodes)()).problems, nodes.stopped], [[WINDOW_CLOSED], ["kafka-1"]]);
  });

  it("waits for an added pod, which does not begin the restart", async () => {
    const nodes = new SimulatedNodes([{ ...changedSet("kafka", 4), existing: 3 }]).break("kafka-3", "starting", 200);
    const { problems, seconds } = await createJob(nodes)();
    assert.deepEqual([problems, seconds, nodes.stopped], [[WINDOW_CLOSED], 200, []]);
  });

  it("does not count a pod that had the new template before the deployment", async () => {
    const nodes = new SimulatedNodes();
    await nodes.run({ seconds: 1 });
    nodes.advance(CLOSES_AFTER_SECONDS);
    assert.deepEqual([(await createJob(nodes)()).problems, nodes.stopped], [[WINDOW_CLOSED], ["kafka-2"]]);
  });

  it("rolls the template back, so that a lost pod does not begin the restart", async () => {
    const nodes = reassigningFor(600);
    const { problems } = await createJob(nodes)({ rollback: { templates: { kafka: "0123abcd" } } });
    assert.deepEqual(
      [problems, nodes.statefulSets.get("kafka")?.template, nodes.stopped],
      [[WINDOW_CLOSED], "old", []],
    );
  });

  it("fails with the next window, the commands that continue, and the risk until then", async () => {
    const nodes = reassigningFor(600);
    const result = await createJob(nodes)({ rollback: { obstacle: "security.mode changes" } });
    const { code, lines } = await nodes.withClock(() =>
      runAgentCommand((out) => Promise.resolve(reportMissedWindow(result, MAINTENANCE, out))),
    );
    assert.equal(code, 1);
    assert.match(
      lines.join(" "),
      /no running pod was restarted.* lost returns with the new pod template.* Mon 2026-12-07 22:00 \(UTC\).* up <stack> --now`/,
    );
  });
});

describe("a restart that has begun when the maintenance window closes", () => {
  it("is finished, in all pools", async () => {
    const nodes = new SimulatedNodes([changedSet("kafka", 3), changedSet("kafka-a", 1, 10)]);
    const { problems } = await createJob(nodes.advance(CLOSES_AFTER_SECONDS - 1))();
    assert.deepEqual([problems, nodes.stopped], [[], [...ALL_BROKERS, "kafka-a-0"]]);
  });

  it("is finished if its first pod is one that an interrupted deployment has added", async () => {
    const nodes = new SimulatedNodes([changedSet("kafka", 4)]).advance(CLOSES_AFTER_SECONDS - 1);
    const roles = [{ role: nodes.role, sets: [{ name: "kafka", replicas: 3 }] }];
    await nodes.run({ window: createRestartWindow(nodes.api, { maintenance: MAINTENANCE, roles }) });
    assert.deepEqual(nodes.stopped, ["kafka-3", ...ALL_BROKERS]);
  });

  it("is finished by the successor of an evicted Job pod, whether or not the stopped pod has returned", async () => {
    for (const secondsBetween of [0, 600]) {
      const nodes = new SimulatedNodes().advance(CLOSES_AFTER_SECONDS - 1);
      const runPod = createJob(nodes);
      assert.deepEqual((await runPod({ seconds: 0 })).restarted, ["kafka-2"]);
      nodes.advance(secondsBetween);
      assert.deepEqual([(await runPod()).problems, nodes.stopped], [[], ALL_BROKERS]);
    }
  });

  it("is finished by the brokers' Job only if the controllers' Job has restarted a pod", async () => {
    for (const hasRestarted of [true, false]) {
      const controllers = new SimulatedNodes([changedSet("kafka-controller", 3, 100)], "controllers");
      const brokers = new SimulatedNodes().advance(600);
      const runBrokers = createJob(brokers, controllers);
      if (hasRestarted) await createJob(controllers)();
      await runBrokers();
      assert.deepEqual(brokers.stopped, hasRestarted ? ALL_BROKERS : []);
    }
  });

  it("is finished if a drain has given a pod the new template while the Job waited", async () => {
    const nodes = reassigningFor(600);
    const eviction = { deleteOptions: { preconditions: { uid: "first-kafka-0" } } };
    nodes.after(10, () => void nodes.api.send("POST", { api: "api/v1", plural: "pods", name: "kafka-0" }, eviction));
    assert.deepEqual([(await createJob(nodes)()).problems, nodes.outdated], [[], []]);
  });
});

describe("a restart that needs no window, as with --now", () => {
  it("begins whenever the cluster can spare a pod", async () => {
    const nodes = reassigningFor(600);
    const { problems, seconds } = await nodes.run();
    assert.deepEqual([problems, nodes.stopped, seconds > 600], [[], ALL_BROKERS, true]);
  });
});
