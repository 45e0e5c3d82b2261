/**
 * Pure functions on maintenance windows. A window is open whenever the clocks of its time zone show a time within it, so a
 * change to daylight saving time can shorten a window or skip it, and the change back can extend or repeat it.
 */

export const WEEKDAYS = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"] as const;
export type Weekday = (typeof WEEKDAYS)[number];

export interface MaintenanceWindow {
  /** The days on which the window opens. */
  readonly days: readonly Weekday[];
  /** A time as `HH:MM`. */
  readonly from: string;
  /** A time as `HH:MM`. If it is not later than `from`, the window closes on the next day. */
  readonly to: string;
}

export interface Maintenance {
  readonly timeZone: string;
  readonly windows: readonly MaintenanceWindow[];
}

const MINUTE_MS = 60_000;
const DAY_MINUTES = 24 * 60;
const WEEK_MINUTES = 7 * DAY_MINUTES;
/** Clocks change only at a full quarter of an hour. */
const OFFSET_STEP_MS = 15 * MINUTE_MS;
/** A weekly window is two weeks away if daylight saving time skips it. */
const SEARCH_MINUTES = 2 * WEEK_MINUTES + DAY_MINUTES;

export const minuteOfDay = (time: string): number => Number(time.slice(0, 2)) * 60 + Number(time.slice(3));

export const windowMinutes = ({ from, to }: MaintenanceWindow): number =>
  (minuteOfDay(to) - minuteOfDay(from) + DAY_MINUTES) % DAY_MINUTES || DAY_MINUTES;

/** Returns a function that converts a time to a Date whose UTC fields are what the zone's clocks show. */
function createWallClock(timeZone: string): (time: number) => Date {
  const format = new Intl.DateTimeFormat("en-US", {
    timeZone,
    hourCycle: "h23",
    year: "numeric",
    month: "numeric",
    day: "numeric",
    hour: "numeric",
    minute: "numeric",
  });
  let known = { step: Number.NaN, offset: 0 };
  return (time) => {
    const step = Math.floor(time / OFFSET_STEP_MS) * OFFSET_STEP_MS;
    if (step !== known.step) {
      const parts = format.formatToParts(step);
      const field = (name: string): number => Number(parts.find(({ type }) => type === name)?.value);
      const shown = Date.UTC(field("year"), field("month") - 1, field("day"), field("hour"), field("minute"));
      known = { step, offset: shown - step };
    }
    return new Date(time + known.offset);
  };
}

const minuteOfWeek = (wall: Date): number =>
  wall.getUTCDay() * DAY_MINUTES + wall.getUTCHours() * 60 + wall.getUTCMinutes();

const weeklyStarts = ({ days, from }: MaintenanceWindow): number[] =>
  days.map((day) => WEEKDAYS.indexOf(day) * DAY_MINUTES + minuteOfDay(from));

const coversMinute = (windows: readonly MaintenanceWindow[], minute: number): boolean =>
  windows.some((window) =>
    weeklyStarts(window).some((start) => (minute - start + WEEK_MINUTES) % WEEK_MINUTES < windowMinutes(window)),
  );

/** Whether pods may restart at this time. Without windows they always may. */
export const isWindowOpen = ({ timeZone, windows }: Maintenance, now: Date): boolean =>
  windows.length === 0 || coversMinute(windows, minuteOfWeek(createWallClock(timeZone)(now.getTime())));

/** Returns the first time after `now` at which a window opens, or undefined if restarts are allowed at all times. */
export function nextWindowStart({ timeZone, windows }: Maintenance, now: Date): Date | undefined {
  if (windows.length === 0) return undefined;
  const wallClock = createWallClock(timeZone);
  const first = Math.floor(now.getTime() / MINUTE_MS);
  let wasOpen = true;
  for (let minute = first; minute <= first + SEARCH_MINUTES; minute++) {
    const isOpen = coversMinute(windows, minuteOfWeek(wallClock(minute * MINUTE_MS)));
    if (isOpen && !wasOpen) return new Date(minute * MINUTE_MS);
    wasOpen = isOpen;
  }
  return undefined;
}

/** Returns the longest time in milliseconds for which no window is open, in a week in which the clocks do not change. */
export function longestClosedTime({ windows }: Maintenance): number {
  const starts = windows.flatMap(weeklyStarts);
  const gaps = windows
    .flatMap((window) => weeklyStarts(window).map((start) => (start + windowMinutes(window)) % WEEK_MINUTES))
    .filter((end) => !coversMinute(windows, end))
    .map((end) => Math.min(...starts.map((start) => (start - end + WEEK_MINUTES) % WEEK_MINUTES)));
  return Math.max(0, ...gaps) * MINUTE_MS;
}

/** Formats a time as the zone's clocks show it, for example `Tue 2027-01-05 02:00 (Europe/Berlin)`. */
export function formatWindowTime({ timeZone }: Maintenance, time: Date): string {
  const wall = createWallClock(timeZone)(time.getTime());
  return `${WEEKDAYS[wall.getUTCDay()]} ${wall.toISOString().slice(0, 16).replace("T", " ")} (${timeZone})`;
}

/** Formats the length of a window, such as `2h` or `1h 30m`. */
export function formatWindowLength(window: MaintenanceWindow): string {
  const minutes = windowMinutes(window);
  const parts = [`${Math.floor(minutes / 60)}h`, `${minutes % 60}m`];
  return parts.filter((part) => !part.startsWith("0")).join(" ");
}
