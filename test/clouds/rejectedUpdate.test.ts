/** Tests the second attempt after the API server has rejected an update, which leaves old and new values in the state. */
import assert from "node:assert/strict";
import { KubeConfig, type V1Deployment } from "@kubernetes/client-node";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { installWebhook } from "../support/cluster/webhook.ts";

const REJECTION = "The policy is out of order.";

describe("a stack whose update a webhook has rejected", () => {
  let cloud: ImitatedCloud;
  let stack: CloudStack;

  before(async () => {
    cloud = await sharedCloud();
    stack = await CloudStack.open(cloud, "rejected", {
      preset: "none",
      kafka: { replicas: 1 },
      controllers: { mode: "combined" },
      connect: { enabled: true, replicas: 1 },
      verify: { enabled: false },
    });
    await stack.up();
  });
  after(() => stack.remove());

  it("gets the change with the next deployment", async () => {
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile(cloud.kubeconfigPath());
    const removeWebhook = await installWebhook(kubeconfig, {
      namespaces: [stack.namespace],
      rules: [{ apiGroups: ["apps"], apiVersions: ["v1"], resources: ["deployments"], operations: ["UPDATE"] }],
      mutate: ({ dryRun }) => {
        if (!dryRun) throw new Error(REJECTION);
      },
    });
    stack.configure({ connect: { replicas: 2 } });
    await assert.rejects(stack.up(), new RegExp(REJECTION)).finally(removeWebhook);

    await stack.up();
    const path = `/apis/apps/v1/namespaces/${stack.namespace}/deployments/kafka-connect`;
    assert.equal((await cloud.api.get<V1Deployment>(path)).spec?.replicas, 2);
    assert.deepEqual((await stack.preview()).steps, []);
  });
});
