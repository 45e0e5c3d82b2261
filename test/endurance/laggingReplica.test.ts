/** Keeps a registered broker from replicating for ten minutes, while a deployment has to restart all brokers. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { blockConnections } from "../support/cluster/networkPartition.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";
import { BROKER_PODS, runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";

const LAGGING = "kafka-1";
const REPLICATION_PORT = 9091;
const WAIT_MS = 600_000;

describe("a restart beside a lagging replica", function () {
  this.timeout(1_500_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("lagging-replica", THREE_BROKERS);
    // Writes stall until the leaders drop the follower, and that must happen before the producer's requests time out.
    platform.keep({ kafka: { config: { "replica.lag.time.max.ms": 15_000 } } });
    await platform.up();
  });
  after(() => platform.close());

  async function assertWaits(deployment: Promise<unknown>, stopped: () => Promise<string[]>): Promise<void> {
    const ended = deployment.then(() => assert.fail("the deployment ended while the replica was lagging"));
    ended.catch(() => undefined);
    const waiting = pollUntil(`the restart Job waits for ${LAGGING}`, 180, async () =>
      (await platform.pods.jobLog("kafka-restart-brokers")).log.includes(
        `waiting: ${LAGGING} is running, but is not Ready`,
      ),
    );
    await Promise.race([waiting, ended]);
    for (const end = Date.now() + WAIT_MS; Date.now() < end; ) {
      await Promise.race([sleep(5_000), ended]);
      assert.deepEqual(await stopped(), []);
    }
  }

  it("stops nothing for ten minutes, and continues once the replica has caught up", () =>
    runUnderLoad(platform, { event: "A restart waits for ten minutes beside a lagging replica" }, async () => {
      const stopped = await trackStoppedPods(platform.pods);
      const leaders = BROKER_PODS.filter((pod) => pod !== LAGGING);
      const unblock = await blockConnections(platform.pods, LAGGING, leaders, REPLICATION_PORT);
      let deployment: Promise<unknown>;
      try {
        await pollUntil(`${LAGGING} is not Ready`, 120, async () => !isPodReady(await platform.pods.get(LAGGING)));
        deployment = platform.up({ kafka: { heap: "232m" } });
        await assertWaits(deployment, stopped);
      } finally {
        // The rule has gone with the pod if the Job has wrongly stopped it.
        if (!(await stopped()).includes(LAGGING)) unblock();
      }
      await deployment;
      assert.deepEqual(await stopped(), BROKER_PODS);
    }));
});
