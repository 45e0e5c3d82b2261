/** The checks that `deploy verify` adds: disk space, the disk guard and internal topics. */
import assert from "node:assert/strict";
import { setGuardProducerRate } from "../../../../components/balance/job/guard/guard.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { verifyJobExpectations } from "../../../../components/verify/expectations.ts";
import { createHealthChecks } from "../../../../components/verify/job/healthChecks.ts";
import { runVerifyChecks } from "../../../../components/verify/job/verify.ts";
import { LEGACY_GUARD_RATES } from "../../../../kafka/admin/guardQuotas.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { runAgentCommand } from "../../../support/agent/runCommand.ts";
import { type FakeKafka, fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import type { RawKafkaCall } from "../../../support/security/aclProbes.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const [MIB, GIB] = [2 ** 20, 2 ** 30];

interface Disk {
  readonly total: number;
  readonly free: number;
  readonly replicas: number;
}
const ROOMY: Disk = { total: 100 * GIB, free: 60 * GIB, replicas: 40 * GIB };

/** Gives broker 2 the disk, or an offline log directory, and the other brokers plenty of room. */
function withDisk({ cluster }: FakeKafka, disk: Disk | "offline"): KafkaClusterClient {
  const call = (target: { port?: number }, name: string, ...args: unknown[]): Promise<unknown> => {
    if (name !== "DescribeLogDirs") return (cluster.call as RawKafkaCall)(target as never, name, ...args);
    const own = target.port === 9094 ? disk : ROOMY;
    if (own === "offline") return Promise.resolve({ results: [{ errorCode: 56, totalBytes: -1n, topics: [] }] });
    const partitions = [{ partitionIndex: 0, partitionSize: BigInt(own.replicas) }];
    const topics = args[0] === null ? [{ name: "orders", partitions }] : [];
    const sizes = { totalBytes: BigInt(own.total), usableBytes: BigInt(own.free) };
    return Promise.resolve({ results: [{ errorCode: 0, topics, ...sizes }] });
  };
  return { ...cluster, call: call as KafkaClusterClient["call"] };
}

async function failures(kafka: FakeKafka, disk: Disk | "offline" = ROOMY, input: SettingsInput = {}): Promise<string> {
  const { spec, health } = verifyJobExpectations(uncheckedSettings({ preset: "none", ...input }));
  assert.ok(health);
  const context = {
    cluster: withDisk(kafka, disk),
    options: { brokers: ["kafka:9092"], security: { protocol: "PLAINTEXT" as const } },
    spec,
    topics: undefined,
    retry: { deadline: 0, say: () => undefined },
  };
  const { code, lines } = await runAgentCommand((out) =>
    runVerifyChecks(context, undefined, out, createHealthChecks(health)),
  );
  const failed = lines.filter((line) => line.startsWith("FAIL"));
  assert.equal(code, failed.length > 0 ? 1 : 0);
  return failed.join("\n");
}

describe("verify: the health of a running cluster", () => {
  it("passes a cluster with room, before Kafka has created any internal topic", async () => {
    assert.equal(await failures(fakeKafka()), "");
  });

  it("fails on a nearly full volume before the disk guard acts, and without a disk guard", async () => {
    const disk = { total: 100 * GIB, free: 8 * GIB, replicas: 92 * GIB };
    for (const input of [{}, { kafka: { diskGuard: null } }]) {
      assert.match(
        await failures(fakeKafka(), disk, input),
        /disks have room: broker 2 has 8 GiB free, expected at least 10 GiB/,
      );
    }
  });

  it("uses the disk guard's threshold if that is higher", async () => {
    const disk = { total: 100 * GIB, free: 25 * GIB, replicas: 75 * GIB };
    assert.equal(await failures(fakeKafka(), disk), "");
    assert.match(await failures(fakeKafka(), disk, { kafka: { diskGuard: { free: 30 } } }), /at least 30 GiB/);
  });

  it("passes a large disk that other files have filled, until almost nothing is free", async () => {
    const laptop = { total: 1000 * GIB, free: 5 * GIB, replicas: 200 * MIB };
    assert.equal(await failures(fakeKafka(), laptop), "");
    assert.match(await failures(fakeKafka(), { ...laptop, free: 99 * MIB }), /broker 2 has 99 MiB free/);
  });

  it("fails on an offline log directory", async () => {
    assert.match(await failures(fakeKafka(), "offline"), /broker 2 reports no usable log directory/);
  });

  it("fails while the disk guard throttles producers", async () => {
    const kafka = fakeKafka();
    await setGuardProducerRate(kafka.cluster, [], LEGACY_GUARD_RATES[0]);
    assert.match(await failures(kafka), /^FAIL +producers are not throttled: the disk guard limits producers to /);
  });

  it("fails on an internal topic with too few replicas, unless the stack asks for that few", async () => {
    const topic = (replicationFactor: number) => ({ partitions: 2, replicationFactor, config: {} });
    const kafka = fakeKafka({ __consumer_offsets: topic(3), __remote_log_metadata: topic(1) });
    assert.match(await failures(kafka), /replicated: __remote_log_metadata: found replication factor 1, expected 3\./);
    const config = { "rlmm.config.remote.log.metadata.topic.replication.factor": "1" };
    assert.equal(await failures(kafka, ROOMY, { kafka: { config } }), "");
  });
});
