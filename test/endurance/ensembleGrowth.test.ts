/** Grows a ZooKeeper ensemble on real pods from three members to five, under load. */
import assert from "node:assert/strict";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { fourLetterWordInPod, waitForEnsembleLeader } from "../support/clients/zookeeper.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SELFMONITOR_TOPIC_NAMES, STAGING_ON_ZOOKEEPER } from "../support/settings/selfMonitor.ts";

describe("an ensemble of three members", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("ensemble", STAGING_ON_ZOOKEEPER);
    await platform.up();
  });
  after(() => platform.close());

  it("R-CRD-19 R-OPS-03 grows to five members, all of them rolled with the new list, with writes all along", async () => {
    const load = await startLoad({
      ...platform.client,
      topic: "analytics.events",
      ratePerSecond: 60,
      maxSeconds: 1_500,
    });
    await load.more(300);
    const lost = async () => {
      const pod = `zookeeper-${await waitForEnsembleLeader(platform.pods, 3)}`;
      await platform.pods.kill(pod);
      await platform.pods.untilReady("zookeeper", 3);
      return pod;
    };
    while ((await waitForEnsembleLeader(platform.pods, 3)) === 0) await lost();
    // Restart the leader until zookeeper-0 leads, which is the condition that the error message states.
    for (
      let leading = await waitForEnsembleLeader(platform.pods, 3);
      leading !== 0;
      leading = await waitForEnsembleLeader(platform.pods, 3)
    ) {
      await assert.rejects(
        platform.up({ zookeeper: { replicas: 5 } }),
        new RegExp(`cannot join until zookeeper-0 is the leader, but zookeeper-${leading} is the leader now`),
      );
      assert.equal((await platform.pods.list("zookeeper")).length, 3, "nothing was touched");
      await lost();
    }
    const before = (await platform.pods.list("zookeeper")).map(({ metadata }) => metadata?.uid);
    await platform.up({ zookeeper: { replicas: 5 } });
    const after = await platform.pods.untilReady("zookeeper", 5);
    assert.deepEqual(
      after.filter(({ metadata }) => before.includes(metadata?.uid)),
      [],
      "every member was replaced",
    );
    const lead = await waitForEnsembleLeader(platform.pods, 5);
    assert.match(await fourLetterWordInPod(platform.pods, lead, "mntr"), /zk_synced_followers\t4(\.0)?/);
    assert.match(await fourLetterWordInPod(platform.pods, lead, "mntr"), /zk_quorum_size\t5(\.0)?/);
    await load.more(300, 120);
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
    assertIntactDelivery(await load.stop(), 600, "ZooKeeper grows from three members to five");
  });
});
