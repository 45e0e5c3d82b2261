/** Deploys changes that crash the first of three combined nodes, and checks that the restart Job rolls them back by itself. */
import assert from "node:assert/strict";
import { AppsV1Api } from "@kubernetes/client-node";
import { restartJobName } from "../../components/rollout/names.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { killUp } from "../support/cluster/killedUp.ts";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";
import { BROKER_PODS, LOAD_TOPIC, runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";
import { SHORT_LIVED_JVM_OPTIONS } from "../support/settings/jvmOptions.ts";

const JOB = restartJobName("brokers");
const SIGNAL_EXIT_CODES = [137, 143];
const RECOVERY_MS = 180_000;
const ROLLED_BACK = /StatefulSet kafka was rolled back to the last finished deployment, and all 3 pods are Ready/;

const SETTINGS: SettingsInput = {
  ...THREE_BROKERS,
  controllers: { mode: "combined" },
  repair: { enabled: true },
};
/** Only the template that a rollback restores has this label. */
const OLD_LABEL: SettingsInput = { additions: { kafka: { labels: { generation: "old" } } } };
const withFlag = (flag: string): SettingsInput => ({ kafka: { jvmOptions: [...SHORT_LIVED_JVM_OPTIONS, flag] } });
/** The JVM rejects a soft limit above the heap. */
const BAD_FLAG = withFlag("-XX:SoftMaxHeapSize=240m");
/** The class archive lets the broker start, and it crashes when it loads more classes. */
const LATE_CRASH = { ...OLD_LABEL, ...withFlag("-XX:MaxMetaspaceSize=8m") };
/** The broker allocates a queue of this length when it starts. */
const BAD_PROPERTY: SettingsInput = { ...OLD_LABEL, kafka: { config: { "queued.max.requests": 2_000_000_000 } } };

describe("a change that crashes the first restarted broker", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("rollback", SETTINGS);
    await platform.up(OLD_LABEL);
  });
  after(() => platform.close());

  /** @returns the pod that has crashed, and the time of its first crash */
  const untilCrash = () =>
    pollUntil("a broker has crashed", 300, async () => {
      for (const { metadata, status } of await platform.pods.list("kafka")) {
        const { state, lastState } = status?.containerStatuses?.find(({ name }) => name === "kafka") ?? {};
        const { exitCode, finishedAt } = lastState?.terminated ?? state?.terminated ?? {};
        // The Job deletes a pod within a moment of a late crash, so a terminating pod counts too.
        if (exitCode && finishedAt && !SIGNAL_EXIT_CODES.includes(exitCode))
          return { pod: metadata?.name ?? "", at: finishedAt.getTime() };
      }
      return undefined;
    });

  async function assertRecovers(crash: { readonly at: number }): Promise<void> {
    await pollUntil("all brokers are Ready", 300, async () => {
      const pods = await platform.pods.list("kafka");
      return pods.length === BROKER_PODS.length && pods.every(isPodReady);
    });
    const elapsed = Date.now() - crash.at;
    console.log(`      All pods were Ready ${Math.round(elapsed / 1000)} s after the first crash.`);
    assert.ok(elapsed < RECOVERY_MS);
  }

  async function assertRevertRestartsNothing(): Promise<void> {
    const stopped = await trackStoppedPods(platform.pods);
    await platform.up(OLD_LABEL);
    assert.deepEqual(await stopped(), []);
    assert.deepEqual((await platform.stack.status()).problems, []);
  }

  function plainUp(change: SettingsInput): Promise<void> {
    platform.configure(change);
    return assert.rejects(platform.stack.plainUp(), ROLLED_BACK);
  }

  it("is rolled back under plain `pulumi up`, and the plan and `status` report that", () =>
    runUnderLoad(
      platform,
      { event: "A JVM flag crashes the first broker, and the restart is rolled back" },
      async () => {
        const change = { ...OLD_LABEL, ...BAD_FLAG };
        const stopped = await trackStoppedPods(platform.pods);
        await Promise.all([plainUp(change), untilCrash().then(assertRecovers)]);
        assert.equal((await stopped()).length, 1);
        assert.match((await platform.pods.jobLog(JOB)).log, /The last output of container kafka[^]*SoftMaxHeapSize/);
        const { problems } = await platform.stack.status();
        assert.match(
          problems.map(({ message }) => message).join("\n"),
          /StatefulSet kafka failed, and was rolled back/,
        );

        const again = await platform.preview(change);
        assert.ok(again.restartPlan.includes("If the restart fails, it is rolled back."), again.restartPlan.join("\n"));
        assert.match(again.warnings.map(({ text }) => text).join("\n"), /The same change has already failed/);
        await assertRevertRestartsNothing();
      },
    ));

  /** Writes fail while two of three brokers are down, but no acknowledged record may be missing. */
  async function assertLosesNoRecord(outage: () => Promise<unknown>): Promise<void> {
    const load = await startLoad({ ...platform.client, topic: LOAD_TOPIC, ratePerSecond: 60, maxSeconds: 900 });
    try {
      await load.more(200);
      await outage();
      await untilInSync(platform.client, [LOAD_TOPIC]);
      await load.more(200);
    } catch (error) {
      await Promise.allSettled([load.stop()]);
      throw error;
    }
    assert.deepEqual((await load.stop()).lost, []);
  }

  it("is rolled back on all pods if the crash comes only after the broker has become Ready", async () => {
    await assertLosesNoRecord(async () => {
      // The pods may all be Ready between two crashes, so only the end of the deployment counts.
      const [crash] = await Promise.all([untilCrash(), plainUp(LATE_CRASH)]);
      await assertRecovers(crash);
    });
    assert.doesNotMatch(
      JSON.stringify((await platform.pods.list("kafka")).map(({ spec }) => spec)),
      /MaxMetaspaceSize/,
    );
    await assertRevertRestartsNothing();
  });

  it("is rolled back for a broker property, although a second pod is lost and the quorum with it", async () => {
    const loseSecondPod = async (): Promise<void> => {
      const crash = await untilCrash();
      const name = BROKER_PODS.find((pod) => pod !== crash.pod) ?? "";
      // The sidecar would hold an ordinary deletion up until the first broker is back.
      await platform.pods.core.deleteNamespacedPod({
        namespace: platform.stack.namespace,
        name,
        gracePeriodSeconds: 2,
      });
      await assertRecovers(crash);
    };
    await assertLosesNoRecord(() => Promise.all([plainUp(BAD_PROPERTY), loseSecondPod()]));
    await assertRevertRestartsNothing();
  });

  it("is rolled back although `up` is killed and the Job's pod is evicted, and leaves no field behind", () =>
    runUnderLoad(platform, { event: "`up` is killed, and the Job's pod is evicted during a rollback" }, async () => {
      const { kubeconfig, namespace } = platform.stack;
      const readLabel = async () => {
        const { spec } = await kubeconfig
          .makeApiClient(AppsV1Api)
          .readNamespacedStatefulSet({ name: "kafka", namespace });
        return spec?.template.metadata?.labels?.["generation"];
      };
      const findJobPod = async () =>
        (await platform.pods.list("kafka-agent")).find(
          ({ metadata, status }) => metadata?.name?.startsWith(JOB) && status?.phase === "Running",
        )?.metadata?.name;
      const stopped = await trackStoppedPods(platform.pods);
      await killUp(platform, BAD_FLAG, JOB, async () => (await findJobPod()) !== undefined);
      const crash = await untilCrash();
      const first = (await findJobPod()) ?? assert.fail("the Job has no pod");
      await pollUntil("the template is restored", 180, async () => (await readLabel()) === "old");
      assert.equal(await platform.pods.evict(first), true);
      await pollUntil("the Job has another pod", 60, async () => ![first, undefined].includes(await findJobPod()));
      await assertRecovers(crash);
      await pollUntil("the Job's next pod reports the rollback", 120, async () =>
        ROLLED_BACK.test((await platform.pods.jobLog(JOB)).log),
      );
      assert.deepEqual(await stopped(), [crash.pod]);

      await platform.stack.kill();
      await assertRevertRestartsNothing();
      await platform.up();
      assert.equal(await readLabel(), undefined);
    }));
});
