/** Tests that replica placement is not planned around a broker that is down, and does not overfill a volume. */
import assert from "node:assert/strict";
import { findConflictingJob, type JobSummary } from "../../../../../compat/adapters/balance/otherJobs.ts";
import { drainBrokers, spreadOntoNewBrokers } from "../../../../../components/rollout/job/reassign/reassign.ts";
import {
  applyReplicationFactors,
  findReplicationFactorBlocker,
} from "../../../../../components/rollout/job/reassign/replicationFactor.ts";
import { reconcileCommand } from "../../../../../components/topics/job/index.ts";
import { parseJobActivity } from "../../../../../deploy/progress/activity.ts";
import { type BrokerVolume, findDiskSpaceShortages } from "../../../../../kafka/admin/logDirs.ts";
import type { KafkaClusterClient } from "../../../../../kafka/client/connection.ts";
import { agentArgv } from "../../../../support/agent/commandInputs.ts";
import {
  countReplicasOnBroker,
  runBalanceCommand,
  runSettle,
  stopBroker,
  testRetryOptions,
  topicLayout,
} from "../../../../support/agent/replicaCommands.ts";
import { replicaLayout } from "../../../../support/agent/runCommand.ts";
import { type FakeBrokers, fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";
import { GIB } from "../../../../support/generators/unevenClusters.ts";

/** Returns a layout with three replicas of each partition, assigned round-robin to the first brokers. */
const roundRobin = (partitions: number, brokers: number) =>
  topicLayout("t", partitions, (at) => [0, 1, 2].map((step) => (at + step) % brokers));
const factor = (replicas: number) => new Map([["t", replicas]]);

describe("a change of the replication factor while a broker is down", () => {
  it("drops the replica of that broker first, even if it is the preferred leader", async () => {
    const fake = fakeBrokers(3, roundRobin(3, 3));
    stopBroker(fake, 2);
    assert.equal(await findReplicationFactorBlocker(fake.cluster, factor(2), true), undefined);
    await applyReplicationFactors(fake.cluster, factor(2), { retry: testRetryOptions(), throttle: null });
    assert.deepEqual(replicaLayout(fake), { "t-0": [0, 1], "t-1": [1, 0], "t-2": [0, 1] });
  });

  it("reports its progress in the form that a deployment displays", async () => {
    const fake = fakeBrokers(3, roundRobin(3, 3));
    const lines: string[] = [];
    const retry = { ...testRetryOptions(), say: (line: string) => void lines.push(line) };
    await applyReplicationFactors(fake.cluster, factor(2), { retry, throttle: null });
    assert.deepEqual(
      lines.map(parseJobActivity).find(({ stage }) => stage !== undefined),
      {
        stage: "Lowering the replication factor",
        detail: "0 of 3 partitions",
      },
    );
  });

  it("is refused if a partition would keep a replica on a broker that is down", async () => {
    const fake = fakeBrokers(3, roundRobin(1, 3));
    for (const id of [1, 2]) stopBroker(fake, id);
    assert.match(
      (await findReplicationFactorBlocker(fake.cluster, factor(2), false)) ?? "",
      /brokers 1, 2 are down.*could not complete.*t-0/,
    );
  });

  it("never drops the only replica that has all records", async () => {
    const fake = fakeBrokers(3, roundRobin(1, 3));
    stopBroker(fake, 0);
    Object.assign(fake.partitions.get("t-0") ?? {}, { isr: [0], leader: -1 });
    assert.match(
      (await findReplicationFactorBlocker(fake.cluster, factor(2), true)) ?? "",
      /would keep a replica there/,
    );
  });

  it("is refused for an offline partition, whose ISR is empty since Kafka 4.1", async () => {
    const fake = fakeBrokers(3, roundRobin(1, 3));
    stopBroker(fake, 0);
    Object.assign(fake.partitions.get("t-0") ?? {}, { isr: [], leader: -1 });
    assert.match(
      (await findReplicationFactorBlocker(fake.cluster, factor(2), false)) ?? "",
      /1 partition without a leader: t-0/,
    );
  });

  it("adds no replicas, even if that broker is empty, until the broker is back", async () => {
    const fake = fakeBrokers(4, { "t-0": [0, 1], "t-1": [3, 1] });
    for (const [id, rack] of ["a", "b", "c", "a"].entries()) fake.racks.set(id, rack);
    stopBroker(fake, 2);
    assert.match(
      (await findReplicationFactorBlocker(fake.cluster, factor(3), true)) ?? "",
      /broker 2 is down, so new replicas could/,
    );
    assert.equal(
      await findReplicationFactorBlocker(fake.cluster, factor(3), false),
      undefined,
      "the rule preflight is allowed",
    );
    const applying = applyReplicationFactors(fake.cluster, factor(3), { retry: testRetryOptions(), throttle: null });
    setTimeout(() => fake.up.add(2), 50);
    await applying;
    assert.deepEqual(replicaLayout(fake), { "t-0": [0, 1, 2], "t-1": [3, 1, 2] });
  });
});

describe("the share of a volume that the disk guard needs", () => {
  const keepFree = 0.225;
  const sized = (fake: FakeBrokers) => Object.assign(fake, { volume: 100 * GIB, pace: 0 });
  const TOO_FULL = /would hold 88 GiB of 100 GiB \(22\.5 % must stay free because of kafka\.diskGuard\.free\)/;

  it("stays free in a scale-down", async () => {
    const fake = sized(fakeBrokers(4, roundRobin(88, 4)));
    const options = { retry: testRetryOptions(), throttle: null, lag: 0 };
    await assert.rejects(drainBrokers(fake.cluster, 3, { ...options, keepFree }), TOO_FULL);
    assert.equal(await drainBrokers(fake.cluster, 3, options), 66);
  });

  it("stays free when a replication factor rises", async () => {
    const fake = sized(
      fakeBrokers(
        2,
        topicLayout("t", 88, (at) => [at % 2]),
      ),
    );
    assert.match((await findReplicationFactorBlocker(fake.cluster, factor(2), true, { keepFree })) ?? "", TOO_FULL);
    assert.equal(await findReplicationFactorBlocker(fake.cluster, factor(2), true), undefined);
  });

  it("is not checked again once a change of the replication factor has begun", async () => {
    const fake = sized(
      fakeBrokers(
        2,
        topicLayout("t", 95, (at) => [at % 2]),
      ),
    );
    assert.match((await findReplicationFactorBlocker(fake.cluster, factor(2), true)) ?? "", /would hold 95 GiB/);
    await applyReplicationFactors(fake.cluster, factor(2), { retry: testRetryOptions(), throttle: null });
    assert.equal(countReplicasOnBroker(fake, 0), 95);
  });

  it("stays free in a scale-up", async () => {
    const fake = sized(
      fakeBrokers(
        3,
        topicLayout("t", 180, (at) => [at % 2]),
      ),
    );
    await assert.rejects(runSettle(fake, { keepFree: 0.5, deadline: Date.now() + 300 }), /50 % must stay free/);
    assert.equal(countReplicasOnBroker(fake, 2), 0);
  });
});

describe("a nearly full disk that brokers share with the host", () => {
  const volume = (id: number, free: number, replicas = 0) => ({
    id,
    total: 500 * GIB,
    free: free * GIB,
    sizes: new Map([["other-0", replicas * GIB]]),
  });
  /** A move that copies `bytes` to each of the brokers 1 and 2. */
  const copy = (bytes: number) => [{ topic: "t", partition: 0, from: [0], replicas: [0, 1, 2], bytes: 2 * bytes }];

  it("takes a copy that fits into the free space, unlike a volume that Kafka has filled", () => {
    assert.deepEqual(findDiskSpaceShortages([volume(1, 20)], copy(17 * GIB)), []);
    assert.match(findDiskSpaceShortages([volume(1, 20, 470)], copy(2048)).join(), /would hold 480 GiB of 500 GiB/);
  });

  it("refuses a copy that does not fit", () => {
    assert.deepEqual(findDiskSpaceShortages([volume(0, 20), volume(1, 20)], copy(21 * GIB)), [
      "the shared disk of broker 1 would receive 21 GiB, but has 20 GiB free (2 GiB must stay free)",
    ]);
  });

  it("keeps the space free that the disk guard needs for every broker on the disk", () => {
    const refusal = (volumes: BrokerVolume[], bytes: number, keepFree?: number) =>
      findDiskSpaceShortages(volumes, copy(bytes), keepFree).join();
    assert.match(refusal([volume(1, 100, 300)], 90 * GIB), /\(40 GiB must stay free\)/);
    assert.match(refusal([volume(0, 20, 130), volume(1, 20)], 14 * GIB), /\(15 GiB must stay free\)/);
    assert.match(refusal([volume(1, 20)], 15 * GIB, 0.3), /\(6 GiB must stay free because of kafka\.diskGuard\.free\)/);
    assert.match(refusal([volume(1, 0.5)], 0.4 * GIB), /\(192 MiB must stay free\)/);
  });

  it("adds up the copies of the brokers on one disk, but not those on different disks", () => {
    assert.match(findDiskSpaceShortages([volume(1, 20), volume(2, 20.01)], copy(15 * GIB)).join(), /receive 30 GiB/);
    assert.deepEqual(findDiskSpaceShortages([volume(1, 20), volume(2, 25)], copy(15 * GIB)), []);
  });
});

describe("a new broker whose volume is smaller than the expanded ones", () => {
  const realNow = Date.now;
  afterEach(() => {
    Date.now = realNow;
  });

  /** Starts a scale-up in which each poll of the cluster takes four minutes. */
  function scaleUp(expandedAfterMinutes: number): { fake: FakeBrokers; moved: Promise<number> } {
    const fake = Object.assign(fakeBrokers(4, roundRobin(200, 3)), { volume: 338 * GIB, pace: 0 });
    fake.volumes.set(3, 100 * GIB);
    let minutes = 0;
    Date.now = () => realNow() + minutes * 60_000;
    fake.before = (call) => {
      if (call === "ListPartitionReassignments") minutes += expandedAfterMinutes > 20 ? 11 : 4;
      if (minutes >= expandedAfterMinutes) fake.volumes.delete(3);
    };
    return {
      fake,
      moved: spreadOntoNewBrokers(fake.cluster, 4, [3], { retry: testRetryOptions(4 * 3_600_000), throttle: null }),
    };
  }

  it("gets its share once the disk guard has expanded it", async () => {
    const { fake, moved } = scaleUp(12);
    assert.deepEqual([await moved, countReplicasOnBroker(fake, 3)], [135, 135]);
  }).timeout(10_000);

  it("is not waited for longer than 20 minutes", async () => {
    await assert.rejects(scaleUp(30).moved, /135 GiB of 100 GiB.*not been expanded to the 338 GiB of the others/);
  });
});

describe("a scale-down to fewer brokers than replicas", () => {
  it("advises a lower replication factor, and never the deletion of a topic", async () => {
    const fake = fakeBrokers(3, { "__remote_log_metadata-0": [0, 1, 2], "_schemas-0": [0, 1, 2] });
    await assert.rejects(
      drainBrokers(fake.cluster, 2, { retry: testRetryOptions(), throttle: null, lag: 0 }),
      ({ message }: Error) => {
        assert.match(message, /__remote_log_metadata-0 × 3.*replication-factor-changed/);
        assert.doesNotMatch(message, /delete/i);
        return true;
      },
    );
  });
});

describe("a balance", () => {
  const reason = (name: string, command: readonly string[]) => {
    const job: JobSummary = {
      metadata: { name, creationTimestamp: "2026-01-01T00:00:00Z" },
      spec: { template: { spec: { containers: [{ command }] } } },
    };
    return findConflictingJob([job], { preflight: "p", settle: "s", renewals: "r", balance: "b" }, 3, "b-1-x");
  };

  it("gives way to the Job that replaces volumes", () => {
    assert.match(reason("kafka-new-volumes-1a2b", []) ?? "", /new volumes \(Job kafka-new-volumes-1a2b\)/);
  });

  it("gives way to a topics Job only if that Job may change replication factors", () => {
    const command = (replication?: { internal: number; throttle: null; room: boolean }) => [
      "node",
      "/agent/agent.mjs",
      ...agentArgv(reconcileCommand.withInput({ topics: "/topics", replication })),
    ];
    assert.match(reason("t-1", command({ internal: 3, throttle: null, room: true })) ?? "", /replication factors/);
    assert.equal(reason("t-1", command()), undefined);
  });

  for (const action of ["plan", "scheduled"] as const) {
    it(`reports nearly full disks in a ${action === "plan" ? "plan" : "scheduled run"} that has nothing to move`, async () => {
      const fake = Object.assign(fakeBrokers(3, roundRobin(87, 3)), { volume: 100 * GIB });
      const { log, report } = await runBalanceCommand(fake, { action });
      assert.match(
        log,
        /The disk of broker 2 stays nearly full: 13 GiB of 100 GiB are free\. Raise kafka\.storage\.data/,
      );
      assert.equal(report.plan?.nearlyFull?.length, 3);
    });
  }

  it("reports a disk that a foreign file has filled", async () => {
    const fake = Object.assign(fakeBrokers(3, roundRobin(3, 3)), { volume: 100 * GIB });
    const filled = async (target: { port?: number }, name: "DescribeLogDirs", ...args: [null]) => {
      const answer = await fake.cluster.call(target as never, name, ...args);
      if (target.port !== 9094 || !Object.hasOwn(answer, "results")) return answer;
      return { ...answer, results: answer.results.map((one) => ({ ...one, usableBytes: BigInt(7 * GIB) })) };
    };
    const { log } = await runBalanceCommand(
      { ...fake, cluster: { ...fake.cluster, call: filled as KafkaClusterClient["call"] } },
      { action: "plan" },
    );
    assert.deepEqual(log.match(/disk of broker.*replica\./g), [
      "disk of broker 2 stays nearly full: 7 GiB of 100 GiB are free, and 90 GiB belong to no replica.",
    ]);
  });

  it("does not report a full disk that its plan relieves", async () => {
    const fake = Object.assign(
      fakeBrokers(
        2,
        topicLayout("t", 88, () => [0]),
      ),
      { volume: 100 * GIB },
    );
    const { report } = await runBalanceCommand(fake, { action: "plan" });
    assert.deepEqual([report.outcome, report.plan?.nearlyFull], ["planned", undefined]);
  });
});
