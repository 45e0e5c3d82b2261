import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { renderStackManifests } from "../../../../cli/render/objects.ts";
import { NETWORK_FLOWS } from "../../../../components/networkPolicies/flows.ts";
import {
  buildNetworkPolicies,
  type NetworkPoliciesInput,
  sharesNamespaceWithClients,
} from "../../../../components/networkPolicies/policies.ts";
import { platformPodSelector } from "../../../../components/shared/labels.ts";
import {
  MIGRATION_PHASES,
  MIGRATION_TRANSITIONS,
  type MigrationPhase,
  type MigrationStage,
  migrationPhaseLayout,
  usesZooKeeper,
} from "../../../../kafka/coordination.ts";
import { INPUT } from "../../../support/nodes/serverInput.ts";
import { projectPath } from "../../../support/paths.ts";
import {
  isConnectionAllowed,
  type PolicyManifest,
  type PolicyPeer,
  type PolicyPod,
} from "../../../support/security/networkPolicy.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const stack = (change: Partial<NetworkPoliciesInput> = {}): NetworkPoliciesInput => ({
  namespace: { name: "kafka", create: true },
  coordination: { mode: "kraft", phase: "kraft" },
  controllers: { mode: "dedicated", replicas: 3 },
  listeners: INPUT.listeners,
  security: INPUT.security,
  externalAccess: { ...INPUT.externalAccess, sourceRanges: [], trafficPolicy: "Cluster" },
  clients: { namespaces: {} },
  monitoring: { ...INPUT.monitoring, prometheus: { namespace: "monitoring", labels: { app: "prometheus" } } },
  ...change,
});
const rendered = (input: NetworkPoliciesInput): PolicyManifest[] =>
  buildNetworkPolicies(input).map(({ name, spec }) => ({ metadata: { namespace: input.namespace.name, name }, spec }));

const pod = (app: string, namespace = "kafka", ip = "10.0.0.1"): PolicyPod => ({
  namespace,
  namespaceLabels: { "kubernetes.io/metadata.name": namespace },
  labels: platformPodSelector({ app }),
  ip,
});
const at = (stage: MigrationStage) =>
  stack({
    coordination: stage === "done" ? { mode: "kraft", phase: "kraft" } : { mode: "zookeeper", phase: stage },
  });

describe("network policies", () => {
  it("let a component's pods connect to the brokers, unless the component sets usesBrokers to false", () => {
    const parts = [
      { app: "ui", ports: [] },
      { app: "page", ports: [], usesBrokers: false },
    ];
    const policies = rendered(stack({ parts }));
    const reaches = (app: string) => isConnectionAllowed(policies, pod(app), pod("kafka"), INPUT.listeners.client.port);
    assert.deepEqual([reaches("ui"), reaches("page")], [true, false]);
  });
  it("each have a single target, and a reason for each flow", () => {
    for (const { policy, to, why, from, ports } of NETWORK_FLOWS) {
      assert.deepEqual(
        NETWORK_FLOWS.filter((flow) => flow.policy === policy && flow.to !== to),
        [],
      );
      assert.match(why, /^[A-Z].*\.$/);
      assert.ok(from.length > 0 && ports.length > 0);
    }
  });

  it("are all listed in the documentation, including the policies of components", async () => {
    const page = readFileSync(projectPath("docs/security/network-policies.md"), "utf8");
    const all = (await renderStackManifests(loadTestSettings(ALL_COMPONENTS_ENABLED).settings)).filter(
      ({ kind }) => kind === "NetworkPolicy",
    );
    assert.ok(all.length >= 14);
    for (const { object } of all) {
      const { name } = object["metadata"] as { name: string };
      assert.ok(page.includes(`\n| \`${name}\` |`), name);
    }
  });

  it("use the listener ports from the settings", () => {
    const listeners = { client: { port: 19_092 }, replication: { port: 19_091 }, controller: { port: 19_093 } };
    const policies = rendered(stack({ listeners }));
    const kafka = pod("kafka");
    assert.ok(isConnectionAllowed(policies, pod("kafka-agent"), kafka, 19_092));
    assert.ok(isConnectionAllowed(policies, kafka, kafka, 19_091));
    assert.ok(isConnectionAllowed(policies, kafka, pod("kafka-controller"), 19_093));
    for (const port of [9091, 9092]) assert.ok(!isConnectionAllowed(policies, kafka, kafka, port));
  });

  it("keep the connections of the previous phase open in each step of the KRaft migration", () => {
    /** Returns the connections that the pods of a phase need, even when the next phase's policies already apply. */
    const needs = (stage: MigrationStage): [from: string, to: string, port: number][] => {
      const { brokers, controllers } = migrationPhaseLayout(at(stage).coordination);
      const voters = controllers !== "none" && controllers !== "stopped";
      return [
        ["kafka", "kafka", 9091],
        ...(usesZooKeeper(brokers) ? [["kafka", "zookeeper", 2181] as [string, string, number]] : []),
        ...(voters && brokers !== "zookeeper" ? [["kafka", "kafka-controller", 9093] as [string, string, number]] : []),
        ...(voters ? [["kafka-controller", "kafka-controller", 9093] as [string, string, number]] : []),
        ...(voters && usesZooKeeper(controllers)
          ? [["kafka-controller", "zookeeper", 2181] as [string, string, number]]
          : []),
        ...(brokers === "zookeeper-migrating" ? [["kafka-controller", "kafka", 9091] as [string, string, number]] : []),
      ];
    };
    let steps = 0;
    for (const from of [...MIGRATION_PHASES, "done"] satisfies (MigrationPhase | "done")[]) {
      const { forward, back } = MIGRATION_TRANSITIONS[from];
      for (const to of [forward, back].filter((stage) => stage !== undefined)) {
        steps++;
        // This step removes the controllers before they have managed anything, so they need no connections.
        const given = from === "controllers" && to === "zookeeper";
        const policies = rendered(at(to));
        for (const [source, target, port] of [...(given ? [] : needs(from)), ...needs(to)]) {
          assert.ok(
            isConnectionAllowed(policies, pod(source), pod(target), port),
            `${from} → ${to}: ${source} → ${target}:${port}`,
          );
        }
      }
    }
    assert.equal(steps, 9);
  });

  it("R-TLS-02 open ZooKeeper's plaintext port only to its members and the agent if TLS is enabled", () => {
    for (const mode of ["plaintext", "scram", "scram-tls"] as const) {
      const policies = rendered({ ...at("dual-write"), security: { mode, betweenNodes: "tls" } });
      const encrypted = mode === "scram-tls";
      for (const app of ["kafka", "kafka-controller", "kafka-agent"]) {
        const asks = app === "kafka-agent";
        assert.equal(
          isConnectionAllowed(policies, pod(app), pod("zookeeper"), 2181),
          asks || !encrypted,
          `${app}, ${mode}`,
        );
        assert.equal(isConnectionAllowed(policies, pod(app), pod("zookeeper"), 2281), encrypted, `${app}, ${mode}`);
      }
      assert.ok(isConnectionAllowed(policies, pod("zookeeper"), pod("zookeeper"), 2181), "a new member asks who leads");
      assert.ok(!isConnectionAllowed(policies, pod("zookeeper"), pod("zookeeper"), 2281));
    }
  });

  it("select a client namespace by its name label if the stack sets that label, otherwise by kubernetes.io/metadata.name", () => {
    const peers = (client: NetworkPoliciesInput["clients"]["namespaces"][string]) =>
      buildNetworkPolicies(stack({ clients: { namespaces: { shop: client } } })).find(
        ({ name }) => name === "kafka-client-access",
      )?.spec.ingress?.[0]?.from;
    const byName: PolicyPeer[] = [{ namespaceSelector: { matchLabels: { name: "shop" } } }];
    const byKubernetes: PolicyPeer[] = [
      { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "shop" } } },
    ];
    assert.deepEqual(peers({ create: true, labels: { name: "shop" } }), byName);
    assert.deepEqual(peers({ create: true, labels: { name: "store" } }), byKubernetes);
    assert.deepEqual(peers({ create: true }), byKubernetes);
    // The stack does not change the labels of an existing namespace.
    assert.deepEqual(peers({ labels: { name: "shop" } }), byKubernetes);
  });

  const arbitraryStack: fc.Arbitrary<NetworkPoliciesInput> = fc
    .record({
      create: fc.boolean(),
      stage: fc.constantFrom<MigrationStage>(...MIGRATION_PHASES, "done"),
      combined: fc.boolean(),
      prometheus: fc.constantFrom("monitoring", null),
      namespaces: fc.dictionary(
        fc.constantFrom("kafka", "shop", "billing", "constructor"),
        fc.record(
          { create: fc.boolean(), labels: fc.constantFrom({}, { name: "shop" }, { name: "billing" }) },
          { requiredKeys: [] },
        ),
      ),
      enabled: fc.boolean(),
      monitored: fc.boolean(),
      trafficPolicy: fc.constantFrom("Cluster", "Local"),
      sourceRanges: fc.subarray(["10.0.0.0/8", "2001:db8::/32"]),
    })
    .map((drawn) => {
      const base = at(drawn.stage);
      return {
        ...base,
        namespace: { name: "kafka", create: drawn.create },
        controllers: { ...base.controllers, mode: drawn.combined ? "combined" : "dedicated" },
        clients: { namespaces: drawn.namespaces },
        monitoring: {
          ...base.monitoring,
          enabled: drawn.monitored,
          prometheus: { ...base.monitoring.prometheus, namespace: drawn.prometheus },
        },
        externalAccess: {
          ...base.externalAccess,
          enabled: drawn.enabled,
          trafficPolicy: drawn.trafficPolicy,
          sourceRanges: drawn.sourceRanges,
        },
      };
    });

  it("allow traffic from any source only on the external port, and contain no empty rules", async () => {
    await fc.assert(
      fc.property(arbitraryStack, (input) => {
        for (const { name, spec } of buildNetworkPolicies(input)) {
          for (const { from, ports } of spec.ingress ?? []) {
            assert.ok(ports.length > 0, name);
            assert.notDeepEqual(from, [], name);
            if (from === undefined)
              assert.deepEqual([name, ports.map(({ port }) => port)], ["kafka-external-access", [9094]]);
          }
          assert.notDeepEqual(spec.ingress, [], name);
        }
      }),
    );
  });

  it("block other namespaces from brokers and ZooKeeper, and leave other apps in a shared namespace reachable", async () => {
    await fc.assert(
      fc.property(arbitraryStack, fc.integer({ min: 1, max: 65_535 }), (input, port) => {
        const policies = rendered(input);
        const facts = migrationPhaseLayout(input.coordination);
        const apps = ["kafka", ...(facts.ensemble ? ["zookeeper"] : [])];
        for (const app of apps) {
          const open = app === "kafka" && input.externalAccess.enabled && port === input.externalAccess.port;
          if (!open) assert.ok(!isConnectionAllowed(policies, pod("kafka", "stranger", "192.0.2.1"), pod(app), port));
          assert.ok(isConnectionAllowed(policies, pod("kafka"), pod("kafka"), 9091));
          assert.ok(isConnectionAllowed(policies, pod("kafka-agent"), pod("kafka"), 9092));
        }
        // Other applications in the platform's namespace are not affected, even if one of them is another Kafka.
        const stranger = pod("kafka", "stranger", "192.0.2.1");
        const another = { ...pod("kafka"), labels: { app: "kafka" } };
        assert.equal(isConnectionAllowed(policies, stranger, pod("shop"), port), sharesNamespaceWithClients(input));
        if (sharesNamespaceWithClients(input)) assert.ok(isConnectionAllowed(policies, stranger, another, port));
      }),
    );
  });
});
