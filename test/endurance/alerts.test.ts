/**
 * Tests the alerts with a real Prometheus and Alertmanager. No alert may fire while a stack with all components is
 * deployed, restarted or healthy, and each fault must fire its own alert.
 *
 * `npm run alerts` writes the measured times into docs/monitoring.md. `KAFKA_ALERTS_QUIET` sets the number of minutes for
 * which the healthy stack is observed.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { AlertLatency, FalseAlarmCheckPeriod } from "../../tools/docs/alertTimes.ts";
import { type RunningLoad, startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { alertCauses, lockedOutExporter } from "../support/monitoring/alertCauses.ts";
import {
  SHORTENED_ALERT_SETTINGS,
  SHORTENED_ALERT_TIMING,
  timeAlerts,
  writeAlertTimes,
} from "../support/monitoring/alertTimes.ts";
import { connectorCauses } from "../support/monitoring/connectorCauses.ts";
import {
  MONITORED_TOPIC,
  type MonitoredTestStack,
  openMonitoredStack,
  SCRAPE_INTERVAL_SECONDS,
} from "../support/monitoring/monitoredStack.ts";

const QUIET_MINUTES = Number(process.env["KAFKA_ALERTS_QUIET"] ?? 10);
const SCRAPED_PODS = { kafka: 3, "kafka-exporter": 1, "kafka-connect": 1, "kafka-mirror-maker": 1 };

describe("alerts of a whole stack", function () {
  this.timeout(3_600_000);
  let stack: MonitoredTestStack;
  let load: RunningLoad | undefined;
  const quiet: FalseAlarmCheckPeriod[] = [];
  const times: AlertLatency[] = [];

  /** Asserts that no alert has fired since a time, and that Prometheus scrapes all pods, so that one could have fired. */
  const assertQuiet = async (cause: string, since: number): Promise<void> => {
    const { watch } = stack;
    assert.deepEqual(
      watch.fired.filter((one) => one.until === undefined || one.until > since),
      [],
    );
    assert.equal(await watch.value("kafka_available"), 1);
    for (const [job, pods] of Object.entries(SCRAPED_PODS)) {
      const up = `count(up{job="${job}"} == 1)`;
      // One scrape may fail on a busy machine.
      await pollUntil(`${pods} pods of ${job} to be scraped`, 60, async () => (await watch.value(up)) === pods);
    }
    quiet.push({ cause, minutes: Math.floor((Date.now() - since) / 60_000) });
  };
  const brokerUids = async () => (await stack.platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);

  let opened: number;
  before(async () => {
    stack = await openMonitoredStack("alerts");
    opened = Date.now();
    await stack.up();
    const { platform, watch } = stack;
    await pollUntil("the rules to be loaded", 60, () => Promise.resolve(watch.hasRules()));
    // The rate is so low that a consumer does not build up lag while it looks for its new coordinator.
    const rate = { ratePerSecond: 3, maxSeconds: 3_600 };
    load = await startLoad({
      ...(await platform.login("kafka-admin", platform.stack.namespace)),
      topic: MONITORED_TOPIC,
      ...rate,
    });
    await sleep(60_000);
  });
  after(async () => {
    await load?.stop();
    await (stack as MonitoredTestStack | undefined)?.close();
  });

  it("the first deployment fires no alert", () =>
    assertQuiet("A first deployment with all components enabled", opened));

  it("a deployment that restarts all Kafka nodes fires no alert", async () => {
    const [since, old] = [Date.now(), await brokerUids()];
    // Keep the change, so that the next deployment does not restart the brokers again.
    stack.platform.keep({ kafka: { heap: "260m" } });
    await stack.up();
    const restarted = await brokerUids();
    assert.ok(!restarted.some((uid) => old.includes(uid)));
    await assertQuiet("A deployment that restarts all Kafka nodes", since);
  });

  it(`a healthy stack fires no alert in ${QUIET_MINUTES} minutes`, async () => {
    const since = Date.now();
    await sleep(QUIET_MINUTES * 60_000);
    await assertQuiet("A healthy platform with all components enabled", since);
    assert.deepEqual(await stack.watch.pending(QUIET_MINUTES / 2), []);
  });

  describe("with a fault", () => {
    before(async () => {
      await stack.up(SHORTENED_ALERT_SETTINGS);
      const changed = `for: ${SHORTENED_ALERT_TIMING.forSeconds}s`;
      await pollUntil("the changed rules to be loaded", 60, () => Promise.resolve(stack.watch.hasRules(changed)));
    });

    it("failing connectors fire their alerts, and no other critical alert", async () => {
      times.push(...(await timeAlerts(stack.watch, await connectorCauses(stack.platform))));
    });

    it("an exporter that cannot authenticate fires its alert, and no critical alert", async () => {
      times.push(...(await timeAlerts(stack.watch, [await lockedOutExporter(stack.platform)])));
    });

    it("each other fault fires its alert, and no other critical alert", async () => {
      times.push(...(await timeAlerts(stack.watch, await alertCauses(stack.platform))));
    });

    it("records the measured times for docs/monitoring.md", () => {
      console.table([...times, ...quiet]);
      writeAlertTimes({
        ...SHORTENED_ALERT_TIMING,
        scrapeIntervalSeconds: SCRAPE_INTERVAL_SECONDS,
        quietPeriods: quiet,
        latencies: times,
      });
    });
  });
});
