/** Tests that a removed broker is unregistered only after it has stopped, because a running broker needs its registration. */
import assert from "node:assert/strict";
import { unregisterRemovedBrokers } from "../../../../components/rollout/job/settle/unregister.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";

const keepThreeBrokers = ({ cluster }: FakeBrokers, timeoutMs: number): Promise<number[]> =>
  unregisterRemovedBrokers(cluster, 3, { deadline: Date.now() + timeoutMs, say: () => undefined });

describe("unregistering removed brokers", () => {
  it("waits until they have stopped", async () => {
    const fake = fakeBrokers(4, {});
    const wasUpWhenUnregistered: boolean[] = [];
    let checks = 0;
    fake.before = (call) => {
      if (call === "Metadata" && ++checks === 2) fake.up.delete(3);
      if (call === "UnregisterBroker") wasUpWhenUnregistered.push(fake.up.has(3));
    };
    assert.deepEqual(await keepThreeBrokers(fake, 10_000), [3]);
    assert.deepEqual(wasUpWhenUnregistered, [false]);
  });

  it("fails and keeps the registration if a broker is still up at the deadline", async () => {
    const fake = fakeBrokers(4, {});
    await assert.rejects(keepThreeBrokers(fake, 0), /broker 3 is still up/);
    assert.deepEqual([...fake.registered], [0, 1, 2, 3]);
  });
});
