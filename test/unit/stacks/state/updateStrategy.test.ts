/** Tests which StatefulSets keep their update strategy in a preview. */
import assert from "node:assert/strict";
import { keepUpdateStrategy, listSetsWithFixedStrategy } from "../../../../stacks/state/livePods/updateStrategy.ts";

const fieldsV1 = { "f:spec": { "f:updateStrategy": { "f:rollingUpdate": {} } } };
const liveSet = (name: string, operation: string) => ({
  kind: "StatefulSet",
  metadata: { name, managedFields: [{ operation, fieldsV1 }] },
});

describe("the update strategy in a preview", () => {
  it("stays as it is only if a plain request has set `rollingUpdate`", () => {
    const transform = keepUpdateStrategy(
      listSetsWithFixedStrategy([liveSet("old", "Update"), liveSet("new", "Apply")]),
    );
    const specOf = (name: string): unknown => {
      const props = { metadata: { name }, spec: { replicas: 3, updateStrategy: { type: "OnDelete" } } };
      return transform({ type: "kubernetes:apps/v1:StatefulSet", props, opts: {} } as never)?.props["spec"];
    };
    assert.deepEqual(specOf("old"), {
      replicas: 3,
      updateStrategy: { type: "RollingUpdate", rollingUpdate: { partition: 0 } },
    });
    assert.equal(specOf("new"), undefined);
  });
});
