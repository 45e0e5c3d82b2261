import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { forwardFirstAbortSignal } from "../../../../deploy/engine/stopOnce.ts";
import { defaultEngineEnvironment } from "../../../../deploy/engineEnvironment.ts";
import { preview, SettingsNotFoundError, up } from "../../../../deploy/index.ts";

const event = (message: string) => ({ sequence: 0, timestamp: 0, stdoutEvent: { message, color: "never" } });

describe("deploy: a request to stop", () => {
  it("is forwarded to the engine only if the engine has not received the signal itself", async () => {
    const isForwarded = async (message: string | undefined, delayMs = 0) => {
      const caller = new AbortController();
      const { signal, onEvent } = forwardFirstAbortSignal(caller.signal);
      onEvent(message === undefined ? { sequence: 0, timestamp: 0 } : event(message));
      await sleep(delayMs);
      caller.abort("SIGTERM");
      await sleep(1_100);
      return signal?.aborted;
    };
    const results = await Promise.all([
      isForwarded("^C received; cancelling. If you would like to terminate immediately, press ^C again.", 1_100),
      isForwarded("Stopping, in the words of a later release."),
      isForwarded("An earlier notice.", 1_100),
      isForwarded(undefined),
    ]);
    assert.deepEqual(results, [false, false, true, true]);
    assert.equal(forwardFirstAbortSignal(undefined).signal, undefined);
    const caller = new AbortController();
    const { signal } = forwardFirstAbortSignal(caller.signal);
    caller.abort();
    assert.equal(signal?.aborted, true, "at once where nobody else can have told it");
  });
});

describe("deploy: a stack without a stack file", () => {
  it("is rejected, so that the engine does not run with default settings", async () => {
    for (const operation of [preview, up]) {
      await assert.rejects(operation("no-such"), (error) => {
        assert.ok(error instanceof SettingsNotFoundError);
        assert.match(error.file, /\/Pulumi\.no-such\.yaml$/);
        return true;
      });
      await assert.rejects(operation("dev", { configFile: "no/such.yaml" }), SettingsNotFoundError);
    }
  });
});

describe("deploy: the engine's environment", () => {
  it("adds loopback to no_grpc_proxy, and keeps the hosts from NO_PROXY", () => {
    const direct = (env: Record<string, string>) => defaultEngineEnvironment(env)["no_grpc_proxy"];
    assert.equal(direct({}), "127.0.0.1,localhost");
    assert.equal(direct({ NO_PROXY: ".corp" }), ".corp,127.0.0.1,localhost");
  });
});
