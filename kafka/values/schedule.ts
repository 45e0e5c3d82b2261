/**
 * Parses CronJob schedules as Kubernetes does. It follows the standard parser of robfig/cron v3, which differs from
 * Unix cron.
 */

interface CronField {
  readonly lowest: number;
  readonly highest: number;
  /** The names of the field's values, starting at the lowest. */
  readonly words?: readonly string[];
}

const FIELDS: readonly CronField[] = [
  { lowest: 0, highest: 59 },
  { lowest: 0, highest: 23 },
  { lowest: 1, highest: 31 },
  {
    lowest: 1,
    highest: 12,
    words: ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"],
  },
  // Sunday can only be written as 0, not as 7.
  { lowest: 0, highest: 6, words: ["sun", "mon", "tue", "wed", "thu", "fri", "sat"] },
];

const DESCRIPTOR =
  /^@(?:yearly|annually|monthly|weekly|daily|midnight|hourly|every (?:\d+(?:\.\d+)?(?:[nuµm]?s|m|h))+)$/;
const DESCRIPTOR_SCHEDULES: Readonly<Record<string, string>> = {
  "@yearly": "0 0 1 1 *",
  "@annually": "0 0 1 1 *",
  "@monthly": "0 0 1 * *",
  "@weekly": "0 0 * * 0",
  "@daily": "0 0 * * *",
  "@midnight": "0 0 * * *",
  "@hourly": "0 * * * *",
};
/** Matches one comma-separated part of a field: a wildcard, a value or a range, with an optional step. */
const FIELD_PART = /^(?:[*?]|(\w+)(?:-(\w+))?)(?:\/(\d+))?$/;

/** Returns the values that one part of a field matches, or undefined if the part is invalid. */
function expandFieldPart(part: string, { lowest, highest, words = [] }: CronField): number[] | undefined {
  const match = FIELD_PART.exec(part);
  if (!match) return undefined;
  const parseFieldValue = (text: string) => {
    const word = words.indexOf(text.toLowerCase());
    return word === -1 ? Number(text) : lowest + word;
  };
  const [, from, to, step] = match;
  const first = from === undefined ? lowest : parseFieldValue(from);
  // `5/10` continues up to the highest value, but `5` alone does not.
  const open = from === undefined || (to === undefined && step !== undefined);
  const last = open ? highest : parseFieldValue(to ?? from);
  const stepSize = Number(step ?? 1);
  if (!(stepSize >= 1 && first >= lowest && first <= last && last <= highest)) return undefined;
  return Array.from({ length: Math.floor((last - first) / stepSize) + 1 }, (_, index) => first + index * stepSize);
}

const splitFields = (text: string): string[] => text.trim().split(/\s+/);

/** Returns whether Kubernetes accepts a schedule for a CronJob. */
export function isValidCronSchedule(text: string): boolean {
  if (DESCRIPTOR.test(text)) return true;
  const fields = splitFields(text);
  return (
    fields.length === FIELDS.length &&
    FIELDS.every((field, index) =>
      fields[index]?.split(",").every((part) => expandFieldPart(part, field) !== undefined),
    )
  );
}

const [MINUTE, DAY] = [60_000, 86_400_000];
const UNITS: Readonly<Record<string, number>> = { h: 60 * MINUTE, m: MINUTE, s: 1000, ms: 1 };
/** The number of days to simulate from January 2024. It covers more than four years, and so includes two leap days. */
const SIMULATED_DAYS = 1600;

/** Returns the longest time between two runs of a schedule that {@link isValidCronSchedule} accepts. */
export function longestScheduleGapMs(text: string): number {
  const every = /^@every (.+)$/.exec(text)?.[1];
  if (every !== undefined) {
    const spans = [...every.matchAll(/([\d.]+)([nuµm]?s|m|h)/g)];
    return spans.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (UNITS[unit] ?? 0), 0);
  }
  const fields = splitFields(DESCRIPTOR_SCHEDULES[text] ?? text);
  const [minutes = [], hours = [], days = [], months = [], weekdays = []] = FIELDS.map((field, index) =>
    (fields[index] ?? "*").split(",").flatMap((part) => expandFieldPart(part, field) ?? []),
  );
  // If both the day of the month and the weekday are restricted, a match in either is enough.
  const bothDayFieldsSet = [fields[2], fields[4]].every(
    (field = "*") => !field.split(",").some((part) => /^[*?](?:\/1)?$/.test(part)),
  );
  const runsOn = (day: Date): boolean => {
    const [matchesDayOfMonth, matchesWeekday] = [days.includes(day.getUTCDate()), weekdays.includes(day.getUTCDay())];
    return (
      months.includes(day.getUTCMonth() + 1) &&
      (bothDayFieldsSet ? matchesDayOfMonth || matchesWeekday : matchesDayOfMonth && matchesWeekday)
    );
  };
  const times = hours.flatMap((hour) => minutes.map((minute) => hour * 60 + minute)).sort((a, b) => a - b);
  const [first = 0, last = 0] = [times[0], times.at(-1)];
  const between = times.slice(1).map((time, index) => time - (times[index] ?? 0));
  const dates = Array.from({ length: SIMULATED_DAYS }, (_, index) => index).filter((index) =>
    runsOn(new Date(Date.UTC(2024, 0, 1 + index))),
  );
  const apart = dates.slice(1).map((date, index) => date - (dates[index] ?? 0));
  return Math.max(Math.max(...apart, 1) * DAY - (last - first) * MINUTE, Math.max(...between, 0) * MINUTE);
}
