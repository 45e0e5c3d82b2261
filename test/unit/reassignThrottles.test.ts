/** How throttles are removed once nothing moves. */
import assert from "node:assert/strict";
import { executeMoves } from "../../components/rollout/reassign/reassign.ts";
import type { Cluster } from "../../kafka/client/connection.ts";
import { TransientError } from "../../kafka/client/retry.ts";
import { leftOver } from "../support/agentRole.ts";
import { fakeBrokers } from "../support/fakeBrokers.ts";
import { flights, throttledConfigs } from "../support/flights.ts";

describe("the removal of throttles", () => {
  const preflight = flights();

  it("does not wait for a broker that went down after the last move", async () => {
    const fake = fakeBrokers(2, { "a-0": [0] });
    fake.configs.set("broker:0", throttledConfigs());
    const call = (target: { port?: number }, name: never, ...args: never) => {
      if (target.port !== 9093) return fake.cluster.call(target as never, name, ...args);
      fake.up.delete(1);
      return Promise.reject(new TransientError("broker 1 refuses connections"));
    };
    const retry = { deadline: Date.now() + 10_000, say: () => undefined };
    await executeMoves({ call } as unknown as Cluster, [], { retry, throttle: 1 });
    assert.equal(leftOver(fake), 0);
  });

  it("is reported by the preflight", async () => {
    const fake = fakeBrokers(2, { "a-0": [0, 1] });
    fake.configs.set("broker:0", throttledConfigs());
    assert.match(JSON.stringify(await preflight(fake)), /removed replication throttles: \w/);
  });
});
