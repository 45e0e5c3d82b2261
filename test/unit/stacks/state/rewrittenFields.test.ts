import assert from "node:assert/strict";
import { WAIT_FOR_READY } from "../../../../components/certificates/clusterCas.ts";
import { deferred } from "../../../../components/shared/deferred.ts";
import type { ComponentSpec } from "../../../../components/shared/objects.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { ignoreResumedCount, resumedMetadata } from "../../../../stacks/state/interrupted.ts";
import { ignoreRewrittenFields, selectUnchangedObjects } from "../../../../stacks/state/rewrittenFields.ts";
import { settings } from "../../../support/settings/deployments.ts";

const STACK = settings({ preset: "none" });
const IMAGE_PATH = "spec.template.spec.containers[0].image";
const specOf = (image: unknown, memory = "1Gi", replicas = 1) => ({
  replicas,
  template: { spec: { containers: [{ name: "connect", image, resources: { limits: { memory } } }] } },
});

/** Returns the ignored paths of an object that was last applied with the image `connect:1`. */
function ignoredPaths(
  declared: object,
  returned: object,
  { kind = "Deployment", labels = {}, resumed = 0, storedName = "connect", inputs = {} } = {},
): unknown {
  const annotations = resumed > 0 ? { "kafka-platform/resumed": String(resumed) } : {};
  const metadata = { name: storedName, namespace: STACK.namespace.name, annotations };
  const stored = { kind, metadata, spec: returned, __inputs: { spec: specOf("connect:1"), ...inputs } };
  const component = { objects: [{ kind, name: "connect", labels, body: { spec: declared } }] };
  const [group] = ignoreRewrittenFields(STACK, [component as unknown as ComponentSpec], [stored], resumed);
  const [object] = group?.objects ?? [];
  return object && "body" in object ? object.options?.ignoreChanges : assert.fail("The object is gone.");
}

describe("the fields that the cluster has rewritten", () => {
  const rewritten = specOf("connect:1@sha256:0123", "1Gi", 2);

  it("are ignored while the object is unchanged, even if the API server has reformatted a quantity", () => {
    assert.deepEqual(ignoredPaths(specOf("connect:1", "1024Mi"), rewritten), ["spec.replicas", IMAGE_PATH]);
  });

  it("are applied as soon as the object changes", () => {
    const { replicas: _, ...withoutReplicas } = specOf("connect:1");
    for (const declared of [specOf("connect:2"), specOf("connect:1", "2Gi"), withoutReplicas])
      assert.equal(ignoredPaths(declared, rewritten), undefined);
  });

  it("are applied if the settings change the object, whatever inputs the provider has stored", () => {
    const withCpu = (cpu: string) =>
      settings({ preset: "none", connect: { enabled: true, resources: { requests: { cpu } } } });
    const stored = ["Deployment", "Service"].map((kind) => ({
      kind,
      metadata: { name: "kafka-connect", namespace: STACK.namespace.name },
    }));
    const previous = { applied: flattenAppliedSettings(withCpu("250m")) };
    assert.deepEqual(selectUnchangedObjects(previous, withCpu("250m"), stored), stored);
    assert.deepEqual(selectUnchangedObjects(previous, withCpu("100m"), stored), stored.slice(1));
  });

  it("stay ignored although the state has another order of keys than the stack file", () => {
    const source = (name: string) => ({ image: `plugins.test/${name}:1` });
    const next = settings({
      preset: "none",
      connect: { enabled: true, plugins: { s3: source("s3"), jdbc: source("jdbc") } },
    });
    const stored = [{ kind: "Deployment", metadata: { name: "kafka-connect", namespace: STACK.namespace.name } }];
    const sorted = Object.entries(flattenAppliedSettings(next)).sort(([a], [b]) => a.localeCompare(b));
    assert.deepEqual(selectUnchangedObjects({ applied: Object.fromEntries(sorted) }, next, stored), stored);
  });

  it("are applied if only a label is added or removed", () => {
    const labels = { team: "payments" };
    for (const options of [{ labels }, { inputs: { metadata: { labels } } }])
      assert.equal(ignoredPaths(specOf("connect:1"), rewritten, options), undefined);
  });

  it("include a label that was sent, but that the stored object lacks", () => {
    const labels = { "example.com/team": "payments" };
    assert.deepEqual(
      ignoredPaths(specOf("connect:1"), specOf("connect:1"), { labels, inputs: { metadata: { labels } } }),
      ['metadata.labels["example.com/team"]'],
    );
  });

  it("do not include a value that only the deployment knows", () => {
    assert.deepEqual(ignoredPaths(specOf(deferred("image")), rewritten), ["spec.replicas"]);
  });

  describe("of a Certificate in a stack that has resumed a deployment", () => {
    const COUNT_PATH = 'metadata.annotations["kafka-platform/resumed.count"]';
    const body = { apiVersion: "cert-manager.io/v1", kind: "Certificate", spec: { duration: "2160h" } };
    const certificate = { kind: "CustomResource", id: "a", name: "a", labels: {}, body, ...WAIT_FOR_READY };
    const specs = [{ id: "a", type: "a", objects: [certificate] }] as unknown as ComponentSpec[];
    const metadata = { name: "a", namespace: STACK.namespace.name, ...WAIT_FOR_READY };
    const ignoredIn = ([spec]: readonly ComponentSpec[]): unknown =>
      spec?.objects.map((object) => ("body" in object ? object.options?.ignoreChanges : object))[0];
    const ignoredAfter = (sentMetadata: object, resumed: number): unknown => {
      const stored = { ...body, metadata, spec: { duration: "720h" }, __inputs: { ...body, metadata: sentMetadata } };
      return ignoredIn(ignoreRewrittenFields(STACK, ignoreResumedCount(specs, resumed, 1), [stored], resumed));
    };

    it("are ignored together with the stale count, under a key that the provider can ignore", () => {
      assert.deepEqual(ignoredAfter(resumedMetadata("Certificate", metadata, 1), 1), [COUNT_PATH, "spec.duration"]);
    });

    it("are ignored if the count was never sent, because an earlier release resumed the deployment", () => {
      assert.deepEqual(ignoredAfter(metadata, 1), [COUNT_PATH, "spec.duration"]);
    });

    it("are applied with the new count when the next deployment is resumed", () => {
      assert.equal(ignoredAfter(resumedMetadata("Certificate", metadata, 1), 2), undefined);
    });

    it("include the stale count under plain `pulumi`, which does not use the stored objects", () => {
      assert.deepEqual(ignoredIn(ignoreResumedCount(specs, 1, 1)), [COUNT_PATH]);
    });
  });

  it("do not exist in a cluster that only adds defaults", () => {
    assert.equal(ignoredPaths(specOf("connect:1"), { ...specOf("connect:1"), revisionHistoryLimit: 10 }), undefined);
  });

  it("are still ignored in a stack that has once resumed a deployment", () => {
    const returned = { ...specOf("connect:1@sha256:0123"), minReadySeconds: 1 };
    const inputs = {
      metadata: { annotations: { "kafka-platform/resumed": "1" } },
      spec: { ...specOf("connect:1"), minReadySeconds: 1 },
    };
    for (const options of [{ inputs }, { kind: "Job", storedName: "connect-1" }])
      assert.deepEqual(ignoredPaths(specOf("connect:1"), returned, { ...options, resumed: 1 }), [IMAGE_PATH]);
  });
});
