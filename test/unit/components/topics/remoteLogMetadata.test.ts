/** The reconcile Job looks after `__remote_log_metadata`, the only index of the records in tiered storage. */
import assert from "node:assert/strict";
import { AGENT_EXIT_CODES } from "../../../../components/shared/runtime/exit.ts";
import {
  type DesiredClusterState,
  type ReconcileOptions,
  reconcileCluster,
} from "../../../../components/topics/job/reconcile.ts";
import type { TopicSpec } from "../../../../kafka/topicFile.ts";
import { runAgentCommand } from "../../../support/agent/runCommand.ts";
import { type FakeKafka, fakeKafka } from "../../../support/fakes/fakeKafka.ts";

const INDEX = "__remote_log_metadata";
const TIERED: TopicSpec = {
  name: "orders",
  partitions: 1,
  replicationFactor: 3,
  config: { "remote.storage.enable": "true" },
  state: "present",
  recreate: false,
};

const withIndex = (replicationFactor: number, config: Record<string, string> = {}): FakeKafka =>
  fakeKafka({
    [INDEX]: { partitions: 3, replicationFactor, config: { "retention.ms": "-1", ...config } },
    orders: TIERED,
  });

async function run(
  kafka: FakeKafka,
  options: Partial<ReconcileOptions> = {},
  desired: Partial<DesiredClusterState> = {},
) {
  const { code, lines } = await runAgentCommand((out) =>
    reconcileCluster(
      kafka.cluster,
      { topics: [], brokerConfig: {}, metadataVersion: undefined, ...desired },
      {
        brokers: ["broker:9092"],
        check: false,
        unattended: false,
        wait: false,
        deadline: Date.now() + 5_000,
        ...options,
      },
      out,
    ),
  );
  return { code, log: lines.join("\n") };
}

const planning = (internal: number, remoteLogMetadata?: number): Partial<ReconcileOptions> => ({
  check: true,
  replication: { internal, remoteLogMetadata, throttle: null, room: false },
});

describe("__remote_log_metadata", () => {
  it("gets the replication factor of Kafka's other topics", async () => {
    assert.match((await run(withIndex(1), planning(3))).log, /replication factor of __remote_log_metadata {2}1 → 3/);
    assert.match((await run(withIndex(3), planning(2))).log, /replication factor of __remote_log_metadata {2}3 → 2/);
  });

  it("keeps as many replicas as a tiered topic has, or as the brokers' configuration specifies", async () => {
    assert.doesNotMatch((await run(withIndex(3), planning(1), { topics: [TIERED] })).log, /replication factor of/);
    assert.doesNotMatch((await run(withIndex(3), planning(1, 3))).log, /replication factor of/);
  });

  it("is reported if it has fewer replicas than a tiered topic", async () => {
    const warning = /warning: __remote_log_metadata has 1 replica and tiered topics have 3.*replication-factor-changed/;
    assert.match((await run(withIndex(1), {}, { topics: [TIERED] })).log, warning);
    assert.doesNotMatch((await run(withIndex(3), {}, { topics: [TIERED] })).log, /warning/);
  });

  for (const unattended of [false, true]) {
    it(`is exempted from the brokers' size limit by ${unattended ? "the drift check" : "a deployment"}`, async () => {
      const kafka = withIndex(3);
      assert.equal((await run(kafka, { unattended })).code, 0);
      assert.deepEqual(kafka.topics.get(INDEX)?.config, { "retention.ms": "-1", "retention.bytes": "-1" });
      assert.match((await run(kafka, { unattended })).log, /no drift/);
    });
  }

  it("is drift only while a size limit applies to it", async () => {
    assert.equal((await run(withIndex(3), { check: true })).code, 0);
    assert.equal(
      (await run(withIndex(3, { "retention.bytes": "1000" }), { check: true })).code,
      AGENT_EXIT_CODES.drift,
    );
  });

  it("is left alone by a team's run", async () => {
    const kafka = withIndex(3);
    await run(kafka, {}, { brokerConfig: undefined });
    assert.deepEqual(kafka.topics.get(INDEX)?.config, { "retention.ms": "-1" });
  });
});
