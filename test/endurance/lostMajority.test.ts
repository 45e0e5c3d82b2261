/** Tests a quorum in which one controller starts late, and the runbook for a majority that has lost its volumes. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicNames, untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { readQuorumLeaderId, readVoterIds, startMetadataWrites } from "../support/clients/metadataWrites.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { runRepair } from "../support/cluster/repair.ts";
import { runRecipes } from "../support/pages/recipes.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const LATE_MS = 120_000;
const ELECTION_MS = 4_000;
const VOTERS = [100, 101, 102];

describe("a quorum of three controllers", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("majority", {
      ...SELFMONITOR_STAGING,
      controllers: { ...SELFMONITOR_STAGING.controllers, replicas: 3 },
      repair: { enabled: true },
    });
  });
  after(() => platform.close());

  /** Freezes one leader after another, until the quorum elects the controller with this id. */
  async function electLeader(id: number): Promise<void> {
    for (let attempt = 0; attempt < 20; attempt++) {
      const leader = await pollUntil("the quorum has a leader", 60, async () => {
        const found = await readQuorumLeaderId(platform.client);
        return VOTERS.find((voter) => voter === found);
      });
      if (leader === id) return;
      const pid = await platform.pods.mainProcess(`kafka-controller-${VOTERS.indexOf(leader)}`);
      process.kill(pid, "SIGSTOP");
      await sleep(ELECTION_MS);
      process.kill(pid, "SIGCONT");
      await sleep(1_000);
    }
    assert.fail(`controller ${id} was never elected`);
  }

  /** Ends two controllers without a controlled shutdown, so that the survivor still takes the restored voter for the leader. */
  async function loseLeaderAndFollower(): Promise<void> {
    const { pods, stack } = platform;
    const lost = ["kafka-controller-2", "kafka-controller-1"];
    const claimOf = (pod: string) => ({ namespace: stack.namespace, name: `data-${pod}` });
    await electLeader(101);
    for (const pod of lost) await pods.killProcess(pod, "SIGSTOP");
    for (const pod of lost) {
      const pid = await pods.mainProcess(pod);
      await pods.core.deleteNamespacedPersistentVolumeClaim(claimOf(pod));
      await pods.kill(pod);
      process.kill(pid, "SIGKILL");
    }
    for (const pod of lost)
      await pollUntil(`${pod} has a new claim`, 90, async () => {
        const { metadata } = await pods.core.readNamespacedPersistentVolumeClaim(claimOf(pod));
        return metadata?.deletionTimestamp === undefined;
      });
  }

  it("R-CRD-34 starts with all voters, even if one controller cannot start for two minutes", async () => {
    const late = "kafka-controller-0";
    const deployment = platform.up();
    let end = 0;
    const keepingDown = (async () => {
      await pollUntil(`${late} exists`, 300, () => platform.pods.get(late));
      end = Date.now() + LATE_MS;
      while (Date.now() < end) {
        // Waiting for the first container keeps the test from creating pods faster than the kubelet can remove them.
        const pod = await platform.pods.get(late).catch(() => undefined);
        if (pod?.status?.initContainerStatuses?.some(({ state }) => state?.waiting === undefined)) {
          await platform.pods.kill(late);
        }
        await sleep(500);
      }
    })();
    await Promise.all([deployment, keepingDown]);
    assert.ok(Date.now() > end, "the controller was not delayed");
    assert.deepEqual(await readVoterIds(platform.client), VOTERS);
    await platform.preview({}, { expectNoChanges: true });
  });

  it("R-CRD-34 recovers all topics and records with docs/runbooks/coordination.md after two controllers lose their volumes", async () => {
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
    const topics = await topicNames(platform.client);
    const load = await startLoad({ ...platform.client, topic: TOPIC, ratePerSecond: 60, maxSeconds: 1_500 });
    await load.more(200);
    await loseLeaderAndFollower();
    let whileStopped = { succeeded: false, log: "the runbook did not stop the controllers" };
    const results = await runRecipes("coordination", "A lost majority", platform.stack.namespace, {
      kinds: ["by-hand"],
      afterBlock: async (recipe) => {
        if (recipe.includes("--replicas=0")) whileStopped = await runRepair(platform);
      },
    });
    for (const { recipe, code, output } of results) assert.equal(code, 0, `${recipe}\n${output}`);
    assert.match(results.map(({ output }) => output).join(""), /had the directory \S{22}$/m);
    assert.match(
      whileStopped.log,
      /Nothing is repaired now, because the stack is paused \(recovery of a lost majority\)/,
    );
    assert.ok(whileStopped.succeeded, whileStopped.log);
    await platform.pods.untilReady("kafka-controller", 3, 300);
    await pollUntil(
      "all three controllers are voters",
      120,
      async () => String(await readVoterIds(platform.client)) === String(VOTERS),
    );
    await load.more(200, 120);
    assertIntactDelivery(
      await load.stop(),
      400,
      "Two of three controllers lose their volumes, and are restored with the runbook",
    );
    assert.deepEqual(await topicNames(platform.client), topics);
    const metadata = await startMetadataWrites(platform.client);
    await sleep(3_000);
    assert.deepEqual((await metadata.stop()).errors, []);
    const resumed = await runRepair(platform);
    assert.match(resumed.log, /Checked \d+ objects/);
    assert.ok(resumed.succeeded, resumed.log);
    await platform.preview({}, { expectNoChanges: true });
  });
});
