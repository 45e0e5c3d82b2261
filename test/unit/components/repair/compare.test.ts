import assert from "node:assert/strict";
import {
  isUntouched,
  type LiveObject,
  listDifferences,
  type ManagedFields,
  overwritesOwnValue,
  withKeptFields,
} from "../../../../components/repair/job/compare.ts";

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

  it("lists the paths of differences without their values, and ignores what the server maintains", () => {
    const before = { data: { password: "a" }, ports: [{ port: 1 }], status: 1, metadata: { generation: 1 } };
    const after = { data: { password: "b" }, ports: [{ port: 2 }], status: 2, metadata: { generation: 2 } };
    assert.deepEqual(listDifferences(before, after), ["data.password", "ports[0].port"]);
  });

  it("tells a value of a later deployment from a manual edit", () => {
    const fieldsV1 = { "f:spec": { "f:ports": { 'k:{"port":1}': { ".": {}, "f:name": {} } } } };
    const running = live({ replicas: 0, ports: [{ port: 1, name: "a" }] }, { manager: PULUMI, fieldsV1 });
    const overwrites = (spec: object) => overwritesOwnValue(running, manifest(spec), PULUMI);
    assert.equal(overwrites({ replicas: 1, ports: [{ port: 2 }, { port: 1, name: "a" }] }), false);
    assert.equal(overwrites({ replicas: 0, ports: [{ port: 1, name: "b" }] }), true);
    assert.equal(overwrites({ replicas: 0, ports: [] }), true);
  });

  it("leaves the replicas to an autoscaler, but not to `kubectl scale`", () => {
    const specAfter = (manager: string) =>
      JSON.stringify(
        withKeptFields(manifest({ replicas: 2 }), live({ replicas: 5 }, { manager, subresource: "scale" }))["spec"],
      );
    assert.deepEqual(["kube-controller-manager", "kubectl"].map(specAfter), ["{}", '{"replicas":2}']);
  });
});
