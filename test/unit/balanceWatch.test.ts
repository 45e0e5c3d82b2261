/** What the disk guard and the exporter make of an in-memory cluster. */
import assert from "node:assert/strict";
import { Leftovers } from "../../components/balance/guard/leftovers.ts";
import { DiskMetrics } from "../../components/balance/metrics.ts";
import type { Cluster } from "../../kafka/client/connection.ts";
import { leftOver } from "../support/agentRole.ts";
import { fakeBrokers } from "../support/fakeBrokers.ts";
import { throttledConfigs } from "../support/flights.ts";

const GIB = 2 ** 30;

describe("replication throttles of a mover that was killed", () => {
  it("are removed by the disk guard, five minutes after the last reassignment has ended", async () => {
    const fake = fakeBrokers(2, { "a-0": [0, 1] });
    fake.configs.set("broker:1", throttledConfigs());
    Object.assign(fake.partitions.get("a-0") ?? {}, { target: { replicas: [1], looks: 10 } });
    const leftovers = new Leftovers();
    let seconds = 0;
    for (; leftOver(fake) > 0 && seconds < 3_600; seconds += 10) await leftovers.remove(fake.cluster, seconds * 1_000);
    assert.equal(Math.floor(seconds / 60), 10 + 4);
  });
});

describe("the metric of uneven brokers", () => {
  it("counts brokers that share a disk by their declared volumes, as a balance does", async () => {
    const fake = fakeBrokers(2, Object.fromEntries([0, 0, 0, 0, 0, 0, 1, 1].map((id, n) => [`a-${n}`, [id]])));
    const call = async (target: never, name: string, ...args: never) => {
      if (name === "DescribeClientQuotas") return { errorCode: 0, entries: [] };
      const answer: object = await fake.cluster.call(target, name as never, ...args);
      if (name !== "DescribeLogDirs") return answer;
      const [directory] = (answer as { results: object[] }).results;
      return { results: [{ ...directory, totalBytes: BigInt(500 * GIB), usableBytes: BigInt(200 * GIB) }] };
    };
    const metrics = new DiskMetrics((line) => assert.fail(line), 10 * GIB);
    await metrics.look({ call } as unknown as Cluster);
    const family = metrics.families().find(({ name }) => name === "kafka_broker_over_average_percent");
    assert.deepEqual(
      family?.samples.map(([, percent]) => percent),
      [50, 0],
    );
  });
});
