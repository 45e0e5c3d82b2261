/** Tests how the agent drains brokers that are about to be removed, against an in-memory cluster. */
import assert from "node:assert/strict";
import { MIB } from "../../../../../kafka/values/units.ts";
import { throttledConfigs, usePreflightRunner } from "../../../../support/agent/preflight.ts";
import { topicLayout } from "../../../../support/agent/replicaCommands.ts";
import { countLeftoverConfigs, replicaLayout } from "../../../../support/agent/runCommand.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";
import { GIB } from "../../../../support/generators/unevenClusters.ts";

const configsOf = ({ configs }: ReturnType<typeof fakeBrokers>) =>
  [...configs].flatMap(([resource, set]) => [...set.keys()].map((key) => `${resource} ${key}`)).sort();

describe("preflight", function () {
  this.timeout(240_000);
  const flight = usePreflightRunner();

  it("R-OPS-02 refuses a drain if too few remaining brokers are up, even with health checks overridden", async () => {
    const fake = fakeBrokers(4, { "a-0": [0, 2, 3] });
    fake.up.delete(1);
    const { code, lines } = await flight(fake, { replicas: 3, checks: false });
    assert.equal(code, 3);
    assert.match(lines.join("\n"), /more replicas than the 2 remaining usable brokers: a-0/);
  });

  it("refuses a scale-down that would make the disk guard throttle producers", async () => {
    const layout = topicLayout("t", 88, (at) => [0, 1, 2].map((step) => (at + step) % 4));
    const fake = Object.assign(fakeBrokers(4, layout), { volume: 100 * GIB, pace: 0 });
    const { code, lines } = await flight(fake, { replicas: 3, keepFree: 0.225 });
    assert.equal(code, 3);
    assert.match(lines.join("\n"), /22\.5 % must stay free because of kafka\.diskGuard\.free/);
  });

  it("logs the rate that it replaces, and releases finished partitions while it waits for the others", async () => {
    const list = "follower.replication.throttled.replicas";
    const fake = fakeBrokers(2, { "t-0": [0, 1], "t-1": [0, 1] });
    Object.assign(fake.partitions.get("t-0") ?? {}, { isr: [0], target: { replicas: [0, 1], looks: 6 } });
    fake.configs.set("broker:0", throttledConfigs()).set("topic:t", new Map([[list, "0:1,1:1"]]));
    let last: string | undefined;
    fake.before = () => {
      if (fake.partitions.get("t-0")?.target) last = fake.configs.get("topic:t")?.get(list);
    };
    const { lines } = await flight(fake, { throttle: MIB, wait: 5_000 });
    assert.match(lines.join("\n"), /replacing leader\S+=1 on broker 0/);
    assert.equal(last, "0:1");
  });

  it("R-OPS-02 drains the brokers to be removed with a throttle, and then removes the throttle", async () => {
    const fake = fakeBrokers(5, { "a-0": [3, 0, 1], "a-1": [4, 3, 2], "b-0": [0, 1, 2] });
    let throttled = 0;
    fake.before = (call) => {
      if (call === "AlterPartitionReassignments") throttled = countLeftoverConfigs(fake);
    };
    const { code, report } = await flight(fake, { replicas: 3, throttle: 1_000_000 });
    assert.deepEqual([code, report["outcome"], report["moved"]], [0, "ready", 2]);
    for (const replicas of Object.values(replicaLayout(fake))) assert.deepEqual([...replicas].sort(), [0, 1, 2]);
    assert.equal(throttled, 5 + 1, "five brokers and one topic");
    assert.deepEqual(configsOf(fake), ["broker:3 kafka.platform.leaving", "broker:4 kafka.platform.leaving"]);
  });

  it("R-OPS-02 moves nothing and leaves no configs behind if the remaining brokers lack disk space", async () => {
    const layout = Object.fromEntries(Array.from({ length: 8 }, (_, n) => [`a-${n}`, [n % 4]]));
    const fake = fakeBrokers(4, layout);
    fake.volume = 3 * 2 ** 30;
    const { code, lines } = await flight(fake, { replicas: 2 });
    assert.equal(code, 3);
    assert.match(
      lines.join("\n"),
      /not enough disk space on the remaining brokers: broker 0 would hold 4 GiB of 3 GiB/,
    );
    assert.deepEqual([replicaLayout(fake), countLeftoverConfigs(fake)], [layout, 0]);
    fake.volume = 5 * 2 ** 30;
    assert.equal((await flight(fake, { replicas: 2 })).code, 0);
  });

  it("R-OPS-02 resumes an interrupted drain, moves nothing twice, and removes the leftover throttle", async () => {
    const fake = fakeBrokers(4, { "a-0": [3], "a-1": [3] });
    const begun = fake.partitions.get("a-0");
    assert.ok(begun);
    begun.target = { replicas: [1], looks: 1 };
    begun.replicas = [1, 3];
    fake.configs.set("broker:3", throttledConfigs());
    const { code, report } = await flight(fake, { replicas: 3, throttle: 1_000_000 });
    assert.deepEqual([code, report["moved"]], [0, 1]);
    assert.deepEqual(replicaLayout(fake), { "a-0": [1], "a-1": [0] });
    assert.deepEqual(configsOf(fake), ["broker:3 kafka.platform.leaving"]);
  });

  it("R-OPS-02 does not plan a move again that has just finished, even if a broker's metadata is stale", async () => {
    const fake = fakeBrokers(5, { "a-0": [3, 0, 1] });
    fake.late = 3;
    const begun = fake.partitions.get("a-0");
    assert.ok(begun);
    // An interrupted run started this move. The new run sees the move finish, but still sees four replicas for a while.
    begun.target = { replicas: [2, 0, 1], looks: 3 };
    begun.replicas = [2, 0, 1, 3];
    const { code, report, lines } = await flight(fake, { replicas: 3, lag: 3_000, checks: false });
    assert.deepEqual([code, report["moved"]], [0, 0], lines.join("\n"));
    assert.deepEqual(replicaLayout(fake), { "a-0": [2, 0, 1] });
  });

  it("R-OPS-02 waits until a broker with stale metadata reflects the moves of this run", async () => {
    const fake = fakeBrokers(5, { "a-0": [3, 4, 0] });
    fake.late = 3;
    const { code, report, lines } = await flight(fake, { replicas: 3 });
    assert.deepEqual([code, report["moved"]], [0, 1], lines.join("\n"));
  });

  it("R-OPS-02 moves replicas away from a broker to be removed even if that broker is down", async () => {
    const fake = fakeBrokers(4, { "a-0": [0, 3] });
    fake.up.delete(3);
    Object.assign(fake.partitions.get("a-0") ?? {}, { isr: [0] });
    const { code } = await flight(fake, { replicas: 3 });
    assert.equal(code, 0);
    assert.equal(replicaLayout(fake)["a-0"]?.includes(3), false);
  });

  it("R-OPS-02 moves nothing if a partition has more replicas than brokers would remain", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2], "b-0": [2] });
    const { code, lines } = await flight(fake, { replicas: 2 });
    assert.equal(code, 3);
    assert.match(lines.join("\n"), /1 partition with more replicas than the 2 remaining usable brokers: a-0 × 3/);
    assert.ok(!fake.calls.includes("AlterPartitionReassignments"));
  });
});
