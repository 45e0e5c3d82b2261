import assert from "node:assert/strict";
import { mock } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { schedulePeriodicGc } from "../../../../../components/brokers/job/sidecar/memory.ts";

describe("the sidecar's memory", () => {
  beforeEach(() => {
    mock.timers.enable({ apis: ["setTimeout"] });
  });
  afterEach(() => {
    mock.timers.reset();
  });

  it("is garbage-collected 30 s after the start and then every five minutes", async () => {
    schedulePeriodicGc();
    for (const wait of [30_000, 300_000, 300_000]) {
      const garbage = new WeakRef({ of: wait });
      await nextTurn();
      mock.timers.tick(wait - 1);
      assert.ok(garbage.deref(), "nothing before its time");
      await nextTurn();
      mock.timers.tick(1);
      assert.equal(garbage.deref(), undefined);
    }
  });
});
