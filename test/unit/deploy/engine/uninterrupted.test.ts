import assert from "node:assert/strict";
import { once } from "node:events";
import { withGracefulStop } from "../../../../deploy/engine/gracefulStop.ts";

describe("deploy: a stop in the middle of an up", () => {
  it("reaches the engine's signal alone, and others again after the end", async () => {
    const heard: string[] = [];
    const other = () => heard.push("other");
    process.on("SIGINT", other);
    try {
      await withGracefulStop(async (signal) => {
        const stopped = once(signal, "abort");
        process.emit("SIGINT");
        process.emit("SIGTERM");
        await stopped;
        assert.deepEqual(heard, []);
      });
      assert.ok(process.listeners("SIGINT").includes(other));
    } finally {
      process.off("SIGINT", other);
    }
  });
});
