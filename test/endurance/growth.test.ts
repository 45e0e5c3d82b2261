/** Grows a stack from one broker to three in one deployment, as docs/runbooks/scaling.md describes. */
import assert from "node:assert/strict";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicFacts, untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../support/settings/selfMonitor.ts";

const THREE_BROKERS = { replicas: 3, replicationFactor: 3, minInSyncReplicas: 2 };

describe("a stack that grows from one broker to three", function () {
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

  it("R-OPS-02 R-TOP-16 has three replicas of every partition after one deployment, and loses no records", async () => {
    assert.deepEqual(await topicFacts(platform.client, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(1));
    const load = await startLoad({ ...platform.client, topic: "user.events" });
    await load.more(300);
    await platform.up({
      kafka: THREE_BROKERS,
      ...allowUntilTomorrow("the stack gets two more brokers", "replication-factor-changed"),
    });
    await load.more(600);
    assertIntactDelivery(
      await load.stop(),
      900,
      "The cluster grows from one broker to three, and the replication factor from 1 to 3",
    );
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
    assert.deepEqual(await topicFacts(platform.client, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(3));
    await platform.preview({ kafka: THREE_BROKERS });
  });
});
