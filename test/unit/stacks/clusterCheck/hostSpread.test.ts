import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { ZONE_LABEL } from "../../../../components/shared/pod.ts";
import type { ClusterFacts } from "../../../../stacks/clusterCheck/facts.ts";
import { check } from "./support.ts";

const cluster = (count: number, labels: Readonly<Record<string, string>> = {}): ClusterFacts => ({
  nodes: Array.from({ length: count }, () => ({ labels, taints: [], free: { cpu: 8, memory: 2 ** 35 } })),
});
const SMALL_CONTROLLERS: SettingsInput = {
  podDefaults: 2,
  controllers: { mode: "dedicated", replicas: 3 },
  kafka: { replicas: 3 },
};

describe("the check of the preference for separate hosts", () => {
  it("warns if the scheduler would ignore the preference, and suggests a setting that clears the warning", async () => {
    assert.match(
      await check(SMALL_CONTROLLERS, cluster(3)),
      /^warning \[host-spread-ignored\] scheduling\.zoneSpread.* kafka-controller .*set scheduling\.zoneSpread=none$/,
    );
    assert.equal(await check({ ...SMALL_CONTROLLERS, scheduling: { zoneSpread: "none" } }, cluster(3)), "");
  });

  it("accepts a cluster with zones or with a single host", async () => {
    assert.equal(await check(SMALL_CONTROLLERS, cluster(3, { [ZONE_LABEL]: "a" })), "");
    assert.equal(await check(SMALL_CONTROLLERS, cluster(1)), "");
  });

  it("accepts pods that keep their anti-affinity, have it disabled, or have a single replica", async () => {
    const inputs: readonly SettingsInput[] = [
      { podDefaults: 1 },
      { controllers: { mode: "combined" } },
      { scheduling: { antiAffinity: "none" } },
      { controllers: { mode: "dedicated", replicas: 1 } },
    ];
    for (const input of inputs)
      assert.equal(await check({ ...SMALL_CONTROLLERS, ...input }, cluster(3)), "", JSON.stringify(input));
  });
});
