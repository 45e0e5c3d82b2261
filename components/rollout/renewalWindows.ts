/** Fits the schedule of the renewal CronJob to the maintenance windows. */
import { type Maintenance, minuteOfDay, windowMinutes } from "../maintenance/windows.ts";
import { renewalCheckSchedule } from "./job/renewals/restarts.ts";

const cronList = (values: readonly number[]): string => [...new Set(values)].sort((a, b) => a - b).join();

/**
 * Returns a schedule in the windows' time zone that fires when a window opens, and then hourly until the first time after
 * it has closed. With two different hours, daylight saving time never skips a whole day. The schedule ignores the
 * weekdays, because the CronJob's alert and a certificate that cannot wait both need a daily run.
 */
export function renewalScheduleInWindows(renewBefore: number, { windows }: Maintenance): string {
  const [usualMinutes = "", usualHours] = renewalCheckSchedule(renewBefore).split(" ");
  const minutes = cronList(windows.map(({ from }) => minuteOfDay(from) % 60));
  const hours = windows.flatMap((window) =>
    Array.from(
      { length: Math.ceil(windowMinutes(window) / 60) + 1 },
      (_, index) => (Math.floor(minuteOfDay(window.from) / 60) + index) % 24,
    ),
  );
  const frequent = usualMinutes.startsWith("*") ? `${usualMinutes},` : "";
  return `${frequent}${minutes} ${usualHours === "*" ? "*" : cronList(hours)} * * *`;
}
