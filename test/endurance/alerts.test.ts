/**
 * What people on call hear, from a real Prometheus and Alertmanager: nothing while a stack with every part is installed, restarted and
 * well; and for each cause its own alert. `npm run alerts` writes the times into docs/monitoring.md. `KAFKA_ALERTS_QUIET` is the length of
 * the time in which nothing happens, in minutes.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { AlertLatency, FalseAlarmCheckPeriod } from "../../tools/docs/alertTimes.ts";
import { type RunningLoad, startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { alertCauses } from "../support/monitoring/alertCauses.ts";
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
const TELLING = { kafka: 3, "kafka-exporter": 1, "kafka-connect": 1, "kafka-mirror-maker": 1 };

describe("alerts of a whole stack", function () {
  this.timeout(3_600_000);
  let stack: MonitoredTestStack;
  let load: RunningLoad | undefined;
  const quiet: FalseAlarmCheckPeriod[] = [];
  const times: AlertLatency[] = [];

  /** Fails where an alert has fired since a time, or where silence means nothing as nobody is asked. */
  const assertQuiet = async (cause: string, since: number): Promise<void> => {
    const { watch } = stack;
    assert.deepEqual(
      watch.fired.filter((one) => one.until === undefined || one.until > since),
      [],
    );
    assert.equal(await watch.value("kafka_available"), 1);
    for (const [job, pods] of Object.entries(TELLING)) {
      const up = `count(up{job="${job}"} == 1)`;
      // One scrape may fail on a busy machine.
      await pollUntil(`${pods} pods of ${job} to tell their metrics`, 60, async () => (await watch.value(up)) === pods);
    }
    quiet.push({ cause, minutes: Math.floor((Date.now() - since) / 60_000) });
  };
  const nodes = async () => (await stack.platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);

  let opened: number;
  before(async () => {
    stack = await openMonitoredStack("alerts");
    opened = Date.now();
    await stack.up();
    const { platform, watch } = stack;
    await pollUntil("the rules to be loaded", 60, () => Promise.resolve(watch.hasRules()));
    // So few that a consumer which looks for its new coordinator is not late.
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

  it("an install fires none", () => assertQuiet("A first deployment with all components enabled", opened));

  it("an up that restarts all nodes fires none", async () => {
    const [since, old] = [Date.now(), await nodes()];
    // Kept, so that the next `up` restarts none.
    stack.platform.keep({ kafka: { heap: "260m" } });
    await stack.up();
    const restarted = await nodes();
    assert.ok(!restarted.some((uid) => old.includes(uid)));
    await assertQuiet("A deployment that restarts all Kafka nodes", since);
  });

  it(`${QUIET_MINUTES} minutes in which all is well fire none`, async () => {
    const since = Date.now();
    await sleep(QUIET_MINUTES * 60_000);
    await assertQuiet("A healthy platform with all components enabled", since);
    assert.deepEqual(await stack.watch.pending(QUIET_MINUTES / 2), []);
  });

  describe("with a cause", () => {
    before(async () => {
      await stack.up(SHORTENED_ALERT_SETTINGS);
      const changed = `for: ${SHORTENED_ALERT_TIMING.forSeconds}s`;
      await pollUntil("the changed rules to be loaded", 60, () => Promise.resolve(stack.watch.hasRules(changed)));
    });

    it("connectors that fail fire their alerts, and no other that is critical", async () => {
      times.push(...(await timeAlerts(stack.watch, await connectorCauses(stack.platform))));
    });

    it("each other cause fires its alert, and no other that is critical", async () => {
      times.push(...(await timeAlerts(stack.watch, await alertCauses(stack.platform))));
    });

    it("docs/monitoring.md gets what was measured", () => {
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
