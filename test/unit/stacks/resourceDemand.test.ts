import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { listWorkloads } from "../../../components/shared/objects.ts";
import { sumPodRequests } from "../../../stacks/clusterCheck/quantities.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";
import { stackResourceDemand } from "../../../stacks/resourceDemand.ts";
import { uncheckedSettings } from "../../support/settings/changes.ts";

describe("the resource demand of a stack with a quota", () => {
  it("covers the volumes Job and a restart Job at the same time", () => {
    const input: SettingsInput = { namespace: { quota: { cpu: "100", memory: "200Gi", storage: "10Ti" } } };
    const settings = uncheckedSettings(input);
    const components = componentSpecsForSettings(settings).filter(({ id }) => id === "volumes" || id === "brokers");
    const { cpu, memory } = sumPodRequests(listWorkloads(components, "Job").map(({ template }) => template.spec));
    assert.deepEqual(stackResourceDemand(settings).byApp.get("kafka-agent"), { pods: 1, cpu, memory, storage: 0 });
  });
});
