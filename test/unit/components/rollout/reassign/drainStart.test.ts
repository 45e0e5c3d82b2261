/** Tests when a drain trusts the replicas that a broker lists, and when it waits for that broker's metadata. */
import assert from "node:assert/strict";
import { ReassignmentTimeoutError } from "../../../../../components/rollout/job/reassign/mover.ts";
import { drainBrokers } from "../../../../../components/rollout/job/reassign/reassign.ts";
import { type FakeBrokers, fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";

const kraftBrokers = (): FakeBrokers =>
  Object.assign(fakeBrokers(4, { "a-0": [3, 0] }), { metadataLevel: 20, pace: 0 });

const drain = ({ cluster }: FakeBrokers, timeout: number): Promise<number> =>
  drainBrokers(cluster, 3, {
    retry: { deadline: Date.now() + timeout, say: () => undefined },
    throttle: null,
    lag: 60_000,
  });

describe("the start of a drain", function () {
  this.timeout(30_000);

  it("does not wait on KRaft if all replicas are in sync", async () => {
    assert.equal(await drain(kraftBrokers(), 10_000), 1);
  });

  it("waits on KRaft if a broker still lists the old and the new replicas", async () => {
    const fake = kraftBrokers();
    Object.assign(fake.partitions.get("a-0") ?? {}, { replicas: [1, 0, 3] });
    await assert.rejects(drain(fake, 200), ReassignmentTimeoutError);
    assert.ok(!fake.calls.includes("AlterPartitionReassignments"));
  });

  it("waits on ZooKeeper, where a move can have all replicas in sync before it ends", async () => {
    const fake = Object.assign(kraftBrokers(), { metadataLevel: undefined });
    await assert.rejects(drain(fake, 200), ReassignmentTimeoutError);
    assert.ok(!fake.calls.includes("AlterPartitionReassignments"));
  });

  it("does not repeat its own move if a broker still lists the replicas from before that move", async () => {
    const fake = kraftBrokers();
    fake.before = () => {
      fake.partitions.set("a-0", { replicas: [3, 0], isr: [3, 0], leader: 3 });
    };
    await assert.rejects(drain(fake, 500), ReassignmentTimeoutError);
    assert.equal(fake.calls.filter((call) => call === "AlterPartitionReassignments").length, 1);
  });
});
