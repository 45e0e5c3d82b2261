/** Checks which clients can reach the port of each additional listener under the policies of a rendered stack. */
import assert from "node:assert/strict";
import { listeningPorts } from "../../../components/networkPolicies/activeFlows.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { actualReachability, flowSettings, flowWorld } from "../../support/security/flowMatrix.ts";
import { isConnectionAllowed } from "../../support/security/networkPolicy.ts";

const OFFICE = { type: "loadBalancer" as const, sourceRanges: ["198.51.100.0/24"], trafficPolicy: "Local" as const };
const STACK = {
  preset: "none",
  security: { mode: "scram-tls", networkPolicies: true },
  monitoring: { enabled: true },
  clients: { namespaces: { shop: {}, billing: {} } },
  externalAccess: {
    enabled: true,
    hostTemplate: "b{id}.corp.test",
    sourceRanges: ["203.0.113.0/24"],
    trafficPolicy: "Local",
  },
  listeners: {
    additional: {
      apps: { type: "internal", port: 9095 },
      pay: { type: "internal", port: 9096, namespaces: ["billing"] },
      office: { ...OFFICE, port: 9097, hostTemplate: "o{id}.corp.test" },
      world: { type: "loadBalancer", port: 9098, hostTemplate: "w{id}.corp.test" },
      own: { ...OFFICE, port: 9099, hostTemplate: "c{id}.corp.test", certificate: { secret: "corp-tls" } },
    },
  },
} satisfies SettingsInput;

async function sourcesByPort(input: SettingsInput) {
  const world = await flowWorld(flowSettings({ input }));
  const reach = await actualReachability(world, (policies, connections) =>
    connections.map(({ from, to, port }) => isConnectionAllowed(policies, from, to, port)),
  );
  return { world, sourcesOf: (port: number) => reach[`kafka:${port}`] ?? [] };
}

describe("the network policies of additional listeners", function () {
  this.timeout(120_000);

  it("admit only each listener's own sources, and the exporter if it must read a certificate", async () => {
    const { world, sourcesOf } = await sourcesByPort(STACK);
    assert.deepEqual([9094, 9095, 9096, 9097, 9099].map(sourcesOf), [
      ["internet"],
      ["client in billing", "client in shop"],
      ["client in billing"],
      ["office"],
      ["kafka-exporter", "office"],
    ]);
    for (const source of ["internet", "office", "stranger"]) assert.ok(sourcesOf(9098).includes(source), source);
    assert.deepEqual(
      world.policies
        .map(({ metadata }) => metadata.name)
        .filter((name) => name.includes("listener"))
        .sort(),
      ["apps", "office", "own", "pay", "world"].map((name) => `kafka-listener-${name}-access`),
    );
  });

  it("admit the exporter and all Jobs but the verify Job to the sidecars, if a listener uses an existing Secret", async () => {
    const { world, sourcesOf } = await sourcesByPort(STACK);
    const jobs = Object.keys(world.sources).filter((name) => name.startsWith("jobs: "));
    const others = jobs.filter((name) => !name.includes("verify"));
    assert.equal(others.length, jobs.length - 1);
    assert.deepEqual(sourcesOf(9080), [...others, "kafka", "kafka-exporter"].sort());
    const without = await sourcesByPort({ ...STACK, listeners: {} });
    assert.deepEqual(without.sourcesOf(9080), ["kafka"]);
  });

  it("admit nobody if a listener has no sources", async () => {
    const additional = { apps: STACK.listeners.additional.apps };
    const { world, sourcesOf } = await sourcesByPort({
      ...STACK,
      clients: { namespaces: {} },
      listeners: { additional },
    });
    assert.ok(world.ports.includes(9095));
    assert.deepEqual(sourcesOf(9095), []);
  });

  it("admit a shared namespace only to a listener that has no list of namespaces", async () => {
    const { sourcesOf } = await sourcesByPort({ ...STACK, clients: { namespaces: { kafka: {}, billing: {} } } });
    assert.deepEqual([sourcesOf(9095).includes("neighbour"), sourcesOf(9096)], [true, ["client in billing"]]);
  });

  it("count their ports as open, so that `connections` does not announce that they close", () => {
    const { additional, external } = listeningPorts("kafka", flowSettings({ input: STACK }));
    assert.deepEqual([additional?.toSorted((a, b) => a - b), external], [[9095, 9096, 9097, 9098, 9099], [9094]]);
  });
});
