/** Converts the maintenance windows of other tools, which are in UTC. */

import { type MaintenanceWindow, WEEKDAYS, type Weekday } from "./windows.ts";

const DAY_MINUTES = 24 * 60;
/** More periods in a day than this come from an expression for a schedule, and not for a window. */
const MAX_PERIODS = 6;

const range = (from: number, length: number): number[] => Array.from({ length }, (_, index) => from + index);
const dayIndex = (name: string): number => WEEKDAYS.findIndex((day) => day.toLowerCase() === name.toLowerCase());
const formatTime = (minute: number): string =>
  [Math.floor(minute / 60) % 24, minute % 60].map((part) => String(part).padStart(2, "0")).join(":");

/** Returns the values of a field, counted from 0, or undefined if it has a form such as `L` or `6#3`. */
function parseQuartzField(
  field: string,
  size: number,
  toValue: (text: string) => number = Number,
): Set<number> | undefined {
  const values = new Set<number>();
  for (const part of field.split(",")) {
    const [, first, last, writtenStep] = /^([*?]|\w+)(?:-(\w+))?(?:\/([1-9]\d*))?$/.exec(part) ?? [];
    if (first === undefined) return undefined;
    // Quartz ignores a step after a name.
    const step = /^[a-z]/i.test(first) ? undefined : writtenStep;
    const isAll = first === "*" || first === "?";
    const from = isAll ? 0 : toValue(first);
    const to = last !== undefined ? toValue(last) : isAll || step !== undefined ? size - 1 : from;
    if (![from, to].every((value) => Number.isInteger(value) && value >= 0 && value < size)) return undefined;
    // A range such as FRI-MON wraps around.
    for (const offset of range(0, ((to - from + size) % size) + 1))
      if (offset % Number(step ?? 1) === 0) values.add((from + offset) % size);
  }
  return values;
}

const coversAll = (field: string, size: number): boolean =>
  parseQuartzField(field, size, (text) => Number(text) - 1)?.size === size;

/**
 * Converts a Quartz expression, as in Strimzi's `maintenanceTimeWindows`. It describes every second of the window, so an
 * expression that matches only some seconds, dates or months has no equivalent.
 */
function parseQuartzWindows(text: string): MaintenanceWindow[] | undefined {
  const [second = "", minute = "", hour = "", date = "", month = "", day = "", year = "*", extra] = text.split(/\s+/);
  const isWeekly = extra === undefined && year === "*" && coversAll(date, 31) && coversAll(month, 12);
  if (!isWeekly || parseQuartzField(second, 60)?.size !== 60) return undefined;
  const [minutes, hours] = [parseQuartzField(minute, 60), parseQuartzField(hour, 24)];
  // Quartz counts the days from 1, which is Sunday.
  const dayIndexes = parseQuartzField(day, 7, (name) => (/^\d$/.test(name) ? Number(name) - 1 : dayIndex(name)));
  if (!minutes || !hours || !dayIndexes) return undefined;
  const days = WEEKDAYS.filter((_, index) => dayIndexes.has(index));
  const isOpen = (time: number) =>
    time >= 0 && time < DAY_MINUTES && hours.has(Math.floor(time / 60)) && minutes.has(time % 60);
  const starts = range(0, DAY_MINUTES).filter((time) => isOpen(time) && !isOpen(time - 1));
  const ends = range(1, DAY_MINUTES).filter((time) => !isOpen(time) && isOpen(time - 1));
  if (starts.length > MAX_PERIODS) return undefined;
  return starts.map((start, index) => ({ days, from: formatTime(start), to: formatTime(ends[index] ?? 0) }));
}

const AWS_WINDOW = /^([a-z]{3}):((?:[01]\d|2[0-3]):[0-5]\d)-([a-z]{3}):((?:[01]\d|2[0-3]):[0-5]\d)$/i;

/** Converts a window such as `sun:05:00-sun:06:00`, as AWS writes it, if it lasts at most a day. */
function parseAwsWindow(text: string): MaintenanceWindow[] | undefined {
  const [, firstDay = "", from = "", lastDay = "", to = ""] = AWS_WINDOW.exec(text) ?? [];
  const day: Weekday | undefined = WEEKDAYS[dayIndex(firstDay)];
  const isShort = dayIndex(lastDay) === (dayIndex(firstDay) + (to > from ? 0 : 1)) % WEEKDAYS.length;
  return day !== undefined && isShort ? [{ days: [day], from, to }] : undefined;
}

/** Returns the equivalent windows in UTC, or undefined if the text is no weekly window in a known format. */
export const parseOtherToolsWindows = (text: string): MaintenanceWindow[] | undefined =>
  parseQuartzWindows(text.trim()) ?? parseAwsWindow(text.trim());
