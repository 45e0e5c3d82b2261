/** Creates topics on brokers that cannot be cordoned, in the seconds between their last drain and their removal. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Producer } from "@platformatic/kafka";
import { uncordonBrokers } from "../../components/rollout/job/reassign/cordon.ts";
import { readClusterState } from "../../kafka/admin/clusterState.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SHORT_LIVED_JVM_OPTIONS } from "../support/settings/jvmOptions.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const withBrokers = (replicas: number) => ({ kafka: { replicas } });
const DRAIN_WAIT_MS = 240_000;

describe("a topic that is created just before its brokers are removed", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let cluster: KafkaClusterClient;

  before(async () => {
    platform = await PlatformUnderTest.open("late-topics", {
      ...SELFMONITOR_STAGING,
      controllers: { ...SELFMONITOR_STAGING.controllers, replicas: 1 },
      kafka: {
        replicas: 4,
        replicationFactor: 2,
        metadataVersion: "4.2-IV1",
        heap: "224m",
        jvmOptions: SHORT_LIVED_JVM_OPTIONS,
        resources: { requests: { cpu: "50m", memory: "512Mi" }, limits: { memory: "704Mi" } },
      },
    });
    await platform.up();
    cluster = createKafkaClusterClient({ ...platform.client, security: { protocol: "PLAINTEXT" } });
  });
  after(async () => {
    await platform.close();
    await cluster.close();
  });

  const replicasOf = async (topic: string) => (await readClusterState(cluster, [topic])).partitions[0]?.replicas;
  const recordsOf = async (topic: string) => (await readTopic(platform.client, topic)).map(({ value }) => value);

  /** Creates the topic and writes one record as soon as the Job `kafka-drain` has found the brokers empty. */
  async function createAfterDrain(name: string, brokerIds: number[], prepare?: () => Promise<unknown>) {
    const deadline = Date.now() + DRAIN_WAIT_MS;
    const readLog = () => platform.pods.jobLog("kafka-drain").catch(() => ({ log: "" }));
    while (!(await readLog()).log.includes(`no replicas on brokers ${brokerIds[0]} and higher`)) {
      assert.ok(Date.now() < deadline, "the brokers were not drained");
      await sleep(50);
    }
    await prepare?.();
    const assignments = [{ partitionIndex: 0, brokerIds }];
    const topic = { name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] };
    const { topics } = await cluster.call("controller", "CreateTopics", [topic], 10_000, false);
    assert.equal(topics[0]?.errorCode, 0);
    const bootstrapBrokers = [...platform.client.brokers];
    const producer = new Producer({ clientId: "late", bootstrapBrokers, retries: 50, retryDelay: 50 });
    await producer
      .send({ messages: [{ topic: name, value: Buffer.from("late") }], acks: -1 })
      .finally(() => producer.close());
  }

  it("fails the deployment at once if the sidecar misses it, and the remedy brings its records back", async () => {
    const removeMarks = async () => uncordonBrokers(cluster, (await readClusterState(cluster)).brokers);
    const remedy = /the removal of broker 3 has left 1 partition offline: missed-0\. .* Deploy the previous number/;
    await Promise.all([
      assert.rejects(platform.up(withBrokers(3)), remedy),
      createAfterDrain("missed", [3], removeMarks),
    ]);
    await platform.up(withBrokers(4));
    assert.deepEqual(await recordsOf("missed"), ["late"]);
  });

  it("moves to a remaining broker before its single replica stops", async () => {
    await Promise.all([platform.up(withBrokers(3)), createAfterDrain("single", [3])]);
    assert.notDeepEqual(await replicasOf("single"), [3]);
    assert.deepEqual(await recordsOf("single"), ["late"]);
    await platform.up(withBrokers(4));
  });

  it("moves to the remaining brokers before its last replica stops", async () => {
    await Promise.all([platform.up(withBrokers(2)), createAfterDrain("replicated", [2, 3])]);
    assert.deepEqual((await replicasOf("replicated"))?.toSorted(), [0, 1]);
    for (const topic of ["replicated", "single", "missed"]) assert.deepEqual(await recordsOf(topic), ["late"]);
  });
});
