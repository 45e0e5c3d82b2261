import assert from "node:assert/strict";
import fc from "fast-check";
import type { Broker, BrokerPlace, Move, Partition, Placement } from "../../components/rollout/planner/model.ts";
import { planDrain, planSpread } from "../../components/rollout/planner/plan.ts";
import {
  after,
  brokersOf,
  clusters,
  copied,
  empty,
  filledClusters,
  gap,
  loads,
  name,
  racksOf,
} from "../support/placements.ts";

/** Small partitions are spread over all brokers, whichever have joined. */
const spreadEmpty = (placements: readonly Partition[], brokers: readonly Broker[]) =>
  planSpread(brokers, placements, []);

/** What holds of every plan: the same partitions, the same replication factor, known brokers, none twice. */
function expectSound(before: readonly Placement[], moves: readonly Move[], brokers: readonly BrokerPlace[]): void {
  const known = new Map(before.map((one) => [name(one), one]));
  const ids = new Set(brokers.map(({ id }) => id));
  for (const move of moves) {
    assert.deepEqual(move.from, known.get(name(move))?.replicas);
    assert.equal(move.replicas.length, move.from.length, `${name(move)}: another replication factor`);
    assert.equal(new Set(move.replicas).size, move.replicas.length, `${name(move)}: a broker twice`);
    assert.notDeepEqual(move.replicas, move.from);
    for (const id of move.replicas) assert.ok(ids.has(id), `${name(move)}: on unknown broker ${id}`);
  }
}

describe("reassignment plans", () => {
  describe("R-OPS-02 spread", () => {
    it("evens brokers out to within one replica, with as few copies as can be, where there are no racks", () => {
      fc.assert(
        fc.property(clusters, ({ brokers: all, placements }) => {
          const brokers = brokersOf(all.length, 0);
          const moves = spreadEmpty(placements, brokers);
          expectSound(placements, moves, brokers);
          const now = loads(after(placements, moves), brokers);
          assert.ok(gap(now) <= 1, now.join());
          // What any plan must copy at least: each broker to its share, the larger shares to the fullest.
          const before = loads(placements, brokers).sort((a, b) => b - a);
          const total = before.reduce((sum, load) => sum + load, 0);
          const share = (rank: number) => Math.floor(total / before.length) + (rank < total % before.length ? 1 : 0);
          assert.equal(
            copied(moves),
            before.reduce((sum, load, rank) => sum + Math.max(0, load - share(rank)), 0),
          );
        }),
      );
    });

    it("never takes a partition out of a rack, and never makes the brokers more uneven", () => {
      fc.assert(
        fc.property(clusters, ({ brokers, placements }) => {
          const moves = spreadEmpty(placements, brokers);
          expectSound(placements, moves, brokers);
          for (const { replicas, from } of moves) assert.ok(racksOf(replicas, brokers) >= racksOf(from, brokers));
          const done = after(placements, moves);
          assert.ok(gap(loads(done, brokers)) <= Math.max(1, gap(loads(placements, brokers))));
          assert.deepEqual(spreadEmpty(done, brokers), [], "a plan that is carried out leaves nothing to do");
        }),
      );
    });

    it("gives two new brokers of five their share of replicas, of leaders and of each topic", () => {
      const placements = [0, 1, 2].flatMap((topic) =>
        Array.from({ length: 20 }, (_, partition) =>
          empty(
            `t${topic}`,
            partition,
            [0, 1, 2].map((_id, at) => (partition + at) % 3),
          ),
        ),
      );
      const brokers = brokersOf(5, 0);
      const moves = spreadEmpty(placements, brokers);
      const done = after(placements, moves);
      assert.deepEqual(loads(done, brokers), [36, 36, 36, 36, 36]);
      assert.equal(copied(moves), 72);
      for (const topic of ["t0", "t1", "t2"]) {
        assert.ok(
          gap(
            loads(
              done.filter((one) => one.topic === topic),
              brokers,
            ),
          ) <= 2,
        );
      }
      for (const topics of [["t0"], ["t1"], ["t2"], ["t0", "t1", "t2"]]) {
        const leaders = done.filter(({ topic }) => topics.includes(topic)).map(({ replicas }) => replicas[0]);
        const led = brokers.map(({ id }) => leaders.filter((leader) => leader === id).length);
        assert.ok(gap(led) <= 2, `${topics.join()}: ${led.join()}`);
      }
    });

    it("keeps a replica of every partition on the one broker of a zone", () => {
      const placements = Array.from({ length: 1_000 }, (_, n) =>
        empty(`t${n % 50}`, Math.floor(n / 50), [n % 3, (n + 1) % 3, (n + 2) % 3]),
      );
      const moves = spreadEmpty(placements, brokersOf(5, 0));
      assert.equal(gap(loads(after(placements, moves), brokersOf(5, 0))), 0);
      const zoned = after(placements, spreadEmpty(placements, brokersOf(5, 3)));
      assert.deepEqual(loads(zoned, brokersOf(5, 3)), [500, 500, 1_000, 500, 500]);
    });
  });

  describe("R-OPS-02 drain", () => {
    const drains = fc.tuple(fc.oneof(clusters, filledClusters), fc.nat(8)).map(([cluster, left]) => {
      const stay = cluster.brokers.slice(0, Math.max(1, Math.min(cluster.brokers.length, left)));
      return { ...cluster, stay, gone: cluster.brokers.slice(stay.length).map(({ id }) => id) };
    });

    it("leaves nothing on the brokers that go, moves nothing else, and covers as many racks as it can", () => {
      fc.assert(
        fc.property(drains, ({ placements, stay, gone }) => {
          const { moves, impossible } = planDrain(stay, placements, (id) => gone.includes(id));
          expectSound(placements, moves, stay);
          for (const { replicas } of impossible) assert.ok(replicas.length > stay.length);
          const possible = placements.filter((one) => !impossible.includes(one));
          const left = after(possible, moves).filter(({ replicas }) => replicas.some((id) => gone.includes(id)));
          assert.deepEqual(left, []);
          const away = possible.flatMap(({ replicas }) => replicas.filter((id) => gone.includes(id)));
          assert.equal(copied(moves), away.length);
          const all = new Set(stay.map(({ rack }) => rack).filter((rack) => rack !== null)).size;
          for (const { replicas, from } of moves) {
            const kept = from.filter((id) => !gone.includes(id));
            const most = Math.min(all, racksOf(kept, stay) + from.length - kept.length);
            assert.equal(racksOf(replicas, stay), most);
          }
        }),
      );
    });

    it("puts no moved replica where a broker with two fewer could have taken it", () => {
      fc.assert(
        fc.property(drains, ({ placements: filled, stay: places, gone }) => {
          const placements = filled.map((one) => ({ ...one, size: 0 }));
          const stay = brokersOf(places.length, 0);
          const { moves, impossible } = planDrain(stay, placements, (id) => gone.includes(id));
          const now = after(
            placements.filter((one) => !impossible.includes(one)),
            moves,
          );
          const load = new Map(stay.map(({ id }, at) => [id, loads(now, stay)[at] ?? 0]));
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

    it("leaves a broker that stays what it has, though it is down", () => {
      const placements = [empty("leaves", 0, [1, 3]), empty("stays", 0, [0, 1])];
      const up = brokersOf(3, 0).filter(({ id }) => id !== 1);
      const { moves, impossible } = planDrain(up, placements, (id) => id >= 3);
      assert.deepEqual([moves.map(({ topic }) => topic), impossible], [["leaves"], []]);
      assert.ok(moves[0]?.replicas.includes(1));
    });

    it("names partitions that fewer brokers cannot hold, and moves the others", () => {
      const placements = [empty("three", 0, [0, 1, 2]), empty("one", 0, [2])];
      const { moves, impossible } = planDrain(brokersOf(2, 0), placements, (id) => id >= 2);
      assert.deepEqual(impossible, [placements[0]]);
      assert.deepEqual(moves, [{ topic: "one", partition: 0, replicas: [0], from: [2], bytes: 0 }]);
    });
  });
});
