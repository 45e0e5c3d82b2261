/** Tests the invariants that must hold for every stack file, and for every preset in every environment. */

import assert from "node:assert/strict";
import { enabledComponentPods } from "../../../components/enabled.ts";
import { type Labels, platformPodSelector } from "../../../components/shared/labels.ts";
import { countBrokers, POOL_LABEL } from "../../../kafka/brokers/ids.ts";
import { sum } from "../../../kafka/values/lists.ts";
import { itHoldsForEveryStack, recordedName, resourcesOfKinds } from "../../support/mocks/invariants.ts";
import type { Recording } from "../../support/mocks/record.ts";
import { ALL_STACKS, GOLDEN_STACKS, recordedStack } from "../../support/mocks/stacks.ts";
import { expectPlain, expectSecret, inputAt, type RecordedResource, resourceKind } from "../../support/mocks/world.ts";
import { matchesSelector } from "../../support/security/networkPolicy.ts";

const property = (text: string, key: string) => new RegExp(`^${key.replaceAll(".", "\\.")}=(.*)$`, "m").exec(text)?.[1];

/** The cluster-scoped kinds. */
const OF_THE_CLUSTER = new Set(["Namespace", "ClusterRole", "ClusterRoleBinding"]);

describe("every stack", function () {
  this.timeout(240_000);

  const systems = new Set<string>();
  itHoldsForEveryStack(
    "R-PRG-01 is deployed by the same program, for every preset and environment",
    (resources, stack, { outputs }) => {
      const { preset, environment, namespace } = stack.settings();
      if (preset !== "none") systems.add(`${preset} ${environment}`);
      assert.equal(outputs["namespace"], namespace.name);
      assert.equal(resourcesOfKinds(resources, "KafkaBrokers").length, 1);
      if (stack === ALL_STACKS.at(-1)) assert.equal(systems.size, 4 * 3, "four systems, three environments");
    },
  );

  itHoldsForEveryStack("gives each resource an explicit provider, never the default one", (resources) => {
    for (const { custom, type, options, urn } of resources) {
      // A Stash needs no provider, because the Pulumi engine manages it.
      if (!custom || type.startsWith("pulumi:")) continue;
      const expected = type.startsWith("kubernetes:") ? "::kubernetes::" : "::random::";
      assert.ok(options.provider.includes(expected), `${urn} has provider "${options.provider}"`);
    }
  });

  itHoldsForEveryStack("names each child after its parent", (resources) => {
    const byUrn = new Map(resources.map((resource) => [resource.urn, resource]));
    for (const { name, options } of resources) {
      const parent = byUrn.get(options.parent);
      if (parent) assert.ok(name.startsWith(`${parent.name}-`), `${name} under ${parent.name}`);
    }
  });

  itHoldsForEveryStack("registers each Pulumi name and each Kubernetes object once", (resources) => {
    const repeated = (keys: readonly string[]) => keys.filter((key, index) => keys.indexOf(key) !== index);
    assert.deepEqual(repeated(resources.map(({ type, name }) => `${type} ${name}`)), []);
    const objects = resourcesOfKinds(resources, ...resources.map(resourceKind))
      .filter(({ type }) => type.startsWith("kubernetes:"))
      .map(
        (resource) =>
          `${resourceKind(resource)} ${String(inputAt(resource, "metadata.namespace"))}/${recordedName(resource)}`,
      );
    assert.deepEqual(repeated(objects.filter((object) => !object.includes("undefined"))), []);
  });

  itHoldsForEveryStack(
    "awaits no Service, because the provider could store the Service as it was before the change",
    (resources) => {
      for (const service of resourcesOfKinds(resources, "Service"))
        assert.equal(inputAt(service, "metadata.annotations[pulumi.com/skipAwait]"), "true", service.name);
    },
  );

  itHoldsForEveryStack("registers outputs for every component", (resources, _, { componentOutputs }) => {
    for (const { custom, urn } of resources) {
      if (!custom) assert.ok(Object.keys(componentOutputs.get(urn) ?? {}).length > 0, `${urn} registered no outputs`);
    }
  });

  itHoldsForEveryStack("R-PRG-18 labels every object with its app, system and environment", (resources, stack) => {
    const { environment } = stack.settings();
    const ofParts = enabledComponentPods(stack.settings()).map(({ app }) => app);
    for (const resource of resources) {
      if (!resource.type.startsWith("kubernetes:") || resource.read) continue;
      const labels = inputAt(resource, "metadata.labels") as Record<string, string>;
      const app = labels["app"] ?? "";
      assert.ok(/^(kafka(-[a-z]+)*|zookeeper)$/.test(app) || ofParts.includes(app), resource.urn);
      assert.equal(labels["kafka-platform/environment"], environment, resource.urn);
      assert.ok(labels["kafka-platform/system"], resource.urn);
    }
  });

  itHoldsForEveryStack("names every object explicitly and puts it into a namespace", (resources) => {
    for (const resource of resources) {
      if (!resource.type.startsWith("kubernetes:") || resource.read) continue;
      assert.match(recordedName(resource), /^[a-z0-9][a-z0-9.-]*$/, resource.urn);
      if (!OF_THE_CLUSTER.has(resourceKind(resource))) assert.ok(inputAt(resource, "metadata.namespace"), resource.urn);
    }
  });

  itHoldsForEveryStack(
    "has one StatefulSet for each role or pool, each with its headless Service and PodDisruptionBudget",
    (resources) => {
      const sets = resourcesOfKinds(resources, "StatefulSet");
      assert.equal(new Set(sets.map((set) => JSON.stringify(inputAt(set, "spec.selector")))).size, sets.length);
      for (const set of sets) {
        const { [POOL_LABEL]: _, ...selector } = inputAt(set, "spec.selector.matchLabels") as Labels;
        const headless = resourcesOfKinds(resources, "Service").filter(
          (service) => recordedName(service) === inputAt(set, "spec.serviceName"),
        );
        assert.equal(headless.length, 1);
        const [service] = headless;
        assert.ok(service);
        assert.equal(inputAt(service, "spec.clusterIP"), "None");
        const selected = inputAt(service, "spec.selector");
        assert.deepEqual(selected, platformPodSelector(selector));
        const budgets = resourcesOfKinds(resources, "PodDisruptionBudget").filter(
          (budget) => JSON.stringify(inputAt(budget, "spec.selector.matchLabels")) === JSON.stringify(selected),
        );
        assert.equal(budgets.length, 1);
        const budget = budgets[0];
        assert.ok(budget);
        const members = inputAt(set, "spec.replicas") as number;
        const ensemble = inputAt(set, "metadata.labels.app") === "zookeeper";
        const pools = resourcesOfKinds(resources, "StatefulSet")
          .filter((other) => inputAt(other, "spec.serviceName") === inputAt(set, "spec.serviceName"))
          .map((pool) => inputAt(pool, "spec.replicas") as number);
        // ZooKeeper must keep its majority. Every other role allows one unavailable pod at a time.
        if (ensemble) assert.equal(inputAt(budget, "spec.minAvailable"), members === 1 ? 0 : (members + 1) / 2);
        else if (pools.length > 1) assert.equal(inputAt(budget, "spec.minAvailable"), sum(pools) - 1);
        else assert.equal(inputAt(budget, "spec.maxUnavailable"), 1);
      }
    },
  );

  itHoldsForEveryStack("has selectors that match its own pods, but no others with the same `app`", (resources) => {
    const templates = resourcesOfKinds(resources, "StatefulSet", "Deployment").map(
      (set) => inputAt(set, "spec.template.metadata.labels") as Labels,
    );
    let checked = 0;
    for (const resource of resourcesOfKinds(resources, "Service", "PodDisruptionBudget")) {
      const path = resourceKind(resource) === "Service" ? "spec.selector" : "spec.selector.matchLabels";
      const matchLabels = inputAt(resource, path) as Labels;
      const app = matchLabels["app"];
      // A Service for a single broker selects the pod by its name.
      if (app === undefined) continue;
      const own = templates.filter((labels) => labels["app"] === app);
      assert.equal(own.filter((labels) => !(POOL_LABEL in labels)).length, 1, resource.urn);
      assert.ok(
        own.every((labels) => matchesSelector({ matchLabels }, labels)),
        resource.urn,
      );
      assert.ok(!matchesSelector({ matchLabels }, { app, "app.kubernetes.io/name": app }), resource.urn);
      checked++;
    }
    assert.ok(checked >= 3);
  });

  itHoldsForEveryStack("R-BRK-29 asks for no more replicas than there are brokers", (resources, stack) => {
    const replicas = countBrokers(stack.settings());
    const texts = resourcesOfKinds(resources, "ConfigMap").flatMap((map) =>
      Object.entries((inputAt(map, "data") ?? {}) as Record<string, string>),
    );
    let checked = 0;
    for (const [file, text] of texts) {
      for (const key of ["replication.factor", "default.replication.factor", "offsets.topic.replication.factor"]) {
        const factor = property(text, key);
        if (factor === undefined) continue;
        const inSync = Number(property(text, "min.insync.replicas") ?? 1);
        assert.ok(Number(factor) <= replicas, `${file}: ${key}=${factor} of ${replicas} brokers`);
        assert.ok(inSync <= Math.max(1, Number(factor) - 1), `${file}: min.insync.replicas=${inSync} of ${factor}`);
        checked++;
      }
    }
    assert.ok(checked > 0);
  });

  itHoldsForEveryStack("keeps secrets out of ConfigMaps, and marks the data of Secrets as secret", (resources) => {
    for (const map of resourcesOfKinds(resources, "ConfigMap")) expectPlain(map);
    for (const secret of resourcesOfKinds(resources, "Secret").filter(({ read }) => !read)) {
      // A Secret that a program in the cluster fills has neither field.
      const filled = ["data", "stringData"].filter((field) => inputAt(secret, field) !== undefined);
      for (const field of filled) expectSecret(secret, field);
      if (filled.length === 0) assert.deepEqual(secret.options.ignoreChanges, ["data", "stringData"], secret.urn);
    }
  });

  itHoldsForEveryStack("keeps every ConfigMap within Kubernetes' size limit", (resources) => {
    for (const map of resourcesOfKinds(resources, "ConfigMap"))
      assert.ok(JSON.stringify([inputAt(map, "data"), inputAt(map, "binaryData")]).length < 1_000_000, map.urn);
  });

  itHoldsForEveryStack("protects only stateful resources, and only with deletionProtection", (resources, stack) => {
    const { deletionProtection } = stack.settings();
    for (const resource of resources) {
      // The CA is protected because all clients trust it. ksqlDB is not, because it rebuilds its state from topics.
      const stateful =
        (["StatefulSet", "RandomId", "Namespace"].includes(resourceKind(resource)) &&
          !resource.read &&
          resource.name !== "ksqldb-servers") ||
        (resourceKind(resource) === "Certificate" && inputAt(resource, "spec.isCA") === true);
      assert.equal(resource.options.protect, stateful && deletionProtection, resource.urn);
    }
  });

  itHoldsForEveryStack("never plans a change of claim templates", (resources) => {
    for (const set of resourcesOfKinds(resources, "StatefulSet")) {
      assert.deepEqual(set.options.ignoreChanges, ["spec.volumeClaimTemplates"], set.urn);
      assert.deepEqual(inputAt(set, "spec.persistentVolumeClaimRetentionPolicy"), {
        whenDeleted: "Retain",
        whenScaled: "Retain",
      });
    }
  });

  itHoldsForEveryStack(
    "R-PRG-07 creates namespace, ZooKeeper, controllers, brokers and topics in order, then verification and clients",
    (all) => {
      const component = (name: string) => all.find((resource) => !resource.custom && resource.name === name);
      const order = ["namespace", "zookeeper", "controllers", "brokers", "topics"]
        .map(component)
        .filter((found) => found !== undefined);
      const after = (later: RecordedResource, earlier: RecordedResource) => {
        const inside = all
          .filter(({ options, custom }) => custom && options.parent === earlier.urn)
          .map(({ urn }) => urn);
        const missing = inside.filter((urn) => !later.options.dependsOn.includes(urn));
        assert.deepEqual(missing, [], `${later.name} does not wait for ${earlier.name}`);
      };
      for (const [index, later] of order.entries()) {
        const earlier = order[index - 1];
        if (earlier) after(later, earlier);
      }
      const topics = order.at(-1);
      for (const last of [component("verify"), component("clients")]) if (last && topics) after(last, topics);
    },
  );

  it("uses the configured cluster domain in every address", async () => {
    for (const stack of GOLDEN_STACKS) {
      const settings = stack.settings();
      const elsewhere = { ...settings, namespace: { ...settings.namespace, clusterDomain: "corp.example" } };
      const { resources, outputs } = await recordedStack({ ...stack, settings: () => elsewhere });
      const text = JSON.stringify([resources.map(({ inputs }) => inputs), outputs]);
      assert.match(text, /kafka\.[-a-z]+\.svc\.corp\.example/, stack.title);
      assert.doesNotMatch(text, /cluster\.local/, stack.title);
    }
  });

  it("is the same in a preview as in an update", async () => {
    for (const stack of ALL_STACKS) {
      const shape = ({ resources }: Recording<unknown>) => resources.map(({ type, name }) => `${type} ${name}`).sort();
      const preview = await recordedStack(stack, { preview: true });
      assert.deepEqual(shape(preview), shape(await recordedStack(stack)), stack.title);
    }
  });
});
