/** Checks on one combined broker that a restart does not begin after its maintenance window has closed. */
import assert from "node:assert/strict";
import { AppsV1Api, PolicyV1Api } from "@kubernetes/client-node";
import { WEEKDAYS } from "../../components/maintenance/windows.ts";
import { restartJobName } from "../../components/rollout/names.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { ResourceFailedError } from "../../deploy/index.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";

const MINUTE = 60_000;
/** The restart Job must be running before the window closes. */
const MIN_OPEN_MS = MINUTE;
const NEW_HEAP = "-Xmx288m";

/** Returns a daily window that is open, and closes at the first full minute that leaves enough time. */
function closingWindow(): SettingsInput {
  const end = Math.ceil((Date.now() + MIN_OPEN_MS) / MINUTE) * MINUTE;
  const format = (time: number): string => new Date(time).toISOString().slice(11, 16);
  return { maintenance: { windows: [{ days: [...WEEKDAYS], from: format(end - 60 * MINUTE), to: format(end) }] } };
}

describe("a maintenance window that closes before the first stop", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("closed", {});
    await platform.up();
  });
  after(() => platform.close());

  async function allowEvictions(value: 0 | 1): Promise<void> {
    const { kubeconfig, namespace } = platform.stack;
    const body = [{ op: "replace", path: "/spec/maxUnavailable", value }];
    await kubeconfig.makeApiClient(PolicyV1Api).patchNamespacedPodDisruptionBudget({ name: "kafka", namespace, body });
  }
  async function hasNewTemplate(): Promise<boolean> {
    const { kubeconfig, namespace } = platform.stack;
    const { spec } = await kubeconfig.makeApiClient(AppsV1Api).readNamespacedStatefulSet({ name: "kafka", namespace });
    return JSON.stringify(spec?.template).includes(NEW_HEAP);
  }

  it("fails the deployment without a restart, and the next deployment restores the template and holds the change", async () => {
    const listStopped = await trackStoppedPods(platform.pods);
    // A deployment takes the Lease over from any holder, so the budget has to delay the stop.
    await allowEvictions(0);
    platform.keep({ ...closingWindow(), kafka: { heap: "288m" } });
    await assert.rejects(platform.up(), (error) => {
      assert.ok(error instanceof ResourceFailedError, String(error));
      assert.match(error.message, /window closed before the restart could begin.*the next window opens on/s);
      return true;
    });
    assert.match((await platform.pods.jobLog(restartJobName("brokers"))).log, /^waiting: .*disruption budget/m);
    assert.deepEqual([await hasNewTemplate(), await listStopped()], [true, []]);

    await allowEvictions(1);
    assert.match((await platform.up()).pending?.join("\n") ?? "", /kafka\.heap: .*"288m"/);
    assert.deepEqual([await hasNewTemplate(), await listStopped()], [false, []]);
    assert.equal((await platform.preview()).isUpToDate, true);
  });
});
