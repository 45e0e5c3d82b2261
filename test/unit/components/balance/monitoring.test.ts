/** Tests the disk guard and the exporter against an in-memory cluster. */
import assert from "node:assert/strict";
import { StaleThrottleCleaner } from "../../../../components/balance/job/guard/staleThrottles.ts";
import { DiskMetrics } from "../../../../components/balance/job/metrics.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { throttledConfigs } from "../../../support/agent/preflight.ts";
import { countLeftoverConfigs } from "../../../support/agent/runCommand.ts";
import { fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";

const GIB = 2 ** 30;

describe("replication throttles that the disk guard finds", () => {
  /**
   * Sets up two brokers and the guard's cleanup. By default, `rebalance.throttle` is the rate in `throttledConfigs`.
   */
  function watched(throttle: number | null = 1) {
    const fake = fakeBrokers(2, { "a-0": [0, 1] });
    const leftovers = new StaleThrottleCleaner(throttle);
    let seconds = 0;
    const pass = async (minutes: number) => {
      for (const end = seconds + 60 * minutes; seconds < end; seconds += 10)
        await leftovers.remove(fake.cluster, seconds * 1_000);
      return countLeftoverConfigs(fake);
    };
    return { fake, pass };
  }

  it("are removed five minutes after the last reassignment of a killed mover has ended", async () => {
    const { fake, pass } = watched();
    fake.configs.set("broker:1", throttledConfigs());
    Object.assign(fake.partitions.get("a-0") ?? {}, { target: { replicas: [1], looks: 10 } });
    assert.deepEqual([await pass(10 + 4), await pass(1)], [1, 0]);
  });

  it("are kept if a mover has just set them and has not started its reassignments yet", async () => {
    const { fake, pass } = watched();
    await pass(4);
    fake.configs.set("broker:1", throttledConfigs());
    assert.equal(await pass(4), 1);
  });

  it("are kept if they have a different rate, or if only one of the two rates is set", async () => {
    const { fake, pass } = watched();
    fake.configs.set("broker:0", throttledConfigs().set("leader.replication.throttled.rate", "2"));
    fake.configs.set("broker:1", new Map([["follower.replication.throttled.rate", "1"]]));
    const before = structuredClone(fake.configs);
    await pass(20);
    assert.deepEqual(fake.configs, before);
  });

  it("are kept if the stack does not throttle its reassignments", async () => {
    const { fake, pass } = watched(null);
    fake.configs.set("broker:1", throttledConfigs());
    assert.equal(await pass(20), 1);
  });
});

describe("the metric of uneven brokers", () => {
  it("uses the declared volume size for brokers that share a disk, as a balance does", async () => {
    const fake = fakeBrokers(2, Object.fromEntries([0, 0, 0, 0, 0, 0, 1, 1].map((id, n) => [`a-${n}`, [id]])));
    const call = async (target: never, name: string, ...args: never) => {
      if (name === "DescribeClientQuotas") return { errorCode: 0, entries: [] };
      const answer: object = await fake.cluster.call(target, name as never, ...args);
      if (name !== "DescribeLogDirs") return answer;
      const [directory] = (answer as { results: object[] }).results;
      return { results: [{ ...directory, totalBytes: BigInt(500 * GIB), usableBytes: BigInt(200 * GIB) }] };
    };
    const metrics = new DiskMetrics((line) => assert.fail(line), 10 * GIB);
    await metrics.look({ call } as unknown as KafkaClusterClient);
    const family = metrics.families().find(({ name }) => name === "kafka_broker_over_average_percent");
    assert.deepEqual(
      family?.samples.map(([, percent]) => percent),
      [50, 0],
    );
  });
});
