import assert from "node:assert/strict";
import { checkDeployment } from "../../../stacks/checkDeployment.ts";
import { resolvePlatformOptions } from "../../../stacks/embedding/options.ts";
import { runWithMocks } from "../../support/mocks/world.ts";

async function readsClusterFacts(options: { readonly skipClusterChecks?: boolean }): Promise<boolean> {
  let hasRead = false;
  await runWithMocks(async () => {
    const stack = { preset: "none", kubernetes: { kubeconfig: "/nonexistent", context: "none" } } as const;
    await checkDeployment(stack, await resolvePlatformOptions({}), {
      ...options,
      lookups: {
        findVolumes: () => Promise.resolve({ claims: [] }),
        findOwners: () => Promise.resolve([]),
        findOccupants: () => Promise.resolve(undefined),
        findTraits: () => Promise.resolve({}),
        readFacts: () => {
          hasRead = true;
          return Promise.reject(new Error("no cluster"));
        },
      },
    });
  });
  return hasRead;
}

describe("the cluster checks", () => {
  it("run even if the lookup of volumes is replaced", async () => {
    assert.equal(await readsClusterFacts({}), true);
  });

  it("are skipped with `skipClusterChecks`", async () => {
    assert.equal(await readsClusterFacts({ skipClusterChecks: true }), false);
  });
});
