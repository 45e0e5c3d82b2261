/** Tests the conditions that the agent waits for before brokers change, against an in-memory cluster. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { throttledConfigs, usePreflightRunner } from "../../../../support/agent/preflight.ts";
import { countLeftoverConfigs, replicaLayout } from "../../../../support/agent/runCommand.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";
import { withUnresponsivePort } from "../../../../support/fakes/unresponsivePort.ts";
import { itOnLinux } from "../../../../support/linuxOnly.ts";

describe("preflight", function () {
  this.timeout(240_000);
  const flight = usePreflightRunner();

  it("R-PRG-15 waits for running reassignments, which an interrupted deployment may have started", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1] });
    Object.assign(fake.partitions.get("a-0") ?? {}, { target: { replicas: [2, 1], looks: 6 } });
    assert.equal((await flight(fake)).code, 0, "with no patience for anything else");
    assert.deepEqual(replicaLayout(fake), { "a-0": [2, 1] });
  });

  it("R-PRG-15 removes a leftover throttle that keeps a replica from catching up", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
    const held = fake.partitions.get("a-0");
    assert.ok(held);
    held.isr = [0, 1];
    fake.configs.set("broker:2", throttledConfigs());
    fake.before = () => {
      if (countLeftoverConfigs(fake) === 0) held.isr = [0, 1, 2];
    };
    assert.equal((await flight(fake, { wait: 2_000 })).code, 0);
  });

  it("does not wait for a move to a broker that is being removed, or for a move without a leader", async () => {
    const fake = fakeBrokers(4, { "a-0": [0], "b-0": [1] });
    Object.assign(fake.partitions.get("a-0") ?? {}, { replicas: [3, 0], target: { replicas: [3], looks: 99 } });
    assert.equal((await flight(fake, { replicas: 3 })).code, 0);
    assert.ok(!replicaLayout(fake)["a-0"]?.includes(3), "sent elsewhere at once");
    const lost = { leader: -1, isr: [], replicas: [2, 1], target: { replicas: [2], looks: 99 } };
    Object.assign(fake.partitions.get("b-0") ?? {}, lost);
    const { code, report } = await flight(fake, { replicas: 4 });
    assert.deepEqual(
      [code, (report["problems"] as string[])[0]],
      [3, "1 partition without a leader: b-0 (replicas [2, 1])"],
    );
  });

  it("R-PRG-15 restarts its timeout whenever a replica rejoins the ISR", async () => {
    const layout = Object.fromEntries(Array.from({ length: 8 }, (_, index) => [`a-${index}`, [0, 1]]));
    const fake = fakeBrokers(3, layout);
    const behind = [...fake.partitions.values()];
    for (const one of behind) one.isr = [0];
    const [start, wait, pace] = [Date.now(), 8_000, 1_100];
    fake.before = () => {
      while (behind.length > 0 && Date.now() - start > (9 - behind.length) * pace) behind.pop()?.isr.push(1);
    };
    assert.equal((await flight(fake, { wait, deadline: start + 60_000 })).code, 0);
    assert.ok(Date.now() - start > wait);
  });

  it("waits for under-replicated partitions to recover", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
    const one = fake.partitions.get("a-0");
    assert.ok(one);
    one.isr = [0];
    let looks = 0;
    fake.before = (call) => {
      if (call === "Metadata" && (looks += 1) === 3) one.isr = [0, 1, 2];
    };
    assert.equal((await flight(fake, { wait: 10_000 })).code, 0);
  });

  itOnLinux(
    "waits for a starting broker, but not if its pod has no address or its Kubernetes node does not respond",
    async () => {
      const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
      fake.up.delete(0);
      Object.assign(fake.partitions.get("a-0") ?? {}, { isr: [1, 2], leader: 1 });
      const well = createServer((socket) => socket.end()).listen(0, "127.0.0.1");
      await once(well, "listening");
      const other = `127.0.0.1:${(well.address() as AddressInfo).port}`;
      const refused = async (address: string, wait: number) => {
        const start = Date.now();
        const brokers = [address, other, other];
        const { code, report } = await flight(fake, {
          wait,
          deadline: start + wait,
          absence: 500,
          replicas: 3,
          brokers,
        });
        assert.equal(code, 3);
        return { problems: report["problems"] as string[], seconds: (Date.now() - start) / 1000 };
      };
      const nameless = await refused("kafka-0.invalid:9092", 120_000);
      assert.match(
        nameless.problems.at(-1) ?? "",
        /^broker 0 at kafka-0\.invalid:9092 has no address: its pod is not scheduled/,
      );
      const silent = await withUnresponsivePort((port) => refused(`127.0.0.1:${port}`, 120_000));
      assert.match(
        silent.problems.at(-1) ?? "",
        /neither accepts nor refuses connections: its Kubernetes node may be down$/,
      );
      const starting = await refused("127.0.0.1:1", 12_000);
      well.close();
      assert.match(starting.problems.at(-1) ?? "", /under-replicated/);
      assert.ok(nameless.seconds < 60 && starting.seconds > 3, `${nameless.seconds} s, ${starting.seconds} s`);
    },
  );
});
