/** Runs the repair's program on this machine, with its own account, against the objects of a production stack. */
import assert from "node:assert/strict";
import { KubeConfig, type V1Deployment, type V1Service } from "@kubernetes/client-node";
import { REPAIR_NAME } from "../../components/repair/names.ts";
import type { ApiJson } from "../../components/shared/runtime/apiObjects.ts";
import { type Manifest, waitUntil } from "../support/clouds/apiClient.ts";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { runRepairProgram } from "../support/clouds/repair.ts";
import { type AdmissionRequest, installWebhook } from "../support/cluster/webhook.ts";

const MAX_CPU_SECONDS = 2;

describe("the repair of a production preset", function () {
  this.timeout(600_000);
  let cloud: ImitatedCloud;
  let stack: CloudStack;
  let core: string;

  const runRepair = async () => (await runRepairProgram(cloud, stack.namespace)).log;

  before(async () => {
    cloud = await sharedCloud("plain");
    stack = await CloudStack.open(cloud, "repair", {
      preset: "selfmonitor",
      environment: "prod",
      monitoring: { operator: false },
    });
    core = `/api/v1/namespaces/${stack.namespace}`;
    await stack.up();
  });
  after(async () => {
    await cloud.deleteNamespace("selfmonitor");
    await stack.remove();
  });

  it(`changes nothing after a deployment, and needs less than ${MAX_CPU_SECONDS} s of CPU time`, async () => {
    const log = await runRepair();
    console.log(`      ${log.trim()}`);
    const [, seconds] = /^Checked \d+ objects in (\S+) s of CPU time\.\n$/.exec(log) ?? assert.fail(log);
    assert.ok(Number(seconds) < MAX_CPU_SECONDS, log);
  });

  it("creates all Services, Deployments and network policies as Pulumi had applied them", async () => {
    const selector = `?labelSelector=${encodeURIComponent("app.kubernetes.io/part-of=kafka-platform,!kafka-platform/image-check")}`;
    const collections = [
      `${core}/services`,
      ...["apps/v1", "networking.k8s.io/v1"].map(
        (api, index) => `/apis/${api}/namespaces/${stack.namespace}/${["deployments", "networkpolicies"][index]}`,
      ),
    ];
    for (const collection of collections) await cloud.api.delete(collection + selector);
    assert.match(await runRepair(), /^(\S+ \S+ was missing, and was created again\.\n){10,}Checked/);
    const { steps } = await stack.preview({ refresh: true });
    const changes = steps.filter(
      ({ op, objectName = "" }) => op !== "refresh" && !objectName.startsWith("kafka-image-check"),
    );
    assert.deepEqual(changes, []);
  });

  describe("beside other controllers", () => {
    const QUIET = /^Checked \d+ objects[^\n]*\n$/;
    const connect = () => `/apis/apps/v1/namespaces/${stack.namespace}/deployments/kafka-connect`;
    const service = () => `${core}/services/kafka`;
    const edit = (path: string, manager: string, patch: object) =>
      cloud.api.patch(`${path}?fieldManager=${manager}`, patch);
    const relabel = (path: string, manager: string) => edit(path, manager, { metadata: { labels: { app: "other" } } });
    const readLabel = async (path: string) => (await cloud.api.get<V1Deployment>(path)).metadata?.labels?.["app"];

    it("leaves the replicas to an autoscaler, also when it restores another field", async () => {
      await edit(`${connect()}/scale`, "k3s", { spec: { replicas: 6 } });
      assert.match(await runRepair(), QUIET);
      await relabel(connect(), "kubectl-label");
      assert.match(await runRepair(), /^Deployment \S+ was edited, and was restored: metadata\.labels\.app\.\n/);
      assert.equal((await cloud.api.get<V1Deployment>(connect())).spec?.replicas, 6);
      await edit(`${connect()}/scale`, "kubectl", { spec: { replicas: 7 } });
      assert.match(await runRepair(), /was restored: spec\.replicas\.\n/);
    });

    it("restores a removed list item and a port's number, and keeps the order of the lists", async () => {
      const read = async () =>
        Promise.all([connect(), service()].map(async (path) => (await cloud.api.get<Manifest>(path))["spec"]));
      const before = await read();
      const patch = (path: string, operation: object) =>
        cloud.api.send("PATCH", `${path}?fieldManager=kubectl-edit`, [operation], "application/json-patch+json");
      await patch(connect(), { op: "remove", path: "/spec/template/spec/containers/0/env/1" });
      await patch(service(), { op: "replace", path: "/spec/ports/0/port", value: 9999 });
      assert.match(await runRepair(), /^(?:\S+ \S+ was edited, and was restored: [^\n]+\n){2}Checked/);
      assert.deepEqual(await read(), before);
    });

    it("gives a port back to the stack if an interrupted repair is still its field manager", async () => {
      const { spec } = await cloud.api.get<ApiJson<V1Service>>(service());
      const [first, ...others] = spec?.ports ?? [];
      await edit(service(), "kubectl-edit", { spec: { ports: [{ ...first, port: 9999 }, ...others] } });
      await edit(service(), REPAIR_NAME, { spec: { ports: spec?.ports } });
      assert.match(await runRepair(), /^Service \S+ was edited, and was restored: spec\.ports/);
      const { metadata } = await cloud.api.get<V1Service>(service());
      assert.deepEqual(
        metadata?.managedFields?.map(({ manager }) => manager?.startsWith("pulumi-")),
        [true],
      );
    });

    it("keeps the values of a policy that pins images, and restarts no pod when the policy's digest changes", async () => {
      let digest = "1";
      const mutate = ({ object }: AdmissionRequest): void => {
        const { metadata, spec } = object as unknown as V1Deployment;
        Object.assign(metadata?.labels ?? {}, { "cost-centre": digest });
        for (const container of spec?.template.spec?.containers ?? [])
          if (!container.image?.includes("@")) container.image = `${container.image}@sha256:${digest.repeat(64)}`;
      };
      const kubeconfig = new KubeConfig();
      kubeconfig.loadFromFile(cloud.kubeconfigPath("admin"));
      const rules = [
        {
          apiGroups: ["apps"],
          apiVersions: ["v1"],
          resources: ["deployments", "statefulsets"],
          operations: ["UPDATE"],
        },
      ];
      const removeWebhook = await installWebhook(kubeconfig, { namespaces: [stack.namespace], rules, mutate });
      try {
        const readTemplate = async () => (await cloud.api.get<V1Deployment>(connect())).spec?.template;
        await waitUntil("the policy", async () => {
          await edit(connect(), "reloader", { metadata: { annotations: { seen: String(Date.now()) } } });
          return JSON.stringify(await readTemplate()).includes("@sha256:1");
        });
        const template = await readTemplate();
        await edit(connect().replace("deployments/kafka-connect", "statefulsets/kafka"), "reloader", {
          metadata: { annotations: { seen: "yes" } },
        });
        digest = "2";
        assert.match(await runRepair(), QUIET);
        await relabel(connect(), "kubectl-label");
        await cloud.api.delete(service());
        assert.match(await runRepair(), /^Service \S+ was missing[^\n]+\nDeployment \S+ was edited[^\n]+\nChecked/);
        assert.deepEqual([await readLabel(connect()), await readTemplate()], ["kafka-connect", template]);
      } finally {
        await removeWebhook();
      }
    });

    it("stops after three repairs in a row, names the other manager, and still restores other fields", async () => {
      for (let round = 0; round < 3; round++) {
        await relabel(service(), "label-controller");
        assert.match(await runRepair(), /^Service \S+ was edited, and was restored/);
      }
      await relabel(service(), "label-controller");
      await edit(service(), "kubectl-edit", { spec: { selector: { app: "other" } } });
      const givenUp =
        /restored 3 times in a row, but label-controller keeps changing it[^\n]*: metadata\.labels\.app\./;
      assert.match(await runRepair(), /^Service \S+ was edited, and was restored: spec\.selector\.\n/);
      assert.match(await runRepair(), givenUp);
      assert.equal(await readLabel(service()), "other");

      const pause = {
        apiVersion: "v1",
        kind: "ConfigMap",
        metadata: { namespace: stack.namespace, name: "kafka-paused" },
      };
      await cloud.api.apply(pause);
      assert.match(await runRepair(), /^Nothing is repaired now/);
      await cloud.api.delete(`${core}/configmaps/kafka-paused`);
      assert.match(await runRepair(), /was restored: metadata\.labels\.app\./);
    });

    it("reports a field that a controller applies, and does not restore it", async () => {
      const metadata = { namespace: stack.namespace, name: "kafka", labels: { app: "other" } };
      await cloud.api.apply({ apiVersion: "v1", kind: "Service", metadata }, "label-operator");
      assert.match(await runRepair(), /^Service \S+ has fields that label-operator maintains[^\n]+\nChecked/);
      assert.equal(await readLabel(service()), "other");
    });
  });
});
