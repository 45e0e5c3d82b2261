import assert from "node:assert/strict";
import { inspectObject } from "../../../../components/repair/job/inspect.ts";
import type { ListedObject } from "../../../../components/repair/job/objectList.ts";
import type { ApiServerClient } from "../../../../components/shared/runtime/apiServer.ts";

const PULUMI = "pulumi-kubernetes-repair";
const REPLICAS = { "f:spec": { "f:replicas": {} } };

/** Inspects a workload that another manager has scaled from three replicas to four. */
function inspectScaled(kind: string, ifEdited: string, owner: object) {
  const metadata = { name: "kafka", namespace: "kafka" };
  const manifest = { apiVersion: "apps/v1", kind, metadata, spec: { replicas: 3 } };
  const listed = { api: "apis/apps/v1", plural: "", kind, ...metadata, ifMissing: "create", ifEdited, manifest };
  const stored = (replicas: number, entry: object) => ({
    ...manifest,
    metadata: { ...metadata, managedFields: [{ ...entry, fieldsV1: REPLICAS }] },
    spec: { replicas },
  });
  const send = (method: string) =>
    Promise.resolve({ code: 200, body: method === "GET" ? stored(4, owner) : stored(3, { manager: PULUMI }) });
  return inspectObject({ namespace: "kafka", send } as unknown as ApiServerClient, listed as ListedObject, () => false);
}

describe("the repair's verdict on a scaled workload", () => {
  it("says how to keep the edit of a StatefulSet before it says how to undo it, whoever has scaled it", async () => {
    for (const manager of ["kubectl", "k3s"]) {
      const [finding] = await inspectScaled("StatefulSet", "fail", { manager, subresource: "scale" });
      assert.ok(finding?.type === "problem");
      assert.match(finding.message, /replicas\. To keep the edit, write it into the stack file and run `up`\. To undo/);
    }
  });

  it("leaves a Deployment to an autoscaler of any name, but not to a person's tool", async () => {
    const isRepaired = async (manager: string) =>
      (await inspectScaled("Deployment", "restore", { manager, subresource: "scale" })).length > 0;
    for (const manager of ["kube-controller-manager", "k3s", "vpa-recommender", "keda", "ocean-controller"])
      assert.equal(await isRepaired(manager), false, manager);
    for (const manager of ["kubectl", "oc", "k9s", "node-fetch", "Mozilla"])
      assert.equal(await isRepaired(manager), true, manager);
  });
});

describe("the repair's verdict on a deleted StatefulSet", () => {
  function inspectWithPods(...pods: object[]) {
    const spec = { replicas: 3, selector: { matchLabels: { app: "kafka", pool: "a" } } };
    const metadata = { name: "kafka", namespace: "kafka" };
    const manifest = { apiVersion: "apps/v1", kind: "StatefulSet", metadata, spec };
    const listed = { plural: "statefulsets", kind: "StatefulSet", ...metadata, ifMissing: "create", manifest };
    const items = pods.map((pod) => ({ metadata: pod }));
    const send = (_method: string, { query }: { query?: { labelSelector: string } }) =>
      Promise.resolve(
        query?.labelSelector === "app=kafka,pool=a" ? { code: 200, body: { items } } : { code: 404, body: {} },
      );
    return inspectObject({ send } as unknown as ApiServerClient, listed as unknown as ListedObject, () => false);
  }

  it("is a problem if the new StatefulSet would stop a pod, even after a gap in the ordinals", async () => {
    const [finding] = await inspectWithPods({ name: "kafka-2" }, { name: "kafka-4" });
    assert.ok(finding?.type === "problem");
    assert.match(finding.message, /would stop kafka-4,/);
  });

  it("is a repair if the only further pods are stopping or belong to another StatefulSet", async () => {
    const stopping = { name: "kafka-3", deletionTimestamp: "2027-01-01T00:00:00Z" };
    const [finding] = await inspectWithPods({ name: "kafka-2" }, stopping, { name: "kafka-controller-4" });
    assert.equal(finding?.type, "repair");
  });
});
