import assert from "node:assert/strict";
import * as fc from "fast-check";
import { planDrain, planScaleUp } from "../../../../../components/rollout/job/planner/plan.ts";
import type {
  BrokerCapacity,
  BrokerLocation,
  PartitionLoad,
  PartitionMove,
  PartitionPlacement,
} from "../../../../../kafka/admin/placement.ts";
import {
  arbitraryClusters,
  arbitraryFilledClusters,
  brokersInRacks,
  copiedReplicas,
  countRacks,
  emptyPartition,
  maxMinusMin,
  placementAfterMoves,
  replicasPerBroker,
  topicPartitionLabel,
} from "../../../../support/generators/placements.ts";

/** Plans to spread small partitions over all brokers, regardless of which brokers are new. */
const spreadEmpty = (placements: readonly PartitionLoad[], brokers: readonly BrokerCapacity[]) =>
  planScaleUp(brokers, placements, []);

/** Asserts that a plan keeps the partitions and their replication factor, and uses only known, distinct brokers. */
function expectSound(
  before: readonly PartitionPlacement[],
  moves: readonly PartitionMove[],
  brokers: readonly BrokerLocation[],
): void {
  const known = new Map(before.map((one) => [topicPartitionLabel(one), one]));
  const ids = new Set(brokers.map(({ id }) => id));
  for (const move of moves) {
    assert.deepEqual(move.from, known.get(topicPartitionLabel(move))?.replicas);
    assert.equal(move.replicas.length, move.from.length, `${topicPartitionLabel(move)}: another replication factor`);
    assert.equal(new Set(move.replicas).size, move.replicas.length, `${topicPartitionLabel(move)}: a broker twice`);
    assert.notDeepEqual(move.replicas, move.from);
    for (const id of move.replicas) assert.ok(ids.has(id), `${topicPartitionLabel(move)}: on unknown broker ${id}`);
  }
}

describe("reassignment plans", () => {
  describe("R-OPS-02 to spread replicas", () => {
    it("even out brokers without racks to within one replica, with as few copies as possible", async () => {
      await fc.assert(
        fc.property(arbitraryClusters, ({ brokers: all, placements }) => {
          const brokers = brokersInRacks(all.length, 0);
          const moves = spreadEmpty(placements, brokers);
          expectSound(placements, moves, brokers);
          const now = replicasPerBroker(placementAfterMoves(placements, moves), brokers);
          assert.ok(maxMinusMin(now) <= 1, now.join());
          // The fewest copies are needed if each broker ends up with its share, and the fullest get the larger shares.
          const before = replicasPerBroker(placements, brokers).sort((a, b) => b - a);
          const total = before.reduce((sum, load) => sum + load, 0);
          const share = (rank: number) => Math.floor(total / before.length) + (rank < total % before.length ? 1 : 0);
          assert.equal(
            copiedReplicas(moves),
            before.reduce((sum, load, rank) => sum + Math.max(0, load - share(rank)), 0),
          );
        }),
      );
    });

    it("never reduce a partition's number of racks, and never make the brokers more uneven", async () => {
      await fc.assert(
        fc.property(arbitraryClusters, ({ brokers, placements }) => {
          const moves = spreadEmpty(placements, brokers);
          expectSound(placements, moves, brokers);
          for (const { replicas, from } of moves) assert.ok(countRacks(replicas, brokers) >= countRacks(from, brokers));
          const done = placementAfterMoves(placements, moves);
          assert.ok(
            maxMinusMin(replicasPerBroker(done, brokers)) <=
              Math.max(1, maxMinusMin(replicasPerBroker(placements, brokers))),
          );
          assert.deepEqual(spreadEmpty(done, brokers), [], "a plan that is carried out leaves nothing to do");
        }),
      );
    });

    it("give two new brokers out of five their share of replicas, of leaders and of each topic", () => {
      const placements = [0, 1, 2].flatMap((topic) =>
        Array.from({ length: 20 }, (_, partition) =>
          emptyPartition(
            `t${topic}`,
            partition,
            [0, 1, 2].map((_id, at) => (partition + at) % 3),
          ),
        ),
      );
      const brokers = brokersInRacks(5, 0);
      const moves = spreadEmpty(placements, brokers);
      const done = placementAfterMoves(placements, moves);
      assert.deepEqual(replicasPerBroker(done, brokers), [36, 36, 36, 36, 36]);
      assert.equal(copiedReplicas(moves), 72);
      for (const topic of ["t0", "t1", "t2"]) {
        assert.ok(
          maxMinusMin(
            replicasPerBroker(
              done.filter((one) => one.topic === topic),
              brokers,
            ),
          ) <= 2,
        );
      }
      for (const topics of [["t0"], ["t1"], ["t2"], ["t0", "t1", "t2"]]) {
        const leaders = done.filter(({ topic }) => topics.includes(topic)).map(({ replicas }) => replicas[0]);
        const led = brokers.map(({ id }) => leaders.filter((leader) => leader === id).length);
        assert.ok(maxMinusMin(led) <= 2, `${topics.join()}: ${led.join()}`);
      }
    });

    it("keep a replica of every partition on the only broker of a zone", () => {
      const placements = Array.from({ length: 1_000 }, (_, n) =>
        emptyPartition(`t${n % 50}`, Math.floor(n / 50), [n % 3, (n + 1) % 3, (n + 2) % 3]),
      );
      const moves = spreadEmpty(placements, brokersInRacks(5, 0));
      assert.equal(maxMinusMin(replicasPerBroker(placementAfterMoves(placements, moves), brokersInRacks(5, 0))), 0);
      const zoned = placementAfterMoves(placements, spreadEmpty(placements, brokersInRacks(5, 3)));
      assert.deepEqual(replicasPerBroker(zoned, brokersInRacks(5, 3)), [500, 500, 1_000, 500, 500]);
    });
  });

  describe("R-OPS-02 to drain brokers", () => {
    const drains = fc.tuple(fc.oneof(arbitraryClusters, arbitraryFilledClusters), fc.nat(8)).map(([cluster, left]) => {
      const stay = cluster.brokers.slice(0, Math.max(1, Math.min(cluster.brokers.length, left)));
      return { ...cluster, stay, gone: cluster.brokers.slice(stay.length).map(({ id }) => id) };
    });

    it("empty the removed brokers, move nothing else, and cover as many racks as possible", async () => {
      await fc.assert(
        fc.property(drains, ({ placements, stay, gone }) => {
          const { moves, impossible } = planDrain(stay, placements, (id) => gone.includes(id));
          expectSound(placements, moves, stay);
          for (const { replicas } of impossible) assert.ok(replicas.length > stay.length);
          const possible = placements.filter((one) => !impossible.includes(one));
          const left = placementAfterMoves(possible, moves).filter(({ replicas }) =>
            replicas.some((id) => gone.includes(id)),
          );
          assert.deepEqual(left, []);
          const away = possible.flatMap(({ replicas }) => replicas.filter((id) => gone.includes(id)));
          assert.equal(copiedReplicas(moves), away.length);
          const all = new Set(stay.map(({ rack }) => rack).filter((rack) => rack !== null)).size;
          for (const { replicas, from } of moves) {
            const kept = from.filter((id) => !gone.includes(id));
            const most = Math.min(all, countRacks(kept, stay) + from.length - kept.length);
            assert.equal(countRacks(replicas, stay), most);
          }
        }),
      );
    });

    it("never move a replica to a broker if another eligible broker ends up with two fewer replicas", async () => {
      await fc.assert(
        fc.property(drains, ({ placements: filled, stay: places, gone }) => {
          const placements = filled.map((one) => ({ ...one, size: 0 }));
          const stay = brokersInRacks(places.length, 0);
          const { moves, impossible } = planDrain(stay, placements, (id) => gone.includes(id));
          const now = placementAfterMoves(
            placements.filter((one) => !impossible.includes(one)),
            moves,
          );
          const load = new Map(stay.map(({ id }, at) => [id, replicasPerBroker(now, stay)[at] ?? 0]));
          for (const { replicas, from } of moves) {
            for (const id of replicas.filter((one) => !from.includes(one))) {
              for (const other of stay.filter((one) => !replicas.includes(one.id))) {
                assert.ok((load.get(id) ?? 0) - (load.get(other.id) ?? 0) < 2);
              }
            }
          }
        }),
      );
    });

    it("keep the replicas of a remaining broker in place, even if that broker is down", () => {
      const placements = [emptyPartition("leaves", 0, [1, 3]), emptyPartition("stays", 0, [0, 1])];
      const up = brokersInRacks(3, 0).filter(({ id }) => id !== 1);
      const { moves, impossible } = planDrain(up, placements, (id) => id >= 3);
      assert.deepEqual([moves.map(({ topic }) => topic), impossible], [["leaves"], []]);
      assert.ok(moves[0]?.replicas.includes(1));
    });

    it("list the partitions that have more replicas than brokers remain, and move the others", () => {
      const placements = [emptyPartition("three", 0, [0, 1, 2]), emptyPartition("one", 0, [2])];
      const { moves, impossible } = planDrain(brokersInRacks(2, 0), placements, (id) => id >= 2);
      assert.deepEqual(impossible, [placements[0]]);
      assert.deepEqual(moves, [{ topic: "one", partition: 0, replicas: [0], from: [2], bytes: 0 }]);
    });
  });
});
