/** The production of the other systems on real pods, smaller in memory alone, each with its own parts as far as their images run here. */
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
/** There is one machine, without the kinds of Prometheus Operator. */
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
/** As these systems have it; SelfMonitor runs here as this project's own stack files have it, on KRaft. */
const ON_ZOOKEEPER = { mode: "zookeeper" } as const;
const PARTS: SettingsInput = {
  schemaRegistry: { enabled: true, resources: memory("384Mi", "768Mi") },
  connect: { enabled: true, replicas: 1, heap: "320m", resources: memory("640Mi", "1Gi") },
};

const CASES: readonly {
  preset: "selfmonitor" | "voicecore" | "amazon-api";
  parts: readonly string[];
  own: SettingsInput;
}[] = [
  // Nobody can make the images of ksqlDB and the web UI here.
  {
    preset: "selfmonitor",
    parts: ["schema-registry", "kafka-connect", "kafka-exporter"],
    // Its namespace of applications would outlive the test, which has one of its own.
    own: {
      ...PARTS,
      ksqldb: { enabled: false },
      ui: { enabled: false },
      clients: { namespaces: { selfmonitor: null } },
    },
  },
  {
    preset: "voicecore",
    parts: ["schema-registry", "kafka-connect", "kafka-exporter"],
    own: { ...PARTS, coordination: ON_ZOOKEEPER },
  },
  {
    preset: "amazon-api",
    parts: [],
    own: {
      coordination: ON_ZOOKEEPER,
      namespace: { create: true },
      clients: { namespaces: { "amazon-api": null } },
    },
  },
];

for (const { preset, parts, own } of CASES) {
  describe(`production of ${preset}`, function () {
    this.timeout(1_200_000);
    let platform: PlatformUnderTest;
    const { items = {} } = PRESETS_BY_NAME[preset].base.always.topics ?? {};
    const topics = Object.keys(items);
    let client: KafkaTestClient;

    before(async () => {
      platform = await PlatformUnderTest.open("preset", { preset, environment: "prod", ...SMALL, ...own });
      await platform.up();
      const { namespace } = platform.stack;
      client = await platform.login("kafka-admin", namespace).catch(() => platform.client);
    });
    after(() => platform.close());

    it("R-PRG-03 is up with its topics and its parts, and the verification is green", async () => {
      const found = await topicFacts(client, topics);
      assert.deepEqual([...new Set(Object.values(found).map(({ replicationFactor }) => replicationFactor))], [3]);
      const { succeeded, log } = await platform.pods.jobLog("kafka-verify");
      assert.ok(succeeded, log);
      for (const app of parts) {
        const pods = await platform.pods.list(app);
        assert.ok(pods.length > 0, app);
        await platform.pods.untilReady(app, pods.length);
      }
    });

    it("loses nothing with a broker", async () => {
      const [topic = ""] = topics;
      const load = await startLoad({ ...client, topic });
      await load.more(300);
      await platform.pods.kill("kafka-1");
      await load.more(600, 120);
      assertIntactDelivery(await load.stop(), 900);
      await untilInSync(client, topics);
    });

    it("has nothing left to change", async () => {
      const { steps } = await platform.preview();
      assert.deepEqual(
        steps.filter(({ op }) => op !== "same").map(({ op, name }) => `${op} ${name}`),
        [],
      );
    });
  });
}
