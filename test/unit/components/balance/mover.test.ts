import assert from "node:assert/strict";
import { NetworkError } from "@platformatic/kafka";
import {
  type BalanceExecutionOptions,
  executeBalancePlan,
  findBalanceHealthProblem,
} from "../../../../components/balance/job/mover.ts";
import { PartitionMoveQueue, splitMoveIntoSteps } from "../../../../components/balance/job/queue.ts";
import type { ClusterState, PartitionState } from "../../../../kafka/admin/clusterState.ts";
import type { PartitionMove } from "../../../../kafka/admin/placement.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";

const move = (partition: number, from: number[], replicas: number[], bytes = 10): PartitionMove => ({
  topic: "t",
  partition,
  from,
  replicas,
  bytes,
});
const stateOf = (...all: (number[] | Partial<PartitionState>)[]): ClusterState => ({
  brokers: [0, 1, 2].map((id) => ({ id, rack: null, host: "localhost", port: id })),
  controllerId: 0,
  partitions: all.map((one, partition) => {
    const [replicas, rest] = Array.isArray(one) ? [one, {}] : [one.replicas ?? [], one];
    const leader = replicas[0] ?? -1;
    return {
      topic: "t",
      topicId: "",
      partition,
      replicas,
      leader,
      isr: replicas,
      target: replicas,
      moving: false,
      ...rest,
    };
  }),
});
const ROOM = new Map([0, 1, 2, 3].map((id) => [id, 1_000]));
const numbers = (moves: readonly PartitionMove[]) => moves.map(({ partition }) => partition);

describe("the queue of a balance", () => {
  it("moves one replica of a partition at a time", () => {
    assert.deepEqual(splitMoveIntoSteps(move(0, [0, 1], [3, 2], 20), []), [
      move(0, [0, 1], [3, 1]),
      move(0, [3, 1], [3, 2]),
    ]);
  });

  it("keeps a partition in all its racks after each step, because a balance may stop at any step", () => {
    const brokers = [0, 1, 2, 3, 4, 5].map((id) => ({ id, rack: `rack-${id % 3}` }));
    for (const target of [
      [4, 3, 2],
      [5, 3, 4],
    ]) {
      const steps = splitMoveIntoSteps(move(0, [0, 1, 2], target), brokers).map(({ replicas }) => replicas);
      assert.deepEqual(steps.at(-1), target);
      for (const replicas of steps) assert.equal(new Set(replicas.map((id) => id % 3)).size, 3, replicas.join());
    }
  });

  it("counts a move as started even if the response to its request was lost", () => {
    const queue = new PartitionMoveQueue([move(0, [0], [1])], [], 0);
    queue.update(stateOf({ replicas: [1, 0], target: [1], moving: true }), 20_000);
    assert.deepEqual([numbers(queue.running), queue.skipped], [[0], []]);
  });

  it("runs at most four copies per broker, and starts the next copy when one finishes", () => {
    const queue = new PartitionMoveQueue(
      [0, 1, 2, 3, 4, 5].map((partition) => move(partition, [0], [1])),
      [],
      0,
    );
    const first = queue.next(stateOf([0], [0], [0], [0], [0], [0]), ROOM);
    assert.deepEqual(numbers(first), [0, 1, 2, 3]);
    queue.begun(first, 0);
    const moving = { replicas: [1, 0], target: [1], leader: 0, moving: true };
    const state = stateOf([1], moving, moving, moving, [0], [0]);
    queue.update(state, 1_000);
    assert.deepEqual([numbers(queue.next(state, ROOM)), queue.moved, queue.copied], [[4], 1, 10]);
  });

  it("starts no copy that does not fit in addition to the running copies, but still changes leaders", () => {
    const queue = new PartitionMoveQueue(
      [move(0, [0], [1], 600), move(1, [0], [1], 600), move(2, [0, 1], [1, 0], 0)],
      [],
      0,
    );
    const state = stateOf([0], [0], [0, 1]);
    const first = queue.next(state, ROOM);
    queue.begun(first, 0);
    assert.deepEqual([numbers(first), queue.next(state, ROOM)], [[0, 2], []]);
  });

  it("skips partitions that were changed or deleted by others, but tolerates briefly stale metadata", () => {
    const queue = new PartitionMoveQueue([move(0, [0], [1]), move(1, [0], [1]), move(2, [0], [1])], [], 0);
    queue.begun([move(0, [0], [1])], 0);
    const state = stateOf([0], [0, 2]);
    queue.update(state, 1_000);
    assert.deepEqual([queue.skipped, queue.next(state, ROOM)], [["t-2"], []]);
    queue.update(state, 20_000);
    assert.deepEqual([queue.skipped, queue.open(state).length, queue.moved], [["t-2", "t-0", "t-1"], 0, 0]);
  });
});

describe("the mover, if a broker fails after the copies have started,", () => {
  const MOVES = [0, 1].map((partition) => move(partition, [0, 1], [2, 1]));

  /**
   * @param isFenced false if the metadata still lists broker 1 after its crash
   * @param isr the ISR of each partition after the crash
   */
  async function afterFailure(isFenced: boolean, isr: number[][], more: Partial<BalanceExecutionOptions> = {}) {
    const { brokers } = stateOf();
    const moving = new Set<number>();
    const cancelled: number[] = [];
    let hasFailed = false;
    const answer = ({ port }: { port?: number }, name: string, ...args: unknown[]) => {
      if (hasFailed && port === 1 && cancelled.length === 0) throw new NetworkError("connection refused");
      if (name === "DescribeLogDirs")
        return { results: [{ errorCode: 0, totalBytes: 1_000n, usableBytes: 1_000n, topics: [] }] };
      if (name === "AlterPartitionReassignments") {
        const topics = args[2] as { partitions: { partitionIndex: number; replicas: number[] | null }[] }[];
        for (const { partitionIndex, replicas } of topics.flatMap(({ partitions }) => partitions))
          if (replicas) moving.add(partitionIndex);
          else if (moving.delete(partitionIndex)) cancelled.push(partitionIndex);
        hasFailed = true;
      }
      const partitions =
        name === "Metadata"
          ? isr.map((ids, partitionIndex) => ({
              partitionIndex,
              replicaNodes: [0, 1],
              leaderId: 0,
              isrNodes: hasFailed ? ids : [0, 1],
            }))
          : [...moving].map((partitionIndex) => ({ partitionIndex, replicas: [2, 1, 0], removingReplicas: [0] }));
      const up = brokers.filter(({ id }) => !(hasFailed && isFenced && id === 1));
      const listed = up.map((one) => ({ ...one, nodeId: one.id }));
      return { errorCode: 0, brokers: listed, topics: [{ name: "t", partitions }], responses: [], results: [] };
    };
    const call = (...args: Parameters<typeof answer>) => Promise.resolve().then(() => answer(...args));
    const { outcome, reason } = await executeBalancePlan({ call } as unknown as KafkaClusterClient, MOVES, {
      retry: { deadline: Date.now() + 60_000, say: () => undefined },
      brokers,
      throttle: null,
      keepFree: () => 0,
      giveWay: () => Promise.resolve(undefined),
      tolerance: 0,
      ...more,
    });
    return { outcome, reason, cancelled };
  }
  const BOTH = [0, 1];

  it("cancels the copies instead of waiting for a broker that does not respond", async () => {
    const expected = { outcome: "cancelled", reason: "connection refused", cancelled: [0, 1] };
    assert.deepEqual(await afterFailure(false, [BOTH, BOTH]), expected);
  });

  it("still pauses for a deployment while it waits for that broker", async () => {
    const reasons = [undefined, undefined, "an up"];
    const giveWay = () => Promise.resolve(reasons.shift());
    const { outcome } = await afterFailure(false, [BOTH, BOTH], { giveWay, tolerance: 60_000 });
    assert.equal(outcome, "paused");
  });

  it("does not cancel a copy that is already in sync, because that would shrink the ISR further", async () => {
    assert.deepEqual((await afterFailure(true, [[0, 2], [0]])).cancelled, [1]);
  });
});

describe("a balance gives way", () => {
  it("if a broker is down or a partition is under-replicated, unless that partition is being moved", () => {
    assert.equal(findBalanceHealthProblem(stateOf([0]), 4), "3 brokers up, expected 4");
    assert.equal(
      findBalanceHealthProblem(stateOf({ replicas: [0, 1], isr: [0] }), 3),
      "1 partition under-replicated: t-0",
    );
    assert.equal(findBalanceHealthProblem(stateOf({ replicas: [0, 1], isr: [0], moving: true }), 3), undefined);
  });
});
