/** Tests how a preview treats the fields that a dry run of server-side apply cannot remove. */
import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { avoidFixedFields, listObjectsWithFixedField } from "../../../../stacks/state/livePods/fixedFields.ts";

const fieldsV1 = { "f:spec": { "f:maxUnavailable": {}, "f:updateStrategy": { "f:rollingUpdate": {} } } };

/** Transforms an object for a preview, if a request of the given operation has set the fields of the running object. */
function transform(kind: string, operation: string, spec: object, storedSpec?: object, fields: object = fieldsV1) {
  const metadata = { name: "kafka" };
  const live = [{ kind, metadata: { ...metadata, managedFields: [{ operation, fieldsV1: fields }] } }];
  const stored = storedSpec === undefined ? [] : [{ kind, metadata, spec: storedSpec }];
  const args = { type: `kubernetes:group/v1:${kind}`, props: { metadata, spec }, opts: { ignoreChanges: ["status"] } };
  return avoidFixedFields(listObjectsWithFixedField(live, stored))(args as never) ?? args;
}

const previewed = (...args: Parameters<typeof transform>) =>
  transform(...args).props["spec"] as Record<string, unknown>;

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

describe("the preview of an object in which kubectl has replaced a field with its alternative", () => {
  it("ignores the field if the state already has the program's value, so that no update appears", () => {
    for (const [kind, spec, path] of [
      ["PodDisruptionBudget", { minAvailable: 2 }, "spec"],
      ["StatefulSet", { replicas: 3, updateStrategy: { type: "OnDelete" } }, "spec.updateStrategy"],
    ] as const) {
      const { props, opts } = transform(kind, "Update", spec, spec);
      assert.deepEqual(props["spec"], spec);
      assert.deepEqual(opts.ignoreChanges, ["status", path]);
    }
  });

  it("shows the update if the program's value has changed", () => {
    const spec = previewed("PodDisruptionBudget", "Update", { minAvailable: 2 }, { minAvailable: 1 });
    assert.ok(pulumi.Output.isInstance(spec["minAvailable"]));
  });

  it("shows the update after a refresh, even if the program's value is zero", () => {
    const spec = previewed("PodDisruptionBudget", "Update", { minAvailable: 0 }, { maxUnavailable: 2 });
    assert.ok(pulumi.Output.isInstance(spec["minAvailable"]));
  });

  it("leaves `maxUnavailable` unknown if a refresh restores it", () => {
    const fields = { "f:spec": { "f:minAvailable": {} } };
    const spec = previewed("PodDisruptionBudget", "Update", { maxUnavailable: 1 }, undefined, fields);
    assert.ok(pulumi.Output.isInstance(spec["maxUnavailable"]));
  });
});
