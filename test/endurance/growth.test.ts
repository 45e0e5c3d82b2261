/** A stack of one broker becomes one of three on real pods, by one `up`, as docs/runbooks/scaling.md says. */
import assert from "node:assert/strict";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicFacts, untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../support/settings/selfMonitor.ts";

const THREE = { replicas: 3, replicationFactor: 3, minInSyncReplicas: 2 };

describe("one broker that becomes three", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("growth", {
      ...SELFMONITOR_STAGING,
      controllers: { ...SELFMONITOR_STAGING.controllers, replicas: 1 },
      kafka: { replicas: 1, replicationFactor: 1, minInSyncReplicas: 1 },
    });
    await platform.up();
  });
  after(() => platform.close());

  it("R-OPS-02 R-TOP-16 has three copies of everything after one up, and nothing is lost", async () => {
    assert.deepEqual(await topicFacts(platform.client, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(1));
    const load = await startLoad({ ...platform.client, topic: "user.events" });
    await load.more(300);
    await platform.up({
      kafka: THREE,
      ...allowUntilTomorrow("two brokers more", "replication-factor-changed"),
    });
    await load.more(600);
    assertIntactDelivery(
      await load.stop(),
      900,
      "The cluster grows from one broker to three, and the replication factor from 1 to 3",
    );
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
    assert.deepEqual(await topicFacts(platform.client, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(3));
    await platform.preview({ kafka: THREE });
  });
});
