/** Checks on real pods, under load, that Kafka nodes are restarted after their certificates have been renewed. */

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { type Maintenance, WEEKDAYS } from "../../components/maintenance/windows.ts";
import { certificateRestartCommand } from "../../components/rollout/job/index.ts";
import { amendCommandInput } from "../support/agent/commandInputs.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { renewCertificate } from "../support/cluster/renewCertificate.ts";
import { listRestartsInLog } from "../support/cluster/restarts.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";

describe("restarts after a certificate renewal", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("renewals", {
      ...SELFMONITOR_STAGING,
      security: { mode: "scram-tls" },
      users: { items: { app: { roles: loadRoles(TOPIC) } } },
    });
    await platform.up();
  });
  after(() => platform.close());

  it("R-TLS-03 R-OPS-01 the CronJob restarts every node with an older certificate under load, one at a time, and none twice", async () => {
    const all = ["kafka-0", "kafka-1", "kafka-2", "kafka-controller-0", "kafka-controller-1", "kafka-controller-2"];
    const pods = async () => [
      ...(await platform.pods.list("kafka")),
      ...(await platform.pods.list("kafka-controller")),
    ];
    const certificate = async (name: string) => {
      const { namespace } = platform.stack;
      return (await platform.pods.core.readNamespacedSecret({ name, namespace })).data?.["tls.crt"];
    };
    const uids = async () => (await pods()).map(({ metadata }) => metadata?.uid);
    const runCronJob = async (maintenance?: Maintenance) => {
      const pod = await platform.pods.podOfCronJob("kafka-renewals");
      amendCommandInput(certificateRestartCommand, pod, { grace: 0, settle: 0, maintenance });
      const run = await platform.runPod("renewals", pod, platform.stack.namespace, 600);
      assert.ok(run.succeeded, run.log);
      return run.log;
    };
    const unreadyPods = new Set<string>();
    let watching = true;
    const watch = async () => {
      while (watching) {
        const ready = (await pods()).filter(isPodReady).map(({ metadata }) => metadata?.name);
        unreadyPods.add(all.filter((name) => !ready.includes(name)).join(" and "));
        await sleep(250);
      }
    };
    for (const name of ["kafka-certificate", "kafka-controller-certificate"]) {
      const previous = await certificate(name);
      await renewCertificate(platform.stack, name);
      await pollUntil(`${name} is renewed`, 120, async () => (await certificate(name)) !== previous);
    }
    const before = await uids();
    const inTwoDays = WEEKDAYS.filter((_, day) => day === (new Date().getUTCDay() + 2) % 7);
    const waiting = await runCronJob({
      timeZone: "Europe/Berlin",
      windows: [{ days: inTwoDays, from: "12:00", to: "13:00" }],
    });
    assert.match(waiting, /the restarts wait for the maintenance window on .* 12:00 \(Europe\/Berlin\)/);
    assert.deepEqual(await uids(), before);
    // On a slow machine, six restarts can outlast the default number of records.
    const load = await startLoad({ ...(await platform.login("kafka-client-app")), topic: TOPIC, maxRecords: 250_000 });
    await load.more(300);
    const watcher = watch();
    const log = await runCronJob().finally(() => {
      watching = false;
    });
    await watcher;
    await load.more(300);
    assertIntactDelivery(await load.stop(), 600, "Kafka nodes restart to load renewed certificates");
    const after = await uids();
    assert.deepEqual(listRestartsInLog(log).sort(), all);
    assert.equal(after.filter((uid) => before.includes(uid)).length, 0, "every node was replaced");
    assert.deepEqual([...unreadyPods].sort(), ["", ...all], "one at a time");
    assert.match(await runCronJob(), /^nothing to restart: all 6 have their newest certificate$/m);
    assert.deepEqual(await uids(), after);
  });
});
