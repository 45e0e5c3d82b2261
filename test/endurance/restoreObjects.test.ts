/** Deletes and edits the objects of a new stack with three brokers under load, and lets the CronJob repair them. */
import assert from "node:assert/strict";
import { BatchV1Api, KubernetesObjectApi } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { RefusedByRuleError } from "../../deploy/index.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { topicNames, untilInSync } from "../support/clients/kafkaAdmin.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { killUp } from "../support/cluster/killedUp.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { renewCertificate } from "../support/cluster/renewCertificate.ts";
import { runRepair } from "../support/cluster/repair.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";
import { LOAD_TOPIC, runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";
import { APPS_LISTENER } from "../support/settings/additionalListeners.ts";

const NAMESPACE = "test-restore";
const STACK: SettingsInput = deepMergeSettings(THREE_BROKERS, {
  // Null is the default, with which a new stack gets the repair.
  repair: { enabled: null },
  security: { mode: "scram-tls", networkPolicies: true },
  // The default class cannot expand volumes.
  kafka: { storage: { class: "gp3" } },
  topics: { drift: { schedule: "0 0 29 2 *" } },
  verify: { enabled: false },
});

const LISTENER = { listeners: { additional: { apps: APPS_LISTENER } } };

const ref = (apiVersion: string, kind: string, name: string, namespace = NAMESPACE) => ({
  apiVersion,
  kind,
  metadata: { name, namespace },
});
type Ref = ReturnType<typeof ref>;

const BOOTSTRAP = ref("v1", "Service", "kafka");
const CLIENT_CONFIG = ref("v1", "ConfigMap", "kafka-client", `${NAMESPACE}-app`);
const CLIENT_SECRET = ref("v1", "Secret", "kafka-client", `${NAMESPACE}-app`);
const BROKERS = ref("apps/v1", "StatefulSet", "kafka");
const BUDGET = ref("policy/v1", "PodDisruptionBudget", "kafka");

/** One object of each kind that is restored, with the path of a field and a wrong value for it. */
const EDITS: readonly (readonly [Ref, string, unknown])[] = [
  [BOOTSTRAP, "spec/ports/0/port", 9999],
  [ref("v1", "Service", "kafka-headless"), "metadata/labels/app", "other"],
  [CLIENT_CONFIG, "data/KAFKA_BOOTSTRAP_SERVERS", "elsewhere:9092"],
  [ref("v1", "Secret", "kafka-admin"), "data/password", btoa("wrong")],
  [ref("v1", "ServiceAccount", "kafka-agent"), "automountServiceAccountToken", true],
  [ref("networking.k8s.io/v1", "NetworkPolicy", "kafka-client-access"), "spec/ingress", [{}]],
  [ref("cert-manager.io/v1", "Certificate", "kafka-certificate"), "spec/renewBefore", "100h"],
  [ref("apps/v1", "Deployment", "kafka-disk-guard"), "spec/replicas", 0],
  [ref("batch/v1", "CronJob", "kafka-topics-init-drift"), "spec/suspend", true],
];

describe("the repair between deployments", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let api: KubernetesObjectApi;

  const admin = () => platform.login("kafka-admin", NAMESPACE);
  const underLoad = async (operation: () => Promise<void>) =>
    runUnderLoad(platform, { client: await admin() }, operation);
  const find = (object: Ref) =>
    api.read(object).catch((error: unknown) => {
      if (getAtPath({ ...(error as object) }, ["code"]) === 404) return undefined;
      throw error;
    });
  const valueAt = async (object: Ref, path: string) =>
    getAtPath(JSON.parse(JSON.stringify((await find(object)) ?? {})), path.split("/"));
  /** Waits until the object is gone, or until a scheduled run has replaced it. */
  async function remove(object: Ref, propagationPolicy = "Background"): Promise<void> {
    const uid = await valueAt(object, "metadata/uid");
    await api.delete(object, undefined, undefined, undefined, undefined, propagationPolicy);
    await pollUntil("the object is deleted", 30, async () => (await valueAt(object, "metadata/uid")) !== uid);
  }
  async function edit(object: Ref, path: string, value: unknown): Promise<void> {
    const keys = path.split("/");
    const replace = async () => {
      const body = await api.read(object);
      const parent = keys.slice(0, -1).reduce<object>((node, key) => Reflect.get(node, key) as object, body);
      Reflect.set(parent, keys.at(-1) ?? "", value);
      return api.replace(body, undefined, undefined, "kubectl-edit");
    };
    // A controller may update the status between the two requests.
    await pollUntil(`${object.kind} ${object.metadata.name} is edited`, 5, replace);
  }
  async function repair(): Promise<string> {
    const { succeeded, log } = await runRepair(platform);
    assert.ok(succeeded, log);
    return log;
  }
  const assertRepairsNothing = async () => {
    assert.match(await repair(), /^Checked \d+ objects in [01]\.\d+ s[^\n]*\n$/);
  };
  const listDeploymentJobs = async () =>
    (await platform.stack.kubeconfig.makeApiClient(BatchV1Api).listNamespacedJob({ namespace: NAMESPACE })).items
      .filter(({ metadata }) => metadata?.annotations?.["pulumi.com/replaceUnready"])
      .map(({ metadata }) => metadata?.uid);

  before(async () => {
    platform = await PlatformUnderTest.open("restore", STACK);
    api = KubernetesObjectApi.makeApiClient(platform.stack.kubeconfig);
    await platform.up(LISTENER);
  });
  after(() => platform.close());

  it("brings back the bootstrap Service by itself while a change is refused, so that a new client connects", () =>
    underLoad(async () => {
      await assertRepairsNothing();
      await assert.rejects(platform.up({ ...LISTENER, kafka: { storage: { data: "512Mi" } } }), RefusedByRuleError);
      await remove(BOOTSTRAP);
      await pollUntil("the Service is back", 150, () => find(BOOTSTRAP));
      const client = { ...(await admin()), brokers: [`kafka.${NAMESPACE}.svc.cluster.local:9092`] };
      await pollUntil("a new client connects", 60, async () => (await topicNames(client)).includes(LOAD_TOPIC));

      const { items } = await platform.pods.core.listNamespacedEvent({
        namespace: NAMESPACE,
        fieldSelector: "reason=Repaired",
      });
      const message = `Service ${NAMESPACE}/kafka was missing, and was created again.`;
      assert.deepEqual(
        items.map((event) => event.message),
        [message],
      );
      platform.configure(LISTENER);
      const { output } = await platform.stack.run("status");
      assert.ok(output.replace(/\s+/g, " ").includes(message), output);
    }));

  it("restores a deleted and an edited object of every kind, and restarts no broker", () =>
    underLoad(async () => {
      const stopped = await trackStoppedPods(platform.pods);
      const edits = [...EDITS, [CLIENT_SECRET, "data", {}] as const];
      const readValues = () => Promise.all(edits.map(([object, path]) => valueAt(object, path)));
      const declared = await readValues();
      assert.ok(!declared.includes(undefined), JSON.stringify(declared.map((value) => value !== undefined)));

      // Without the headless Service, the brokers' names would not resolve in the meantime.
      for (const [object] of EDITS) if (object.metadata.name !== "kafka-headless") await remove(object);
      await remove(BUDGET);
      await repair();
      assert.deepEqual(await readValues(), declared);
      assert.ok(await find(BUDGET));

      for (const change of edits) await edit(...change);
      assert.doesNotMatch(await repair(), /wrong|elsewhere/);
      assert.deepEqual(await readValues(), declared);
      await assertRepairsNothing();
      assert.deepEqual(
        (await platform.preview(LISTENER, { refresh: true })).steps.filter(({ op }) => op !== "refresh"),
        [],
      );
      assert.deepEqual(await stopped(), []);
    }));

  it("leaves a relaxed budget, a grown claim and a renewed certificate alone, and no Job runs again", () =>
    underLoad(async () => {
      const claim = ref("v1", "PersistentVolumeClaim", "data-kafka-0");
      const certificate = ref("v1", "Secret", "kafka-certificate");
      const [jobs, old] = [await listDeploymentJobs(), await valueAt(certificate, "data/tls.crt")];
      await edit(claim, "spec/resources/requests/storage", "2Gi");
      await edit(BUDGET, "spec/maxUnavailable", 2);
      await renewCertificate(platform.stack, "kafka-certificate");
      const renewed = await pollUntil("the certificate is renewed", 60, async () => {
        const current = await valueAt(certificate, "data/tls.crt");
        return current !== old && current;
      });
      assert.match(await repair(), /^PodDisruptionBudget \S+ was edited, and the repair leaves it[^\n]*\nChecked/);
      assert.equal(await valueAt(BUDGET, "spec/maxUnavailable"), 2);
      await edit(BUDGET, "spec/maxUnavailable", 1);
      await platform.up(LISTENER);
      assert.equal(await valueAt(claim, "spec/resources/requests/storage"), "2Gi");
      assert.equal(await valueAt(certificate, "data/tls.crt"), renewed);
      assert.deepEqual(await listDeploymentJobs(), jobs);
    }));

  it("does not undo an update with --target", async () => {
    const env = { clients: { namespaces: { [platform.clientNamespace]: { create: true, env: { ADDED: "yes" } } } } };
    await platform.stack.upTarget(
      deepMergeSettings(STACK, { ...LISTENER, ...env }),
      `clients-${platform.clientNamespace}-config`,
    );
    await edit(CLIENT_CONFIG, "metadata/labels/app", "other");
    const { succeeded, log } = await runRepair(platform);
    assert.ok(succeeded, log);
    assert.notEqual(await valueAt(CLIENT_CONFIG, "metadata/labels/app"), "other");
    assert.equal(await valueAt(CLIENT_CONFIG, "data/ADDED"), "yes");
    await platform.up(LISTENER);
    await assertRepairsNothing();
  });

  it("writes nothing during a deployment or after a killed one, and lets a removed listener leave a recreated Service", () =>
    underLoad(async () => {
      // Pulumi forgets the Service, the repair creates it, and the deployment below creates it once more.
      await remove(BOOTSTRAP);
      assert.equal((await platform.stack.run("refresh")).code, 0);
      await repair();
      const ports = async () =>
        ((await valueAt(BOOTSTRAP, "spec/ports")) as { port: number }[]).map(({ port }) => port);
      assert.ok((await ports()).includes(APPS_LISTENER.port));

      const until = new Date(Date.now() + 86_400_000).toISOString().slice(0, 10);
      const allowUnsafe = [{ rule: "external-access-removed", reason: "It has no clients.", until }];
      await platform.up(LISTENER);
      const change = { allowUnsafe };
      const stopped = await trackStoppedPods(platform.pods);
      await killUp(platform, change, "kafka-restart-brokers", async () => (await stopped()).length > 0);
      await edit(CLIENT_CONFIG, "metadata/labels/app", "other");
      assert.match(await repair(), /^Nothing is repaired now, because a deployment has not finished\.\n$/);
      assert.equal((await platform.stack.run("cancel", "--yes")).code, 0);
      assert.doesNotMatch(JSON.stringify((await platform.preview(change)).warnings), /Another deployment/);

      const deployment = { isRunning: true };
      const logs: string[] = [];
      const repairRepeatedly = async () => {
        while (deployment.isRunning) logs.push(await repair());
      };
      await Promise.all([repairRepeatedly(), platform.up(change).finally(() => (deployment.isRunning = false))]);
      assert.deepEqual(
        logs.filter((log) => !/^(Nothing is repaired now|Checked)[^\n]*\n$/.test(log)),
        [],
      );
      assert.ok(logs.length > 2);
      await assertRepairsNothing();
      assert.ok(!(await ports()).includes(APPS_LISTENER.port));
      for (const object of [...EDITS.map(([edited]) => edited), BUDGET, BROKERS]) {
        const entries = (await valueAt(object, "metadata/managedFields")) as { manager: string }[];
        assert.equal(
          entries.filter(({ manager }) => /^(pulumi|kafka)-/.test(manager)).length,
          1,
          JSON.stringify(object),
        );
      }
    }));

  it("creates a deleted StatefulSet around its running pods, and only reports an edited one", () =>
    underLoad(async () => {
      const stopped = await trackStoppedPods(platform.pods);
      const path = "spec/template/spec/terminationGracePeriodSeconds";
      await edit(BROKERS, path, 61);
      const { succeeded, log } = await runRepair(platform);
      assert.match(log, /StatefulSet \S+ was edited, and the repair leaves it as it is/);
      assert.deepEqual([succeeded, await valueAt(BROKERS, path)], [false, 61]);

      await remove(BROKERS, "Orphan");
      await repair();
      await pollUntil("the pods are adopted", 60, async () => (await valueAt(BROKERS, "status/updatedReplicas")) === 3);
      assert.deepEqual(await stopped(), []);
    }));

  it("brings back a StatefulSet that was deleted with its pods, with all records", async () => {
    const client = await admin();
    const count = async () => (await readTopic(client, LOAD_TOPIC)).length;
    const records = await count();
    await remove(BROKERS);
    await Promise.all(
      (await platform.pods.list("kafka")).map(({ metadata }) => platform.pods.killProcess(metadata?.name ?? "")),
    );
    await platform.pods.core.deleteCollectionNamespacedPod({
      namespace: NAMESPACE,
      labelSelector: "app=kafka",
      gracePeriodSeconds: 0,
    });
    await repair();
    await platform.pods.untilReady("kafka", 3, 300);
    await untilInSync(client, [LOAD_TOPIC]);
    assert.equal(await count(), records);
  });

  it("creates neither a StatefulSet that has lost a claim nor a Secret in a client namespace", async () => {
    await api.delete(ref("v1", "PersistentVolumeClaim", "data-kafka-1"));
    for (const object of [BROKERS, CLIENT_SECRET]) await remove(object);
    const { succeeded, log } = await runRepair(platform);
    assert.match(log, /StatefulSet \S+ is missing, and so are its claims data-kafka-1\./);
    assert.match(log, /Secret \S+\/kafka-client is missing, and the repair may not create it/);
    assert.deepEqual([succeeded, await find(BROKERS), await find(CLIENT_SECRET)], [false, undefined, undefined]);
  });
});
