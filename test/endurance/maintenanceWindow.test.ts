/** Checks on three brokers under load that a restart waits for its maintenance window, while a new topic does not. */
import assert from "node:assert/strict";
import type { V1ConfigMap } from "@kubernetes/client-node";
import { WEEKDAYS } from "../../components/maintenance/windows.ts";
import { PAUSE_CONFIG_MAP_NAME, PAUSE_REASON_KEY } from "../../components/repair/names.ts";
import { restartJobName } from "../../components/rollout/names.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { RefusedByRuleError, ResourceFailedError } from "../../deploy/index.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { listRestartsInLog, trackStoppedPods } from "../support/cluster/restarts.ts";
import { BROKER_PODS, runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";

const TODAY = new Date().getUTCDay();
/** Whole days keep the windows' state fixed, at whatever time the test runs. */
const windowOn = (...daysFromNow: number[]): SettingsInput => {
  const days = WEEKDAYS.filter((_, day) => daysFromNow.includes((day - TODAY + 7) % 7));
  return { maintenance: { timeZone: "UTC", windows: [{ days, from: "00:00", to: "00:00" }] } };
};
const [CLOSED, OPEN] = [windowOn(3), windowOn(0, 1)];
const CHANGE: SettingsInput = { kafka: { heap: "256m" }, topics: { items: { refunds: { partitions: 1 } } } };
/** The registry is a closed port on loopback, so the preflight fails. */
const BROKEN = deepMergeSettings(CHANGE, { kafka: { image: "127.0.0.1:1/apache/kafak:4.3.2" } });

describe("maintenance windows", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("window", { ...THREE_BROKERS, ...CLOSED });
    await platform.up();
  });
  after(() => platform.close());

  it("hold a restart but not a topic, hold it again after a failed preflight, and then restart each broker once", () =>
    runUnderLoad(platform, {}, async () => {
      const listStopped = await trackStoppedPods(platform.pods);
      const { pending = [] } = await platform.up(CHANGE);
      assert.match(pending.join("\n"), /^waiting for the maintenance window on .* 00:00 \(UTC\)[^]*kafka\.heap/);
      assert.match((await platform.pods.jobLog("kafka-topics-init")).log, /create +refunds/);
      const again = await platform.preview(CHANGE);
      assert.deepEqual([again.isUpToDate, again.pending, await listStopped()], [true, pending, []]);

      await assert.rejects(
        platform.up({ ...BROKEN, ...OPEN }),
        (error) => error instanceof ResourceFailedError && error.message.includes("kafka.image: found"),
      );
      assert.match((await platform.up(BROKEN)).pending?.join("\n") ?? "", /kafak/);
      assert.deepEqual(await listStopped(), []);

      const { outputs } = await platform.up({ ...CHANGE, ...OPEN });
      const { log } = await platform.pods.jobLog(restartJobName("brokers"));
      assert.deepEqual([listRestartsInLog(log).sort(), await listStopped()], [BROKER_PODS, BROKER_PODS]);
      assert.equal(outputs["pending"], undefined);
    }));

  it("are ignored with the option now, and a paused stack refuses an unattended deployment", async () => {
    const plan = await platform.preview({ kafka: { heap: "240m" } }, { now: true });
    assert.equal(plan.pending, undefined);
    assert.match(plan.restartPlan.join("\n"), /kafka\.heap/);

    const body: unknown = { metadata: { name: PAUSE_CONFIG_MAP_NAME }, data: { [PAUSE_REASON_KEY]: "a test" } };
    await platform.pods.core.createNamespacedConfigMap({
      namespace: platform.stack.namespace,
      body: body as V1ConfigMap,
    });
    await assert.rejects(
      platform.up({ ...CHANGE, unattended: true, deletionProtection: true }, { dataLoss: "allow" }),
      (error) => error instanceof RefusedByRuleError && error.problems.some(({ rule }) => rule === "paused"),
    );
  });
});
