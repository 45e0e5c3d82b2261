/** Kills `up` while it drains the fourth broker under load, and then keeps that broker and adds a fifth. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { readClusterState } from "../../kafka/admin/clusterState.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { startBulkWriter } from "../support/clients/bulkWriter.ts";
import { untilInSync } from "../support/clients/kafkaAdmin.ts";
import { cancelAndDeploy, killUp } from "../support/cluster/killedUp.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";
import { runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";

/** At the throttle of the drain, the fourth broker needs minutes to hand over its share of this topic. */
const BALLAST = { topic: "ballast", partitions: 12, bytes: 96 * 2 ** 20 };
const SLOW_DRAIN = { kafka: { replicas: 3, rebalance: { throttle: "128Ki" } } };
/** A Job that still drained brokers would submit its next moves within seconds. */
const QUIET_MS = 20_000;

describe("`up` that is killed during a throttled drain", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("killed-drain", THREE_BROKERS);
    platform.keep({
      kafka: { replicas: 4 },
      topics: { items: { [BALLAST.topic]: { partitions: BALLAST.partitions } } },
    });
    await platform.up();
    await untilInSync(platform.client, [BALLAST.topic]);
    await startBulkWriter(platform.client, BALLAST.topic, BALLAST.partitions, BALLAST.bytes).done;
  });
  after(() => platform.close());

  async function readPlacement() {
    const cluster = createKafkaClusterClient({ ...platform.client, security: { protocol: "PLAINTEXT" } });
    const { partitions } = await readClusterState(cluster).finally(() => cluster.close());
    const ballast = partitions.filter(({ topic }) => topic === BALLAST.topic);
    return {
      isMoving: partitions.some(({ moving }) => moving),
      holders: [...new Set(ballast.flatMap(({ replicas }) => replicas))].sort((a, b) => a - b),
      replicas: partitions.map(({ topic, partition, replicas }) => `${topic}-${partition} ${replicas.join()}`).sort(),
    };
  }

  it("is followed by `cancel` and a scale-up, after which no replica leaves the brokers", () =>
    runUnderLoad(
      platform,
      { brokers: 5, event: "`up` is killed during a drain, and the next deployment adds a broker" },
      async () => {
        const stopped = await trackStoppedPods(platform.pods);
        const olderJob = await killUp(
          platform,
          SLOW_DRAIN,
          "kafka-preflight",
          async () => (await readPlacement()).isMoving,
        );
        await cancelAndDeploy(platform, { kafka: { replicas: 5 } }, /kafka-4 is added/, olderJob);

        const placement = await readPlacement();
        assert.deepEqual([placement.holders, placement.isMoving], [[0, 1, 2, 3, 4], false]);
        await sleep(QUIET_MS);
        assert.deepEqual(await readPlacement(), placement);
        assert.deepEqual(await stopped(), []);
      },
    ));
});
