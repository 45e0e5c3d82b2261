/** Tests the agent's checks before brokers change, against an in-memory cluster. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { UnsupportedApiError } from "@platformatic/kafka";
import type { PreflightOptions } from "../../../../../components/rollout/job/preflight/options.ts";
import { TransientError } from "../../../../../kafka/client/retry.ts";
import { usePreflightRunner } from "../../../../support/agent/preflight.ts";
import { type FakeBrokers, fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";

describe("preflight", function () {
  this.timeout(240_000);
  const flight = usePreflightRunner();

  it("passes at once without contacting a broker if there is no cluster yet", async () => {
    const fake = fakeBrokers(3, {});
    const start = Date.now();
    const { code, report } = await flight(fake, {
      discovery: "kafka-headless.invalid",
      brokers: ["kafka.invalid:1"],
    });
    assert.deepEqual([code, report["outcome"], fake.calls], [0, "no cluster", []]);
    assert.ok(Date.now() - start < 10_000, `${Date.now() - start} ms`);
  });

  it("refuses a scale-down while no pod has an address, unless health checks are overridden", async () => {
    const fake = fakeBrokers(3, {});
    const waiting = { discovery: "kafka-headless.invalid", former: 5 };
    const { code, lines } = await flight(fake, waiting);
    assert.equal(code, 3);
    assert.match(lines.join("\n"), /^refused: kafka-headless\.invalid has no address, .* brokers 3 to 4 still hold/m);
    assert.equal((await flight(fake, { ...waiting, checks: false })).report["outcome"], "no cluster");
  });

  it("passes if no broker is running, unless the deployment removes a broker or rolls back a migration", async () => {
    const closed = createServer().listen(0, "127.0.0.1");
    await once(closed, "listening");
    const brokers = [`127.0.0.1:${(closed.address() as { port: number }).port}`];
    await once(closed.close(), "close");
    const fake = fakeBrokers(3, {});
    const none = await flight(fake, { discovery: "localhost", brokers, leaving: "kafka-3.invalid" });
    assert.deepEqual([none.code, none.report["outcome"]], [0, "not running"]);
    const back = await flight(fake, { discovery: "localhost", brokers, phase: "rollback" });
    assert.equal(back.code, 3);
    assert.match(back.lines.join("\n"), /cannot check whether the brokers are on ZooKeeper/);
    const goes = await flight(fake, { discovery: "localhost", brokers, leaving: "localhost" });
    assert.equal(goes.code, 3);
    assert.match(goes.lines.join("\n"), /refused: localhost would be removed, but no broker responds/);
  });

  it("R-CRD-12 refuses without contacting brokers while no ZooKeeper member serves, unless overridden", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
    const refused = await flight(fake, { members: ["127.0.0.1:1"] });
    assert.deepEqual([refused.code, refused.report["outcome"]], [3, "refused"]);
    assert.match(refused.lines.join("\n"), /no member of the ZooKeeper ensemble is serving; fix this first/);
    assert.equal((await flight(fake, { members: ["127.0.0.1:1"], checks: false })).code, 0);
    assert.deepEqual(fake.calls, []);
  });

  it("passes a cluster that can be restarted safely", async () => {
    const { code, report } = await flight(fakeBrokers(3, { "a-0": [0, 1, 2] }));
    assert.deepEqual([code, report], [0, { outcome: "ready", problems: [], moved: 0 }]);
  });

  it("R-CRD-31 refuses a migration phase that the brokers are not ready for, even with an override", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
    for (const checks of [true, false]) {
      const { code, lines } = await flight(fake, { phase: "rollback", checks });
      assert.equal(code, 3);
      assert.match(lines.join("\n"), /^refused: coordination\.phase=rollback cannot begin/m);
    }
  });

  it("R-OPS-17 refuses a Kafka release that cannot read the cluster's metadata, even with an override", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
    fake.metadataLevel = 30;
    for (const checks of [true, false]) {
      const { code, lines } = await flight(fake, { reads: "3.9-IV0", checks });
      assert.equal(code, 3);
      assert.match(
        lines.join("\n"),
        /^refused: the cluster has finalised metadata version 4\.3-IV0.*at most 3\.9-IV0/m,
      );
    }
    assert.equal((await flight(fake, { reads: "4.3-IV0" })).code, 0);
    fake.metadataLevel = 99;
    assert.match((await flight(fake, { reads: "4.3-IV0" })).lines.join("\n"), /finalised metadata version 99/);
    fake.metadataLevel = undefined;
    assert.equal((await flight(fake, { reads: "3.9-IV0" })).code, 0, "nothing is finalised");
  });

  it("R-OPS-17 refuses a Kafka release whose minimum segment.bytes is above a topic's value", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2], "canary-0": [0] });
    fake.configs.set("topic:canary", new Map([["segment.bytes", "16384"]]));
    const to = async (reads: string, level: number) => {
      fake.metadataLevel = level;
      return (await flight(fake, { reads })).lines.join("\n");
    };
    assert.match(await to("4.3-IV0", 25), /^refused: 1 topic with segment\.bytes below 1048576: canary; /m);
    assert.match(await to("4.0-IV3", 25), /^ready/m);
    fake.configs.set("topic:canary", new Map([["segment.bytes", "1048576"]]));
    assert.match(await to("4.3-IV0", 25), /^ready/m);
  });

  const ILL: readonly (readonly [string, (fake: FakeBrokers) => void, RegExp])[] = [
    ["the quorum has no leader", (fake) => (fake.quorumLeader = -1), /^the quorum has no leader$/],
    [
      "a partition has no leader",
      (fake) => Object.assign(fake.partitions.get("a-0") ?? {}, { leader: -1 }),
      /^1 partition without a leader: a-0 \(replicas \[0, 1, 2\]\)$/,
    ],
    [
      "a partition is below min.insync.replicas",
      (fake) => {
        fake.minIsr = 2;
        Object.assign(fake.partitions.get("a-0") ?? {}, { isr: [0] });
      },
      /^1 partition below min.insync.replicas: a-0 \(in sync \[0\], required 2\)$/,
    ],
    [
      "a replica is behind",
      (fake) => Object.assign(fake.partitions.get("a-0") ?? {}, { isr: [0, 1] }),
      /^1 partition under-replicated: a-0 \(brokers \[2\] behind\)$/,
    ],
  ];

  for (const [what, harm, says] of ILL) {
    it(`refuses and reports the problem while ${what}, unless overridden`, async () => {
      const fake = fakeBrokers(3, { "a-0": [0, 1, 2], "b-0": [1] });
      harm(fake);
      const { code, report, lines } = await flight(fake);
      assert.equal(code, 3);
      assert.ok(
        (report["problems"] as string[]).some((problem) => says.test(problem)),
        lines.join("\n"),
      );
      assert.match(lines.at(-1) ?? "", /allowUnsafe: \[\{ rule: preflight/);
      assert.ok(!fake.calls.includes("AlterPartitionReassignments"));
      assert.equal((await flight(fake, { checks: false })).code, 0);
    });
  }

  it("tolerates a broker that is down only if the rolling restart starts with that broker", async () => {
    const without = async (broker: number) => {
      const fake = fakeBrokers(3, { "a-0": [0, 1, 2], "a-1": [1, 2, 0] });
      fake.up.delete(broker);
      fake.minIsr = 2;
      for (const one of fake.partitions.values()) one.isr = one.isr.filter((id) => id !== broker);
      return flight(fake, { replicas: 3 });
    };
    assert.equal((await without(2)).code, 0);
    const { code, lines } = await without(1);
    assert.equal(code, 3);
    assert.match(lines.join("\n"), /2 partitions under-replicated: a-0 \(brokers \[1\] behind\)/);
  });

  it("does not mistake a broker that is down for the first to restart during a scale-up or scale-down", async () => {
    const lost = fakeBrokers(3, { "a-0": [1], "b-0": [0] });
    lost.up.delete(1);
    Object.assign(lost.partitions.get("a-0") ?? {}, { leader: -1 });
    assert.match((await flight(lost, { replicas: 4 })).lines.join("\n"), /1 partition without a leader/);
    const shrinking = fakeBrokers(4, { "a-0": [0, 1, 2] });
    shrinking.up.delete(2);
    Object.assign(shrinking.partitions.get("a-0") ?? {}, { isr: [0, 1] });
    assert.match((await flight(shrinking, { replicas: 3 })).lines.join("\n"), /under-replicated: a-0/);
  });

  it("refuses if the quorum cannot spare a controller, unless the lagging controller restarts first", async () => {
    const without = async (voters: readonly number[], ...late: number[]) => {
      const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
      fake.voters = [...voters];
      for (const voter of late) fake.lateVoters.add(voter);
      return flight(fake);
    };
    const three = [100, 101, 102];
    assert.match((await without(three, 100)).lines.join("\n"), /controllers \[100\] of \[100, 101, 102\] are lagging/);
    assert.equal((await without(three, 102)).code, 0);
    assert.equal((await without([...three, 103, 104], 101)).code, 0);
    assert.equal((await without([...three, 103, 104], 101, 104)).code, 3);
    assert.equal((await without([100])).code, 0);
  });

  it("refuses while partitions are moving to a broker that is down, unless that broker restarts first", async () => {
    const without = (down: number) => {
      const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
      fake.up.delete(down);
      const isr = [0, 1, 2].filter((id) => id !== down);
      Object.assign(fake.partitions.get("a-0") ?? {}, { isr, target: { replicas: [1, 2], looks: 99 } });
      return flight(fake, { replicas: 3 });
    };
    const { code, report } = await without(1);
    assert.deepEqual([code, report["problems"]], [3, ["1 partition being reassigned: a-0 (to [1, 2])"]]);
    assert.equal((await without(2)).code, 0);
  });

  it("refuses without an active controller, except with an override or for a rollback that removes no broker", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
    for (const id of [0, 1, 2]) fake.onZooKeeper.set(id, { migrating: true });
    fake.before = (call) => {
      if (call === "ListPartitionReassignments") throw new TransientError("this is not the controller");
    };
    const cases: readonly (readonly [Partial<PreflightOptions>, number, RegExp])[] = [
      [{}, 3, /the brokers have no active controller: this is not the controller; fix this first/],
      [{ checks: false }, 0, /continuing despite this problem: the brokers have no active controller/],
      [{ phase: "rollback" }, 0, /continuing despite this problem: the brokers have no active controller/],
      [{ phase: "rollback", leaving: "localhost" }, 3, /localhost cannot be removed until that is fixed/],
    ];
    for (const [change, expected, says] of cases) {
      const { code, lines } = await flight(fake, change);
      assert.equal(code, expected, lines.join("\n"));
      assert.match(lines.join("\n"), says);
    }
  });

  it("passes in ZooKeeper mode, where brokers do not support the quorum APIs", async () => {
    const fake = fakeBrokers(3, {});
    fake.before = (call) => {
      if (/Quorum|DescribeCluster/.test(call)) throw new UnsupportedApiError(`Unsupported API ${call}.`);
    };
    assert.equal((await flight(fake)).code, 0);
  });
});
