/** "Time to alert" of docs/monitoring.md, from what `npm run alerts` has measured. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { table } from "./table.ts";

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

export function alertTimesTable(): string {
  const { lasting, backup, interval, quiet, times } = JSON.parse(readFileSync(ALERT_TIMES, "utf8")) as AlertTimes;
  const rows = [
    ...times.map(({ cause, alert, fires, over }) => [cause, `\`${alert}\``, `${fires} s`, `${over} s`]),
    ...quiet.map(({ cause, minutes }) => [`${cause} (default thresholds)`, `none in ${minutes} min`, "", ""]),
  ];
  return `Measured with \`npm run alerts\` on three brokers, with a real Prometheus and Alertmanager. A cause had to last only ${lasting} s there, a backup
was too old after ${backup} minutes, and pods were scraped every ${interval} s: add the difference to your settings. No other critical alert fired.

${table(["cause", "alert", "fires after", "resolves after"], rows)}`;
}
