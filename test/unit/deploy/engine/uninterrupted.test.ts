import assert from "node:assert/strict";
import { once } from "node:events";
import { withGracefulStop } from "../../../../deploy/engine/gracefulStop.ts";

describe("deploy: SIGINT or SIGTERM during a deployment", () => {
  it("only aborts the engine's signal, and other listeners are restored afterwards", async () => {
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
