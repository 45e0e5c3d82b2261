/** The platform's own cordons, those of administrators, and those that an earlier release left behind. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { planBalance } from "../../../../../components/rollout/job/planner/plan.ts";
import {
  cordonBrokers,
  markCordonedBrokers,
  uncordonBrokers,
} from "../../../../../components/rollout/job/reassign/cordon.ts";
import { drainBrokers } from "../../../../../components/rollout/job/reassign/reassign.ts";
import {
  applyReplicationFactors,
  findReplicationFactorBlocker,
} from "../../../../../components/rollout/job/reassign/replicationFactor.ts";
import { readClusterState } from "../../../../../kafka/admin/clusterState.ts";
import { metadataVersionLevel } from "../../../../../kafka/features.ts";
import {
  countReplicasOnBroker,
  runBalanceCommand,
  runSettle,
  testRetryOptions,
  topicLayout,
} from "../../../../support/agent/replicaCommands.ts";
import { type FakeBrokers, fakeBrokers, LOG_DIRECTORY } from "../../../../support/fakes/fakeBrokers.ts";
import { arbitraryFilledClusters, countRacks } from "../../../../support/generators/placements.ts";
import { GIB } from "../../../../support/generators/unevenClusters.ts";

const KEY = "cordoned.log.dirs";
const cordonOf = (fake: FakeBrokers, id: number) => fake.configs.get(`broker:${id}`)?.get(KEY);

/** Brokers 0 and 1 have all replicas, and broker 2 is empty and has this cordon. */
function withEmptyBroker(value: string | undefined, brokers = 3): FakeBrokers {
  const fake = fakeBrokers(
    brokers,
    topicLayout("t", 12, (at) => [at % 2, (at + 1) % 2]),
  );
  if (value !== undefined) fake.configs.set("broker:2", new Map([[KEY, value]]));
  return Object.assign(fake, { volume: 100 * GIB, metadataLevel: metadataVersionLevel("4.3-IV0"), pace: 0 });
}

describe("the platform's cordon", () => {
  it("is the path of the log directory, and never replaces or removes an administrator's", async () => {
    const fake = withEmptyBroker("*");
    const brokers = (await readClusterState(fake.cluster)).brokers.slice(1);
    assert.equal(await cordonBrokers(fake.cluster, brokers), 1);
    assert.deepEqual([cordonOf(fake, 1), cordonOf(fake, 2)], [LOG_DIRECTORY, "*"]);
    assert.equal(await uncordonBrokers(fake.cluster, brokers), 1);
    assert.deepEqual([cordonOf(fake, 1), cordonOf(fake, 2)], [undefined, "*"]);
  });

  it("is removed from a broker that stays after all, which then gets its share", async () => {
    const fake = withEmptyBroker(LOG_DIRECTORY);
    assert.match((await runSettle(fake)).log, /broker 2 accepts replicas again/);
    assert.deepEqual([cordonOf(fake, 2), countReplicasOnBroker(fake, 2)], [undefined, 8]);
  });

  it("is removed from a joining broker if an earlier release left it as *", async () => {
    const fake = withEmptyBroker("*");
    assert.match((await runSettle(fake, { joinedFrom: 2 })).log, /removed cordoned\.log\.dirs=\*/);
    assert.deepEqual([cordonOf(fake, 2), countReplicasOnBroker(fake, 2)], [undefined, 8]);
  });
});

describe("an administrator's cordon", () => {
  it("survives a deployment, which leaves the broker empty and reports why", async () => {
    const fake = withEmptyBroker("*", 4);
    const { log } = await runSettle(fake, { joinedFrom: 3 });
    assert.deepEqual([cordonOf(fake, 2), countReplicasOnBroker(fake, 2), countReplicasOnBroker(fake, 3)], ["*", 0, 8]);
    assert.match(log, /broker 2 is cordoned .* --entity-name 2 --delete-config cordoned\.log\.dirs/);
  });

  it("survives a second run of the Job that added the broker", async () => {
    const fake = withEmptyBroker(undefined);
    await runSettle(fake, { joinedFrom: 2, spread: false });
    fake.configs.get("broker:2")?.set(KEY, "*");
    await runSettle(fake, { joinedFrom: 2 });
    assert.deepEqual([cordonOf(fake, 2), countReplicasOnBroker(fake, 2)], ["*", 0]);
  });

  it("keeps a balance from using the broker", async () => {
    const fake = withEmptyBroker("*");
    const { report, log } = await runBalanceCommand(fake);
    assert.deepEqual([report.outcome, report.plan?.cordoned, countReplicasOnBroker(fake, 2)], ["done", [2], 0]);
    assert.match(log, /broker 2 is cordoned/);
  });

  it("keeps a scale-down from using the broker, and is given as the reason if too few remain", async () => {
    const fake = withEmptyBroker("*", 4);
    fake.partitions.set("u-0", { replicas: [3, 0], isr: [3, 0], leader: 3 });
    const draining = () => drainBrokers(fake.cluster, 3, { retry: testRetryOptions(), throttle: null, lag: 0 });
    assert.deepEqual([await draining(), countReplicasOnBroker(fake, 2)], [1, 0]);
    fake.partitions.set("v-0", { replicas: [3, 0, 1], isr: [3, 0, 1], leader: 3 });
    await assert.rejects(draining(), /2 remaining usable brokers: v-0 × 3.*broker 2 is cordoned/);
  });

  it("keeps a higher replication factor from using the broker", async () => {
    const fake = withEmptyBroker("*", 4);
    assert.match(
      (await findReplicationFactorBlocker(fake.cluster, new Map([["t", 4]]), true)) ?? "",
      /broker 2 is cordoned/,
    );
    await applyReplicationFactors(fake.cluster, new Map([["t", 3]]), { retry: testRetryOptions(), throttle: null });
    assert.deepEqual([countReplicasOnBroker(fake, 2), countReplicasOnBroker(fake, 3)], [0, 12]);
  });

  it("never makes a balance touch the broker's replicas or lose the broker's rack", async () => {
    await fc.assert(
      fc.property(arbitraryFilledClusters, ({ brokers, placements }) => {
        const { moves } = planBalance(markCordonedBrokers(brokers, [0]), placements, {
          within: 0.1,
          minDisk: 0,
          minRate: 0,
        });
        for (const { from, replicas } of moves) {
          assert.equal(replicas.indexOf(0), from.indexOf(0));
          assert.ok(countRacks(replicas, brokers) >= countRacks(from, brokers));
        }
      }),
    );
  });
});
