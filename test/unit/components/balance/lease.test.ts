/** Tests how a rebalance shares the cluster with other Jobs. */
import assert from "node:assert/strict";
import { rebalanceCluster } from "../../../../components/balance/job/balance.ts";
import type { BalanceInput } from "../../../../components/balance/job/input.ts";
import { filterByKind } from "../../../../components/shared/objects.ts";
import { LeaseHeldError, LeaseLostError, NO_LEASE } from "../../../../components/shared/runtime/lease.ts";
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
async function rebalance(fake: FakeBrokers, action: BalanceInput["action"], obstacle: () => Error | undefined) {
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
  const input = { action, replicas: 3, volumeBytes: fake.volume, within: 10, throttle: 50 * MIB, keepFree: 0.1 };
  const context = {
    deadline: Date.now() + 1_500,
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

  for (const [action, finishesOne, expected] of [
    ["scheduled", true, 0],
    ["scheduled", false, 3],
    ["move", true, 3],
  ] as const)
    it(`is ${expected} if "${action}" times out after ${finishesOne ? "one move" : "no move"}`, async () => {
      const fake = fullBrokers();
      let isDue: boolean = finishesOne;
      fake.before = () => {
        const target = fake.partitions.get(movingPartitions(fake)[0] ?? "")?.target;
        if (target && isDue) [target.looks, isDue] = [0, false];
      };
      const { code, reason } = await rebalance(fake, action, free);
      assert.deepEqual([code, reason], [expected, "kafka.rebalance.timeout has expired"]);
    });
});
