/** Tests when the restart loop gives up, and what it then reports. */
import assert from "node:assert/strict";
import { reportRestart } from "../../../../../components/rollout/job/restart/restart.ts";
import { runAgentCommand } from "../../../../support/agent/runCommand.ts";
import {
  changedSet,
  type PodState,
  SimulatedNodes,
  START_TIMEOUT_SECONDS,
} from "../../../../support/fakes/restarts/simulatedNodes.ts";

const REJECTION = { type: "Warning", reason: "FailedCreate", message: "create Pod kafka-2 failed: exceeded quota" };
const NO_VOLUME = { type: "Warning", reason: "FailedMount", message: 'secret "own" not found' };
const SCALE_UP = { type: "Normal", reason: "TriggeredScaleUp", message: "pod triggered scale-up" };

/** The loop may count from the moment at which the old pod has gone. */
function assertTook(found: number, expected: number): void {
  assert.ok(found >= expected && found <= expected + 5, `found ${found} s, expected ${expected} s`);
}

describe("the restart loop's patience", () => {
  const CASES: readonly (readonly [PodState, SimulatedNodes["events"], seconds: number, RegExp])[] = [
    ["crashing", [], 60, /^kafka-2 keeps crashing: its container kafka exited with code 1 \(Unrecognized VM option\)$/],
    ["unpullable", [], 60, /^kafka-2 cannot start its container kafka: manifest unknown$/],
    ["rejected", [REJECTION], 60, /^kafka-2 cannot be created: .*exceeded quota$/],
    ["unschedulable", [], 600, /^kafka-2 cannot be scheduled: Insufficient cpu$/],
    ["unschedulable", [SCALE_UP], START_TIMEOUT_SECONDS, /^kafka-2 is waiting for a Kubernetes node/],
    ["starting", [], START_TIMEOUT_SECONDS, /^kafka-2 is starting$/],
    ["creating", [NO_VOLUME], 605, /^.* no progress for 10 minutes,kafka-2 is starting: secret "own" not found$/],
    ["lagging", [], 605, /^the restart has made no progress for 10 minutes,kafka-2 is running, but is not Ready$/],
  ];
  for (const [newPods, events, expected, reason] of CASES)
    it(`ends after ${expected} s if the first restarted pod is ${newPods}, and stops no other pod`, async () => {
      const nodes = Object.assign(new SimulatedNodes(), { newPods, events });
      const { problems, pending, seconds } = await nodes.run({ seconds: 1_200 });
      assert.match(problems.join(), reason);
      assert.deepEqual([nodes.stopped, pending], [["kafka-2"], ["kafka-1", "kafka-0"]]);
      assertTook(seconds, expected);
    });

  it("reads events that have no lastTimestamp", async () => {
    const nodes = new SimulatedNodes();
    nodes.newPods = "unschedulable";
    const event = { ...SCALE_UP, lastTimestamp: null, eventTime: new Date(nodes.now).toISOString() };
    nodes.intercept = (request) => (request === "GET events" ? { code: 200, body: { items: [event] } } : undefined);
    assert.match((await nodes.run()).problems.join(), /^kafka-2 is waiting for a Kubernetes node/);
  });

  it("ends after 20 s if a replaced pod has the fault of its predecessor, and stops no healthy pod", async () => {
    const nodes = new SimulatedNodes().break("kafka-0", "unschedulable");
    nodes.newPods = "unschedulable";
    const result = await nodes.run();
    assert.deepEqual(nodes.stopped, ["kafka-0"]);
    assertTook(result.seconds, 20);
    const { code, lines } = await runAgentCommand((out) => Promise.resolve(reportRestart(result, out)));
    assert.equal(code, 1);
    assert.match(
      lines.join("\n"),
      /^x kafka-0 cannot be scheduled.*\nfailed: .* before kafka-2, kafka-1\. .*a-pod-is-down/,
    );
  });

  it("ends at once if a pod that the deployment does not change has long been down", async () => {
    const nodes = new SimulatedNodes([changedSet("kafka", 3), { ...changedSet("a", 1, 10), restart: "none" }]);
    const { problems, seconds } = await nodes.break("a-0", "crashing").advance(60).run();
    assert.match(problems.join(), /^a-0 keeps crashing/);
    assert.deepEqual([seconds, nodes.stopped], [0, []]);
  });

  it("gives an added pod three minutes to stop crashing", async () => {
    const nodes = new SimulatedNodes([{ ...changedSet("kafka", 4), existing: 3, restart: "none" }]);
    const { problems, seconds } = await nodes.break("kafka-3", "crashing").run();
    assert.match(problems.join(), /^kafka-3 keeps crashing/);
    assertTook(seconds, 180);
  });

  it("succeeds with a warning if a pod is down but nothing has to restart, unless all pods are down", async () => {
    const nodes = new SimulatedNodes([{ ...changedSet("kafka", 2), restart: "none" }]).break("kafka-0", "crashing");
    const result = await nodes.run();
    const { code, lines } = await runAgentCommand((out) => Promise.resolve(reportRestart(result, out)));
    assert.equal(code, 0);
    assert.match(lines.join("\n"), /^Warning: kafka-0 keeps crashing/);
    assert.match((await nodes.break("kafka-1", "crashing").run()).problems.join(), /keeps crashing/);
  });

  it("gives a role that has long been down ten minutes to recover, because its volumes may be growing", async () => {
    const run = (recoversAfter: number) => {
      const nodes = new SimulatedNodes([{ ...changedSet("kafka", 2), restart: "none" }]);
      for (const name of ["kafka-0", "kafka-1"]) nodes.break(name, "crashing", 3_600 + recoversAfter);
      return nodes.advance(3_600).run();
    };
    assert.partialDeepStrictEqual(await run(300), { seconds: 300 });
    const { problems, seconds } = await run(900);
    assert.match(problems.join(), /keeps crashing/);
    assertTook(seconds, 600);
  });

  it("fails after a minute if Kafka keeps rejecting the Job, and at once if the API server does", async () => {
    const nodes = Object.assign(new SimulatedNodes(), { kafkaError: new Error("wrong password") });
    const start = nodes.now;
    await assert.rejects(nodes.run(), /wrong password/);
    assertTook((nodes.now - start) / 1_000, 60);
    nodes.intercept = () => ({ code: 403, body: { message: "forbidden" } });
    await assert.rejects(nodes.run(), /the API server answered 403 forbidden/);
    assert.deepEqual(nodes.stopped, []);
  });
});
