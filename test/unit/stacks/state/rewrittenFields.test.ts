import assert from "node:assert/strict";
import type { ComponentSpec } from "../../../../components/shared/objects.ts";
import { ignoreRewrittenFields } from "../../../../stacks/state/rewrittenFields.ts";
import { settings } from "../../../support/settings/deployments.ts";

const STACK = settings({ preset: "none" });
const specOf = (image: string, memory = "1Gi", replicas = 1) => ({
  replicas,
  template: { spec: { containers: [{ name: "connect", image, resources: { limits: { memory } } }] } },
});

/** Returns the ignored paths of a Deployment that was last applied with the image `connect:1`. */
function ignoredPaths(declared: object, returned: object): unknown {
  const metadata = { name: "kafka-connect", namespace: STACK.namespace.name };
  const stored = { kind: "Deployment", metadata, spec: returned, __inputs: { spec: specOf("connect:1") } };
  const component = { objects: [{ kind: "Deployment", name: metadata.name, body: { spec: declared } }] };
  const [object] = ignoreRewrittenFields(STACK, [component as unknown as ComponentSpec], [stored])[0]?.objects ?? [];
  return object && "body" in object ? object.options?.ignoreChanges : assert.fail("The Deployment is gone.");
}

describe("the fields that the cluster has rewritten", () => {
  const rewritten = specOf("connect:1@sha256:0123", "1Gi", 2);

  it("are ignored while the object is unchanged, even if the API server has reformatted a quantity", () => {
    assert.deepEqual(ignoredPaths(specOf("connect:1", "1024Mi"), rewritten), [
      "spec.replicas",
      "spec.template.spec.containers[0].image",
    ]);
  });

  it("are applied as soon as the object changes", () => {
    const { replicas: _, ...withoutReplicas } = specOf("connect:1");
    for (const declared of [specOf("connect:2"), specOf("connect:1", "2Gi"), withoutReplicas])
      assert.equal(ignoredPaths(declared, rewritten), undefined);
  });

  it("do not exist in a cluster that only adds defaults", () => {
    assert.equal(ignoredPaths(specOf("connect:1"), { ...specOf("connect:1"), revisionHistoryLimit: 10 }), undefined);
  });
});
