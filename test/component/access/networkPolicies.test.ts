import assert from "node:assert/strict";
import { memoize } from "../../../components/shared/memoize.ts";
import { recordedName, resourcesOfKinds } from "../../support/mocks/invariants.ts";
import { GOLDEN_STACKS, recordedStack } from "../../support/mocks/stacks.ts";
import type { RecordedResource } from "../../support/mocks/world.ts";
import { FLOW_CASES } from "../../support/security/flowCases.ts";
import {
  actualReachability,
  expectedReachability,
  type FlowCase,
  flowSettings,
  flowWorld,
} from "../../support/security/flowMatrix.ts";
import { isConnectionAllowed, type PolicyManifest } from "../../support/security/networkPolicy.ts";

const worldOf = memoize((one: FlowCase) => flowWorld(flowSettings(one)));
const policiesOf = async (title: string) => {
  const found = FLOW_CASES.find((one) => one.title === title);
  assert.ok(found, title);
  return (await worldOf(found)).policies;
};
/** Returns the stack's network policies, without the policies that components create regardless of the settings. */
const ofStack = (resources: readonly RecordedResource[]) =>
  resourcesOfKinds(resources, "NetworkPolicy").filter(({ urn }) => urn.includes("KafkaNetworkPolicies"));
const named = (policies: readonly PolicyManifest[], name: string) =>
  policies.find(({ metadata }) => metadata.name === name);

describe("network policies of a rendered stack", function () {
  this.timeout(240_000);

  for (const one of FLOW_CASES) {
    it(`${one.rows ?? ""} allow the required connections and no others: ${one.title}`.trim(), async () => {
      const world = await worldOf(one);
      assert.ok(world.policies.length > 0);
      const reach = await actualReachability(world, (policies, connections) =>
        connections.map(({ from, to, port }) => isConnectionAllowed(policies, from, to, port)),
      );
      assert.deepEqual(reach, expectedReachability(one, world));
    });
  }

  it("R-NET-02 include the client policy that SelfMonitor's guide shows", async () => {
    const policy = named(await policiesOf("selfmonitor, prod"), "kafka-client-access");
    assert.ok(policy);
    assert.equal(policy.metadata.namespace, "kafka");
    assert.deepEqual(policy.spec, {
      podSelector: { matchLabels: { app: "kafka" } },
      policyTypes: ["Ingress"],
      ingress: [
        {
          from: [{ namespaceSelector: { matchLabels: { name: "selfmonitor" } } }],
          ports: [{ protocol: "TCP", port: 9092 }],
        },
      ],
    });
  });

  it("R-NET-05 deny all other ingress, unless applications share the namespace", async () => {
    for (const { title, shared } of FLOW_CASES) {
      const deny = named(await policiesOf(title), "default-deny-ingress");
      if (shared) assert.equal(deny, undefined, title);
      else assert.deepEqual(deny?.spec, { podSelector: {}, policyTypes: ["Ingress"] }, title);
    }
  });

  it("R-NET-06 do not restrict egress", async () => {
    for (const { title } of FLOW_CASES) {
      for (const { spec } of await policiesOf(title)) assert.deepEqual(spec.policyTypes, ["Ingress"], title);
    }
  });

  it("exist only if security.networkPolicies is set", async () => {
    for (const stack of GOLDEN_STACKS) {
      const policies = ofStack((await recordedStack(stack)).resources);
      assert.equal(policies.length > 0, stack.settings().security.networkPolicies, stack.title);
    }
  });

  it("are created before the pods, with the default-deny policy last", async () => {
    const stack = GOLDEN_STACKS.find(({ title }) => title === "preset selfmonitor, prod");
    assert.ok(stack);
    const { resources } = await recordedStack(stack);
    const policies = ofStack(resources);
    const [deny, ...others] = [...policies].sort((a) => (recordedName(a) === "default-deny-ingress" ? -1 : 1));
    assert.ok(deny && others.length >= 3);
    assert.deepEqual(
      others.filter(({ urn }) => !deny.options.dependsOn.includes(urn)).map(recordedName),
      [],
      "the deny waits for all others",
    );
    const [platform, clients] = ["kafka-platform-access", "kafka-client-access"].map((name) =>
      others.find((policy) => recordedName(policy) === name),
    );
    assert.ok(platform && clients?.options.dependsOn.includes(platform.urn), "nodes are not cut off from each other");
    // Kafka nodes wait for the preflight Job, and ZooKeeper waits for nothing else, so these two must depend on the
    // policies.
    for (const first of [
      ...resourcesOfKinds(resources, "KafkaPreflight"),
      ...resourcesOfKinds(resources, "ZooKeeperEnsemble"),
    ]) {
      assert.ok(
        policies.every(({ urn }) => first.options.dependsOn.includes(urn)),
        first.name,
      );
    }
  });
});
