/** A calendar day of a time zone as a span of time. */
import { DAY } from "../../../kafka/values/units.ts";

export interface Span {
  /** Milliseconds since the epoch: the first that belongs to it, and the first that does not. */
  readonly from: number;
  readonly to: number;
}

export const EVER: Span = { from: -Infinity, to: Infinity };

/**
 * @param date such as `2024-01-31`
 * @param zone such as `Europe/Berlin`
 * @throws Error that says what was expected
 */
export function spanOf(date: string, zone: string): Span {
  const day = Date.parse(`${date}T00:00:00Z`);
  if (!/^\d{4}-\d\d-\d\d$/.test(date) || Number.isNaN(day) || new Date(day).toISOString().slice(0, 10) !== date)
    throw new Error(`found the date ${JSON.stringify(date)}, expected one such as 2024-01-31`);
  let format: Intl.DateTimeFormat;
  try {
    format = new Intl.DateTimeFormat("en-CA", { timeZone: zone, year: "numeric", month: "2-digit", day: "2-digit" });
  } catch (error) {
    throw new Error(`found the time zone ${JSON.stringify(zone)}, expected one such as UTC or Europe/Berlin`, {
      cause: error,
    });
  }
  return { from: beginning(day, format), to: beginning(day + DAY, format) };
}

/** The first millisecond of a day, which is not midnight everywhere, by halving. */
function beginning(day: number, format: Intl.DateTimeFormat): number {
  const date = new Date(day).toISOString().slice(0, 10);
  let [before, after] = [day - DAY, day + DAY];
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2);
    if (format.format(middle) >= date) after = middle;
    else before = middle;
  }
  return after;
}
