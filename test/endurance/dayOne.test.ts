/** Tests additions, offset resets, tiered storage and new volumes on one platform of three small combined nodes. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AppsV1Api } from "@kubernetes/client-node";
import { Producer, stringSerializers } from "@platformatic/kafka";
import type { SettingsInput } from "../../components/schema.ts";
import {
  applyOffsetReset,
  createConsumerGroupsAgent,
  listGroupLags,
  planOffsetReset,
} from "../../deploy/cluster/groups.ts";
import { createVolumeReplacementClient } from "../../deploy/cluster/newVolumes.ts";
import { cacheFolder } from "../../local/cache.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { startGroupReader } from "../support/clients/groupReader.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { type LoadReport, startLoad } from "../support/clients/load.ts";
import { readVoterIds } from "../support/clients/metadataWrites.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { runRepair } from "../support/cluster/repair.ts";
import { runRecipes } from "../support/pages/recipes.ts";
import { type PluginServer, startPluginServer } from "../support/processes/pluginServer.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const DEFAULTS = loadTestSettings({}).settings;
const BROKERS = ["kafka-0", "kafka-1", "kafka-2"];
/** The number of records that a test writes to a partition. Each record has one kilobyte. */
const RECORDS = 3000;
/** The offset that makes `deleteRecords` delete all records. */
const HIGH_WATERMARK = -1n;

const STACK = {
  preset: "none",
  controllers: { mode: "combined" },
  repair: { enabled: true },
  kafka: {
    replicas: 3,
    heap: "512m",
    storage: { data: "2Gi" },
    config: {
      "offsets.topic.num.partitions": 3,
      "transaction.state.log.num.partitions": 3,
      "rlmm.config.remote.log.metadata.topic.num.partitions": 3,
      "remote.log.manager.task.interval.ms": 2000,
      "log.retention.check.interval.ms": 2000,
    },
  },
  topics: {
    items: {
      orders: { partitions: 3 },
      events: { partitions: 1 },
      history: {
        partitions: 1,
        tiered: true,
        localRetention: "1s",
        config: { "segment.bytes": 1_100_000 },
      },
    },
  },
  additions: {
    kafka: {
      env: [{ name: "GREETING", value: "hello" }],
      volumes: [{ name: "notes", emptyDir: {} }],
      volumeMounts: [{ name: "notes", mountPath: "/notes", readOnly: true }],
      containers: [
        {
          name: "writer",
          image: DEFAULTS.agent.image,
          command: ["sh", "-c", "trap exit TERM; id -u > /notes/user; sleep 3600 & wait"],
          resources: { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "32Mi" } },
          volumeMounts: [{ name: "notes", mountPath: "/notes" }],
        },
      ],
    },
    "kafka-agent": { labels: { tier: "jobs" } },
  },
} satisfies SettingsInput;

/** Only the size limit can remove a local segment during the test, because the local retention is a day. */
const TEAM_FILE = `topics:
  shop.history: { partitions: 1, tiered: true, localRetentionBytes: 1Mi, config: { segment.bytes: 1100000 } }
`;

describe("a platform on its first day in production", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  let plugins: PluginServer;
  let teamsFolder: string;
  /** The timestamp of record n is n milliseconds after this time. */
  const firstTimestamp = Date.now();

  before(async () => {
    plugins = await startPluginServer("tiered");
    platform = await PlatformUnderTest.open("day-one", STACK);
    teamsFolder = mkdtempSync(join(tmpdir(), "day-one-teams-"));
    writeFileSync(join(teamsFolder, "shop.yaml"), TEAM_FILE);
    const limits = { storage: "1Mi", remoteStorage: "unlimited" };
    const shop = { namespaces: [platform.clientNamespace], limits, configs: ["segment.bytes"] };
    platform.keep({
      teams: { folder: teamsFolder, items: { shop } },
      tieredStorage: { claim: "store", cache: "64Mi", plugin: { archives: [plugins.archive("tiered")] } },
    });
    // The local cluster has only one Kubernetes node, so all brokers can share a ReadWriteOnce volume.
    const spec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
    const claim = { namespace: platform.stack.namespace, body: { metadata: { name: "store" }, spec } };
    const claimed = pollUntil("the stack's namespace", 300, () =>
      platform.pods.core.createNamespacedPersistentVolumeClaim(claim),
    );
    await Promise.all([platform.up(), claimed]);
    await write("events");
  });
  after(async () => {
    plugins.stop();
    await platform.close();
    rmSync(teamsFolder, { recursive: true });
  });

  async function write(topic: string): Promise<void> {
    const bootstrapBrokers = [...platform.client.brokers];
    const producer = new Producer({
      clientId: "test",
      bootstrapBrokers,
      serializers: stringSerializers,
      idempotent: true,
    });
    try {
      for (let first = 0; first < RECORDS; first += 100) {
        const messages = Array.from({ length: 100 }, (_, index) => ({
          topic,
          key: String(first + index),
          value: randomBytes(750).toString("base64"),
          timestamp: BigInt(firstTimestamp + first + index),
        }));
        await producer.send({ messages });
      }
    } finally {
      await producer.close();
    }
  }

  it("applies its additions to the pods of brokers and Jobs, under the restricted Pod Security Standard", async () => {
    for (const pod of BROKERS) {
      const greeting = await pollUntil(`the added container of ${pod} has written its file`, 30, async () => {
        const { output } = await platform.pods.exec(pod, ["sh", "-c", 'echo "$GREETING $(cat /notes/user)"']);
        return /\d/.test(output) && !output.includes("No such file") && output.trim();
      });
      assert.equal(greeting, "hello 1000");
    }
    const jobs = await platform.pods.list("kafka-agent");
    assert.deepEqual([...new Set(jobs.map(({ metadata }) => metadata?.labels?.["tier"]))], ["jobs"]);
  });

  const assertAllRecords = async (topic: string) => {
    const keys = (await readTopic(platform.client, topic)).map(({ key }) => Number(key));
    assert.deepEqual(keys, [...Array(RECORDS).keys()]);
  };

  /** Returns the access and the settings that a command needs to run a Job in the stack's namespace. */
  const deployedStack = () => ({
    access: { kubeconfig: embeddedClusterPaths(cacheFolder()).kubeconfig },
    settings: { ...DEFAULTS, namespace: { ...DEFAULTS.namespace, name: platform.stack.namespace } },
  });

  it("resets a consumer group to a time once it has no members, and shows its lag", async () => {
    const agent = createConsumerGroupsAgent(deployedStack());
    const group = "my-group";
    const lag = async () =>
      (await listGroupLags(agent, DEFAULTS)).find((entry) => entry.group === group)?.topics[0]?.lag;
    const plan = () => planOffsetReset(agent, { group, topics: [], to: { time: firstTimestamp + 500 } });
    const reader = startGroupReader(platform.client, "events", group);
    try {
      await pollUntil(
        "the group has read all records",
        60,
        async () => reader.delivered() === RECORDS && (await lag()) === 0,
      );
      await assert.rejects(plan(), /has active members/);
    } finally {
      await reader.stop();
    }
    const { partitions: planned } = await pollUntil("the group has no members", 60, plan);
    const rereadCount = RECORDS - 500;
    assert.deepEqual(planned, [
      { topic: "events", partition: 0, from: RECORDS, to: 500, readTwice: rereadCount, skipped: 0, lag: rereadCount },
    ]);
    await applyOffsetReset(agent, group, planned);
    const results = await runRecipes("consumer-groups", "Reset offsets", platform.stack.namespace);
    for (const { recipe, code, output } of results) assert.equal(code, 0, `${recipe}\n${output}`);
    const printed = results.map(({ output }) => output).join("");
    assert.match(printed, new RegExp(`my-group +Empty +0 +events +${rereadCount}$[^]*up to 500 records twice`, "m"));
  });

  describe("with a tiered topic", () => {
    const TIERED_TOPICS = ["history", "shop.history"];
    // Delete the remote records, because the new replicas of later tests would otherwise depend on the remote storage.
    after(() => {
      const topics = TIERED_TOPICS.map((name) => ({ name, partitions: [{ partition: 0, offset: HIGH_WATERMARK }] }));
      return withAdmin(platform.client, (admin) => admin.deleteRecords({ topics }));
    });

    const assertServedFromStore = async (topic: string) => {
      await write(topic);
      for (const pod of BROKERS)
        await pollUntil(`${pod} has deleted the first segment`, 90, async () => {
          const { output } = await platform.pods.exec(pod, ["ls", `/var/lib/kafka/data/kafka-log0/${topic}-0`]);
          return /\.log$/m.test(output) && !/^0{20}\.log$/m.test(output);
        });
      await assertAllRecords(topic);
    };

    it("serves records that exist only in the remote storage", () => assertServedFromStore("history"));

    it("serves a team's topic that is larger than the team may store on the brokers", () =>
      assertServedFromStore("shop.history"));
  });

  describe("whose brokers move to smaller volumes of another StorageClass", () => {
    const NEW_STORAGE = { kafka: { storage: { class: "gp3", data: "1Gi" } } };
    let report: LoadReport | undefined;
    const dataClaims = async () => {
      const { items } = await platform.pods.core.listNamespacedPersistentVolumeClaim({
        namespace: platform.stack.namespace,
      });
      return items
        .filter(({ metadata }) => metadata?.name?.startsWith("data-") && !metadata.deletionTimestamp)
        .map(({ spec }) => `${spec?.storageClassName ?? ""} ${spec?.resources?.requests?.["storage"] ?? ""}`);
    };

    it("refuses while a topic has a single replica", async () => {
      const { access, settings } = deployedStack();
      const wanted = { set: "kafka", replicas: 3, votes: true, class: "gp3", sizes: { data: "1Gi" } };
      await withAdmin(platform.client, (admin) =>
        admin.createTopics({ topics: ["single"], partitions: 1, replicas: 1 }),
      );
      try {
        const checked = await createVolumeReplacementClient(access, settings, () => undefined).run({
          ...wanted,
          action: "check",
        });
        assert.match(JSON.stringify(checked), /"refused".*replication factor 1 .*: single/);
      } finally {
        await withAdmin(platform.client, (admin) => admin.deleteTopics({ topics: ["single"] }));
      }
      assert.deepEqual(await dataClaims(), Array(3).fill("standard 2Gi"));
    });

    /** Runs the repair as soon as the migration has deleted the StatefulSet, which the repair would otherwise recreate. */
    async function repairAfterDeletion(): ReturnType<typeof runRepair> {
      const { kubeconfig, namespace } = platform.stack;
      const readUid = async (): Promise<string | undefined> => {
        const { items } = await kubeconfig.makeApiClient(AppsV1Api).listNamespacedStatefulSet({ namespace });
        return items.find(({ metadata }) => metadata?.name === "kafka")?.metadata?.uid;
      };
      const old = await readUid();
      await pollUntil("the migration has deleted the StatefulSet", 600, async () => (await readUid()) !== old);
      return runRepair(platform);
    }

    it("moves the brokers under load, and keeps their records and the voters", async () => {
      const traffic = await startLoad({ ...platform.client, topic: "orders", ratePerSecond: 30, maxSeconds: 900 });
      try {
        await traffic.more(60);
        const [during, replaced] = await Promise.all([repairAfterDeletion(), platform.nextVolumes(NEW_STORAGE)]);
        assert.deepEqual(replaced, ["data-kafka-2", "data-kafka-1", "data-kafka-0"]);
        assert.match(during.log, /Nothing is repaired now, because the stack is paused \(migrate volumes/);
        await traffic.more(60);
      } finally {
        report = await traffic.stop();
      }
      assert.deepEqual(await dataClaims(), Array(3).fill("gp3 1Gi"));
      assert.deepEqual(await readVoterIds(platform.client), [0, 1, 2]);
      await assertAllRecords("events");
      const resumed = await runRepair(platform);
      assert.match(resumed.log, /Checked \d+ objects/);
      assert.ok(resumed.succeeded, resumed.log);
    });

    it("loses no record of that load, and fails no write", () => {
      assert.ok(report, "no load has run");
      assertIntactDelivery(report, 120);
    });

    it("has nothing to do in a second run", async () => {
      assert.deepEqual(await dataClaims(), Array(3).fill("gp3 1Gi"));
      assert.deepEqual(await platform.nextVolumes(NEW_STORAGE), []);
    });
  });
});
