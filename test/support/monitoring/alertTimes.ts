/** Measures how long alerts take to fire and to resolve, for the table that tools/docs/alertTimes.ts generates. */

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import type { AlertName } from "../../../components/monitoring/alerts/catalogue.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { ALERT_MEASUREMENTS_FILE, type AlertLatency, type AlertMeasurements } from "../../../tools/docs/alertTimes.ts";
import { readCheckoutState } from "../../../tools/testPlan/checkoutState.ts";
import { pollUntil } from "../cluster/kube.ts";
import { projectPath } from "../paths.ts";
import type { AlertWatch, FiredAlert } from "./alertWatch.ts";

export interface AlertCause {
  /** A description of the fault, keyed by the alert that must report it. */
  readonly tells: Readonly<Partial<Record<AlertName, string>>>;
  readonly begin: () => Promise<unknown>;
  readonly end: () => Promise<unknown>;
}

const LONGEST = 480;

/** Shorter durations that make alerts fire sooner during the measurement. */
export const SHORTENED_ALERT_TIMING = {
  /** Seconds for which a cause must last. */
  forSeconds: 20,
  /** Minutes after which the last backup is too old. */
  maxBackupAgeMinutes: 4,
};
const lasting = { for: `${SHORTENED_ALERT_TIMING.forSeconds}s` };
export const SHORTENED_ALERT_SETTINGS: SettingsInput = {
  monitoring: {
    alerts: {
      KafkaBrokerDown: lasting,
      KafkaUnderMinIsrPartitions: lasting,
      KafkaConsumerLagHigh: { ...lasting, threshold: 100 },
      KafkaDiskUsageCritical: lasting,
      KafkaConnectorFailed: lasting,
      KafkaConnectorNotStarted: lasting,
      KafkaCertificateExpiring: lasting,
      KafkaExporterCannotReachBrokers: lasting,
      KafkaBackupJobFailed: { threshold: SHORTENED_ALERT_TIMING.maxBackupAgeMinutes / 60 },
    },
  },
};

/**
 * Starts all faults, waits until every alert fires, ends the faults and waits until the alerts resolve. Rejects if any
 * other critical alert fires in the meantime.
 */
export async function timeAlerts(watch: AlertWatch, causes: readonly AlertCause[]): Promise<AlertLatency[]> {
  const start = Date.now();
  const expected = causes.flatMap((cause) =>
    Object.entries(cause.tells).map(([alert, words]) => ({ alert, words, cause })),
  );
  const heard = (alert: string) => watch.fired.find((one) => one.alert === alert && one.from >= start);
  const untilAll = (what: string, is: (one: FiredAlert) => boolean) =>
    pollUntil(`all alerts ${what}`, LONGEST, () => {
      const missing = expected.map(({ alert }) => alert).filter((alert) => !is(heard(alert) ?? NEVER));
      return missing.length === 0 ? Promise.resolve(true) : Promise.reject(new Error(`not yet: ${missing.join(", ")}`));
    });
  const inTurn = async (step: "begin" | "end"): Promise<Map<AlertCause, number>> => {
    const times = new Map<AlertCause, number>();
    for (const cause of causes) {
      times.set(cause, Date.now());
      await cause[step]();
    }
    return times;
  };

  const begun = await inTurn("begin");
  await untilAll("fire", ({ from }) => from > 0);
  const ended = await inTurn("end");
  await untilAll("are over", (one) => one.until !== undefined);
  const others = watch.fired.filter(
    ({ alert, severity, from }) =>
      severity === "critical" && from >= start && !expected.some((one) => one.alert === alert),
  );
  assert.deepEqual(others, []);
  return expected.map(({ alert, words, cause }) => {
    const { from, until: over } = heard(alert) ?? NEVER;
    const seconds = (to = 0, since = 0) => Math.round((to - since) / 1000);
    return {
      cause: words,
      alert,
      secondsToFire: seconds(from, begun.get(cause)),
      secondsToResolve: seconds(over, ended.get(cause)),
    };
  });
}

const NEVER: FiredAlert = { alert: "", severity: "", from: 0, until: undefined };

export const writeAlertTimes = (times: Omit<AlertMeasurements, "commit">): void => {
  const { commit, changes } = readCheckoutState(projectPath());
  if (changes !== "") {
    console.log("The times are not recorded, because the checkout has uncommitted changes.");
    return;
  }
  writeFileSync(ALERT_MEASUREMENTS_FILE, `${JSON.stringify({ commit, ...times }, null, 2)}\n`);
};
