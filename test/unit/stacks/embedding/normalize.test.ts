import assert from "node:assert/strict";
import { deferred, resolveDeferredValues } from "../../../../components/shared/deferred.ts";
import type { ComponentSpec } from "../../../../components/shared/objects.ts";
import { encodeSecrets, normalizeObjects } from "../../../../stacks/embedding/normalize.ts";
import { UNKNOWN } from "../../../../stacks/embedding/unknownCluster.ts";

function rewrite(change: typeof encodeSecrets, kind: string, body: object): unknown {
  const [group] = change([{ kind: "Group", objects: [{ kind, body }] } as unknown as ComponentSpec]);
  return (group?.objects[0] as { body: unknown }).body;
}

describe("encodeSecrets", () => {
  it("moves plain and deferred text to `data`, where it replaces an entry with the same key", () => {
    const body = { data: { a: "b2xk", b: "a2VwdA==" }, stringData: { a: "né", c: deferred("password") } };
    assert.deepEqual(
      resolveDeferredValues(rewrite(encodeSecrets, "Secret", body), () => "secret"),
      { data: { a: "bsOp", b: "a2VwdA==", c: "c2VjcmV0" } },
    );
  });

  it("keeps an empty `stringData`, as the provider does", () => {
    assert.deepEqual(rewrite(encodeSecrets, "Secret", { stringData: {} }), { stringData: {} });
  });
});

describe("normalizeObjects", () => {
  it("omits the empty fields that Kubernetes omits, and keeps the others", () => {
    const spec = { replicas: 0, volumes: [{ emptyDir: {} }], env: [{ name: "A", value: "" }], tolerations: [] };
    assert.deepEqual(rewrite(normalizeObjects, "Deployment", { metadata: { labels: {} }, spec }), {
      metadata: {},
      spec: { replicas: 0, volumes: [{ emptyDir: {} }], env: [{ name: "A" }] },
    });
  });

  it("marks a quantity as unknown only if Kubernetes may write it differently", () => {
    const resources = { requests: { cpu: "500m", memory: "1024Mi" }, limits: { cpu: "0.5", memory: "1536Mi" } };
    assert.deepEqual(rewrite(normalizeObjects, "Deployment", { resources }), {
      resources: { requests: { cpu: "500m", memory: UNKNOWN }, limits: { cpu: UNKNOWN, memory: "1536Mi" } },
    });
  });

  it("does not take the keys of a ConfigMap or of labels for fields", () => {
    const body = { metadata: { labels: { value: "", max: "x" } }, data: { value: "", default: "text" } };
    assert.deepEqual(rewrite(normalizeObjects, "ConfigMap", body), body);
  });
});
