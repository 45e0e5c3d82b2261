/** Tests how a scale-down treats partitions that it cannot move in the usual way. */
import assert from "node:assert/strict";
import { describeOfflinePartitions } from "../../../../../components/rollout/job/reassign/offline.ts";
import { drainBrokers } from "../../../../../components/rollout/job/reassign/reassign.ts";
import { VERIFY_TOPIC } from "../../../../../kafka/access/platformUsers.ts";
import { readClusterState } from "../../../../../kafka/admin/clusterState.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";

/** Brokers 0 and 1 remain, broker 2 is stopping, and broker 3 has stopped. */
function scaleDown(isrOfOffline: number[]) {
  const fake = fakeBrokers(4, { "held-0": [2, 3] });
  fake.up.delete(3);
  fake.partitions.set("held-0", { replicas: [2, 3], isr: [2], leader: 2 });
  fake.partitions.set("single-0", { replicas: [3], isr: isrOfOffline, leader: -1 });
  return fake;
}

describe("a partition whose only replica is on a removed broker that has stopped", () => {
  it("is reported, whether or not Kafka keeps the replica in the ISR", async () => {
    for (const isr of [[3], []]) {
      const state = await readClusterState(scaleDown(isr).cluster);
      assert.match(describeOfflinePartitions(state, [0, 1]) ?? "", /broker 3 has left 1 partition offline: single-0\./);
      assert.equal(describeOfflinePartitions(state, [0, 1, 2, 3]), undefined);
    }
  });

  it("does not keep the other partitions from moving", async () => {
    const fake = scaleDown([3]);
    const retry = { deadline: Date.now() + 1_500, say: () => undefined };
    const options = { retry, throttle: undefined, asTheyAre: true, skipsUnmovable: true, lag: 0 };
    assert.equal(await drainBrokers(fake.cluster, 2, options), 1);
    assert.deepEqual(fake.partitions.get("held-0")?.replicas.toSorted(), [0, 1]);
    assert.deepEqual(fake.partitions.get("single-0")?.replicas, [3]);
  });
});

describe("a new partition with more replicas than brokers remain", () => {
  it("does not keep the other partitions from leaving a broker that is stopping", async () => {
    const fake = fakeBrokers(3, { "wide-0": [0, 1, 2], "single-0": [2] });
    const retry = { deadline: Date.now() + 1_500, say: () => undefined };
    const options = { retry, throttle: undefined, asTheyAre: true, skipsUnmovable: true, lag: 0 };
    assert.equal(await drainBrokers(fake.cluster, 2, options), 1);
    assert.notDeepEqual(fake.partitions.get("single-0")?.replicas, [2]);
  });
});

describe("the topic of `verify`", () => {
  it("loses a replica if fewer brokers remain than it has replicas", async () => {
    const fake = fakeBrokers(4, { [`${VERIFY_TOPIC}-0`]: [3, 0, 2] });
    const retry = { deadline: Date.now() + 1_500, say: () => undefined };
    await drainBrokers(fake.cluster, 2, { retry, throttle: null, lag: 0 });
    assert.deepEqual(fake.partitions.get(`${VERIFY_TOPIC}-0`)?.replicas, [0, 1]);
  });
});
