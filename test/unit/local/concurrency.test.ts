import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { createTaskQueue, finishAll, runUntilFirstFailure } from "../../../local/concurrency.ts";

describe("concurrent downloads and builds", () => {
  it("report a failure only after the others have finished", async () => {
    const finished: string[] = [];
    const slow = sleep(20).then(() => finished.push("slow"));
    await assert.rejects(finishAll([Promise.reject(new Error("broken")), slow]), /broken/);
    assert.deepEqual(finished, ["slow"]);
  });

  it("stop at the first failure, and report that failure", async () => {
    const work = runUntilFirstFailure((signal) => [
      sleep(60_000, undefined, { signal }),
      Promise.reject(new Error("broken")),
    ]);
    await assert.rejects(work, /^Error: broken$/);
  });

  it("run one at a time in a queue, which continues after a failure", async () => {
    const enqueue = createTaskQueue();
    const events: string[] = [];
    const first = enqueue(async () => {
      await sleep(20);
      events.push("first");
      throw new Error("broken");
    });
    const second = enqueue(() => Promise.resolve(events.push("second")));
    await assert.rejects(first, /broken/);
    await second;
    assert.deepEqual(events, ["first", "second"]);
  });
});
