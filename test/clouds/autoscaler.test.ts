/** Tests what the real provider does to a Deployment that an autoscaler has scaled, while a policy rewrites its image. */
import assert from "node:assert/strict";
import { KubeConfig, type V1Deployment } from "@kubernetes/client-node";
import { type DeployOptions, planParts } from "../../deploy/index.ts";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { installWebhook } from "../support/cluster/webhook.ts";
import { applyPolicy } from "../support/demanding/admission.ts";

describe("a Deployment with an autoscaler", () => {
  let cloud: ImitatedCloud;
  let stack: CloudStack;
  let removeWebhook: () => Promise<void>;
  const path = () => `/apis/apps/v1/namespaces/${stack.namespace}/deployments/kafka-connect`;
  const scale = (replicas: number, manager = "k3s") =>
    cloud.api.patch(`${path()}/scale?fieldManager=${manager}`, { spec: { replicas } });
  const readPlan = async () =>
    planParts(await stack.preview())
      .flatMap(({ lines }) => lines)
      .join("\n");

  /** Deploys, and returns the number of replicas afterwards. */
  async function deploy(options: DeployOptions = {}): Promise<number | undefined> {
    await stack.up(options);
    return (await cloud.api.get<V1Deployment>(path())).spec?.replicas;
  }

  before(async () => {
    cloud = await sharedCloud();
    stack = await CloudStack.open(cloud, "autoscaled", {
      preset: "none",
      kafka: { replicas: 1 },
      controllers: { mode: "combined" },
      connect: { enabled: true, replicas: 2, heap: "256m" },
      verify: { enabled: false },
    });
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile(cloud.kubeconfigPath());
    removeWebhook = await installWebhook(kubeconfig, {
      namespaces: [stack.namespace],
      rules: [
        { apiGroups: ["apps"], apiVersions: ["v1"], resources: ["deployments"], operations: ["CREATE", "UPDATE"] },
      ],
      mutate: (request) => {
        applyPolicy(request, 1);
      },
    });
    await stack.up();
  });
  after(async () => {
    await removeWebhook();
    await stack.remove();
  });

  it("keeps its replicas in an update, whose plan counts the running pods", async () => {
    await scale(3);
    stack.configure({ connect: { heap: "300m" } });
    const plan = await readPlan();
    assert.equal(await deploy(), 3);
    assert.match(plan, /^Deployment kafka-connect: 3 pods restart [^;\n]+$/m);
    assert.doesNotMatch(plan, /spec\.replicas/);
    assert.deepEqual((await stack.preview()).steps, []);
  });

  it("keeps its replicas in a deployment that refreshes", async () => {
    await scale(4);
    assert.equal(await deploy({ refresh: true }), 4);
    assert.deepEqual((await stack.preview()).steps, []);
  });

  it("has the pods that a new number would stop in the plan", async () => {
    await scale(6);
    stack.configure({ connect: { replicas: 3 } });
    assert.match(await readPlan(), /^Deployment kafka-connect: .*3 pods are removed \(6 → 3\)$/m);
    await scale(4);
  });

  it("gets a new number from the stack file, also after the file has adopted the autoscaler's number", async () => {
    for (const replicas of [4, 2]) {
      stack.configure({ connect: { replicas } });
      assert.equal(await deploy(), replicas);
    }
  });

  it("gets the stack's number back if the autoscaler goes below that number, or after a scale with kubectl", async () => {
    await scale(1);
    assert.equal(await deploy({ refresh: true }), 2);
    await scale(3, "kubectl");
    assert.equal(await deploy({ refresh: true }), 2);
  });

  it("gets a new number that a refresh has stored earlier, in a cluster without the policy", async () => {
    await removeWebhook();
    await deploy({ refresh: true });
    await scale(4);
    await deploy({ refresh: true });
    await scale(2, "kubectl");
    assert.deepEqual((await stack.preview()).steps, []);
    stack.configure({ connect: { replicas: 4 } });
    assert.equal(await deploy(), 4);
  });
});
