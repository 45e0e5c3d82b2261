/** Tests the order in which the restart loop stops pods, and that it never stops a pod that the cluster needs. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { selectRequestedPods } from "../../../../../components/rollout/job/restart/requested.ts";
import { LeaseHeldError, LeaseLostError, NO_LEASE } from "../../../../../components/shared/runtime/lease.ts";
import { TransientError } from "../../../../../kafka/client/retry.ts";
import { changedSet, type PodState, SimulatedNodes } from "../../../../support/fakes/restarts/simulatedNodes.ts";
import { propertyRunCount } from "../../../../support/generators/runCount.ts";

const ALL = ["kafka-2", "kafka-1", "kafka-0"];
const unsafeStops = ({ stops }: SimulatedNodes) =>
  stops.filter(({ state, unhealthy }) => state === "healthy" && unhealthy.length > 0);
const describeStops = ({ stops }: SimulatedNodes): string[] => stops.map(({ how, name }) => `${how} ${name}`);
const controllers = (leader: number): SimulatedNodes =>
  Object.assign(new SimulatedNodes([changedSet("kafka", 3, 100)], "controllers"), { leader });

describe("the restart loop", () => {
  it("evicts one pod at a time, in the order of the pools, and has nothing to do on a second run", async () => {
    const nodes = new SimulatedNodes([changedSet("fast", 1, 30), changedSet("kafka", 3)]);
    const order = ["fast-0", ...ALL];
    assert.partialDeepStrictEqual(await nodes.run(), { restarted: order });
    assert.deepEqual(
      describeStops(nodes),
      order.map((name) => `evicted ${name}`),
    );
    assert.deepEqual([unsafeStops(nodes), nodes.leadershipReturns, nodes.outdated], [[], [1, 2, 3, 4], []]);
    assert.deepEqual(await nodes.run(), { restarted: [], pending: [], problems: [], ignored: [], seconds: 0 });
  });

  it("restarts the active controller last", async () => {
    for (const nodes of [controllers(102), Object.assign(new SimulatedNodes(), { leader: 2 })]) {
      await nodes.run();
      assert.deepEqual(nodes.stopped, ["kafka-1", "kafka-0", "kafka-2"]);
    }
  });

  for (const state of ["crashing", "unpullable", "unschedulable", "starting", "fenced", "sidecar-crashing"] as const)
    it(`first deletes a pod that is ${state}`, async () => {
      const nodes = new SimulatedNodes().break("kafka-0", state);
      assert.deepEqual((await nodes.run()).problems, []);
      assert.deepEqual(describeStops(nodes), ["deleted kafka-0", "evicted kafka-2", "evicted kafka-1"]);
      assert.deepEqual(unsafeStops(nodes), []);
    });

  it("replaces all pods that are down at once, because they may need each other for a quorum", async () => {
    const nodes = controllers(100).break("kafka-0", "crashing").break("kafka-1", "fenced").advance(60);
    await nodes.run({ seconds: 1 });
    assert.deepEqual(describeStops(nodes), ["deleted kafka-1", "deleted kafka-0"]);
  });

  it("does not mistake a pod for being down while its kubelet restarts", async () => {
    const nodes = new SimulatedNodes().break("kafka-0", "starting", 5);
    await nodes.run();
    assert.deepEqual(nodes.stopped, ALL);
  });

  it("stops nothing while a broker catches up, however long that takes", async () => {
    const nodes = new SimulatedNodes().break("kafka-0", "lagging", 2_000);
    const end = nodes.now + 2_000_000;
    nodes.kafka.lag = () => end - nodes.now;
    assert.deepEqual((await nodes.run()).problems, []);
    assert.deepEqual([nodes.stopped, unsafeStops(nodes)], [ALL, []]);
    assert.match(nodes.lines[0] ?? "", /kafka-0 is running, but is not Ready; if it cannot catch up .* delete the pod/);
  });

  it("stops nothing while a broker that was killed still looks Ready and in sync", async () => {
    const nodes = new SimulatedNodes().break("kafka-0", "killed");
    assert.match((await nodes.run({ seconds: 5 })).problems.join(), /broker 0 does not answer/);
    assert.deepEqual(nodes.stopped, []);
  });

  it("stops no controller while the active controller was killed but still looks Ready", async () => {
    const nodes = controllers(100).break("kafka-0", "killed");
    assert.deepEqual((await nodes.run()).problems, []);
    assert.deepEqual([nodes.stopped[0], unsafeStops(nodes)], ["kafka-0", []]);
  });

  it("restarts Ready controllers without delay while no broker answers, because the brokers' fix comes later", async () => {
    const nodes = Object.assign(controllers(100), { kafkaError: new TransientError("connect ECONNREFUSED") });
    assert.deepEqual((await nodes.run({ seconds: 40 })).problems, []);
    assert.deepEqual([nodes.stopped, unsafeStops(nodes)], [ALL, []]);
  });

  it("restarts controllers that stay Ready although the brokers find no leader, because that may be the fix", async () => {
    const nodes = controllers(-1);
    assert.deepEqual([(await nodes.run()).problems, nodes.stopped], [[], ALL]);
  });

  it("restarts a single broker without asking Kafka", async () => {
    const nodes = Object.assign(new SimulatedNodes([changedSet("kafka", 1)]), { kafkaError: new Error("wrong port") });
    assert.deepEqual([(await nodes.run()).problems, nodes.stopped], [[], ["kafka-0"]]);
  });

  it("replaces a single broker that runs, but is not Ready and does not answer", async () => {
    const nodes = Object.assign(new SimulatedNodes([changedSet("kafka", 1)]), { kafkaError: new Error("no login") });
    nodes.break("kafka-0", "fenced");
    assert.deepEqual([(await nodes.run()).problems, describeStops(nodes)], [[], ["deleted kafka-0"]]);
  });

  it("relies on readiness if Ready brokers keep refusing the new client port, but not after other errors", async () => {
    const run = async (message: string, seconds: number) => {
      const nodes = Object.assign(new SimulatedNodes(), { kafkaError: new TransientError(message) });
      await nodes.run({ seconds });
      assert.deepEqual(unsafeStops(nodes), []);
      return nodes.stopped;
    };
    assert.deepEqual(await run("connect ECONNREFUSED", 300), ALL);
    assert.deepEqual(await run("connect ECONNREFUSED", 25), []);
    assert.deepEqual(await run("connect ECONNREFUSED; timed out", 300), []);
  });

  it("waits for the pods that a deployment adds, and leaves the pods whose restart the plan did not announce", async () => {
    const nodes = new SimulatedNodes([{ ...changedSet("kafka", 4), existing: 3, restart: "none" }]);
    const { problems, seconds } = await nodes.break("kafka-3", "starting", 500).run();
    assert.deepEqual([problems, seconds, nodes.stopped], [[], 500, []]);
  });

  it("waits until Kubernetes has processed the new template and has removed the pods of a scale-down", async () => {
    for (const [setStatus, reason] of [
      [{ observedGeneration: 1, updateRevision: "old" }, /has not processed the change of StatefulSet kafka/],
      [{ replicas: 4 }, /StatefulSet kafka is removing kafka-3/],
    ] as const) {
      const nodes = Object.assign(new SimulatedNodes(), { setStatus, removedPods: [{ name: "kafka-3" }] });
      assert.match((await nodes.run({ seconds: 5 })).problems.join(), reason);
      assert.deepEqual(nodes.stopped, []);
    }
  });

  it("does not wait for a removed pod that has outlasted its grace period on a dead Kubernetes node", async () => {
    const removedPods = [{ name: "kafka-3", deletionTimestamp: "2026-11-30T00:00:00Z" }, { name: "kafka-a-3" }];
    const nodes = Object.assign(new SimulatedNodes(), { setStatus: { replicas: 4 }, removedPods });
    assert.deepEqual((await nodes.run()).restarted, ALL);
  });

  it("restarts the lowest ordinal first if the pods get another volume, because Kubernetes would not create the others", async () => {
    const nodes = Object.assign(new SimulatedNodes(), { newClaims: ["logs"] });
    assert.deepEqual((await nodes.run()).restarted, ["kafka-0", "kafka-1", "kafka-2"]);
  });

  it("waits until a rendered StatefulSet has the template of its own manifests", async () => {
    const nodes = new SimulatedNodes([{ ...changedSet("kafka", 3), template: "0123abcd" }]);
    assert.match((await nodes.run({ seconds: 5 })).problems.join(), /does not have the pod template of these/);
  });

  it("retries an eviction after a refusal by the budget, a conflict or an error of the API server", async () => {
    const nodes = new SimulatedNodes();
    const refusals = [429, 409, 500, 404].map((code) => ({ code, body: { message: "not now" } }));
    nodes.intercept = (request) => (request.startsWith("POST") ? refusals.shift() : undefined);
    assert.deepEqual((await nodes.run()).restarted, ALL);
    assert.ok(nodes.stops.every(({ how }) => how === "evicted"));
  });

  it("deletes a pod that Kubernetes cannot evict because two budgets select it", async () => {
    const nodes = new SimulatedNodes();
    const refusal = { code: 500, body: { message: "This pod has more than one PodDisruptionBudget" } };
    nodes.intercept = (request) => (request.startsWith("POST") ? refusal : undefined);
    assert.deepEqual([(await nodes.run()).restarted, unsafeStops(nodes)], [ALL, []]);
  });

  it("restarts a requested pod once, even if it is catching up, but not a pod that has been replaced since", async () => {
    const nodes = new SimulatedNodes().break("kafka-0", "lagging");
    const uids = { "kafka-0": "first-kafka-0", "kafka-1": "earlier", "kafka-2": "first-kafka-2" };
    const select = selectRequestedPods(Object.entries(uids).map(([name, uid]) => ({ name, uid })));
    assert.deepEqual([(await nodes.run({ select })).problems, nodes.stopped], [[], ["kafka-0", "kafka-2"]]);
  });

  it("waits while another Job holds the Lease, and stops no further pod once it has lost the Lease", async () => {
    const nodes = new SimulatedNodes();
    let refusal: Error | undefined = new LeaseHeldError("held");
    const lease = { ...NO_LEASE, confirm: () => (refusal ? Promise.reject(refusal) : Promise.resolve()) };
    nodes.after(100, () => (refusal = undefined)).after(105, () => (refusal = new LeaseLostError("lost")));
    await assert.rejects(nodes.run({ lease }), LeaseLostError);
    assert.deepEqual(nodes.stopped, ["kafka-2"]);
  });

  it("never stops a healthy pod while another pod is unhealthy, and finishes once the faults have ended", async () => {
    const states: PodState[] = ["killed", "lagging", "fenced", "starting", "crashing", "sidecar-crashing"];
    const seconds = (max: number) => fc.integer({ min: 1, max });
    const scenario = fc.record({
      /** Without pools, the pods are three controllers. */
      pools: fc.shuffledSubarray([changedSet("kafka", 3), changedSet("a", 2, 10), changedSet("b", 2, 20)]),
      leader: fc.nat(2),
      newPods: fc.constantFrom<PodState>("healthy", "healthy", "crashing", "lagging"),
      faults: fc.array(
        fc.record({ pod: fc.nat(), state: fc.constantFrom(...states), at: seconds(60), lasts: seconds(90) }),
        { maxLength: 6 },
      ),
      interruptions: fc.array(fc.record({ runs: seconds(50), pause: fc.nat(20) }), { minLength: 1, maxLength: 4 }),
    });
    await fc.assert(
      fc.property(scenario, async ({ pools, leader, newPods, faults, interruptions }) => {
        const nodes = Object.assign(pools.length > 0 ? new SimulatedNodes(pools) : controllers(100 + leader), {
          newPods,
        });
        const names = nodes.outdated;
        for (const { pod, state, at, lasts } of faults)
          nodes.after(at, () => nodes.break(names[pod % names.length] ?? "", state, lasts));
        for (const { runs, pause } of interruptions) {
          const { problems } = await nodes.run({ seconds: runs });
          if (problems.length === 0) assert.deepEqual([nodes.outdated, newPods], [[], "healthy"]);
          nodes.advance(pause);
        }
        const { problems } = await nodes.advance(150).run({ seconds: 120 });
        assert.deepEqual(unsafeStops(nodes), []);
        assert.equal(new Set(nodes.stopped).size, nodes.stops.length, "no pod stops twice");
        assert.equal(problems.length === 0 && nodes.outdated.length === 0, newPods === "healthy");
      }),
      { numRuns: propertyRunCount(500) },
    );
  });
});

describe("the restart loop with the rule `preflight` overridden", () => {
  it("deletes pods although Kafka does not answer and another pod stays down", async () => {
    const nodes = new SimulatedNodes([changedSet("kafka", 3), { ...changedSet("a", 1, 10), restart: "none" }]);
    nodes.break("a-0", "crashing").kafkaError = new TransientError("no controller");
    const { problems, ignored } = await nodes.run({ checks: false });
    assert.deepEqual([problems, describeStops(nodes)], [[], ALL.map((name) => `deleted ${name}`)]);
    assert.match(ignored.join(), /^a-0 keeps crashing/);
  });

  it("succeeds although a pod that was down stays down with the new template", async () => {
    const nodes = new SimulatedNodes().break("kafka-0", "crashing");
    nodes.newPods = "crashing";
    const { problems, ignored } = await nodes.after(4, () => (nodes.newPods = "healthy")).run({ checks: false });
    assert.deepEqual([problems, nodes.outdated], [[], []]);
    assert.match(ignored.join(), /^kafka-0 keeps crashing/);
  });

  it("still ends at the first healthy pod that does not come back", async () => {
    const nodes = new SimulatedNodes();
    nodes.newPods = "crashing";
    assert.match((await nodes.run({ checks: false })).problems.join(), /^kafka-2 keeps crashing/);
    assert.deepEqual(nodes.stopped, ["kafka-2"]);
  });
});
