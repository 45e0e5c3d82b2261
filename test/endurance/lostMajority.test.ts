/** Controllers that start late, and most of them without their volumes: no empty log is elected, and the runbook's page brings the cluster back. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicNames, untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { readVoterIds, startMetadataWrites } from "../support/clients/metadataWrites.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { runRecipes } from "../support/pages/recipes.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const LATE_MS = 120_000;
const VOTERS = [100, 101, 102];

describe("a quorum of three controllers", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("majority", {
      ...SELFMONITOR_STAGING,
      controllers: { ...SELFMONITOR_STAGING.controllers, replicas: 3 },
    });
  });
  after(() => platform.close());

  it("R-CRD-34 begins whole where one of them cannot start for two minutes", async () => {
    const late = "kafka-controller-0";
    const done = platform.up();
    let end = 0;
    const kept = (async () => {
      await pollUntil(`${late} is there`, 300, () => platform.pods.get(late));
      end = Date.now() + LATE_MS;
      while (Date.now() < end) {
        await platform.pods.kill(late).catch(() => undefined);
        await sleep(500);
      }
    })();
    await Promise.all([done, kept]);
    assert.ok(Date.now() > end, "it was late");
    assert.deepEqual(await readVoterIds(platform.client), VOTERS);
    await platform.preview({}, { expectNoChanges: true });
  });

  it("R-CRD-34 comes back by docs/runbooks/coordination.md after two of them lost their volumes, with all topics and records", async () => {
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
    const topics = await topicNames(platform.client);
    const load = await startLoad({ ...platform.client, topic: TOPIC, ratePerSecond: 60, maxSeconds: 1_500 });
    await load.more(200);
    const ran = await runRecipes("coordination", "A lost majority", platform.stack.namespace, { kinds: ["by-hand"] });
    for (const { recipe, code, output } of ran) assert.equal(code, 0, `${recipe}\n${output}`);
    assert.match(ran.map(({ output }) => output).join(""), /had the directory \S{22}$/m);
    await platform.pods.untilReady("kafka-controller", 3, 300);
    await pollUntil("all three vote", 120, async () => String(await readVoterIds(platform.client)) === String(VOTERS));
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
    await platform.preview({}, { expectNoChanges: true });
  });
});
