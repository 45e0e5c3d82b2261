/** Tests the plans for adding and removing brokers when partitions differ in size. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { createBalanceGoals } from "../../../../../components/balance/job/goals.ts";
import { planBalance, planDrain, planScaleUp } from "../../../../../components/rollout/job/planner/plan.ts";
import { addedReplicaIds, type PartitionLoad, type PartitionMove } from "../../../../../kafka/admin/placement.ts";
import { sum } from "../../../../../kafka/values/lists.ts";
import {
  arbitraryFilledClusters,
  brokersInRacks,
  countRacks,
  emptyPartition,
  maxMinusMin,
  placementAfterMoves,
  replicasPerBroker,
} from "../../../../support/generators/placements.ts";
import { propertyRunCount } from "../../../../support/generators/runCount.ts";
import { GIB, type UnevenClusterShape, unevenCluster } from "../../../../support/generators/unevenClusters.ts";

const MIB = 2 ** 20;
const bytesOf = (moves: readonly PartitionMove[]) => sum(moves.map(({ bytes }) => bytes));
const heldBy = (partitions: readonly PartitionLoad[], id: number) =>
  sum(partitions.map(({ replicas, size }) => (replicas.includes(id) ? size : 0)));
/** Returns a topic's partitions, placed on three brokers as Kafka places them. */
const topicOf = (topic: string, partitions: number, size: number): PartitionLoad[] =>
  Array.from({ length: partitions }, (_, n) => ({
    ...emptyPartition(topic, n, [n % 3, (n + 1) % 3, (n + 2) % 3]),
    size,
  }));

const GROWTHS: Readonly<Record<string, UnevenClusterShape>> = {
  "from 3 to 5 brokers": { brokers: 5, joined: 2, racks: 0, replicationFactor: 3, partitions: 200 },
  "from 12 to 13 brokers": { brokers: 13, joined: 1, racks: 0, replicationFactor: 3, partitions: 600 },
  "from 9 to 12 brokers in 3 racks": { brokers: 12, joined: 3, racks: 3, replicationFactor: 3, partitions: 600 },
};

describe("R-OPS-02 plans by size", () => {
  for (const [name, shape] of Object.entries(GROWTHS)) {
    it(`move nearly the fewest bytes in a scale-up ${name}, and a second plan is empty`, () => {
      for (let seed = 1; seed <= propertyRunCount(25); seed += 1) {
        const { brokers, partitions: written } = unevenCluster(shape, seed);
        const partitions = written.map((one) => ({ ...one, write: 0, read: 0 }));
        const ids = brokers.map(({ id }) => id);
        const joined = ids.filter((id) => heldBy(partitions, id) === 0);
        const average = sum(ids.map((id) => heldBy(partitions, id))) / ids.length;
        const moves = planScaleUp(brokers, partitions, joined);
        const done = placementAfterMoves(partitions, moves);
        for (const id of joined) assert.ok(Math.abs(heldBy(done, id) / average - 1) < 0.11, `seed ${seed}, ${id}`);
        // Any plan must fill the new brokers, and must move the old brokers' excess as far as the new brokers have
        // room.
        const excess = sum(ids.map((id) => Math.max(0, heldBy(partitions, id) - 1.1 * average)));
        const least = Math.max(0.9 * average * joined.length, Math.min(excess, 1.1 * average * joined.length));
        assert.ok(bytesOf(moves) < 1.05 * least, `seed ${seed}: ${bytesOf(moves) / least} times the least`);
        assert.deepEqual(planScaleUp(brokers, done, joined), [], `seed ${seed}`);
      }
    });
  }

  it("keep racks and replication factors in any cluster, and copy large partitions only to new brokers", async () => {
    await fc.assert(
      fc.property(
        arbitraryFilledClusters,
        fc.integer({ min: 1, max: 3 }),
        fc.constantFrom(0, 2, 3),
        (old, more, racks) => {
          const brokers = brokersInRacks(old.brokers.length + more, racks);
          const joined = brokers.slice(-more).map(({ id }) => id);
          for (const move of planScaleUp(brokers, old.placements, joined)) {
            assert.equal(new Set(move.replicas).size, move.from.length);
            assert.ok(countRacks(move.replicas, brokers) >= countRacks(move.from, brokers));
            if (move.bytes > MIB * addedReplicaIds(move).length)
              assert.ok(addedReplicaIds(move).every((id) => joined.includes(id)));
          }
        },
      ),
    );
  });

  it("give new brokers a share of each topic's replicas and leaders, whatever the topic's size", () => {
    const sizes = { empty: 0, small: MIB, medium: 50 * MIB, large: GIB, largest: 2 * GIB };
    const partitions = Object.entries(sizes).flatMap(([topic, size]) => topicOf(topic, 30, size));
    // The file system itself uses a tenth of each volume.
    const brokers = brokersInRacks(5, 0).map((broker) => ({ ...broker, other: broker.capacity / 10 }));
    const done = placementAfterMoves(partitions, planScaleUp(brokers, partitions, [3, 4]));
    for (const topic of Object.keys(sizes)) {
      const own = done.filter((one) => one.topic === topic);
      const leaders = own.map((one) => ({ ...one, replicas: one.replicas.slice(0, 1) }));
      assert.ok(
        maxMinusMin(replicasPerBroker(own, brokers)) <= 4,
        `${topic}: ${replicasPerBroker(own, brokers).join()}`,
      );
      assert.ok(
        maxMinusMin(replicasPerBroker(leaders, brokers)) <= 2,
        `leaders of ${topic}: ${replicasPerBroker(leaders, brokers).join()}`,
      );
    }
    assert.deepEqual(planBalance(brokersInRacks(5, 0), done, createBalanceGoals(10, false)).moves, []);
  });

  it("move nothing if the only partition would merely end up on another broker", () => {
    assert.deepEqual(planScaleUp(brokersInRacks(2, 0), [{ ...emptyPartition("t", 0, [0]), size: GIB }], [1]), []);
  });

  it("copy only the data of drained brokers, and put it on the brokers with the most room", () => {
    const shape = { brokers: 12, racks: 3, replicationFactor: 3, partitions: 600, volumes: [1, 1.5] };
    for (let seed = 1; seed <= propertyRunCount(25); seed += 1) {
      const { brokers, partitions } = unevenCluster(shape, seed);
      const stay = brokers.slice(0, 9);
      const { moves } = planDrain(stay, partitions, (id) => id >= 9);
      assert.ok(Math.abs(bytesOf(moves) - sum([9, 10, 11].map((id) => heldBy(partitions, id)))) < 1);
      const done = placementAfterMoves(partitions, moves);
      for (const { rack, id, capacity } of stay.filter((one) => heldBy(done, one.id) > heldBy(partitions, one.id))) {
        const peers = stay.filter((one) => one.rack === rack).map((one) => heldBy(done, one.id) / one.capacity);
        assert.ok(heldBy(done, id) / capacity < 1.05 * Math.min(...peers), `seed ${seed}, broker ${id}`);
      }
      assert.deepEqual(planDrain(stay, done, (id) => id >= 9).moves, []);
    }
  });
});
