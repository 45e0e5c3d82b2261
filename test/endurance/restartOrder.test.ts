/** Checks on three combined nodes under load that only the platform restarts pods, and in which order. */
import assert from "node:assert/strict";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { describeQuorum } from "../../kafka/client/quorum.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";
import { BROKER_PODS, runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";
import { runShell } from "../support/pages/recipes.ts";

const STACK = "restart-order";
const RESTART_COMMAND = new RegExp(`restart\\s+(?:${STACK}|<stack>)\\s+--outdated`);

describe("restarts of three combined nodes", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open(STACK, { ...THREE_BROKERS, controllers: { mode: "combined" } });
    await platform.up();
  });
  after(() => platform.close());

  const outputOf = async (verb: string): Promise<string> => (await platform.stack.run(verb)).output;

  const readActiveController = (): Promise<string> =>
    pollUntil("an active controller", 60, async () => {
      const cluster = createKafkaClusterClient({ ...platform.client, security: { protocol: "PLAINTEXT" } });
      const { quorum } = await describeQuorum(cluster).finally(() => cluster.close());
      return BROKER_PODS[quorum?.leaderId ?? -1];
    });

  /** kafka-0 restarts last anyway, so it must not be the active controller. */
  async function moveActiveControllerOffFirstPod(): Promise<string> {
    for (let attempt = 0; attempt < 3; attempt += 1) {
      const active = await readActiveController();
      if (active !== "kafka-0") return active;
      await platform.pods.remove(active);
      await platform.pods.untilReady("kafka", BROKER_PODS.length);
    }
    return assert.fail("kafka-0 is elected again after each of its restarts");
  }

  it("restarts no pod after `kubectl rollout restart`, not even in a deployment, and shows the command that does", () =>
    runUnderLoad(platform, {}, async () => {
      const stopped = await trackStoppedPods(platform.pods);
      const kubectl = await runShell(`kubectl -n ${platform.stack.namespace} rollout restart statefulset/kafka`, 60);
      assert.equal(kubectl.code, 0, kubectl.output);

      platform.keep({ topics: { items: { payments: { partitions: 1 } } } });
      platform.configure();
      assert.match(await outputOf("preview"), RESTART_COMMAND);
      await platform.up();
      assert.match(await outputOf("status"), RESTART_COMMAND);
      assert.deepEqual(await stopped(), []);
    }));

  it("restarts the active controller last, and leaves no pod outdated", () =>
    runUnderLoad(
      platform,
      { event: "A deployment restarts three combined nodes, with the active controller last" },
      async () => {
        const active = await moveActiveControllerOffFirstPod();
        const stopped = await trackStoppedPods(platform.pods);
        await platform.up({ kafka: { heap: "232m" } });
        assert.deepEqual(await stopped(), BROKER_PODS);
        const byAge = (await platform.pods.list("kafka")).sort(
          (a, b) => Number(a.metadata?.creationTimestamp) - Number(b.metadata?.creationTimestamp),
        );
        assert.equal(byAge.at(-1)?.metadata?.name, active);
        const status = await outputOf("status");
        assert.match(status, /is healthy/);
        assert.doesNotMatch(status, RESTART_COMMAND);
      },
    ));
});
