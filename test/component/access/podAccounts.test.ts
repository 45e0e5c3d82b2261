/** Tests the settings that the platform's pods get through their ServiceAccounts. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { recordedName, workloadsWithPods } from "../../support/mocks/invariants.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const STACKS: Readonly<Record<string, SettingsInput>> = {
  KRaft: { security: { mode: "scram-tls" } },
  ZooKeeper: { coordination: { mode: "zookeeper", phase: "dual-write" }, kafka: { version: "3.9.2" } },
};
const clients = { namespaces: { shop: { serviceAccount: "shop" } } };

/** Returns the image pull Secrets of each ServiceAccount, and the ServiceAccounts that pods use. */
async function accounts(stack: SettingsInput, namespace: SettingsInput["namespace"] = {}) {
  const { settings } = loadTestSettings({ ...stack, clients, namespace });
  const { all, resources } = await runWithMocks(() =>
    registerPlatform(settings, createProviders(settings), STUB_PROGRAMS),
  );
  const secrets = new Map(
    all("ServiceAccount").map((account) => [recordedName(account), inputAt(account, "imagePullSecrets")]),
  );
  return { secrets, used: new Set(workloadsWithPods(resources).map(({ pod }) => pod.serviceAccountName ?? "")) };
}

describe("the ServiceAccounts of pods", function () {
  this.timeout(240_000);

  for (const [title, stack] of Object.entries(STACKS)) {
    it(`provide the image pull Secrets to every platform pod but not to clients, on ${title}`, async () => {
      const { secrets, used } = await accounts(stack, { imagePullSecrets: ["registry-login", "mirror"] });
      const special = title === "KRaft" ? ["kafka-renewals"] : ["kafka-migration", "zookeeper"];
      const expected = [
        "kafka",
        "kafka-agent",
        "kafka-balance",
        "kafka-controller",
        "kafka-rollout",
        "kafka-volumes",
        ...special,
      ];
      assert.deepEqual([...used].sort(), expected.sort());
      for (const name of used) {
        assert.deepEqual(secrets.get(name), [{ name: "registry-login" }, { name: "mirror" }], name);
      }
      assert.deepEqual([secrets.has("shop"), secrets.get("shop")], [true, undefined]);
    });

    it(`have no image pull Secrets by default on ${title}`, async () => {
      const { secrets } = await accounts(stack);
      for (const [name, found] of secrets) assert.equal(found, undefined, name);
    });
  }
});
