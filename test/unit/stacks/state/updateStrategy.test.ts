/** Tests which StatefulSets get an unknown update strategy in a preview. */
import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { forceFullUpdate } from "../../../../stacks/state/interrupted.ts";
import { deferUpdateStrategy, listSetsWithFixedStrategy } from "../../../../stacks/state/livePods/updateStrategy.ts";

const fieldsV1 = { "f:spec": { "f:updateStrategy": { "f:rollingUpdate": {} } } };
const liveSet = (name: string, operation: string) => ({
  kind: "StatefulSet",
  metadata: { name, managedFields: [{ operation, fieldsV1 }] },
});

/** Returns the `spec` of a StatefulSet after the transformations of a preview that follows an interrupted deployment. */
function previewedSpec(name: string) {
  let props = { metadata: { name }, spec: { serviceName: "headless", updateStrategy: { type: "OnDelete" } } };
  for (const transform of [deferUpdateStrategy(["old"]), forceFullUpdate(1)]) {
    const args = { type: "kubernetes:apps/v1:StatefulSet", props, opts: {} };
    props = (transform(args as never)?.props as typeof props | undefined) ?? props;
  }
  return props.spec;
}

describe("the update strategy in a preview", () => {
  it("is deferred only if a plain request has set `rollingUpdate`", () => {
    assert.deepEqual(listSetsWithFixedStrategy([liveSet("old", "Update"), liveSet("new", "Apply")]), ["old"]);
    assert.deepEqual(previewedSpec("new").updateStrategy, { type: "OnDelete" });
    assert.ok(pulumi.Output.isInstance(previewedSpec("old").updateStrategy));
  });

  it("leaves the other fields known, because an unknown `serviceName` would plan a replacement", () => {
    assert.equal(previewedSpec("old").serviceName, "headless");
  });
});
