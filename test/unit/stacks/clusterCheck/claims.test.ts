/** Tests the comparison of new and growing claims with the namespace's quotas. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { readClaimAdmission } from "../../../../stacks/clusterCheck/read/claims.ts";
import type { ApiClient } from "../../../../stacks/clusterCheck/read/requests.ts";
import { check } from "./support.ts";

const stack = (replicas: number, data: string, storage?: string): SettingsInput => ({
  environment: "dev",
  controllers: { mode: "combined" },
  kafka: { replicas, storage: { data, logs: null } },
  ...(storage !== undefined && { namespace: { quota: { cpu: "100", memory: "200Gi", storage } } }),
});

/** Checks a change in a namespace whose three claims have these sizes in GiB, and which has one quota. */
function checkChange(before: SettingsInput, after: SettingsInput, sizes: number[], name: string, hard: string) {
  const claims = sizes.map((size, ordinal) => ({
    metadata: { name: `data-kafka-${ordinal}` },
    spec: { resources: { requests: { storage: `${size}Gi` } } },
  }));
  const used = { "requests.storage": `${sizes.reduce((total, size) => total + size)}Gi` };
  const quota = { metadata: { name }, spec: { hard: { "requests.storage": hard } }, status: { used } };
  const core = {
    listNamespacedPersistentVolumeClaim: () => Promise.resolve({ items: claims }),
    listNamespacedResourceQuota: () => Promise.resolve({ items: [quota] }),
    createNamespacedPersistentVolumeClaim: () => Promise.resolve({}),
  };
  const client = { core } as unknown as ApiClient;
  return check(
    after,
    {},
    {
      before,
      readFacts: async (_settings, { claimTemplates }) => ({
        claimAdmission: await readClaimAdmission(
          client,
          "kafka",
          claimTemplates,
          false,
          () => assert.ifError as () => undefined,
        ),
      }),
    },
  );
}

describe("the cluster check of storage quotas", () => {
  it("counts the growth of existing claims, and accepts the quota of its remedy", async () => {
    const grow = (replicas: number, hard: string) =>
      checkChange(stack(3, "10Gi"), stack(replicas, "20Gi"), [10, 10, 25], "team", hard);
    assert.match(await grow(3, "50Gi"), /^error \[storage-quota-exceeded\] .*\(data-kafka-0, data-kafka-1\).*"65Gi"/);
    assert.match(await grow(5, "90Gi"), /"105Gi"/);
    assert.deepEqual([await grow(3, "65Gi"), await grow(5, "105Gi")], ["", ""]);
  });

  it("does not refuse an unchanged stack whose claims are smaller than declared", async () => {
    assert.equal(await checkChange(stack(3, "20Gi"), stack(3, "20Gi"), [10, 10, 10], "team", "30Gi"), "");
  });

  it("takes the limit of the stack's own quota from the new settings", async () => {
    const raiseTo = (storage?: string) =>
      checkChange(stack(3, "10Gi", "90Gi"), stack(5, "10Gi", storage), [30, 30, 30], "kafka-platform", "90Gi");
    assert.deepEqual([await raiseTo("110Gi"), await raiseTo()], ["", ""]);
    assert.match(await raiseTo("100Gi"), /has left of 100Gi.*set namespace\.quota\.storage=110Gi/);
  });
});
