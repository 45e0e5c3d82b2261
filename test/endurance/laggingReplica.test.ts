/** Keeps a registered broker from replicating while a deployment has to restart all brokers. */
import assert from "node:assert/strict";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { blockConnections } from "../support/cluster/networkPartition.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { assertFailsAtPod, trackStoppedPods } from "../support/cluster/restarts.ts";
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

  it("stops nothing, gives up after ten minutes, and is continued once the replica has caught up", () =>
    runUnderLoad(
      platform,
      { event: "A restart gives up beside a replica that does not catch up, and the next deployment continues it" },
      async () => {
        const stopped = await trackStoppedPods(platform.pods);
        const leaders = BROKER_PODS.filter((pod) => pod !== LAGGING);
        const unblock = await blockConnections(platform.pods, LAGGING, leaders, REPLICATION_PORT);
        const change = { kafka: { heap: "232m" } };
        try {
          await pollUntil(`${LAGGING} is not Ready`, 120, async () => !isPodReady(await platform.pods.get(LAGGING)));
          const start = Date.now();
          await assertFailsAtPod(
            platform.up(change),
            new RegExp(
              `no progress for 10 minutes.*${LAGGING} is running, but is not Ready.*every pod that is lost returns`,
              "s",
            ),
          );
          const elapsed = Date.now() - start;
          assert.ok(elapsed > WAIT_MS && elapsed < 1.3 * WAIT_MS, `the deployment failed after ${elapsed} ms`);
          assert.deepEqual(await stopped(), []);
          const { problems } = await platform.stack.status();
          assert.match(
            problems.map(({ message }) => message).join("\n"),
            /Every pod of StatefulSet kafka that is lost returns with/,
          );
        } finally {
          // The rule has gone with the pod if the Job has wrongly stopped it.
          if (!(await stopped()).includes(LAGGING)) unblock();
        }
        await platform.up(change);
        assert.deepEqual(await stopped(), BROKER_PODS);
      },
    ));
});
