/** Converts a calendar day in a time zone to a time span. */
import { DAY_MS } from "../../../../kafka/values/units.ts";

export interface TimeSpan {
  /** `from` is inclusive and `to` is exclusive. Both are milliseconds since the epoch. */
  readonly from: number;
  readonly to: number;
}

export const ALL_TIME: TimeSpan = { from: -Infinity, to: Infinity };

/**
 * Returns the time span of a calendar day.
 * @param date a date such as `2024-01-31`
 * @param zone a time zone such as `Europe/Berlin`
 * @throws Error if the date or the time zone is invalid
 */
export function calendarDaySpan(date: string, zone: string): TimeSpan {
  const day = Date.parse(`${date}T00:00:00Z`);
  if (!/^\d{4}-\d\d-\d\d$/.test(date) || Number.isNaN(day) || new Date(day).toISOString().slice(0, 10) !== date)
    throw new Error(`found the date ${JSON.stringify(date)}, expected a date such as 2024-01-31`);
  let format: Intl.DateTimeFormat;
  try {
    format = new Intl.DateTimeFormat("en-CA", { timeZone: zone, year: "numeric", month: "2-digit", day: "2-digit" });
  } catch (error) {
    throw new Error(`found the time zone ${JSON.stringify(zone)}, expected a zone such as UTC or Europe/Berlin`, {
      cause: error,
    });
  }
  return { from: findStartOfDay(day, format), to: findStartOfDay(day + DAY_MS, format) };
}

/** Finds the first millisecond of a day by binary search, because a day does not start at midnight everywhere. */
function findStartOfDay(day: number, format: Intl.DateTimeFormat): number {
  const date = new Date(day).toISOString().slice(0, 10);
  let [before, after] = [day - DAY_MS, day + DAY_MS];
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2);
    if (format.format(middle) >= date) after = middle;
    else before = middle;
  }
  return after;
}
