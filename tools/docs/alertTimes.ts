/** Renders the "Time to alert" tables of docs/monitoring.md from the measurements of `npm run alerts`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { renderMarkdownTable } from "./table.ts";

export interface AlertLatency {
  readonly cause: string;
  readonly alert: string;
  /** The seconds from the start of the fault until Alertmanager receives the alert. */
  readonly secondsToFire: number;
  /** The seconds from the end of the fault until the alert resolves. */
  readonly secondsToResolve: number;
}

/** A period in which the platform was healthy and no alert fired. */
export interface FalseAlarmCheckPeriod {
  readonly cause: string;
  readonly minutes: number;
}

export interface AlertMeasurements {
  readonly commit: string;
  /** The number of seconds for which a fault had to last before an alert fired. */
  readonly forSeconds: number;
  /** The age in minutes at which the last backup counted as too old. */
  readonly maxBackupAgeMinutes: number;
  readonly scrapeIntervalSeconds: number;
  readonly quietPeriods: readonly FalseAlarmCheckPeriod[];
  readonly latencies: readonly AlertLatency[];
}

export const ALERT_MEASUREMENTS_FILE = join(import.meta.dirname, "alertTimes.json");

export function renderAlertTimesTable(): string {
  const { commit, forSeconds, maxBackupAgeMinutes, scrapeIntervalSeconds, quietPeriods, latencies } = JSON.parse(
    readFileSync(ALERT_MEASUREMENTS_FILE, "utf8"),
  ) as AlertMeasurements;
  const faultRows = latencies.map(({ cause, alert, secondsToFire, secondsToResolve }) => [
    cause,
    `\`${alert}\``,
    `${secondsToFire} s`,
    `${secondsToResolve} s`,
  ]);
  const quietRows = quietPeriods.map(({ cause, minutes }) => [cause, `${minutes} min`]);
  return `The following times were measured with \`npm run alerts\` at commit \`${commit}\`, on three brokers with a real Prometheus and Alertmanager.
To keep the run short, \`for\` was ${forSeconds} seconds, the scrape interval was ${scrapeIntervalSeconds} seconds, and a backup counted as too old after ${maxBackupAgeMinutes} minutes.
With longer settings, alerts take longer to fire. The faults raised no other critical alert.

${renderMarkdownTable(["Fault", "Alert", "Fires after", "Resolves after"], faultRows)}

With the default thresholds, no alert fired in these situations:

${renderMarkdownTable(["Situation", "Observed for"], quietRows)}`;
}
