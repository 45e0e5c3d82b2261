/**
 * Grows a stack from one broker to three, as docs/runbooks/scaling.md describes. Instead of pods, the test runs processes on
 * loopback with the files of the stack's ConfigMaps and the command lines of its Jobs.
 */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { readClusterState } from "../../kafka/admin/clusterState.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { defaultKafkaVersion } from "../../kafka/versions.ts";
import { runAgentJob } from "../support/agent/runJob.ts";
import { brokerSettings, topicFacts, untilBrokersKnown, untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { runTransactions } from "../support/clients/transactions.ts";
import { LoopbackCluster, type RenderedFiles, renderedFiles } from "../support/processes/loopback.ts";

const MIN_ISR = "min.insync.replicas";
const TOPICS = ["__consumer_offsets", "__transaction_state", "user.events"];
const ONE_BROKER: SettingsInput = {
  kafka: { replicas: 1 },
  topics: { items: { "user.events": { partitions: 3 } } },
};
const THREE_BROKERS: SettingsInput = {
  ...ONE_BROKER,
  kafka: { replicas: 3 },
  controllers: { replicas: 1 },
  allowUnsafe: [{ rule: "replication-factor-changed", reason: "one broker becomes three", until: "2027-01-31" }],
};

describe("the rendered files of a stack that grows from one broker to three", function () {
  this.timeout(600_000);
  let pods: LoopbackCluster;
  const client = (brokers: number) => ({ brokers: pods.brokers(brokers) });
  const restart = async (set: "kafka" | "kafka-controller", files: RenderedFiles) => {
    await pods.stop(set, 0);
    await pods.start(set, 0, files);
  };
  /** Returns each topic's name, its lowest number of in-sync replicas, and its `min.insync.replicas`. */
  const readReplication = async () => {
    const cluster = createKafkaClusterClient({ ...client(1), security: { protocol: "PLAINTEXT" } });
    try {
      const { partitions } = await readClusterState(cluster);
      const facts = await topicFacts(client(1), TOPICS);
      return TOPICS.map((name) => {
        const inSyncReplicas = partitions.filter(({ topic }) => topic === name).map(({ isr }) => isr.length);
        return [name, Math.min(...inSyncReplicas), facts[name]?.config[MIN_ISR]];
      });
    } finally {
      await cluster.close();
    }
  };

  before(async () => {
    pods = await LoopbackCluster.of(defaultKafkaVersion("kraft"), "kafka");
    const files = await renderedFiles(ONE_BROKER);
    await Promise.all([pods.start("kafka-controller", 0, files), pods.start("kafka", 0, files)]);
    await untilBrokersKnown(client(1), 1);
    await runAgentJob(ONE_BROKER, "topics-reconcile");
    await runTransactions(client(1), "user.events");
  });
  after(() => pods.close());

  it("R-OPS-02 R-TOP-16 add the brokers and replicas in one deployment, and lose no records", async () => {
    const load = await startLoad({ ...client(1), topic: "user.events", ratePerSecond: 100 });
    await load.more(100);
    assert.deepEqual(
      (await readReplication()).map(([, inSyncReplicas]) => inSyncReplicas),
      [1, 1, 1],
    );
    const files = await renderedFiles(THREE_BROKERS);
    await restart("kafka-controller", files);
    await Promise.all([1, 2].map((ordinal) => pods.start("kafka", ordinal, files)));
    await restart("kafka", files);
    await untilBrokersKnown(client(3), 3);
    assert.equal(
      (await brokerSettings(client(1), 0, [MIN_ISR]))[MIN_ISR],
      "1",
      "the value in server.properties must not apply before the replicas exist",
    );
    await runAgentJob(THREE_BROKERS, "settle-run");
    await load.more(100);
    const log = await runAgentJob(THREE_BROKERS, "topics-reconcile");
    assert.match(log, /^~ replication factor of user\.events {2}1 → 3$/m);
    await untilInSync(client(3), ["user.events"]);
    assert.deepEqual(await readReplication(), [
      ["__consumer_offsets", 3, undefined],
      ["__transaction_state", 3, "2"],
      ["user.events", 3, "2"],
    ]);
    assert.equal((await brokerSettings(client(1), 0, [MIN_ISR]))[MIN_ISR], "2");
    await load.more(100);
    const { lost, duplicates, outOfOrder, missed } = await load.stop();
    // A producer may give up while the only broker restarts, so ignore send errors. No acknowledged record may be lost.
    assert.deepEqual({ lost, duplicates, outOfOrder, missed }, { lost: [], duplicates: [], outOfOrder: [], missed: 0 });
  });
});
