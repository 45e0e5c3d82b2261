/** Tests the agent's steps after brokers have changed, against an in-memory cluster. */
import assert from "node:assert/strict";
import { UnsupportedApiError } from "@platformatic/kafka";
import { electPreferredLeaders } from "../../../../components/rollout/job/settle/leaders.ts";
import {
  findBrokersWithFewReplicas,
  type PostRolloutOptions,
  runPostRolloutTasks,
} from "../../../../components/rollout/job/settle/settle.ts";
import { readClusterState } from "../../../../kafka/admin/clusterState.ts";
import { stopBroker } from "../../../support/agent/replicaCommands.ts";
import { countLeftoverConfigs, replicaLayout, runAgentCommand } from "../../../support/agent/runCommand.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";

const settling = (fake: FakeBrokers, change: Partial<PostRolloutOptions> = {}) =>
  runAgentCommand((out) =>
    runPostRolloutTasks(
      fake.cluster,
      {
        replicas: fake.up.size,
        spread: true,
        throttle: null,
        deadline: Date.now() + 10_000,
        ...change,
      },
      out,
    ),
  );

describe("settle", () => {
  it("changes nothing in a healthy cluster", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2], "a-1": [1, 2, 0] });
    const { code, report } = await settling(fake);
    assert.deepEqual([code, report], [0, { outcome: "settled", rescued: 0, spread: 0, elected: 0, unregistered: [] }]);
    const changing = fake.calls.filter((call) => /Alter|Elect|Unregister/.test(call));
    assert.deepEqual(changing, []);
  });

  it("R-OPS-02 spreads partitions onto new brokers, and moves nothing on a second run", async () => {
    const layout = Object.fromEntries(
      Array.from({ length: 10 }, (_, n) => [`a-${n}`, [n % 3, (n + 1) % 3, (n + 2) % 3]]),
    );
    const fake = fakeBrokers(5, layout);
    const { code, report } = await settling(fake, { throttle: 1_000_000 });
    assert.equal(code, 0);
    assert.ok(Number(report["spread"]) > 0);
    const held = [0, 1, 2, 3, 4].map(
      (id) => Object.values(replicaLayout(fake)).filter((replicas) => replicas.includes(id)).length,
    );
    assert.deepEqual(held, [6, 6, 6, 6, 6]);
    assert.equal(countLeftoverConfigs(fake), 0);
    assert.equal((await settling(fake)).report["spread"], 0);
  });

  it("R-OPS-02 throttles a topic with * if it has too many moving replicas to list", async () => {
    const wide = Array.from({ length: 2_400 }, (_, n) => [`a-${n}`, [n % 3, (n + 1) % 3, (n + 2) % 3]]);
    const fake = fakeBrokers(4, Object.fromEntries(wide) as Record<string, number[]>);
    const held = new Set<string | undefined>();
    fake.before = () => held.add(fake.configs.get("topic:a")?.get("follower.replication.throttled.replicas"));
    const { code, report } = await settling(fake, { throttle: 1_000_000 });
    assert.deepEqual([code, report["spread"], countLeftoverConfigs(fake)], [0, 1_800, 0]);
    assert.ok(held.has("*"));
  });

  it("R-OPS-02 moves nothing onto a broker that has no room for its share, until its volume has grown", async () => {
    const layout = Object.fromEntries(Array.from({ length: 12 }, (_, n) => [`a-${n}`, [n % 2]]));
    const fake = fakeBrokers(3, layout);
    fake.volume = 3 * 2 ** 30;
    await assert.rejects(
      settling(fake, { deadline: Date.now() + 1_000 }),
      /not enough disk space to spread the partitions evenly: broker 2 would hold 4 GiB of 3 GiB/,
    );
    assert.deepEqual(replicaLayout(fake), layout);
    let looks = 0;
    fake.before = (call) => {
      if (call.startsWith("DescribeLogDirs") && ++looks > 6) fake.volume = 10 * 2 ** 30;
    };
    assert.equal((await settling(fake)).report["spread"], 4);
  });

  for (const [throttle, holds] of [
    [5_000_000, "5000000"],
    [null, undefined],
  ] as const) {
    it(`applies ${holds ? `its throttle of ${holds}` : "an unlimited throttle"} to moves that an earlier run started`, async () => {
      const fake = fakeBrokers(2, { "a-0": [0, 1] });
      const rate = "follower.replication.throttled.rate";
      fake.configs.set("broker:1", new Map([[rate, "1"]]));
      Object.assign(fake.partitions.get("a-0") ?? {}, { isr: [0], target: { replicas: [0, 1], looks: 3 } });
      const seen: (string | undefined)[] = [];
      fake.before = (call) => {
        if (call === "ListPartitionReassignments") seen.push(fake.configs.get("broker:1")?.get(rate));
      };
      assert.equal((await settling(fake, { throttle })).code, 0);
      assert.deepEqual(seen.slice(0, 3), ["1", "1", holds]);
      assert.equal(countLeftoverConfigs(fake), 0);
    });
  }

  it("moves no partitions if kafka.rebalance.onScaleUp is leave, and logs that", async () => {
    const fake = fakeBrokers(2, { "a-0": [0], "a-1": [0], "a-2": [0] });
    const { report, lines } = await settling(fake, { spread: false });
    assert.equal(report["spread"], 0);
    assert.match(lines.join("\n"), /broker 1 has few replicas.*onScaleUp/);
    assert.deepEqual(findBrokersWithFewReplicas(await readClusterState(fake.cluster)), [1]);
  });

  it("moves leadership back to a preferred leader that is in sync", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1], "a-1": [1, 2], "a-2": [2, 0] });
    Object.assign(fake.partitions.get("a-0") ?? {}, { leader: 1 });
    const { report } = await settling(fake);
    assert.equal(report["elected"], 1);
    assert.equal(fake.partitions.get("a-0")?.leader, 0);
  });

  it("does not move leadership to a preferred leader that is out of sync", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1], "a-1": [1, 2] });
    Object.assign(fake.partitions.get("a-0") ?? {}, { leader: 1, isr: [1] });
    Object.assign(fake.partitions.get("a-1") ?? {}, { leader: 2 });
    // The election is called directly, because `settle` first waits until all replicas are in sync.
    const elected = await electPreferredLeaders(fake.cluster, { deadline: Date.now() + 10_000, say: () => undefined });
    assert.deepEqual([elected, fake.partitions.get("a-0")?.leader, fake.partitions.get("a-1")?.leader], [1, 1, 1]);
  });

  it("R-OPS-02 unregisters removed brokers after moving away the replicas that are still assigned to them", async () => {
    const fake = fakeBrokers(5, { "a-0": [0, 3], "b-0": [1, 2] });
    for (const id of [3, 4]) fake.up.delete(id);
    Object.assign(fake.partitions.get("a-0") ?? {}, { isr: [0] });
    const { code, report } = await settling(fake, { replicas: 3 });
    assert.equal(code, 0);
    assert.deepEqual([report["rescued"], report["unregistered"]], [1, [3, 4]]);
    assert.deepEqual([...fake.registered], [0, 1, 2]);
  });

  it("unregisters removed brokers even if Kafka cannot list them", async () => {
    const fake = fakeBrokers(3, {});
    for (const id of [3, 4]) fake.registered.add(id);
    fake.before = (call) => {
      if (call === "DescribeCluster")
        throw new UnsupportedApiError("DescribeCluster version 2: the brokers support 0 to 1");
    };
    assert.deepEqual((await settling(fake)).report["unregistered"], [3, 4]);
  });

  it("unregisters no broker in ZooKeeper mode, where the quorum APIs are not supported", async () => {
    const fake = fakeBrokers(3, {});
    fake.before = (call) => {
      if (/Quorum|Unregister|DescribeCluster/.test(call)) throw new UnsupportedApiError(`Unsupported API ${call}.`);
    };
    assert.deepEqual((await settling(fake)).report["unregistered"], []);
  });

  it("does not wait for a broker that was already down, and postpones the spreading with a warning", async () => {
    const fake = fakeBrokers(4, { "a-0": [0, 1, 2], "a-1": [1, 2, 0], "a-2": [2, 0, 1] });
    stopBroker(fake, 0);
    const warnings: string[] = [];
    const warn = (warning: string) => Promise.resolve(void warnings.push(warning));
    const { code, lines } = await settling(fake, { replicas: 4, joinedFrom: 3, downBrokers: [0], warn });
    assert.equal(code, 0);
    assert.match(lines.join("\n"), /every replica in sync except on broker 0/);
    assert.match(warnings.join(), /^No partitions were moved to broker 3, because broker 0 is down\. .*rebalance/);
    assert.ok(!fake.calls.some((call) => /AlterPartition|Unregister/.test(call)));
    await assert.rejects(settling(fake, { replicas: 4, deadline: Date.now() }), /3\/4 brokers are up/);
  });

  it("fails at its deadline, and lists the partitions that it was waiting for", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
    Object.assign(fake.partitions.get("a-0") ?? {}, { isr: [0, 1] });
    await assert.rejects(settling(fake, { deadline: Date.now() + 300 }), /1 partition under-replicated: a-0/);
  });
});
