import assert from "node:assert/strict";
import { createBalanceGoals, isWorthBalancing } from "../../../../components/balance/job/goals.ts";
import { formatBalancePlan } from "../../../../components/balance/job/table.ts";
import { planBalance } from "../../../../components/rollout/job/planner/plan.ts";
import type { BrokerCapacity, BrokerLoad, PartitionLoad, PartitionMove } from "../../../../kafka/admin/placement.ts";
import { propertyRunCount } from "../../../support/generators/runCount.ts";
import {
  GIB,
  seededRandom,
  type UnevenClusterShape,
  unevenCluster,
} from "../../../support/generators/unevenClusters.ts";

const GOALS = createBalanceGoals(10, false);
const SHAPES: Readonly<Record<string, UnevenClusterShape>> = {
  "3 brokers with replication factor 2": { brokers: 3, racks: 0, replicationFactor: 2, partitions: 200 },
  "12 brokers in 3 racks": { brokers: 12, racks: 3, replicationFactor: 3, partitions: 600 },
  "volumes of two sizes": { brokers: 12, racks: 3, replicationFactor: 3, partitions: 600, volumes: [1, 1.5] },
  "12 brokers, 3 of which are new,": { brokers: 12, racks: 3, replicationFactor: 3, partitions: 600, joined: 3 },
};

const after = (partitions: readonly PartitionLoad[], moves: readonly PartitionMove[]): PartitionLoad[] => {
  const moved = new Map(moves.map(({ partition, replicas }) => [partition, replicas]));
  return partitions.map((one) => ({ ...one, replicas: moved.get(one.partition) ?? one.replicas }));
};
const worst = (loads: readonly BrokerLoad[]) => Math.max(...loads.map(({ ofLimit }) => ofLimit));

function assertSound(brokers: readonly BrokerCapacity[], partitions: readonly PartitionLoad[]) {
  const plan = planBalance(brokers, partitions, GOALS);
  const racks = (ids: readonly number[]) => new Set(ids.map((id) => brokers[id]?.rack ?? id)).size;
  for (const { from, replicas } of plan.moves) {
    assert.equal(new Set(replicas).size, from.length);
    assert.ok(racks(replicas) >= racks(from), `${from.join()} → ${replicas.join()}`);
  }
  const again = planBalance(brokers, after(partitions, plan.moves), GOALS);
  const shown = (loads: readonly BrokerLoad[]) =>
    loads.map(({ disk, leaders }) => [Math.abs(disk).toFixed(6), leaders]);
  assert.deepEqual(shown(again.before), shown(plan.after));
  return { plan, again };
}

const brokersOf = (count: number, rack: (id: number) => string | null = () => null): BrokerCapacity[] =>
  Array.from({ length: count }, (_, id) => ({ id, rack: rack(id), capacity: 100 * GIB, other: 0 }));
const placed = (...all: readonly (readonly [gib: number, ...replicas: number[]])[]): PartitionLoad[] =>
  all.map(([gib, ...replicas], partition) => ({ topic: "t", partition, replicas, size: gib * GIB, write: 0, read: 0 }));

describe("the balance planner", () => {
  for (const [name, shape] of Object.entries(SHAPES)) {
    it(`evens out ${name} with nearly the fewest bytes, and a partly executed plan is no worse than none`, () => {
      let [bytes, least] = [0, 0];
      for (let seed = 1; seed <= propertyRunCount(25); seed += 1) {
        const { brokers, partitions } = unevenCluster(shape, seed);
        const { plan, again } = assertSound(brokers, partitions);
        assert.deepEqual(plan.unbalanced, [], `seed ${seed}`);
        assert.ok(plan.bytes >= 0.95 * plan.leastBytes, `seed ${seed}`);
        assert.ok(!isWorthBalancing(again, 10) && again.bytes <= 0.05 * plan.bytes, `seed ${seed}, a second plan`);
        [bytes, least] = [bytes + plan.bytes, least + plan.leastBytes];
        for (const share of [0.25, 0.5, 0.75]) {
          const begun = after(partitions, plan.moves.slice(0, Math.floor(plan.moves.length * share)));
          assert.ok(worst(planBalance(brokers, begun, GOALS).before) <= Math.max(1, worst(plan.before)) + 1e-6);
        }
      }
      assert.ok(least > 0 && bytes < 1.35 * least, `${bytes / least} times the least`);
    });
  }

  it("keeps racks and replication factors of any small cluster", () => {
    for (let seed = 1; seed <= propertyRunCount(1_000); seed += 1) {
      const random = seededRandom(seed);
      const upTo = (most: number) => 1 + Math.floor(random() * most);
      random();
      const brokers = brokersOf(upTo(6), (id) => (random() < 0.3 ? null : `r${id % 3}`));
      const partitions = Array.from({ length: upTo(30) - 1 }, (_, partition) => {
        const replicas = brokers.map(({ id }) => id).sort(() => random() - 0.5);
        const [size, write] = [random() < 0.2 ? 0 : random() * 10 * GIB, random() * 1e7];
        return { topic: "t", partition, replicas: replicas.slice(0, upTo(3)), size, write, read: 0 };
      });
      assertSound(brokers, partitions);
    }
  });

  it("moves the smallest replica that restores the balance", () => {
    const { moves } = planBalance(
      brokersOf(2),
      placed([30, 0], [20, 0], [9, 0], [7, 0], [1, 0], [20, 1], [23, 1]),
      GOALS,
    );
    assert.deepEqual(moves, [{ topic: "t", partition: 3, from: [0], replicas: [1], bytes: 7 * GIB }]);
  });

  it("swaps replicas if no single move helps", () => {
    const plan = planBalance(brokersOf(2), placed([40, 0], [40, 0], [25, 1], [25, 1]), GOALS);
    assert.deepEqual(
      plan.after.map(({ disk }) => disk),
      [0.65, 0.65],
    );
  });

  it("only changes leaders if every broker has every partition", () => {
    const plan = planBalance(brokersOf(3), placed(...Array.from({ length: 30 }, () => [2, 0, 1, 2] as const)), GOALS);
    assert.equal(plan.bytes, 0);
    assert.ok(plan.after.every(({ leaders }) => leaders <= 11));
  });

  it("moves nothing if one partition is too large, and reports that no reassignment can help", () => {
    const plan = planBalance(brokersOf(2), placed([80, 0], [10, 1]), GOALS);
    assert.deepEqual(plan.moves, []);
    assert.match(formatBalancePlan(plan, 10, null).join("\n"), /No reassignment can balance broker 0, 1/);
  });

  it("does not balance automatically if disks have plenty of room or brokers are barely over the limit", () => {
    const worth = (...gib: number[]) =>
      isWorthBalancing(
        planBalance(brokersOf(2), placed(...gib.map((one, id) => [one, id] as const)), createBalanceGoals(10, true)),
        10,
      );
    assert.deepEqual([worth(30, 1), worth(57, 43), worth(58, 42)], [false, false, true]);
  });

  it("shows a plan as a table", () => {
    const plan = planBalance(brokersOf(2), placed([30, 0], [20, 0], [10, 0], [20, 1]), GOALS);
    assert.deepEqual(formatBalancePlan(plan, 10, 50 * 2 ** 20), [
      "broker   disk              written   sent    leaders",
      "0        60.0 % → 40.0 %   0 B/s     0 B/s   3 → 2",
      "1        20.0 % → 40.0 %   0 B/s     0 B/s   1 → 2",
      "1 partition to move: 20 GiB, at least 7 min at 50 MiB/s per broker. No plan copies less than 16 GiB.",
    ]);
  });
});
