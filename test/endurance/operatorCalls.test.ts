/** Deploys commits with the calls of the Pulumi Kubernetes Operator, under load. The operator itself does not run. */
import assert from "node:assert/strict";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { V1ConfigMap, V1Namespace } from "@kubernetes/client-node";
import { WEEKDAYS } from "../../components/maintenance/windows.ts";
import { PAUSE_CONFIG_MAP_NAME, PAUSE_REASON_KEY } from "../../components/repair/names.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { topicNames } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { type KafkaTestClient, readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { runRepair } from "../support/cluster/repair.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";
import { BROKER_PODS, runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";
import { Workspace } from "../support/gitops/workspace.ts";

const APPROVAL = "refunds: deleted, with all its records";
const UNAPPROVED = /error: .*nobody has approved it: refunds: deleted/;
const CLOSED = {
  windows: [{ days: [WEEKDAYS[(new Date().getUTCDay() + 3) % 7] ?? "Sun"], from: "02:00", to: "04:00" }],
};
const OPEN = { windows: [{ days: [...WEEKDAYS], from: "00:00", to: "00:00" }] };
const WITH_REFUNDS = { topics: { items: { refunds: { partitions: 1 } } } };
const WITHOUT_REFUNDS = { topics: { items: { refunds: { state: "absent" } } } } as const;

describe("the calls of the Pulumi Kubernetes Operator", function () {
  this.timeout(1_500_000);
  let platform: PlatformUnderTest;
  let workspace: Workspace;
  let client: KafkaTestClient;
  let namespace: string;

  function commit(change: SettingsInput): void {
    platform.configure(change);
    workspace.commit(platform.stack.configFile);
  }
  async function deploy(change: SettingsInput, expected: "succeeds" | "fails"): Promise<string> {
    commit(change);
    await workspace.start();
    const { succeeded, log } = await workspace.result();
    assert.equal(succeeded ? "succeeds" : "fails", expected, log);
    return log;
  }
  const hasTopic = async (name: string): Promise<boolean> => (await topicNames(client)).includes(name);

  before(async () => {
    platform = await PlatformUnderTest.open("operator", THREE_BROKERS);
    namespace = platform.stack.namespace;
    client = { brokers: BROKER_PODS.map((pod) => `${pod}.kafka-headless.${namespace}.svc.cluster.local:9092`) };
    workspace = new Workspace(platform.stack.kubeconfig, platform.stack.name, namespace);
    platform.keep({
      unattended: true,
      repair: { enabled: null },
      deletionProtection: true,
      maintenance: CLOSED,
      kafka: { storage: { data: "2Gi" } },
      namespace: { create: false },
      clients: { namespaces: { [platform.clientNamespace]: { create: false } } },
    });
    for (const name of [namespace, platform.clientNamespace]) {
      const body: unknown = { metadata: { name } };
      await platform.pods.core.createNamespace({ body: body as V1Namespace });
    }
    commit(WITH_REFUNDS);
    await workspace.install();
    await deploy(WITH_REFUNDS, "succeeds");
  });
  after(async () => {
    await workspace.remove();
    await platform.close();
  });

  it("delete a topic only with an approval, which does not delete a recreated topic", () =>
    runUnderLoad(platform, { client }, async () => {
      const load = await startLoad({ ...client, topic: "refunds", ratePerSecond: 20, maxSeconds: 60 });
      const { acknowledged } = await load.stop();
      assert.match(await deploy(WITHOUT_REFUNDS, "fails"), UNAPPROVED);
      assert.ok((await readTopic(client, "refunds")).length >= Math.max(1, acknowledged));

      platform.keep({ allowDataLoss: [APPROVAL] });
      await deploy(WITHOUT_REFUNDS, "succeeds");
      await pollUntil("refunds is deleted", 30, async () => !(await hasTopic("refunds")));

      platform.keep(WITH_REFUNDS);
      await deploy({}, "succeeds");
      assert.match(await deploy(WITHOUT_REFUNDS, "fails"), UNAPPROVED);
      assert.ok(await hasTopic("refunds"));
    }));

  it("leave the repair running after a refused commit, and change nothing during a pause", () =>
    runUnderLoad(platform, { client }, async () => {
      const { core } = platform.pods;
      assert.match(await deploy({ kafka: { storage: { data: "1Gi" } } }, "fails"), /volume-shrunk/);
      const service = { namespace, name: "kafka" };
      await core.deleteNamespacedService(service);
      const { succeeded, log } = await runRepair(platform);
      assert.ok(succeeded, log);
      await core.readNamespacedService(service);

      const body: unknown = {
        metadata: { name: PAUSE_CONFIG_MAP_NAME },
        data: { [PAUSE_REASON_KEY]: "controller recovery" },
      };
      await core.createNamespacedConfigMap({ namespace, body: body as V1ConfigMap });
      try {
        assert.match(await deploy({ topics: { items: { returns: {} } } }, "fails"), /error: [^]*controller recovery/);
        assert.equal(await hasTopic("returns"), false);
      } finally {
        await core.deleteNamespacedConfigMap({ namespace, name: PAUSE_CONFIG_MAP_NAME });
      }
    }));

  it("hold a restart until the window opens, and finish it after their pod was killed", () =>
    runUnderLoad(platform, { client }, async () => {
      const change = { kafka: { heap: "232m" }, topics: { items: { invoices: {} } } };
      const stopped = await trackStoppedPods(platform.pods);
      assert.match(await deploy(change, "succeeds"), /"pending": \[/);
      assert.ok(await hasTopic("invoices"));
      assert.deepEqual(await stopped(), []);

      const inWindow = { ...change, maintenance: OPEN };
      const brokerUids = new Set<string | undefined>();
      const noteBrokers = async (): Promise<void> => {
        for (const { metadata } of await platform.pods.list("kafka")) brokerUids.add(metadata?.uid);
      };
      await noteBrokers();
      const noting = setInterval(() => void noteBrokers().catch(() => undefined), 1_000);
      try {
        commit(inWindow);
        await workspace.start();
        await pollUntil(
          "the second broker stops",
          600,
          async () => (await stopped()).length > 1 || workspace.hasEnded(),
        );
        if (await workspace.hasEnded())
          assert.fail(`The deployment ended too early:\n${(await workspace.result()).log}`);
        await workspace.kill();
        await workspace.result();

        const foreignLock = join(workspace.lockFolder, "foreign.json");
        writeFileSync(
          foreignLock,
          JSON.stringify({ pid: 7, username: "ci", hostname: "runner", timestamp: new Date() }),
        );
        assert.match(await deploy(inWindow, "fails"), /locked by 2 lock\(s\)/);
        rmSync(foreignLock);

        const log = await deploy(inWindow, "succeeds");
        assert.match(log, /Released the lock of a killed deployment[^]*Cleared \d+ pending operation/);
        assert.doesNotMatch(log, /"pending": \[|pending operations? from previous deployment/);
        await noteBrokers();
      } finally {
        clearInterval(noting);
      }
      assert.deepEqual(await stopped(), BROKER_PODS);
      assert.equal(brokerUids.size, 2 * BROKER_PODS.length, "a broker has restarted more than once");
      for (const { spec } of await platform.pods.list("kafka"))
        assert.match(JSON.stringify(spec?.containers[0]?.command), /-Xmx232m/);
    }));
});
