/** The part of docs/alerts.md that was measured. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

export interface AlertTime {
  readonly cause: string;
  readonly alert: string;
  /** Seconds from the cause until Alertmanager knows, and from its end until that is over. */
  readonly fires: number;
  readonly over: number;
}

/** A time in which all was well, and nothing fired. */
export interface QuietTime {
  readonly cause: string;
  readonly minutes: number;
}

export interface AlertTimes {
  /** Seconds for which a cause had to last. */
  readonly lasting: number;
  /** Minutes after which the last backup was too old. */
  readonly backup: number;
  /** Seconds between two scrapes. */
  readonly interval: number;
  readonly quiet: readonly QuietTime[];
  readonly times: readonly AlertTime[];
}

export const ALERT_TIMES = join(import.meta.dirname, "alertTimes.json");

/** Nothing before the first measurement. */
export function alertTimesSection(): string {
  if (!existsSync(ALERT_TIMES)) return "";
  const { lasting, backup, interval, quiet, times } = JSON.parse(readFileSync(ALERT_TIMES, "utf8")) as AlertTimes;
  const rows = [
    ...times.map(({ cause, alert, fires, over }) => `| ${cause} | \`${alert}\` | ${fires} s | ${over} s |`),
    ...quiet.map(({ cause, minutes }) => `| ${cause} | none | none in ${minutes} min | |`),
  ];
  const silence =
    quiet.length === 0
      ? ""
      : "\nWhere the table names no alert, none fired, with times and thresholds as they are above.";
  return `## From a cause to its alert

Measured with \`npm run alerts\` on a stack of three brokers, with a real Prometheus and Alertmanager. A cause had to last ${lasting} s there in
place of the time that the table above names, the last backup had to be ${backup} minutes old, and pods were scraped every ${interval} s: add the
difference. No other critical alert fired meanwhile.${silence}

| cause | alert | fires after | resolves after |
|---|---|---|---|
${rows.join("\n")}

`;
}
