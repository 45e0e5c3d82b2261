import assert from "node:assert/strict";
import { extractDeployedObjects } from "../../../../stacks/state/deployedObjects.ts";

describe("the deployed objects", () => {
  it("include the rules of Roles, but no RoleBindings", () => {
    const start = "urn:pulumi:prod::kafka-platform::";
    const urn = (kind: string) => `${start}kafka:index:KafkaBalance$kubernetes:rbac.authorization.k8s.io/v1:${kind}::x`;
    const rules = [{ apiGroups: ["batch"], resources: ["jobs"], verbs: ["list"] }];
    const resources = {
      [urn("Role")]: { outputs: { metadata: { namespace: "kafka", name: "role" }, rules } },
      [urn("RoleBinding")]: { outputs: { metadata: { namespace: "kafka", name: "binding" } } },
    };
    assert.deepEqual([...extractDeployedObjects(resources, start, "").roleRules], [["kafka/role", rules]]);
  });
});
