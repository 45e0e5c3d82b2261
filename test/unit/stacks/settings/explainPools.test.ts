import assert from "node:assert/strict";
import { explainSettings } from "../../../../stacks/settings/explain.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";
import { withPools } from "./poolStacks.ts";
import { memory } from "./rules/cases/case.ts";

describe("explain with pools", () => {
  const loaded = loadTestSettings({
    ...withPools({
      a: { firstId: 10, replicas: 2, resources: memory("8Gi", "8Gi"), nodeSelector: { disk: "fast" } },
      b: { firstId: 30, replicas: 1, storage: { data: "1Ti" } },
    }),
    scheduling: { nodeSelector: { team: "data" } },
  });
  const explain = (prefix: string): string[] =>
    explainSettings(loaded, `kafka.pools.${prefix}`).map(({ value, layer }) => `${String(value)} ${layer}`);

  it("shows the values that a pool inherits, and its own values once", () => {
    assert.deepEqual(explain("a.storage.data"), ["100Gi inherited"]);
    assert.deepEqual(explain("b.storage.data"), ["1Ti stack file"]);
    assert.deepEqual(explain("b.nodeSelector"), ["data inherited"]);
    assert.deepEqual(explain("a.nodeSelector"), ["fast stack file"]);
  });

  it("shows the heap that follows from a pool's memory", () => {
    assert.deepEqual([...explain("a.heap"), ...explain("b.heap")], ["4g derived", "1g inherited"]);
  });
});
