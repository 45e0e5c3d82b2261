import assert from "node:assert/strict";
import { memoizeByValue } from "../../../../components/shared/memoize.ts";

describe("memoizeByValue", () => {
  it("reuses the result for an equal object, but not for other values or another order of keys", () => {
    const entries = memoizeByValue((key: object) => Object.entries(key));
    const first = entries({ a: 1, b: 2 });
    assert.equal(entries({ a: 1, b: 2 }), first);
    assert.deepEqual(entries({ a: 1, b: 3 }).flat(), ["a", 1, "b", 3]);
    assert.deepEqual(entries({ b: 2, a: 1 }).flat(), ["b", 2, "a", 1]);
  });

  it("forgets old results, so that a long-running process does not grow", () => {
    const copy = memoizeByValue((key: object) => ({ ...key }));
    const first = copy({ id: 0 });
    for (let id = 1; id <= 100; id++) copy({ id });
    assert.notEqual(copy({ id: 0 }), first);
  });
});
