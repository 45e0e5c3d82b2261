/** Tests which replicas are throttled during a reassignment, and which throttles a run may change. */
import assert from "node:assert/strict";
import {
  drainBrokers,
  ImpossibleReassignmentError,
  reassignAndWait,
} from "../../../../components/rollout/job/reassign/reassign.ts";
import { findReplicationFactorBlocker } from "../../../../components/rollout/job/reassign/replicationFactor.ts";
import { ReplicationThrottleBudget } from "../../../../components/rollout/job/reassign/throttledWrites.ts";
import { MIB } from "../../../../kafka/values/units.ts";
import {
  countReplicasOnBroker,
  runBalanceCommand,
  runSettle,
  testRetryOptions,
  topicLayout,
} from "../../../support/agent/replicaCommands.ts";
import { countLeftoverConfigs, replicaLayout } from "../../../support/agent/runCommand.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";
import { GIB } from "../../../support/generators/unevenClusters.ts";

const LISTS = ["leader.replication.throttled.replicas", "follower.replication.throttled.replicas"] as const;
const RATES = ["leader.replication.throttled.rate", "follower.replication.throttled.rate"] as const;

const listsOf = (fake: FakeBrokers) => LISTS.map((name) => fake.configs.get("topic:t")?.get(name));
const movingCount = (fake: FakeBrokers) => [...fake.partitions.values()].filter(({ target }) => target).length;
const rateOf = (fake: FakeBrokers) => fake.configs.get("broker:0")?.get(RATES[0]);

function setRates(fake: FakeBrokers, rate: number): void {
  for (const id of fake.up) fake.configs.set(`broker:${id}`, new Map(RATES.map((name) => [name, String(rate)])));
}

/** A cluster in which every partition is on broker 0, and broker 1 is empty. */
function uneven(partitions: number): FakeBrokers {
  const fake = fakeBrokers(
    2,
    topicLayout("t", partitions, () => [0]),
  );
  return Object.assign(fake, { volume: 2 * partitions * GIB, pace: 0 });
}

/** An even cluster in which t-0 is being copied to broker 2. */
function reassigning(): FakeBrokers {
  const fake = fakeBrokers(3, { "t-0": [0, 1], "t-1": [1, 2], "t-2": [2, 0] });
  Object.assign(fake.partitions.get("t-0") ?? {}, { replicas: [0, 2, 1], target: { replicas: [0, 2], looks: 4 } });
  return Object.assign(fake, { volume: 100 * GIB });
}

/** Records the topic's throttled replica lists at each poll that finds this many partitions being reassigned. */
function listsWhileMoving(fake: FakeBrokers, partitions: number): (string | undefined)[][] {
  const seen: (string | undefined)[][] = [];
  fake.before = (call) => {
    if (call === "ListPartitionReassignments" && movingCount(fake) === partitions) seen.push(listsOf(fake));
  };
  return seen;
}

describe("the lists of throttled replicas", function () {
  this.timeout(20_000);

  it("contain only the partitions that a balance is moving", async () => {
    const fake = uneven(40);
    let most = 0;
    fake.before = () => {
      most = Math.max(most, ...listsOf(fake).map((list) => list?.split(",").length ?? 0));
    };
    const { report } = await runBalanceCommand(fake);
    assert.deepEqual(
      [report.outcome, countReplicasOnBroker(fake, 1), most, countLeftoverConfigs(fake)],
      ["done", 18, 4, 0],
    );
  });

  it("list individual partitions of a large topic if few of them move", async () => {
    const fake = uneven(600);
    const seen = listsWhileMoving(fake, 1);
    const move = { topic: "t", partition: 7, from: [0], replicas: [1], bytes: GIB };
    await reassignAndWait(fake.cluster, [move], { retry: testRetryOptions(), throttle: MIB });
    assert.deepEqual(seen, [["7:0", "7:1"]]);
  });

  it("lose a new replica as soon as it has nearly caught up, but keep the replica that is still copying", async () => {
    const fake = Object.assign(fakeBrokers(3, { "t-0": [0], "t-1": [0] }), { volume: 100 * GIB, pace: 3 });
    fake.copied.add("t-0:1");
    const seen = listsWhileMoving(fake, 2);
    const moves = [0, 1].map((partition) => ({ topic: "t", partition, from: [0], replicas: [1, 2], bytes: GIB }));
    await reassignAndWait(fake.cluster, moves, { retry: testRetryOptions(), throttle: MIB });
    assert.deepEqual(
      [seen[0], seen.at(-1)],
      [
        ["0:0,1:0", "0:1,0:2,1:1,1:2"],
        ["1:0", "0:2,1:1,1:2"],
      ],
    );
  });

  for (const partitions of [3, 600]) {
    it(`shrink to the last of ${partitions} partitions that a deployment moves at once`, async () => {
      const fake = uneven(partitions);
      const seen = listsWhileMoving(fake, 1);
      const record = fake.before;
      let isDelayed = false;
      fake.before = (call) => {
        const slow = fake.partitions.get("t-2")?.target;
        if (slow && !isDelayed) [slow.looks, isDelayed] = [3, true];
        record(call);
      };
      const moves = Array.from({ length: partitions }, (_, partition) => ({
        topic: "t",
        partition,
        from: [0],
        replicas: [1],
        bytes: GIB,
      }));
      await reassignAndWait(fake.cluster, moves, { retry: testRetryOptions(), throttle: MIB });
      assert.deepEqual([seen.at(-1), countLeftoverConfigs(fake)], [["2:0", "2:1"], 0]);
    });
  }

  it("lose the partitions that finished after an earlier run was interrupted", async () => {
    const fake = reassigning();
    setRates(fake, MIB);
    fake.configs.set(
      "topic:t",
      new Map([
        [LISTS[0], "0:0,0:1,1:1"],
        [LISTS[1], "0:2,1:2"],
      ]),
    );
    const seen = listsWhileMoving(fake, 1);
    await reassignAndWait(fake.cluster, [], { retry: testRetryOptions(), throttle: MIB });
    assert.deepEqual(seen.at(-1), ["0:0,0:1", "0:2"]);
  });

  it("keep an administrator's *", async () => {
    const fake = uneven(4);
    fake.configs.set("topic:t", new Map(LISTS.map((name) => [name, "*"])));
    assert.equal((await runSettle(fake, { throttle: MIB })).report["spread"], 2);
    assert.deepEqual(listsOf(fake), ["*", "*"]);
  });
});

describe("writes that use up the throttle", function () {
  this.timeout(20_000);
  const writing = (fake: FakeBrokers, rate: number): FakeBrokers => {
    for (const name of fake.partitions.keys()) fake.writes.set(name, rate);
    return fake;
  };

  it("count on the leader for every follower, and on each new replica once", () => {
    const writes = new ReplicationThrottleBudget([
      { topic: "t", partition: 0, replicas: [0, 1, 2], size: 1, write: 10, read: 0 },
    ]);
    const move = { topic: "t", partition: 0, from: [0, 1, 2], replicas: [0, 1, 3], bytes: 1 };
    assert.deepEqual(writes.reaching([move], 10), [
      { broker: 0, direction: "send", bytes: 30 },
      { broker: 3, direction: "receive", bytes: 10 },
    ]);
    assert.deepEqual(writes.reaching([move], 31), []);
    assert.deepEqual(writes.reaching([{ ...move, replicas: [1, 0, 2] }], 1), []);
  });

  it("stop a scale-down before anything moves, and the suggested throttle is enough", async () => {
    const fake = writing(
      fakeBrokers(
        2,
        topicLayout("t", 6, () => [1]),
      ),
      10 * MIB,
    );
    fake.volume = 100 * GIB;
    const draining = (throttle: number) =>
      drainBrokers(fake.cluster, 1, { retry: testRetryOptions(), throttle, lag: 0 });
    await assert.rejects(draining(50 * MIB), (error: Error) => {
      assert.match(error.message, /throttle is 50 MiB\/s.*broker 1 would send 60 MiB\/s.*throttle=120Mi/);
      return error instanceof ImpossibleReassignmentError;
    });
    assert.deepEqual([countReplicasOnBroker(fake, 1), countLeftoverConfigs(fake)], [6, 0]);
    assert.equal(await draining(120 * MIB), 6);
  });

  it("make a scale-up move partitions in batches, and stop it only if a single partition exceeds the throttle", async () => {
    const fake = writing(uneven(12), 10 * MIB);
    await assert.rejects(runSettle(fake, { throttle: 10 * MIB }), /would never catch up.*throttle=20Mi/);
    let most = 0;
    fake.before = () => {
      most = Math.max(most, movingCount(fake));
    };
    const { report } = await runSettle(fake, { throttle: 50 * MIB });
    assert.deepEqual([report["spread"], most, countLeftoverConfigs(fake)], [6, 3, 0]);
  });

  it("stop a higher replication factor", async () => {
    const fake = writing(uneven(12), 10 * MIB);
    const factors = new Map([["t", 2]]);
    assert.match(
      (await findReplicationFactorBlocker(fake.cluster, factors, true, { throttle: 50 * MIB })) ?? "",
      /throttle=240Mi/,
    );
    assert.equal(await findReplicationFactorBlocker(fake.cluster, factors, true, { throttle: null }), undefined);
  });

  it("make a balance copy fewer partitions at a time", async () => {
    const fake = writing(uneven(12), 20 * MIB);
    let most = 0;
    fake.before = () => {
      most = Math.max(most, movingCount(fake));
    };
    assert.deepEqual([(await runBalanceCommand(fake)).report.outcome, most], ["done", 2]);
  });

  it("make a balance refuse if a single partition exceeds the throttle", async () => {
    const fake = writing(uneven(12), 50 * MIB);
    const { code, report } = await runBalanceCommand(fake);
    assert.deepEqual([code, countReplicasOnBroker(fake, 1)], [3, 0]);
    assert.match(report.reason ?? "", /set kafka\.rebalance\.throttle=100Mi/);
  });
});

describe("an administrator's throttle", function () {
  this.timeout(20_000);

  for (const throttle of [50 * MIB, null]) {
    it(`makes a scheduled balance with a throttle of ${throttle ?? "unlimited"} refuse while the reassignment runs`, async () => {
      const fake = reassigning();
      setRates(fake, 5_000_000);
      const { code, log } = await runBalanceCommand(fake, { action: "scheduled", throttle });
      assert.deepEqual([code, rateOf(fake)], [3, "5000000"]);
      assert.match(log, /somebody else is reassigning 1 partition \(t-0\) with leader\S+=5000000 on broker 0, 1, 2/);
    });
  }

  it("is not needed to recognise somebody else's reassignment", async () => {
    assert.match((await runBalanceCommand(reassigning())).log, /refused: somebody else .* without a throttle/);
  });

  it("is not confused with the throttle of an interrupted balance", async () => {
    const fake = reassigning();
    setRates(fake, 50 * MIB);
    assert.deepEqual([(await runBalanceCommand(fake)).report.outcome, countLeftoverConfigs(fake)], ["done", 0]);
  });

  it("survives --pause, which waits for the reassignment", async () => {
    const fake = reassigning();
    setRates(fake, 5_000_000);
    const { code, log } = await runBalanceCommand(fake, { action: "finish" });
    assert.deepEqual([code, movingCount(fake), rateOf(fake)], [0, 0, "5000000"]);
    assert.match(log, /throttles are kept, because somebody else has set/);
  });

  it("makes a balance refuse to copy, even if nothing moves yet", async () => {
    const fake = uneven(12);
    setRates(fake, 5_000_000);
    const { code, log } = await runBalanceCommand(fake);
    assert.deepEqual([code, countReplicasOnBroker(fake, 1), rateOf(fake)], [3, 0, "5000000"]);
    assert.match(log, /kafka-configs\.sh --alter --entity-type brokers --entity-name 0 --delete-config leader/);
  });

  it("pauses a balance during which it is set", async () => {
    const fake = uneven(40);
    fake.before = (call) => {
      if (call === "AlterPartitionReassignments") setRates(fake, 5_000_000);
    };
    const { report } = await runBalanceCommand(fake);
    assert.deepEqual([report.outcome, countReplicasOnBroker(fake, 1), rateOf(fake)], ["paused", 4, "5000000"]);
  });

  it("is logged with its value when a deployment replaces it", async () => {
    const fake = reassigning();
    setRates(fake, 5_000_000);
    const { log } = await runSettle(fake, { throttle: MIB });
    assert.match(log, /replacing leader\S+=5000000 on broker 0, 1, 2 and follower.* which is 1048576/);
    assert.deepEqual(replicaLayout(fake)["t-0"], [0, 2]);
  });

  it("is logged with its value when a deployment removes it", async () => {
    const fake = fakeBrokers(2, { "t-0": [0, 1] });
    setRates(fake, 5_000_000);
    fake.configs.set("topic:t", new Map([[LISTS[0], "0:0"]]));
    assert.match(
      (await runSettle(fake)).log,
      /removed replication throttles: leader\S+=5000000 on broker 0, 1 .*replicas of t$/m,
    );
  });
});
