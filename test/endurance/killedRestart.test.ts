/** Kills `up` in the middle of a rolling restart under load, and then deploys another change. */
import assert from "node:assert/strict";
import { PolicyV1Api } from "@kubernetes/client-node";
import { cancelAndDeploy, hasJob, killUp } from "../support/cluster/killedUp.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";
import { runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";

describe("`up` that is killed during a rolling restart", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("killed-restart", THREE_BROKERS);
    await platform.up();
  });
  after(() => platform.close());

  async function allowEvictions(value: 0 | 1): Promise<void> {
    const { kubeconfig, namespace } = platform.stack;
    const body = [{ op: "replace", path: "/spec/maxUnavailable", value }];
    await kubeconfig.makeApiClient(PolicyV1Api).patchNamespacedPodDisruptionBudget({ name: "kafka", namespace, body });
  }

  it("is followed by `cancel` and a different deployment, which ends the older Job and restarts all brokers", () =>
    runUnderLoad(
      platform,
      { event: "`up` is killed during a rolling restart, and another change is deployed" },
      async () => {
        const stopped = await trackStoppedPods(platform.pods);
        const olderJob = await killUp(platform, { kafka: { heap: "232m" } }, "kafka-restart-brokers", async () => {
          if ((await stopped()).length === 0) return false;
          // On a fast machine, the Job would otherwise finish before the next deployment begins.
          await allowEvictions(0);
          return true;
        });
        const releaseBudget = async () => {
          await pollUntil(`${olderJob} is gone`, 300, async () => !(await hasJob(platform, olderJob)));
          await allowEvictions(1);
        };
        await Promise.all([
          cancelAndDeploy(platform, { kafka: { heap: "240m" } }, /kafka\.heap.*240m/, olderJob),
          releaseBudget(),
        ]);
        const heaps = (await platform.pods.list("kafka")).map(
          ({ spec }) => /.*-Xmx(\w+)/.exec(JSON.stringify(spec?.containers[0]?.command))?.[1],
        );
        assert.deepEqual(heaps, ["240m", "240m", "240m"]);
      },
    ));
});
