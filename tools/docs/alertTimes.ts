/** Renders the "Time to alert" table of docs/monitoring.md from the measurements of `npm run alerts`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { renderMarkdownTable } from "./table.ts";

export interface AlertLatency {
  readonly cause: string;
  readonly alert: string;
  /** The seconds from the start of the fault until Alertmanager receives the alert. */
  readonly fires: number;
  /** The seconds from the end of the fault until the alert resolves. */
  readonly over: number;
}

/** A period in which the platform was healthy and no alert fired. */
export interface FalseAlarmCheckPeriod {
  readonly cause: string;
  readonly minutes: number;
}

export interface AlertMeasurements {
  /** The number of seconds for which a fault had to last before an alert fired. */
  readonly lasting: number;
  /** The age in minutes at which the last backup counted as too old. */
  readonly backup: number;
  /** The scrape interval in seconds. */
  readonly interval: number;
  readonly quiet: readonly FalseAlarmCheckPeriod[];
  readonly times: readonly AlertLatency[];
}

export const ALERT_MEASUREMENTS_FILE = join(import.meta.dirname, "alertTimes.json");

export function renderAlertTimesTable(): string {
  const { lasting, backup, interval, quiet, times } = JSON.parse(
    readFileSync(ALERT_MEASUREMENTS_FILE, "utf8"),
  ) as AlertMeasurements;
  const rows = [
    ...times.map(({ cause, alert, fires, over }) => [cause, `\`${alert}\``, `${fires} s`, `${over} s`]),
    ...quiet.map(({ cause, minutes }) => [`${cause} (default thresholds)`, `none in ${minutes} min`, "", ""]),
  ];
  return `Measured with \`npm run alerts\` on three brokers, with a real Prometheus and Alertmanager. A cause had to last only ${lasting} s there, a backup
was too old after ${backup} minutes, and pods were scraped every ${interval} s: add the difference to your settings. No other critical alert fired.

${renderMarkdownTable(["cause", "alert", "fires after", "resolves after"], rows)}`;
}
