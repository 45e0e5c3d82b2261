/** Tests how a rebalance repairs partitions that have too many replicas in one rack. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { createBalanceGoals } from "../../../../components/balance/job/goals.ts";
import { formatBalancePlan } from "../../../../components/balance/job/table.ts";
import { canMoveReplica, ReplicaAssignment } from "../../../../components/rollout/job/planner/assignment.ts";
import { planBalance, planRackRepair } from "../../../../components/rollout/job/planner/plan.ts";
import { AGENT_EXIT_CODES } from "../../../../components/shared/runtime/exit.ts";
import type { BrokerCapacity, PartitionLoad } from "../../../../kafka/admin/placement.ts";
import { GIB, runBalanceCommand } from "../../../support/agent/replicaCommands.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";
import {
  arbitraryFilledClusters,
  brokersInRacks,
  copiedReplicas,
  countRacks,
  emptyPartition,
  maxMinusMin,
  placementAfterMoves,
  replicasPerBroker,
} from "../../../support/generators/placements.ts";
import { propertyRunCount } from "../../../support/generators/runCount.ts";

const GOALS = createBalanceGoals(10, false);

const smallBrokers = (count: number, racks: number): BrokerCapacity[] =>
  brokersInRacks(count, racks).map((broker) => ({ ...broker, capacity: 100 * GIB }));
const placed = (...all: readonly (readonly [gib: number, ...replicas: number[]])[]): PartitionLoad[] =>
  all.map(([gib, ...replicas], partition) => ({ ...emptyPartition("t", partition, replicas), size: gib * GIB }));

/** Six brokers in three racks have the same load, but each of the first three partitions is in a single rack. */
function evenlyLoadedBrokers(): FakeBrokers {
  const fake = fakeBrokers(6, { "t-0": [0, 3], "t-1": [1, 4], "t-2": [2, 5] });
  for (const id of fake.up) fake.racks.set(id, `zone-${id % 3}`);
  return Object.assign(fake, { volume: 100 * GIB });
}
const racksPerPartition = (fake: FakeBrokers): number[] =>
  [...fake.partitions.values()].map(({ replicas }) => new Set(replicas.map((id) => fake.racks.get(id))).size);

describe("the repair of the spread over racks", () => {
  it("puts each partition of any cluster into as many racks as possible, with the fewest copies", async () => {
    const property = fc.property(arbitraryFilledClusters, ({ brokers: found, placements }) => {
      const brokers = found.map((broker) => ({ ...broker, capacity: 2 ** 50 }));
      const racks = new Set(brokers.flatMap(({ rack }) => rack ?? [])).size;
      const missingRacks = ({ replicas }: PartitionLoad) =>
        Math.min(racks, replicas.length) - countRacks(replicas, brokers);
      for (const plan of [planBalance, planRackRepair]) {
        const after = placementAfterMoves(placements, plan(brokers, placements, GOALS).moves);
        assert.ok(after.every((partition) => missingRacks(partition) === 0));
        assert.ok(after.every(({ replicas }, at) => new Set(replicas).size === placements[at]?.replicas.length));
        assert.equal(plan(brokers, after, GOALS).rackRepair, undefined);
      }
      const few = placements.filter(({ replicas }) => replicas.length <= 3);
      const { moves } = planRackRepair(brokers, few, GOALS);
      assert.equal(
        copiedReplicas(moves),
        few.reduce((sum, partition) => sum + missingRacks(partition), 0),
      );
    });
    await fc.assert(property, { numRuns: propertyRunCount(500) });
  });

  it("evens out a partition that is already in every rack, and balancing does not undo that", () => {
    const brokers = smallBrokers(6, 2).map((broker) => ({ ...broker, other: broker.id % 2 === 1 ? 60 * GIB : 0 }));
    const { moves } = planBalance(brokers, placed([10, 0, 2, 4, 1]), GOALS);
    assert.deepEqual(moves[0]?.replicas.map((id) => id % 2).sort(), [0, 0, 1, 1]);
    const { nodes, items } = new ReplicaAssignment(brokers, placed([10, 0, 2, 3, 1]));
    const [[item], [, from, , , inOtherRack, inSameRack]] = [items, nodes];
    assert.ok(item && from && inOtherRack && inSameRack);
    assert.deepEqual([canMoveReplica(item, from, inOtherRack), canMoveReplica(item, from, inSameRack)], [false, true]);
  });

  it("moves the replica of the fuller broker to the emptier broker", () => {
    const { moves } = planRackRepair(smallBrokers(4, 2), placed([10, 0, 2], [20, 0], [20, 1]), GOALS);
    assert.deepEqual(moves, [{ topic: "t", partition: 0, from: [0, 2], replicas: [3, 2], bytes: 10 * GIB }]);
  });

  it("leaves the reserved space free, and reports the partitions that do not fit", () => {
    const plan = planRackRepair(smallBrokers(3, 2), placed([45, 0, 2], [40, 2, 0]), { ...GOALS, keepFree: 0.2 });
    assert.deepEqual(plan.rackRepair, { partitions: 1, bytes: 45 * GIB, blocked: 1 });
    assert.match(
      formatBalancePlan(plan, 10, null).join("\n"),
      /^1 partition will still have too many replicas in one/m,
    );
  });

  it("fills the only broker of a zone to at most 75 %", () => {
    const partitions = placed(...Array.from({ length: 18 }, () => [5, 0, 2] as const));
    const brokers = smallBrokers(3, 2).map((broker) => (broker.id === 1 ? broker : { ...broker, capacity: 500 * GIB }));
    for (const plan of [planRackRepair, planBalance])
      assert.deepEqual(plan(brokers, partitions, GOALS).rackRepair, { partitions: 15, bytes: 75 * GIB, blocked: 3 });
  });

  it("uses neither cordoned brokers nor brokers without a rack", () => {
    const repair = (id: number, change: Partial<BrokerCapacity>) => {
      const brokers = smallBrokers(3, 2).map((broker) => (broker.id === id ? { ...broker, ...change } : broker));
      return planRackRepair(brokers, placed([1, 0, 2]), GOALS).moves.length;
    };
    assert.deepEqual(
      [repair(1, {}), repair(1, { isCordoned: true }), repair(0, { isCordoned: true }), repair(1, { rack: null })],
      [1, 0, 0, 0],
    );
  });

  it("spreads 100,000 empty or filled replicas evenly over 60 brokers within seconds", () => {
    const brokers = brokersInRacks(60, 3);
    for (const size of [0, 2 ** 26]) {
      const partitions = Array.from({ length: 33_334 }, (_, at) => {
        const replicas = [0, 3, 1].map((offset) => (at + offset) % 60);
        return { ...emptyPartition(`t${Math.floor(at / 50)}`, at % 50, replicas), size };
      });
      const start = process.cpuUsage();
      const { moves } = planBalance(brokers, partitions, GOALS);
      assert.ok(process.cpuUsage(start).user < 10e6);
      assert.equal(copiedReplicas(moves), partitions.length);
      assert.ok(maxMinusMin(replicasPerBroker(placementAfterMoves(partitions, moves), brokers)) < 100);
    }
  });

  it("appears in a dry run, although the load is even", async () => {
    const { code, log, report } = await runBalanceCommand(evenlyLoadedBrokers(), { action: "plan" });
    assert.deepEqual(
      [code, report.plan?.rackRepair],
      [AGENT_EXIT_CODES.drift, { partitions: 3, bytes: 3 * GIB, blocked: 0 }],
    );
    assert.match(log, /^The moves spread 3 partitions with too many replicas in one zone, which takes 3 GiB\.$/m);
  });

  it("is done by a scheduled run that would not balance, but not by `--pause`", async () => {
    const fake = evenlyLoadedBrokers();
    const { report } = await runBalanceCommand(fake, { action: "finish" });
    assert.deepEqual([report.plan?.rackRepair, racksPerPartition(fake)], [undefined, [1, 1, 1]]);
    const { code } = await runBalanceCommand(fake, { action: "scheduled" });
    assert.deepEqual([code, racksPerPartition(fake)], [0, [2, 2, 2]]);
  });

  it("keeps the stack's reserve free", async () => {
    const { report } = await runBalanceCommand(evenlyLoadedBrokers(), { action: "plan", keepFree: 0.99 });
    assert.equal(report.plan?.rackRepair?.blocked, 3);
  });
});
