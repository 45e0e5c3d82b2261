/** Tests the restart of several brokers at once, which must never take two replicas from one partition. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { selectRequestedPods } from "../../../../../components/rollout/job/restart/requested.ts";
import { changedSet, type PodState, SimulatedNodes } from "../../../../support/fakes/restarts/simulatedNodes.ts";
import { simulateZonedBrokers } from "../../../../support/fakes/restarts/zonedBrokers.ts";
import { propertyRunCount } from "../../../../support/generators/runCount.ts";

const sizes = ({ batches }: SimulatedNodes): number[] => batches.map(({ length }) => length);
const unsafeStops = ({ stops }: SimulatedNodes) =>
  stops.filter(({ state, unhealthy }) => state === "healthy" && unhealthy.length > 0);

describe("a restart in batches", () => {
  for (const [brokers, batchSize, expected] of [
    [9, 3, [1, 2, 3, 3]],
    [30, 10, [1, 9, 10, 10]],
    [30, 6, [1, 6, 3, 6, 4, 6, 4]],
    [100, 50, [1, 32, 33, 34]],
  ] as const)
    it(`restarts ${brokers} brokers with a limit of ${batchSize} in batches of ${expected.join(", ")}`, async () => {
      const nodes = simulateZonedBrokers(brokers, 50 * brokers);
      assert.deepEqual((await nodes.run({ batchSize })).problems, []);
      assert.deepEqual([sizes(nodes), unsafeStops(nodes), nodes.outdated], [expected, [], []]);
      assert.equal(nodes.leadershipReturns.length, expected.length);
    });

  it("keeps one broker at a time in the order of the ordinals by default", async () => {
    const nodes = simulateZonedBrokers(6, 100);
    await nodes.run();
    assert.deepEqual(
      nodes.batches,
      [5, 4, 3, 2, 1, 0].map((ordinal) => [`kafka-${ordinal}`]),
    );
  });

  it("separates two brokers of one zone that share a partition, and says why", async () => {
    const nodes = simulateZonedBrokers(9, 100);
    nodes.kafka.topics?.set("misplaced", [[0, 3, 1]]);
    await nodes.run({ batchSize: 3 });
    assert.deepEqual([sizes(nodes), unsafeStops(nodes)], [[1, 2, 3, 2, 1], []]);
    assert.equal(nodes.lines.filter((line) => line.startsWith("The next batch has only 2 brokers, because")).length, 1);
  });

  it("stops only one broker for a template that crashes", async () => {
    const nodes = Object.assign(simulateZonedBrokers(30, 500), { newPods: "crashing" });
    await nodes.run({ batchSize: 10 });
    assert.deepEqual(nodes.stopped, ["kafka-29"]);
  });

  it("begins each pool with one broker, even if no partition links the brokers", async () => {
    const nodes = new SimulatedNodes([changedSet("a", 3, 10), changedSet("b", 3, 20)]);
    nodes.kafka.topics = new Map();
    await nodes.run({ batchSize: 3 });
    assert.deepEqual(nodes.batches, [["a-2"], ["a-1", "a-0"], ["b-2"], ["b-1", "b-0"]]);
  });

  it("begins with one broker although an added broker is already Ready with the new template", async () => {
    const nodes = new SimulatedNodes([{ ...changedSet("kafka", 7), existing: 6 }]);
    nodes.kafka.topics = new Map([
      [
        "orders",
        [
          [0, 1, 2],
          [3, 4, 5],
        ],
      ],
    ]);
    await nodes.run({ batchSize: 3 });
    assert.deepEqual(sizes(nodes).slice(0, 2), [1, 2]);
  });

  it("begins a requested restart with one broker, although the other brokers need no restart", async () => {
    const nodes = simulateZonedBrokers(9, 100);
    const requested = [0, 3, 6].map((id) => ({ name: `kafka-${id}`, uid: `first-kafka-${id}` }));
    await nodes.run({ batchSize: 3, select: selectRequestedPods(requested) });
    assert.deepEqual(sizes(nodes), [1, 2]);
  });

  it("stops a voter alone", async () => {
    const nodes = Object.assign(simulateZonedBrokers(9, 100), { leader: 0 });
    await nodes.run({ batchSize: 3 });
    assert.deepEqual(sizes(nodes), Array(9).fill(1));
  });

  it("deletes the other brokers of a batch only after the budget has allowed the eviction of the first", async () => {
    const nodes = simulateZonedBrokers(9, 100);
    const refusal = { code: 429, body: { message: "the budget allows no disruption" } };
    nodes.intercept = (request) => (request.startsWith("POST") && nodes.stops.length > 0 ? refusal : undefined);
    await nodes.run({ batchSize: 3, seconds: 60 });
    assert.deepEqual(nodes.stopped, ["kafka-8"]);
    nodes.intercept = () => undefined;
    await nodes.run({ batchSize: 3 });
    assert.deepEqual(
      nodes.stops.slice(0, 3).map(({ how }) => how),
      ["evicted", "evicted", "deleted"],
    );
  });

  it("restarts 100 brokers in four rounds despite drains, crashes, new topics and killed Jobs", async function () {
    this.timeout(120_000);
    const [broker, second] = [fc.nat(99), fc.integer({ min: 1, max: 90 })];
    const states = fc.constantFrom<PodState>("killed", "lagging", "fenced", "crashing");
    const zoned = fc.tuple(fc.nat(32), fc.nat(32), fc.nat(32)).map((each) => each.map((at, zone) => 3 * at + zone));
    const scenario = fc.record({
      seed: fc.integer({ min: 1, max: 2 ** 30 }),
      drains: fc.array(fc.record({ broker, at: second }), { maxLength: 8 }),
      faults: fc.array(fc.record({ broker, state: states, at: second, lasts: second }), { maxLength: 4 }),
      newTopics: fc.array(fc.record({ replicas: zoned, at: second }), { maxLength: 4 }),
      kills: fc.array(fc.record({ runs: second, pause: fc.nat(20) }), { maxLength: 4 }),
    });
    await fc.assert(
      fc.property(scenario, async ({ seed, drains, faults, newTopics, kills }) => {
        const nodes = simulateZonedBrokers(100, 1_000, seed);
        for (const { broker, at } of drains) nodes.after(at, () => nodes.drain(`kafka-${broker}`));
        for (const { broker, state, at, lasts } of faults)
          nodes.after(at, () => nodes.break(`kafka-${broker}`, state, lasts));
        for (const { replicas, at } of newTopics)
          nodes.after(at, () => nodes.kafka.topics?.set(`new-${at}`, [replicas]));
        for (const { runs, pause } of kills) {
          await nodes.run({ batchSize: 50, seconds: runs });
          nodes.advance(pause);
        }
        // A run gives up on a broker that keeps crashing, and the next deployment continues.
        await nodes.run({ batchSize: 50 });
        assert.deepEqual((await nodes.advance(200).run({ batchSize: 50 })).problems, []);
        assert.deepEqual([unsafeStops(nodes), nodes.outdated], [[], []]);
        const rounds = nodes.stops.filter(({ how }) => how === "evicted").length;
        assert.ok(rounds <= 4, `found ${rounds} rounds`);
      }),
      { numRuns: propertyRunCount(40) },
    );
  });
});
