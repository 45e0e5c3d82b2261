import assert from "node:assert/strict";
import { TIERED_STORAGE_ALERTS } from "../../../../components/tieredStorage/alerts.ts";
import { findPluginConflicts } from "../../../../components/tieredStorage/pluginConflicts.ts";
import { STORE } from "../../../cases/tieredStorage.ts";
import { loadTestSettings, type SetValues } from "../../../support/settings/load.ts";

const kafka = { heap: "1g", storage: { data: "20Gi" }, pools: { a: { firstId: 10, replicas: 1 } } };
const load = (set: SetValues) => loadTestSettings({ tieredStorage: STORE, kafka }, set).settings;

describe("tiered storage with pools", () => {
  it("compares each broker's copy lag with the volume of its own pool", () => {
    const stack = load({ "kafka.pools.a.storage.data": "40Gi" });
    const of = (_metric: string, ...matchers: readonly string[]) => `lag{${matchers.at(-1)}}`;
    assert.deepEqual(TIERED_STORAGE_ALERTS.KafkaTieredCopyLagHigh.expr({ of, range: 60, stack }, 10).split(" or "), [
      `100 * sum by (pod) (lag{pod=~"kafka-[0-9]+"}) / ${20 * 2 ** 30} > 10`,
      `100 * sum by (pod) (lag{pod=~"kafka-a-[0-9]+"}) / ${40 * 2 ** 30} > 10`,
    ]);
  });

  it("warns about a cache in memory that is too large for the heap of one pool", () => {
    const cache = {
      "tieredStorage.cache": "400Mi",
      "kafka.config": {
        "rsm.config.fetch.chunk.cache.class": "io.aiven.kafka.tieredstorage.fetch.cache.MemoryChunkCache",
      },
    };
    assert.deepEqual(findPluginConflicts(load(cache)), []);
    const [finding] = findPluginConflicts(load({ ...cache, "kafka.pools.a.heap": "600m" }));
    assert.match(finding?.expected ?? "", /more than half of kafka\.pools\.a\.heap/);
  });
});
