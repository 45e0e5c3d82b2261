/** Tests what the restart loop counts as progress, and what it prepares before the first broker stops. */
import assert from "node:assert/strict";
import { LeaseHeldError, NO_LEASE } from "../../../../../components/shared/runtime/lease.ts";
import { changedSet, GRACE_SECONDS, SimulatedNodes } from "../../../../support/fakes/restarts/simulatedNodes.ts";

const DAY_SECONDS = 86_400;
const STALLED = "the restart has made no progress for 10 minutes";

function assertBetween(seconds: number, least: number, most: number): void {
  assert.ok(seconds >= least && seconds <= most, `found ${seconds} s, expected ${least} to ${most} s`);
}

describe("the progress of a restart", () => {
  it("ends after ten minutes if a reassignment does not advance, and reports it as a reassignment", async () => {
    const nodes = new SimulatedNodes();
    nodes.kafka.reassigningTo = 0;
    nodes.kafka.topics = new Map([["orders", [[1, 2, 0]]]]);
    const { problems, seconds } = await nodes.run({ seconds: DAY_SECONDS });
    assert.deepEqual(problems, [STALLED, "1 partition being reassigned to broker 0: orders-0"]);
    assertBetween(seconds, 600, 660);
  });

  it("restarts the brokers that a reassignment does not involve, and waits for hours while it advances", async () => {
    const nodes = new SimulatedNodes([changedSet("kafka", 4)]);
    const end = nodes.now + 7_200_000;
    Object.assign(nodes.kafka, {
      reassigningTo: 2,
      topics: new Map([["orders", [[3, 2]]]]),
      lag: () => end - nodes.now,
    });
    nodes.after(7_200, () => (nodes.kafka.reassigningTo = undefined));
    assert.deepEqual((await nodes.run({ seconds: DAY_SECONDS })).problems, []);
    assert.deepEqual(nodes.stopped, ["kafka-1", "kafka-0", "kafka-3", "kafka-2"]);
  });

  it("does not count a lag that only rises and falls", async () => {
    const nodes = new SimulatedNodes().break("kafka-0", "lagging");
    let reads = 0;
    nodes.kafka.lag = () => (reads++ % 2 === 0 ? 2_000 : 1_000);
    const { problems, seconds } = await nodes.run({ seconds: DAY_SECONDS });
    assert.equal(problems[0], STALLED);
    assertBetween(seconds, 600, 700);
  });

  it("counts a lag that falls steadily, although it was smaller before a network fault", async () => {
    const nodes = new SimulatedNodes().break("kafka-0", "lagging", 2_000);
    const start = nodes.now;
    nodes.kafka.lag = () => (nodes.now - start < 100_000 ? 1_000 : 3_000_000 - (nodes.now - start));
    assert.deepEqual((await nodes.run()).problems, []);
  });

  it("counts a lag that shrinks again after the broker has crashed and recovered its logs", async () => {
    const nodes = new SimulatedNodes([changedSet("kafka", 3), { ...changedSet("a", 1, 10), restart: "none" }]);
    const start = nodes.break("a-0", "lagging", 200).now;
    nodes.kafka.lag = () => (nodes.now - start < 200_000 ? 1_000 : 3_000_000 - (nodes.now - start));
    nodes.after(200, () => nodes.break("a-0", "starting", 100)).after(300, () => nodes.break("a-0", "lagging", 2_000));
    assert.deepEqual((await nodes.run()).problems, []);
  });

  it("waits for an image that is still being downloaded", async () => {
    const nodes = new SimulatedNodes([{ ...changedSet("kafka", 4), existing: 3, restart: "none" }]);
    nodes.events = [{ type: "Normal", reason: "Pulling", message: "Pulling image" }];
    assert.deepEqual((await nodes.break("kafka-3", "creating", 800).run()).problems, []);
  });

  it("ends if a pod keeps being replaced before it is Ready", async () => {
    const nodes = Object.assign(new SimulatedNodes(), { newPods: "starting" });
    for (let second = 60; second < 3_600; second += 60) nodes.after(second, () => nodes.lose("kafka-2"));
    const { problems, seconds } = await nodes.run();
    assert.deepEqual(problems, ["kafka-2 keeps being replaced before it is Ready"]);
    assertBetween(seconds, 240, 250);
  });

  it("returns the leadership if an earlier pod of the Job has stopped the last broker", async () => {
    const nodes = new SimulatedNodes();
    await nodes.run({ seconds: 27 });
    assert.deepEqual([nodes.stopped.length, nodes.leadershipReturns], [3, [1, 2]]);
    await nodes.run();
    assert.deepEqual(nodes.leadershipReturns, [1, 2, 3]);
  });

  it("waits for the Job that holds the Lease for as long as that Job runs", async () => {
    const nodes = new SimulatedNodes();
    const end = nodes.now + 2_000_000;
    const confirm = () => (nodes.now < end ? Promise.reject(new LeaseHeldError("held")) : Promise.resolve());
    assert.deepEqual((await nodes.run({ lease: { ...NO_LEASE, confirm } })).problems, []);
  });

  it("reports a dead Kubernetes node, and ends a minute after the grace period of its pod", async () => {
    const nodes = new SimulatedNodes().break("kafka-0", "node-dead");
    const { problems, seconds } = await nodes.run({ seconds: DAY_SECONDS });
    assert.match(nodes.lines[0] ?? "", /^waiting: kafka-0 is on the Kubernetes node host-0, which does not respond/);
    assert.deepEqual(problems, [
      "kafka-0 has not stopped within its grace period, so its Kubernetes node host-0 may be dead",
    ]);
    assertBetween(seconds, GRACE_SECONDS + 60, GRACE_SECONDS + 100);
  });
});

describe("the preparation of a restart", () => {
  it("removes a forgotten throttle before the first broker stops", async () => {
    const nodes = new SimulatedNodes();
    nodes.kafka.isThrottled = true;
    await nodes.run();
    assert.equal(nodes.kafka.isThrottled, false);
    assert.match(nodes.lines[0] ?? "", /^removed replication throttles: follower.replication.throttled.rate=1024 on/);
  });

  it("removes a forgotten throttle that keeps a broker from catching up before anything has stopped", async () => {
    const nodes = new SimulatedNodes().break("kafka-0", "lagging");
    nodes.kafka.isThrottled = true;
    await nodes.run({ seconds: 60 });
    assert.deepEqual([nodes.kafka.isThrottled, nodes.stopped], [false, []]);
  });

  it("leaves the throttle of a reassignment alone until that has ended", async () => {
    const nodes = new SimulatedNodes([changedSet("kafka", 4)]);
    Object.assign(nodes.kafka, { reassigningTo: 2, topics: new Map([["orders", [[3, 2]]]]), isThrottled: true });
    let wasThrottled = false;
    nodes.after(200, () => {
      wasThrottled = nodes.kafka.isThrottled;
      nodes.kafka.reassigningTo = undefined;
    });
    await nodes.run();
    assert.deepEqual([wasThrottled, nodes.kafka.isThrottled], [true, false]);
  });

  for (const request of ["DescribeConfigs", "ListPartitionReassignments"])
    it(`does not keep the brokers from restarting if ${request} hangs`, async () => {
      const nodes = new SimulatedNodes();
      nodes.kafka.hanging = [request];
      assert.deepEqual([(await nodes.run()).problems, nodes.outdated], [[], []]);
    });

  it("leaves throttles alone if no pod has to restart", async () => {
    const nodes = new SimulatedNodes([{ ...changedSet("kafka", 3), restart: "none" }]).break("kafka-0", "lagging");
    nodes.kafka.isThrottled = true;
    await nodes.run();
    assert.equal(nodes.kafka.isThrottled, true);
  });

  it("lists the live topics that lose writes, but not those of brokers that keep running", async () => {
    const nodes = new SimulatedNodes([changedSet("kafka", 3), { ...changedSet("a", 1, 10), restart: "none" }]);
    const topics = { safe: [[0, 1, 2]], single: [[0, 1], [1]], strict: [[0, 2]], elsewhere: [[10]] };
    Object.assign(nodes.kafka, { topics: new Map(Object.entries(topics)), minIsr: 2 });
    await nodes.run();
    assert.deepEqual(
      nodes.lines.filter((line) => line.startsWith("Warning:")),
      [
        "Warning: Topics with replication factor 1 are unavailable while their broker restarts: single.",
        "Warning: Topics that need all replicas in sync reject writes with acks=all while a broker restarts: strict.",
      ],
    );
  });
});
