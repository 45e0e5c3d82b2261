/** The agent's report of topics that the loss of a zone would stop. */
import assert from "node:assert/strict";
import { readReplicaZones } from "../../../../components/verify/job/replicaZones.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { type FakeKafka, type FakeTopic, fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import type { RawKafkaCall } from "../../../support/security/aclProbes.ts";

/** The fake puts the replicas of every partition on the first brokers. */
const topic = (replicationFactor: number, minIsr: number): FakeTopic => ({
  partitions: 3,
  replicationFactor,
  config: { "min.insync.replicas": String(minIsr) },
});
const TOPICS = { orders: topic(3, 2), logs: topic(3, 1), scratch: topic(1, 1), "_kafka-platform-verify": topic(3, 2) };

function withRacks({ cluster }: FakeKafka, racks: readonly string[]): KafkaClusterClient {
  const call: RawKafkaCall = async (target, name, ...args) => {
    const response = (await (cluster.call as RawKafkaCall)(target, name, ...args)) as object;
    return name === "Metadata" ? { ...response, brokers: racks.map((rack, nodeId) => ({ nodeId, rack })) } : response;
  };
  return { ...cluster, call: call as KafkaClusterClient["call"] };
}

describe("verify: the zones of replicas", () => {
  it("judges each topic by its own min.insync.replicas, and by the nodes' zones rather than the racks", async () => {
    assert.deepEqual(
      await readReplicaZones(withRacks(fakeKafka(TOPICS), ["a", "b", "c"]), { 0: "b", 1: "a", 2: "b" }),
      {
        racks: { 0: "a", 1: "b", 2: "c" },
        topics: 3,
        concentrated: { b: { count: 1, examples: ["orders"] } },
        withoutSpare: { count: 1, examples: ["scratch"] },
      },
    );
  });

  it("uses the racks if the nodes' zones are unknown", async () => {
    const concentrated = async (racks: string[]) =>
      Object.keys((await readReplicaZones(withRacks(fakeKafka(TOPICS), racks), {})).concentrated);
    assert.deepEqual(await concentrated(["a", "a", "c"]), ["a"]);
    assert.deepEqual(await concentrated(["a", "b", "c"]), []);
  });

  it("does not treat brokers with unknown zones as being in the same zone", async () => {
    const { concentrated } = await readReplicaZones(fakeKafka({ orders: topic(4, 3) }, 4).cluster, { 0: "a", 1: "b" });
    assert.deepEqual(concentrated, {});
  });

  it("reads no topics if all brokers are in one zone", async () => {
    const kafka = fakeKafka(TOPICS);
    await readReplicaZones(kafka.cluster, { 0: "a", 1: "a", 2: "a" });
    assert.deepEqual(kafka.calls, ["Metadata"]);
  });

  it("needs few requests and a short report for 10,000 topics", async () => {
    const kafka = fakeKafka(Object.fromEntries(Array.from({ length: 10_000 }, (_, n) => [`topic-${n}`, topic(3, 2)])));
    const report = await readReplicaZones(kafka.cluster, { 0: "a", 1: "a", 2: "b" });
    assert.equal(report.concentrated["a"]?.count, 10_000);
    assert.ok(kafka.calls.length <= 22, `${kafka.calls.length} requests`);
    assert.ok(JSON.stringify(report).length < 300);
  });
});
