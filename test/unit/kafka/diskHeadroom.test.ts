import assert from "node:assert/strict";
import { DISK_GUARD_RELEASE_FACTOR, expandBelowFreePercent, reservedDiskPercent } from "../../../kafka/diskHeadroom.ts";

describe("headroom on a broker's volume", () => {
  it("reserves 10 % and expands at 25 % with the default guard and without a guard", () => {
    for (const free of [null, 5]) assert.deepEqual([reservedDiskPercent(free), expandBelowFreePercent(free)], [10, 25]);
  });

  it("expands before the reserve is reached, and reserves enough to end throttling, for every allowed setting", () => {
    for (let free = 1; free <= 50; free++) {
      assert.ok(reservedDiskPercent(free) >= DISK_GUARD_RELEASE_FACTOR * free, `reserve with free: ${free}`);
      assert.ok(expandBelowFreePercent(free) > reservedDiskPercent(free), `expansion with free: ${free}`);
      assert.ok(expandBelowFreePercent(free) < 100, `an empty volume with free: ${free}`);
    }
  });
});
