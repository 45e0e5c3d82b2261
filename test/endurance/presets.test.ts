/** Deploys the production environments of three presets on real pods, with less memory and with the components whose images are available. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { PRESETS_BY_NAME } from "../../stacks/presets/index.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicFacts, untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";

const memory = (request: string, limit: string) => ({
  requests: { cpu: "50m", memory: request },
  limits: { memory: limit },
});
/** The local cluster has one Kubernetes node and no Prometheus Operator. */
const SMALL: SettingsInput = {
  deletionProtection: false,
  monitoring: { operator: false },
  scheduling: { antiAffinity: "preferred" },
  rackAwareness: { enabled: false },
  kafka: {
    heap: "320m",
    resources: memory("640Mi", "1Gi"),
    terminationGrace: "60s",
    storage: { class: null },
    config: { "offsets.topic.num.partitions": 6, "transaction.state.log.num.partitions": 6 },
  },
  zookeeper: { heap: "96m", resources: memory("256Mi", "320Mi"), storage: { class: null } },
};
/** VoiceCore and Amazon API use ZooKeeper. SelfMonitor runs on KRaft, as in this project's stack files. */
const ON_ZOOKEEPER = { mode: "zookeeper" } as const;
const COMPONENTS: SettingsInput = {
  schemaRegistry: { enabled: true, resources: memory("384Mi", "768Mi") },
  connect: { enabled: true, replicas: 1, heap: "320m", resources: memory("640Mi", "1Gi") },
};

const CASES: readonly {
  preset: "selfmonitor" | "voicecore" | "amazon-api";
  apps: readonly string[];
  settings: SettingsInput;
}[] = [
  // The local cluster cannot build the images of ksqlDB and the web UI.
  {
    preset: "selfmonitor",
    apps: ["schema-registry", "kafka-connect", "kafka-exporter"],
    // The preset's client namespace is omitted, because it would outlive the test.
    settings: {
      ...COMPONENTS,
      ksqldb: { enabled: false },
      ui: { enabled: false },
      clients: { namespaces: { selfmonitor: null } },
    },
  },
  {
    preset: "voicecore",
    apps: ["schema-registry", "kafka-connect", "kafka-exporter"],
    settings: { ...COMPONENTS, coordination: ON_ZOOKEEPER },
  },
  {
    preset: "amazon-api",
    apps: [],
    settings: {
      coordination: ON_ZOOKEEPER,
      namespace: { create: true },
      clients: { namespaces: { "amazon-api": null } },
    },
  },
];

for (const { preset, apps, settings } of CASES) {
  describe(`the production environment of ${preset}`, function () {
    this.timeout(1_200_000);
    let platform: PlatformUnderTest;
    const { items = {} } = PRESETS_BY_NAME[preset].base.always.topics ?? {};
    const topics = Object.keys(items);
    let client: KafkaTestClient;

    before(async () => {
      platform = await PlatformUnderTest.open("preset", { preset, environment: "prod", ...SMALL, ...settings });
      await platform.up();
      const { namespace } = platform.stack;
      client = await platform.login("kafka-admin", namespace).catch(() => platform.client);
    });
    after(() => platform.close());

    it("R-PRG-03 deploys its topics and components, and passes the verification", async () => {
      const found = await topicFacts(client, topics);
      assert.deepEqual([...new Set(Object.values(found).map(({ replicationFactor }) => replicationFactor))], [3]);
      const { succeeded, log } = await platform.pods.jobLog("kafka-verify");
      assert.ok(succeeded, log);
      for (const app of apps) {
        const pods = await platform.pods.list(app);
        assert.ok(pods.length > 0, app);
        await platform.pods.untilReady(app, pods.length);
      }
    });

    it("loses no records when a broker's pod is killed", async () => {
      const [topic = ""] = topics;
      const load = await startLoad({ ...client, topic });
      await load.more(300);
      await platform.pods.kill("kafka-1");
      await load.more(600, 120);
      assertIntactDelivery(await load.stop(), 900);
      await untilInSync(client, topics);
    });

    it("has no changes in the next preview", async () => {
      const { steps } = await platform.preview();
      assert.deepEqual(
        steps.filter(({ op }) => op !== "same").map(({ op, name }) => `${op} ${name}`),
        [],
      );
    });
  });
}
