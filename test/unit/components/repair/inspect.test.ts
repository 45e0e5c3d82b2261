import assert from "node:assert/strict";
import { inspectObject } from "../../../../components/repair/job/inspect.ts";
import type { ListedObject } from "../../../../components/repair/job/objectList.ts";
import type { ApiServerClient } from "../../../../components/shared/runtime/apiServer.ts";

describe("the repair's remedy for an edited StatefulSet", () => {
  it("says how to keep the edit before it says how to undo it", async () => {
    const manifest = {
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      metadata: { name: "kafka", namespace: "kafka" },
      spec: { replicas: 3 },
    };
    const address = { api: "apis/apps/v1", plural: "statefulsets", kind: "StatefulSet", namespace: "kafka" };
    const listed = { ...address, name: "kafka", ifMissing: "create", ifEdited: "fail", manifest } as ListedObject;
    const send = (method: string) =>
      Promise.resolve({ code: 200, body: method === "GET" ? { ...manifest, spec: { replicas: 4 } } : manifest });
    const finding = await inspectObject({ namespace: "kafka", send } as unknown as ApiServerClient, listed);
    assert.ok(finding.type === "problem");
    assert.match(finding.message, /replicas\. To keep the edit, write it into the stack file and run `up`\. To undo/);
  });
});
