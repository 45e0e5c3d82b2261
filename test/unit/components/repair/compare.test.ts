import assert from "node:assert/strict";
import { isUntouched, type LiveObject, type ManagedFields } from "../../../../components/repair/job/compare.ts";

const PULUMI = "pulumi-kubernetes-test";
const manifest = (spec: object) => ({ apiVersion: "v1", kind: "Deployment", metadata: { name: "a" }, spec });
const live = (spec: object, ...managedFields: ManagedFields[]): LiveObject => ({
  ...manifest(spec),
  metadata: { name: "a", uid: "1", resourceVersion: "1", managedFields },
});

describe("the repair's comparison of an object with its manifest", () => {
  it("needs no dry run for defaults and a status, but does for a removed field or another manager", () => {
    const wanted = manifest({ ports: [{ port: 1 }] });
    const spec = { ports: [{ port: 1, protocol: "TCP" }] };
    const own = [{ manager: PULUMI }, { manager: "controller", subresource: "status" }];
    assert.equal(isUntouched(live(spec, ...own), wanted, PULUMI), true);
    assert.equal(isUntouched(live({}, ...own), wanted, PULUMI), false);
    assert.equal(isUntouched(live(spec, ...own, { manager: "kubectl-edit" }), wanted, PULUMI), false);
  });
});
