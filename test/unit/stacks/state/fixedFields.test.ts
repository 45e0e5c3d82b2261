/** Tests how a preview treats the fields that a dry run of server-side apply cannot remove. */
import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { avoidFixedFields, listObjectsWithFixedField } from "../../../../stacks/state/livePods/fixedFields.ts";

const fieldsV1 = { "f:spec": { "f:maxUnavailable": {}, "f:updateStrategy": { "f:rollingUpdate": {} } } };

/** Returns the `spec` in a preview, if a request of the given operation has set the fields of the running object. */
function previewed(kind: string, operation: string, spec: Record<string, unknown>) {
  const live = [{ kind, metadata: { name: "kafka", managedFields: [{ operation, fieldsV1 }] } }];
  const args = { type: `kubernetes:group/v1:${kind}`, props: { metadata: { name: "kafka" }, spec }, opts: {} };
  return (avoidFixedFields(listObjectsWithFixedField(live))(args as never)?.props["spec"] ?? spec) as typeof spec;
}

describe("the preview of an object that a plain request has created", () => {
  it("keeps the update strategy of a StatefulSet", () => {
    const spec = { replicas: 3, updateStrategy: { type: "OnDelete" } };
    const updateStrategy = { type: "RollingUpdate", rollingUpdate: { partition: 0 } };
    assert.deepEqual(previewed("StatefulSet", "Update", spec), { replicas: 3, updateStrategy });
    assert.deepEqual(previewed("StatefulSet", "Apply", spec), spec);
  });

  it("leaves `minAvailable` unknown if it replaces `maxUnavailable`", () => {
    const kind = "PodDisruptionBudget";
    assert.ok(pulumi.Output.isInstance(previewed(kind, "Update", { minAvailable: 5 })["minAvailable"]));
    assert.deepEqual(previewed(kind, "Update", { maxUnavailable: 1 }), { maxUnavailable: 1 });
    assert.deepEqual(previewed(kind, "Apply", { minAvailable: 5 }), { minAvailable: 5 });
  });
});
