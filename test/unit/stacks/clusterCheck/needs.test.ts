import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { ClusterNeeds } from "../../../../stacks/clusterCheck/needs.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { check, PRODUCTION } from "./support.ts";

/** Returns the facts that the check requests from the cluster, or undefined if it sends no request. */
async function requestedNeeds(input: SettingsInput, before?: SettingsInput): Promise<ClusterNeeds | undefined> {
  let requested: ClusterNeeds | undefined;
  const record = (needs: ClusterNeeds) => {
    requested = needs;
    return {};
  };
  await check(input, record, before ? { before } : {});
  return requested;
}

describe("the cluster check", () => {
  it("queries nothing for an unchanged stack, or for a new topic", async () => {
    assert.equal(await requestedNeeds(ALL_COMPONENTS_ENABLED, ALL_COMPONENTS_ENABLED), undefined);
    assert.equal(await requestedNeeds({ ...PRODUCTION, topics: { items: { orders: {} } } }, PRODUCTION), undefined);
  });

  it("queries only the new claim and the number of hosts when a broker is added", async () => {
    const needs = await requestedNeeds({ ...PRODUCTION, kafka: { replicas: 4 } }, PRODUCTION);
    assert.deepEqual(needs?.claimSets, [
      { section: "kafka", className: null, names: ["data-kafka-3"], isNewSet: false },
    ]);
    assert.deepEqual(
      needs.placements.map(({ name, hosts }) => [name, hosts]),
      [["kafka", 4]],
    );
    assert.deepEqual(needs.rights, []);
  });

  it("compares a new workload of a running stack with a deployed workload", async () => {
    const needs = await requestedNeeds({ ...PRODUCTION, ui: { enabled: true } }, PRODUCTION);
    const added = needs?.workloads.find(({ workload }) => workload.name === "kafka-ui");
    assert.deepEqual([added?.before, added?.baseline?.name], [undefined, "kafka-disk-guard"]);
  });

  it("checks permissions in a limited number of client namespaces, and always for the platform's objects", async () => {
    const namespaces = Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`app-${index}`, {}]));
    const needs = await requestedNeeds({ ...PRODUCTION, rackAwareness: { enabled: true }, clients: { namespaces } });
    const checked = new Set(needs?.rights.map(({ namespace }) => namespace));
    assert.deepEqual([checked.size, checked.has(""), checked.has("kafka")], [22, true, true]);
  });

  it("does not require the platform's new namespace to exist if it is also a client namespace", async () => {
    assert.equal(await check({ clients: { namespaces: { kafka: {} } } }, { namespaceExists: { kafka: false } }), "");
  });

  it("reports a missing client namespace that the stack does not create", async () => {
    const input = { clients: { namespaces: { billing: {}, shop: { create: true }, hidden: {} } } };
    const text = await check(input, { namespaceExists: { kafka: false, billing: false, shop: false } });
    assert.match(text, /^error \[namespace-missing\] [^\n]*set clients\.namespaces\.billing\.create=true$/);
  });
});
