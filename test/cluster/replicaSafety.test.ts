/**
 * Checks the assumptions that replica moves make about Kafka's throttle lists, cordons and remote log index, on three
 * real brokers with tiered storage.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { IncrementalAlterConfigOperationTypes, Producer } from "@platformatic/kafka";
import type { PostRolloutInput } from "../../components/rollout/job/inputs.ts";
import { cordonBrokers, findCordonedBrokers } from "../../components/rollout/job/reassign/cordon.ts";
import { reassignAndWait } from "../../components/rollout/job/reassign/reassign.ts";
import { renderBrokerConfigFile } from "../../components/topics/brokerConfigFile.ts";
import { type ReconcileInput, reconcileCommand } from "../../components/topics/job/index.ts";
import { type LiveBroker, readClusterState } from "../../kafka/admin/clusterState.ts";
import { alterBrokerConfigs, readBrokerConfigs } from "../../kafka/admin/configs.ts";
import { throttleRunningMoves } from "../../kafka/admin/throttle.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import { renderTopicFile } from "../../kafka/topicFile.ts";
import { MIB } from "../../kafka/values/units.ts";
import { agentArgv, settleArgs } from "../support/agent/commandInputs.ts";
import { testRetryOptions } from "../support/agent/replicaCommands.ts";
import { topicFacts, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { type AgentCluster, startAgentCluster } from "../support/processes/agentCluster.ts";
import { pluginFile } from "../support/processes/pluginServer.ts";

const INDEX = "__remote_log_metadata";
const CORDON = "cordoned.log.dirs";
const PLUGIN = "io.aiven.kafka.tieredstorage";

describe("replicas on three real brokers with tiered storage", function () {
  this.timeout(180_000);
  let folder: string;
  let kafka: AgentCluster;
  let cluster: KafkaClusterClient;
  let brokers: readonly LiveBroker[];

  const configOf = async (topic: string) => (await topicFacts(kafka.client, [topic]))[topic]?.config ?? {};
  const partitionsOf = async (topic: string) => (await readClusterState(cluster, [topic])).partitions;
  const write = async (topic: string, partition: number, mebibytes: number) => {
    const producer = new Producer({ clientId: "fill", bootstrapBrokers: [...kafka.client.brokers] as string[] });
    try {
      for (let sent = 0; sent < 2 * mebibytes; sent += 1)
        await producer.send({ messages: [{ topic, partition, value: randomBytes(MIB / 2) }] });
    } finally {
      await producer.close();
    }
  };

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "replica-safety-"));
    for (const name of ["plugin", "store", "topics"]) mkdirSync(join(folder, name));
    execFileSync("tar", ["-C", join(folder, "plugin"), "--strip-components=1", "-xzf", await pluginFile("tiered")]);
    kafka = await startAgentCluster(3, {
      "broker.heartbeat.interval.ms": "500",
      "remote.log.storage.system.enable": "true",
      "remote.log.storage.manager.class.name": `${PLUGIN}.RemoteStorageManager`,
      "remote.log.storage.manager.class.path": join(folder, "plugin", "*"),
      "remote.log.metadata.manager.listener.name": "CLIENT",
      "remote.log.manager.task.interval.ms": "1000",
      "rsm.config.storage.backend.class": `${PLUGIN}.storage.filesystem.FileSystemStorage`,
      "rsm.config.storage.root": join(folder, "store"),
      "rsm.config.chunk.size": String(MIB),
      // This is how the platform configures a cluster that starts with one broker.
      "rlmm.config.remote.log.metadata.topic.replication.factor": "1",
      "rlmm.config.remote.log.metadata.topic.num.partitions": "3",
    });
    cluster = createKafkaClusterClient({ ...kafka.client, security: { protocol: "PLAINTEXT" } });
    await pollUntil("three brokers and the index of tiered storage", 90, async () => {
      const state = await readClusterState(cluster).catch(() => undefined);
      brokers = state?.brokers.toSorted((a, b) => a.id - b.id) ?? [];
      return brokers.length === 3 && state?.partitions.some(({ topic }) => topic === INDEX) === true;
    });
  });
  after(async () => {
    await cluster.close();
    await kafka.close();
    rmSync(folder, { recursive: true });
  });

  it("stops throttling a partition as soon as it has moved, while another partition is still being copied", async () => {
    await kafka.create("moved", [[0], [0]]);
    await write("moved", 1, 12);
    const moves = [0, 1].map((partition) => ({
      topic: "moved",
      partition,
      from: [0],
      replicas: [1 + partition],
      bytes: 0,
    }));
    // Partition 0 is empty. The other one takes minutes at this rate.
    const moved = reassignAndWait(cluster, moves, { retry: testRetryOptions(90_000), throttle: 64 * 1024 });
    moved.catch(() => undefined);
    await pollUntil("only partition 1 is throttled", 60, async () => {
      const config = await configOf("moved");
      const lists = ["leader", "follower"].map((side) => config[`${side}.replication.throttled.replicas`]);
      return lists.join(" ") === "1:0 1:2";
    });
    await throttleRunningMoves(cluster, await readClusterState(cluster), 100 * MIB);
    await moved;
    await pollUntil("no list is left", 10, async () => Object.keys(await configOf("moved")).length === 0);
  });

  describe("cordons", () => {
    const settle = async (change: Partial<PostRolloutInput> = {}) => {
      const { code, lines } = await kafka.agent(...settleArgs(3, { spread: false, ...change }));
      assert.equal(code, 0, lines.join("\n"));
      return lines.join("\n");
    };
    const cordonByHand = async () => {
      const [broker] = brokers.slice(2);
      assert.ok(broker);
      const configOperation = IncrementalAlterConfigOperationTypes.SET;
      await alterBrokerConfigs(cluster, broker, [{ name: CORDON, configOperation, value: "*" }]);
      await pollUntil("the cordon is set", 10, async () =>
        (await readBrokerConfigs(cluster, broker, [CORDON])).set.has(CORDON),
      );
    };

    it("keep new topics off a broker by the path of its directory, and are removed by the next deployment", async () => {
      assert.equal(await cordonBrokers(cluster, brokers.slice(2)), 1);
      let attempt = 0;
      await pollUntil("a new topic avoids broker 2", 20, async () => {
        attempt += 1;
        const topic = `later-${attempt}`;
        const [created] = await withAdmin(kafka.client, (admin) =>
          admin.createTopics({ topics: [topic], partitions: 3, replicas: 1 }),
        );
        const partitions = created ? await partitionsOf(topic) : [];
        return partitions.length === 3 && partitions.every(({ replicas }) => !replicas.includes(2));
      });
      assert.match(await settle(), /broker 2 accepts replicas again: removed cordoned\.log\.dirs=\//);
      assert.deepEqual(await findCordonedBrokers(cluster, brokers), []);
    });

    it("stay if an administrator has set them, except once on a broker that joins", async () => {
      await cordonByHand();
      assert.match(await settle(), /broker 2 is cordoned/);
      assert.match(await settle({ joinedFrom: 2 }), /removed cordoned\.log\.dirs=\*/);
      await cordonByHand();
      assert.match(await settle({ joinedFrom: 2 }), /broker 2 is cordoned/);
    });

    after(async () => {
      for (const broker of brokers.slice(2))
        await alterBrokerConfigs(cluster, broker, [
          { name: CORDON, configOperation: IncrementalAlterConfigOperationTypes.DELETE },
        ]);
      await pollUntil(
        "no broker is cordoned",
        10,
        async () => (await findCordonedBrokers(cluster, brokers)).length === 0,
      );
    });
  });

  describe(INDEX, () => {
    const reconcile = async (replicationFactor: number, order: Partial<ReconcileInput> = {}) => {
      const config = { "remote.storage.enable": "true", "segment.bytes": String(MIB) };
      const spec = {
        name: "history",
        partitions: 1,
        replicationFactor,
        config,
        state: "present",
        recreate: false,
      } as const;
      const [topics, brokerConfig] = [join(folder, "topics"), join(folder, "brokers.json")];
      writeFileSync(join(topics, spec.name), renderTopicFile(spec));
      const minInSync = String(Math.max(1, replicationFactor - 1));
      writeFileSync(
        brokerConfig,
        renderBrokerConfigFile({ "min.insync.replicas": minInSync, "log.retention.bytes": String(1024 * MIB) }),
      );
      const { code, lines } = await kafka.agent(
        ...agentArgv(reconcileCommand.withInput({ topics, brokerConfig, ...order })),
      );
      assert.equal(code, 0, lines.join("\n"));
    };
    /** Brokers upload a segment only after they have recorded it in the index. */
    const uploadsContinue = async () => {
      const segments = () =>
        readdirSync(join(folder, "store"), { recursive: true, encoding: "utf8" }).filter((name) =>
          name.endsWith(".log"),
        );
      const before = segments().length;
      await write("history", 0, 2);
      await pollUntil("another segment is in the store", 60, () => Promise.resolve(segments().length > before));
    };

    it("is exempted from the brokers' size limit", async () => {
      assert.equal((await configOf(INDEX))["retention.bytes"], undefined);
      await reconcile(1);
      await pollUntil("the limit is lifted", 10, async () => (await configOf(INDEX))["retention.bytes"] === "-1");
      await uploadsContinue();
    });

    it("grows from one replica to three, and brokers keep uploading", async () => {
      await reconcile(3, { replication: { internal: 3, throttle: 50 * MIB, room: true } });
      assert.deepEqual(
        (await partitionsOf(INDEX)).map(({ isr }) => isr.length),
        [3, 3, 3],
      );
      const config = await configOf(INDEX);
      assert.deepEqual(
        [config["min.insync.replicas"], config["retention.ms"], config["retention.bytes"]],
        ["2", "-1", "-1"],
      );
      await uploadsContinue();
    });
  });
});
