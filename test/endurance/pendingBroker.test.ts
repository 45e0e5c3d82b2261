/** Deploys several changes while the second of three brokers cannot be scheduled, all under one load. */
import assert from "node:assert/strict";
import type { V1Pod } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../local/versions.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { loadRoles } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { isPodReady, pollUntil, scriptPod } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { assertFailsAtPod, listRestartsInLog, trackStoppedPods } from "../support/cluster/restarts.ts";
import { LOAD_TOPIC, runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";

const PENDING = "kafka-1";
/** The Job waits for 20 s. The rest is for the preview and the start of the Job on a busy machine. */
const REFUSAL_MS = 90_000;

const withPlacement = (placement: string): SettingsInput => ({ additions: { kafka: { labels: { placement } } } });
const SETTINGS: SettingsInput = {
  ...THREE_BROKERS,
  ...withPlacement("old"),
  security: { mode: "scram" },
  users: { items: { app: { roles: loadRoles(LOAD_TOPIC) }, partner: { roles: loadRoles(LOAD_TOPIC) } } },
};

const listTopics = (client: KafkaTestClient): Promise<string[]> =>
  withAdmin({ ...client, retries: 0 } as KafkaTestClient, (admin) => admin.listTopics());

describe("deployments while a broker cannot be scheduled", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("pending-broker", SETTINGS);
    await platform.up();
  });
  after(() => platform.close());

  /** Starts a pod whose anti-affinity keeps this broker off the only Kubernetes node until its label changes. */
  async function makeUnschedulable(): Promise<void> {
    const matchLabels = { "statefulset.kubernetes.io/pod-name": PENDING, placement: "old" };
    const terms = [{ labelSelector: { matchLabels }, topologyKey: "kubernetes.io/hostname" }];
    const spec = Object.assign(scriptPod(EMBEDDED_IMAGE_NAMES.node, "sleep 1200"), {
      nodeName: (await platform.pods.get(PENDING)).spec?.nodeName,
      affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } },
    });
    const body: unknown = { metadata: { name: "occupant" }, spec };
    await platform.pods.core.createNamespacedPod({ namespace: platform.stack.namespace, body: body as V1Pod });
    await platform.pods.remove(PENDING);
    await pollUntil(`${PENDING} cannot be scheduled`, 120, async () =>
      (await platform.pods.get(PENDING)).status?.conditions?.some(({ reason }) => reason === "Unschedulable"),
    );
  }

  async function assertRestartIsRefused(): Promise<void> {
    const start = Date.now();
    await assertFailsAtPod(platform.up({ kafka: { heap: "232m" } }), new RegExp(`${PENDING} cannot be scheduled`));
    assert.ok(Date.now() - start < REFUSAL_MS, `the refusal came after ${Date.now() - start} ms`);
  }

  async function assertUserCanBeLocked(): Promise<void> {
    const partner = await platform.login("kafka-client-partner");
    assert.deepEqual(await listTopics(partner), [LOAD_TOPIC]);
    platform.keep({ users: { items: { partner: { state: "locked" } } } });
    await platform.up();
    await assert.rejects(listTopics(partner));
  }

  async function assertBrokerCanBeAdded(): Promise<void> {
    platform.keep({ kafka: { replicas: 4 } });
    await platform.up();
    assert.deepEqual((await platform.pods.list("kafka")).map(isPodReady), [true, false, true, true]);
  }

  it("refuses a restart at once, then locks a user, adds a broker and fixes the broker, all without an override", async () => {
    const client = await platform.login("kafka-client-app");
    const event = "A broker is Pending during a refused deployment and two others, and a fourth deployment fixes it";
    await runUnderLoad(platform, { client, brokers: 4, event }, async () => {
      await makeUnschedulable();
      const stopped = await trackStoppedPods(platform.pods);
      for (const step of [assertRestartIsRefused, assertUserCanBeLocked, assertBrokerCanBeAdded]) {
        await step();
        const healthy = (await stopped()).filter((pod) => pod !== PENDING);
        assert.deepEqual(healthy, [], `healthy pods were stopped in ${step.name}`);
      }
      await platform.up(withPlacement("new"));
      const { log } = await platform.pods.jobLog("kafka-restart-brokers");
      assert.deepEqual(listRestartsInLog(log), [PENDING, "kafka-3", "kafka-2", "kafka-0"]);
    });
  });
});
