import assert from "node:assert/strict";
import { KafkaNamespace, type KafkaNamespaceArgs } from "../../../compat/classes/namespace.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import { testIdentity } from "../../support/mocks/fixtures.ts";
import { inputAt, resolveOutput, runWithMocks } from "../../support/mocks/world.ts";

const args = (change: Partial<KafkaNamespaceArgs> = {}): KafkaNamespaceArgs => ({
  name: "kafka",
  create: true,
  labels: platformLabels("kafka", testIdentity),
  podSecurity: "restricted",
  deletionProtection: false,
  ...change,
});
const make = (change?: Partial<KafkaNamespaceArgs>) =>
  runWithMocks(() => new KafkaNamespace("namespace", args(change)));

describe("KafkaNamespace", () => {
  it("R-NS-01 R-PRG-18 creates the namespace with the labels of its system and environment", async () => {
    const { inventory, one, result } = await make();
    assert.deepEqual(inventory(), ["KafkaNamespace namespace", "Namespace namespace-namespace"]);
    assert.equal(inputAt(one("Namespace"), "metadata.name"), "kafka");
    const found = inputAt(one("Namespace"), "metadata.labels") as Record<string, string>;
    assert.equal(found["app"], "kafka");
    assert.equal(found["kafka-platform/system"], "selfmonitor");
    assert.equal(found["kafka-platform/environment"], "dev");
    assert.equal(await resolveOutput(result.namespace, "namespace"), "kafka");
  });

  it("R-NS-02 limits the total requests of pods and claims with a ResourceQuota", async () => {
    const { one } = await make({ quota: { cpu: "50", memory: "200Gi", storage: "5Ti" } });
    const quota = one("ResourceQuota");
    assert.equal(quota.name, "namespace-quota");
    assert.equal(inputAt(quota, "metadata.namespace"), "kafka");
    assert.deepEqual(inputAt(quota, "spec.hard"), {
      "requests.cpu": "50",
      "requests.memory": "200Gi",
      "requests.storage": "5Ti",
    });
  });

  it("R-NS-03 sets default and maximum container resources with a LimitRange", async () => {
    const limitRange = {
      default: { cpu: "500m", memory: "512Mi" },
      defaultRequest: { cpu: "100m", memory: "128Mi" },
      max: { cpu: "8", memory: "32Gi" },
    };
    const { one } = await make({ limitRange });
    assert.deepEqual(inputAt(one("LimitRange"), "spec.limits"), [{ type: "Container", ...limitRange }]);
  });

  it("creates no ResourceQuota and no LimitRange if none is configured", async () => {
    const { all } = await make({ quota: null, limitRange: null });
    assert.deepEqual([...all("ResourceQuota"), ...all("LimitRange")], []);
  });

  it("R-NS-04 R-MON-17 labels the namespace for Istio injection only if istioInjection is set", async () => {
    const withMesh = (await make({ istioInjection: true })).one("Namespace");
    assert.equal(inputAt(withMesh, "metadata.labels.istio-injection"), "enabled");
    const without = (await make()).one("Namespace");
    assert.equal(inputAt(without, "metadata.labels.istio-injection"), undefined);
  });

  it("R-NS-06 sets the stack's Pod Security Standard for the modes enforce, audit and warn", async () => {
    for (const level of ["restricted", "baseline"] as const) {
      const found = inputAt((await make({ podSecurity: level })).one("Namespace"), "metadata.labels") as Record<
        string,
        string
      >;
      for (const mode of ["enforce", "audit", "warn"]) {
        assert.equal(found[`pod-security.kubernetes.io/${mode}`], level, mode);
      }
    }
  });

  it("R-NS-07 only reads an existing namespace, so that it is never changed or deleted", async () => {
    const { one, all, result } = await make({ create: false, quota: { cpu: "1", memory: "1Gi", storage: "1Gi" } });
    assert.equal(all("Namespace").length, 1);
    assert.equal(one("Namespace").read, true);
    assert.equal(inputAt(one("ResourceQuota"), "metadata.namespace"), "kafka");
    assert.equal(await resolveOutput(result.namespace, "namespace"), "kafka");
  });

  it("protects and retains the namespace only with deletionProtection", async () => {
    const protectedOne = (await make({ deletionProtection: true })).one("Namespace").options;
    assert.deepEqual([protectedOne.protect, protectedOne.retainOnDelete], [true, true]);
    const free = (await make()).one("Namespace").options;
    assert.deepEqual([free.protect, free.retainOnDelete], [false, false]);
  });
});
