import assert from "node:assert/strict";
import { mock } from "node:test";
import { commandSeconds, pauseCommandTime } from "../../../../deploy/progress/commandTime.ts";

describe("the duration of a command", () => {
  afterEach(() => {
    mock.restoreAll();
  });

  it("includes all time except the wait for an answer", async () => {
    let now = 0;
    mock.method(performance, "now", () => now);
    // Other tests in this process may have asked questions.
    const before = commandSeconds();
    now += 5_000;
    await pauseCommandTime(Promise.resolve().then(() => (now += 250)));
    now += 2_000;
    assert.equal((commandSeconds() - before).toFixed(2), "7.00");
  });
});
