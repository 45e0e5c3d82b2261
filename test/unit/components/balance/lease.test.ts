/** Tests how a rebalance shares the cluster with other Jobs. */
import assert from "node:assert/strict";
import { rebalanceCluster } from "../../../../components/balance/job/balance.ts";
import type { BalanceInput } from "../../../../components/balance/job/input.ts";
import { PartitionMoveQueue } from "../../../../components/balance/job/queue.ts";
import { filterByKind } from "../../../../components/shared/objects.ts";
import { LeaseHeldError, LeaseLostError, NO_LEASE } from "../../../../components/shared/runtime/lease.ts";
import type { ClusterState } from "../../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { GIB, MIB, stopBroker, topicLayout } from "../../../support/agent/replicaCommands.ts";
import { countLeftoverConfigs, runAgentCommand } from "../../../support/agent/runCommand.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const HELD = "Job kafka-settle-1 is changing the cluster";
const LOST = "Job kafka-drain-1 has taken over";

/** Broker 0 has all replicas, and copies never finish. */
const unevenBrokers = (): FakeBrokers =>
  Object.assign(
    fakeBrokers(
      3,
      topicLayout("t", 6, () => [0]),
    ),
    { volume: 100 * GIB, pace: 1_000 },
  );

const movingPartitions = (fake: FakeBrokers): string[] =>
  [...fake.partitions].flatMap(([name, { target }]) => (target ? [name] : []));

/** @param obstacle returns the error with which the Lease is denied at this moment */
async function rebalance(
  fake: FakeBrokers,
  action: BalanceInput["action"],
  obstacle: () => Error | undefined,
  { throttle }: Pick<BalanceInput, "throttle"> = { throttle: 50 * MIB },
) {
  const cancelled: string[] = [];
  const call = (...[target, name, ...args]: [unknown, string, ...unknown[]]): Promise<unknown> => {
    const topics = (name === "AlterPartitionReassignments" ? args[2] : []) as {
      partitions: { partitionIndex: number; replicas: number[] | null }[];
    }[];
    const cancels = topics.flatMap(({ partitions }) => partitions).filter(({ replicas }) => replicas === null);
    cancelled.push(...cancels.map(({ partitionIndex }) => `t-${partitionIndex}`));
    if (cancels.length > 0) return Promise.resolve({ errorCode: 0, responses: [] });
    return (fake.cluster.call as (...all: unknown[]) => Promise<unknown>)(target, name, ...args);
  };
  const confirm = (): Promise<void> => {
    const error = obstacle();
    return error ? Promise.reject(error) : Promise.resolve();
  };
  const input = { action, replicas: 3, volumeBytes: fake.volume, within: 10, throttle, keepFree: 0.1 };
  const context = {
    deadline: Date.now() + 1_500,
    windDownMs: 1_000,
    giveWay: () => Promise.resolve(undefined),
    lease: { ...NO_LEASE, confirm },
  };
  const cluster = { call } as unknown as KafkaClusterClient;
  const { code, report } = await runAgentCommand((out) => rebalanceCluster(cluster, input, context, out));
  return { code, outcome: report["outcome"], reason: report["reason"], cancelled };
}

describe("a rebalance and the Lease", () => {
  it("changes nothing while another Job holds the Lease, but still shows its plan", async () => {
    const fake = unevenBrokers();
    const held = () => new LeaseHeldError(HELD);
    assert.deepEqual(await rebalance(fake, "move", held), { code: 3, outcome: "refused", reason: HELD, cancelled: [] });
    assert.equal((await rebalance(fake, "plan", held)).outcome, "planned");
    assert.deepEqual([movingPartitions(fake), countLeftoverConfigs(fake)], [[], 0]);
  });

  it("waits for the Lease of the Job that `--pause` has stopped", async () => {
    const errors = [new LeaseHeldError(HELD)];
    assert.equal((await rebalance(unevenBrokers(), "finish", () => errors.shift())).outcome, "done");
  });

  it("cancels only its own copies when it loses the Lease, and leaves the throttles to the new holder", async () => {
    const fake = unevenBrokers();
    const { cancelled, ...result } = await rebalance(fake, "move", () => {
      const redirected = fake.partitions.get(movingPartitions(fake)[0] ?? "");
      if (!redirected) return undefined;
      Object.assign(redirected, { replicas: [1, 2, 0], target: { replicas: [1, 2], looks: 1_000 } });
      return new LeaseLostError(LOST);
    });
    assert.deepEqual(result, { code: 3, outcome: "paused", reason: LOST });
    assert.ok(cancelled.length > 0);
    assert.deepEqual(cancelled.toSorted(), movingPartitions(fake).slice(1));
    assert.equal(fake.configs.get("broker:0")?.get("leader.replication.throttled.rate"), String(50 * MIB));
  });

  it("does not remove throttles if it loses the Lease after its last check", async () => {
    const fake = unevenBrokers();
    fake.configs.set("broker:0", new Map([["leader.replication.throttled.rate", String(50 * MIB)]]));
    let confirmations = 0;
    const lostLate = () => (++confirmations > 2 ? new LeaseLostError(LOST) : undefined);
    assert.deepEqual([(await rebalance(fake, "finish", lostLate)).outcome, countLeftoverConfigs(fake)], ["paused", 1]);
  });

  it("has a pod that takes part in the Lease, and a Role that can read neither Jobs nor StatefulSets", () => {
    const objects = componentSpecsForSettings(uncheckedSettings({})).filter(({ id }) => id === "balance");
    assert.match(JSON.stringify(filterByKind(objects, "CronJob")), /JOB_UID/);
    const role = JSON.stringify(filterByKind(objects, "Role"));
    assert.match(role, /"leases"/);
    assert.doesNotMatch(role, /"jobs"|"statefulsets"/);
  });
});

describe("the exit code of a scheduled rebalance", () => {
  /** Broker 0 is 60 % full, which makes a scheduled run act. */
  const fullBrokers = (): FakeBrokers => Object.assign(unevenBrokers(), { volume: 10 * GIB });
  const free = () => undefined;
  const held = () => new LeaseHeldError(HELD);

  it("is 0 if another Job holds the Lease or takes it over", async () => {
    const fake = fullBrokers();
    const skipped = await rebalance(fake, "scheduled", held);
    assert.deepEqual([skipped.code, skipped.reason, movingPartitions(fake)], [0, HELD, []]);
    const lostOnceMoving = () => (movingPartitions(fake).length > 0 ? new LeaseLostError(LOST) : undefined);
    const { code, reason } = await rebalance(fake, "scheduled", lostOnceMoving);
    assert.deepEqual([code, reason], [0, LOST]);
  });

  it("is 3 while a broker is down, unless another Job holds the Lease", async () => {
    const fake = fullBrokers();
    stopBroker(fake, 2);
    const results = [await rebalance(fake, "scheduled", free), await rebalance(fake, "scheduled", held)];
    assert.deepEqual(
      results.map(({ code, reason }) => [code, reason]),
      [
        [3, "2 brokers up, expected 3"],
        [0, HELD],
      ],
    );
  });

  /** Lets the running copies finish once, as soon as `isDue` returns true. */
  function finishCopies(fake: FakeBrokers, isDue: () => boolean, count = Number.POSITIVE_INFINITY): void {
    let isDone = false;
    fake.before = () => {
      if (isDone || !isDue()) return;
      for (const name of movingPartitions(fake).slice(0, count)) {
        Object.assign(fake.partitions.get(name)?.target ?? {}, { looks: 0 });
        isDone = true;
      }
    };
  }
  /** The plan has more copies than can run at a time. */
  const brokersWithManyCopies = (): FakeBrokers =>
    Object.assign(
      fakeBrokers(
        3,
        topicLayout("t", 24, () => [0]),
      ),
      { volume: 30 * GIB, pace: 1_000 },
    );
  const withoutThrottle = { throttle: null };

  it("is 0 if the running copies finish soon after the timeout, and no further copy starts", async () => {
    const [fake, start] = [brokersWithManyCopies(), Date.now()];
    finishCopies(fake, () => Date.now() > start + 1_900);
    const { code, reason, cancelled } = await rebalance(fake, "scheduled", free);
    assert.deepEqual([code, reason, cancelled], [0, "kafka.rebalance.timeout has expired", []]);
    assert.deepEqual([movingPartitions(fake), countLeftoverConfigs(fake)], [[], 0]);
  });

  it("is 0 if it cancels only copies that started late", async () => {
    const fake = brokersWithManyCopies();
    finishCopies(fake, () => true);
    const { code, cancelled } = await rebalance(fake, "scheduled", free, withoutThrottle);
    assert.ok(cancelled.length > 0);
    assert.deepEqual([code, cancelled.toSorted()], [0, movingPartitions(fake).toSorted()]);
  });

  it("is 3 if it cancels a copy that the throttle would not let finish in a whole run", async () => {
    const fake = brokersWithManyCopies();
    finishCopies(fake, () => true);
    const { code, reason } = await rebalance(fake, "scheduled", free);
    assert.equal(code, 3);
    assert.match(String(reason), /a whole run is too short to copy t-/);
  });

  it("is 3 if a copy has taken the whole run, although another copy has finished", async () => {
    const fake = fullBrokers();
    finishCopies(fake, () => true, 1);
    const { code, reason, cancelled } = await rebalance(fake, "scheduled", free, withoutThrottle);
    assert.deepEqual([code, cancelled.toSorted()], [3, movingPartitions(fake).toSorted()]);
    assert.match(String(reason), /too short to copy t-.*; raise kafka\.rebalance\.timeout/);
  });

  it("does not count a change of the leader as progress", () => {
    const move = { topic: "t", partition: 0, from: [0, 1], bytes: 0 };
    const copiesAfter = (replicas: number[]): number => {
      const queue = new PartitionMoveQueue([{ ...move, replicas }], [], 0);
      const partitions = [{ ...move, replicas, target: replicas, moving: false }];
      queue.update({ partitions } as unknown as ClusterState, 0);
      return queue.finishedCopies;
    };
    assert.deepEqual([copiesAfter([1, 0]), copiesAfter([0, 2])], [0, 1]);
  });

  it("differs from a manual run, which exits with 3 at the timeout and lets its copies finish", async () => {
    const fake = fullBrokers();
    finishCopies(fake, () => true, 1);
    const { code, reason, cancelled } = await rebalance(fake, "move", free);
    assert.deepEqual([code, reason, cancelled], [3, "kafka.rebalance.timeout has expired", []]);
  });
});
