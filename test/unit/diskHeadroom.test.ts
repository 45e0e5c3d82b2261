import assert from "node:assert/strict";
import { expandAtPercent, RELEASE_FACTOR, reservedPercent } from "../../kafka/diskHeadroom.ts";

describe("headroom on a broker's volume", () => {
  it("reserves 10 % and expands at 25 % with the default guard and without a guard", () => {
    for (const free of [null, 5]) assert.deepEqual([reservedPercent(free), expandAtPercent(free)], [10, 25]);
  });

  it("expands before the reserve is reached, and reserves enough to end throttling, for every allowed setting", () => {
    for (let free = 1; free <= 50; free++) {
      assert.ok(reservedPercent(free) >= RELEASE_FACTOR * free, `reserve with free: ${free}`);
      assert.ok(expandAtPercent(free) > reservedPercent(free), `expansion with free: ${free}`);
      assert.ok(expandAtPercent(free) < 100, `an empty volume with free: ${free}`);
    }
  });
});
