/** The check for tiered topics that teams have requested, which no stack file declares. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { ApiClient } from "../../../../stacks/clusterCheck/read/requests.ts";
import { readRequestedTieredTopics } from "../../../../stacks/clusterCheck/read/tieredTopics.ts";
import { STORE } from "../../../cases/tieredStorage.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";
import { check } from "./support.ts";

const stack = (tieredStorage: SettingsInput["tieredStorage"], config = {}): SettingsInput => ({
  security: { mode: "scram" },
  kafka: { config },
  tieredStorage,
  teams: { items: { shop: { requests: true, limits: { tiered: false } }, billing: {} } },
});
const changeTo = (input: SettingsInput, topics: readonly string[], before = stack(STORE)): Promise<string> =>
  check(input, ({ tieredTeams }) => ({ requestedTieredTopics: tieredTeams.join() === "shop" ? topics : [] }), {
    before,
  });

describe("tiered topics that teams have requested", () => {
  it("prevent removing the store, replacing it or making it unreadable", async () => {
    const partitions = { "rlmm.config.remote.log.metadata.topic.num.partitions": 5 };
    for (const input of [stack({}), stack({ ...STORE, bucket: "other" }), stack(STORE, partitions)]) {
      assert.match(await changeTo(input, ["shop.clicks"]), /^error .*shop\.clicks/);
      assert.equal(await changeTo(input, []), "");
    }
  });

  it("prevent disabling a custom remote storage plugin", async () => {
    const plugin = {
      "remote.log.storage.system.enable": true,
      "remote.log.storage.manager.class.name": "org.example.Storage",
      "remote.log.storage.manager.class.path": "/plugins/*",
    };
    assert.match(await changeTo(stack({}), ["shop.clicks"], stack({}, plugin)), /^error .*shop\.clicks/);
  });

  it("allow a change that keeps the store", async () => {
    assert.equal(await changeTo(stack({ ...STORE, secret: "keys" }), ["shop.clicks"]), "");
  });

  it("are read from the state in each team's catalogue", async () => {
    const tiered = { "remote.storage.enable": "true" };
    const topic = (name: string, fields: object) => [name, { spec: { name, state: "present", config: {}, ...fields } }];
    const topics = Object.fromEntries([
      topic("shop.clicks", { config: tiered }),
      topic("shop.pending", { remoteConfig: tiered }),
      topic("shop.deleted", { config: tiered, state: "absent" }),
      topic("shop.orders", {}),
    ]) as object;
    const catalogues: Record<string, object> = {
      "kafka/kafka-catalogue-shop": { data: { "shop.json": JSON.stringify({ memory: { topics } }) } },
      "kafka/kafka-catalogue-billing": { data: { "billing.json": "{}" } },
    };
    const client = {
      core: {
        readNamespacedConfigMap: ({ namespace, name }: { namespace: string; name: string }) =>
          Promise.resolve(catalogues[`${namespace}/${name}`] ?? {}),
      },
      ignoreStatus: () => () => undefined,
    } as unknown as ApiClient;
    const { settings } = loadTestSettings(stack(STORE));
    assert.deepEqual(await readRequestedTieredTopics(client, settings, ["shop", "billing", "new"]), [
      "shop.clicks",
      "shop.pending",
    ]);
  });
});
