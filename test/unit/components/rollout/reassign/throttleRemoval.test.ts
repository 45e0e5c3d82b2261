/** Tests how throttles are removed after all reassignments have finished. */
import assert from "node:assert/strict";
import { reassignAndWait } from "../../../../../components/rollout/job/reassign/reassign.ts";
import type { KafkaClusterClient } from "../../../../../kafka/client/connection.ts";
import { TransientError } from "../../../../../kafka/client/retry.ts";
import { throttledConfigs, usePreflightRunner } from "../../../../support/agent/preflight.ts";
import { countLeftoverConfigs } from "../../../../support/agent/runCommand.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";

describe("the removal of throttles", () => {
  const preflight = usePreflightRunner();

  it("does not wait for a broker that went down after the last move", async () => {
    const fake = fakeBrokers(2, { "a-0": [0] });
    fake.configs.set("broker:0", throttledConfigs());
    const call = (target: { port?: number }, name: never, ...args: never) => {
      if (target.port !== 9093) return fake.cluster.call(target as never, name, ...args);
      fake.up.delete(1);
      return Promise.reject(new TransientError("broker 1 refuses connections"));
    };
    const retry = { deadline: Date.now() + 10_000, say: () => undefined };
    await reassignAndWait({ call } as unknown as KafkaClusterClient, [], { retry, throttle: 1 });
    assert.equal(countLeftoverConfigs(fake), 0);
  });

  it("is reported by the preflight", async () => {
    const fake = fakeBrokers(2, { "a-0": [0, 1] });
    fake.configs.set("broker:0", throttledConfigs());
    assert.match(JSON.stringify(await preflight(fake)), /removed replication throttles: \w/);
  });
});
