import assert from "node:assert/strict";
import * as fc from "fast-check";
import { planReplicationFactors } from "../../../../../components/rollout/job/planner/plan.ts";
import type { PartitionLoad } from "../../../../../kafka/admin/placement.ts";
import {
  arbitraryClusters,
  arbitraryFilledClusters,
  brokersInRacks,
  copiedReplicas,
  countRacks,
  emptyPartition,
  placementAfterMoves,
  replicasPerBroker,
  topicPartitionLabel,
} from "../../../../support/generators/placements.ts";

type Held = PartitionLoad & { readonly isr: readonly number[] };

/** Clusters with a random ISR for each partition and a random target replication factor for each topic. */
const changes = fc
  .tuple(fc.oneof(arbitraryClusters, arbitraryFilledClusters), fc.iterator(fc.nat(1000), { minLength: Infinity }))
  .map(([{ brokers, placements }, deal]) => {
    const next = (): number => deal.next().value as number;
    const held = placements.map((one): Held => {
      const isr = one.replicas.filter(() => next() % 4 > 0);
      return { ...one, isr: isr.length > 0 ? isr : one.replicas.slice(-1) };
    });
    const copies = new Map(
      [...new Set(placements.map(({ topic }) => topic))].map((topic) => [topic, 1 + (next() % 5)]),
    );
    return { brokers, placements: held, copies };
  });
const subsets = (ids: readonly number[], size: number): number[][] =>
  size === 0 ? [[]] : ids.flatMap((id, at) => subsets(ids.slice(at + 1), size - 1).map((rest) => [id, ...rest]));
const held = (replicas: number[], isr = replicas): Held => ({ ...emptyPartition("a", 0, replicas), isr });

describe("plans that change the replication factor", () => {
  it("R-OPS-02 reach the requested factor, list partitions with too few brokers, and leave other topics alone", async () => {
    await fc.assert(
      fc.property(changes, ({ brokers, placements, copies }) => {
        copies.delete("t0");
        const { moves, impossible } = planReplicationFactors(brokers, placements, copies);
        const short = placements.filter(({ topic }) => (copies.get(topic) ?? 0) > brokers.length);
        assert.deepEqual(impossible, short);
        for (const { topic, replicas } of placementAfterMoves(placements, moves)) {
          const wanted = copies.get(topic);
          if (wanted === undefined || wanted > brokers.length) continue;
          assert.equal(replicas.length, wanted);
          assert.equal(new Set(replicas).size, wanted, "a broker twice");
        }
        for (const move of moves)
          assert.ok(
            copies.has(move.topic) && !impossible.some((one) => topicPartitionLabel(one) === topicPartitionLabel(move)),
          );
      }),
    );
  });

  it("R-OPS-02 move no existing replica, and resume wherever an earlier run was interrupted", async () => {
    await fc.assert(
      fc.property(changes, fc.nat(40), ({ brokers, placements, copies }, done) => {
        const { moves } = planReplicationFactors(brokers, placements, copies);
        for (const { replicas, from } of moves) {
          const [fewer, more] = replicas.length < from.length ? [replicas, from] : [from, replicas];
          assert.deepEqual(
            fewer,
            more.filter((id) => fewer.includes(id)),
            "the others keep their places",
          );
        }
        const half = placementAfterMoves(placements, moves.slice(0, done));
        const rest = planReplicationFactors(brokers, half, copies).moves;
        assert.equal(copiedReplicas(moves.slice(0, done)) + copiedReplicas(rest), copiedReplicas(moves));
        assert.deepEqual(planReplicationFactors(brokers, placementAfterMoves(half, rest), copies).moves, []);
      }),
    );
  });

  it("cover as many racks as possible, and keep the preferred leader and an in-sync replica", async () => {
    await fc.assert(
      fc.property(changes, ({ brokers, placements, copies }) => {
        const { moves } = planReplicationFactors(brokers, placements, copies);
        const all = new Set(brokers.map(({ rack }) => rack).filter((rack) => rack !== null)).size;
        const isrOf = new Map(placements.map((one) => [topicPartitionLabel(one), one.isr]));
        for (const move of moves) {
          const { replicas, from } = move;
          const isr = isrOf.get(topicPartitionLabel(move)) ?? [];
          if (replicas.length > from.length) {
            assert.equal(
              countRacks(replicas, brokers),
              Math.min(all, countRacks(from, brokers) + replicas.length - from.length),
            );
            continue;
          }
          assert.ok(
            replicas.some((id) => isr.includes(id)),
            "every record that is acknowledged has a copy",
          );
          const leads = replicas.length > 1 || isr.includes(from[0] ?? -1);
          if (leads) assert.equal(replicas[0], from[0]);
          const sound = subsets(from, replicas.length).filter(
            (some) => some.some((id) => isr.includes(id)) && (!leads || some.includes(from[0] ?? -1)),
          );
          assert.equal(countRacks(replicas, brokers), Math.max(...sound.map((some) => countRacks(some, brokers))));
        }
      }),
    );
  });

  it("never add a replica to a broker if another eligible broker ends up with two fewer replicas", async () => {
    await fc.assert(
      fc.property(changes, ({ brokers: places, placements: filled, copies }) => {
        const brokers = brokersInRacks(places.length, 0);
        const placements = filled.map((one) => ({ ...one, size: 0 }));
        const { moves, impossible } = planReplicationFactors(brokers, placements, copies);
        const possible = placements.filter((one) => !impossible.includes(one));
        const now = replicasPerBroker(placementAfterMoves(possible, moves), brokers);
        for (const { replicas, from } of moves) {
          for (const id of replicas.filter((one) => !from.includes(one))) {
            for (const { id: other } of brokers.filter((one) => !replicas.includes(one.id)))
              assert.ok((now[id] ?? 0) - (now[other] ?? 0) < 2, now.join());
          }
        }
      }),
    );
  });

  const TABLE: readonly { what: string; racks: number; from: Held; copies: number; to: number[] }[] = [
    {
      what: "add a replica in a rack that the partition does not use yet",
      racks: 2,
      from: held([0]),
      copies: 2,
      to: [0, 1],
    },
    { what: "keep a rack's only replica", racks: 2, from: held([0, 2, 1]), copies: 2, to: [0, 1] },
    { what: "prefer to remove a lagging replica", racks: 0, from: held([0, 1, 2], [0, 2]), copies: 2, to: [0, 2] },
    {
      what: "keep a lagging preferred leader together with an in-sync replica",
      racks: 0,
      from: held([0, 1, 2], [2]),
      copies: 2,
      to: [0, 2],
    },
    { what: "keep an in-sync replica as the only replica", racks: 0, from: held([0, 1, 2], [2]), copies: 1, to: [2] },
  ];
  for (const { what, racks, from, copies, to } of TABLE) {
    it(`${what} when [${from.replicas.join()}] changes to replication factor ${copies}`, () => {
      const { moves } = planReplicationFactors(brokersInRacks(4, racks), [from], new Map([["a", copies]]));
      assert.deepEqual(
        moves.map(({ replicas }) => replicas),
        [to],
      );
    });
  }

  it("remove replicas from the brokers that have the most", () => {
    const three = (partition: number) =>
      emptyPartition("a", partition, [partition % 3, (partition + 1) % 3, (partition + 2) % 3]);
    const other = Array.from({ length: 6 }, (_, partition) => emptyPartition("b", partition, [2]));
    const placements = [...Array.from({ length: 6 }, (_, partition) => three(partition)), ...other].map((one) => ({
      ...one,
      isr: one.replicas,
    }));
    const { moves } = planReplicationFactors(brokersInRacks(3, 0), placements, new Map([["a", 2]]));
    assert.deepEqual(replicasPerBroker(placementAfterMoves(placements, moves), brokersInRacks(3, 0)), [5, 5, 8]);
  });
});
