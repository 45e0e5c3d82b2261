/** Schedules as Kubernetes reads those of CronJobs: by the standard parser of robfig/cron v3, which differs from that of Unix. */

interface Field {
  readonly lowest: number;
  readonly highest: number;
  /** Words for its numbers, from the lowest on. */
  readonly words?: readonly string[];
}

const FIELDS: readonly Field[] = [
  { lowest: 0, highest: 59 },
  { lowest: 0, highest: 23 },
  { lowest: 1, highest: 31 },
  {
    lowest: 1,
    highest: 12,
    words: ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"],
  },
  // Sunday is 0 and nothing else.
  { lowest: 0, highest: 6, words: ["sun", "mon", "tue", "wed", "thu", "fri", "sat"] },
];

const DESCRIPTOR =
  /^@(?:yearly|annually|monthly|weekly|daily|midnight|hourly|every (?:\d+(?:\.\d+)?(?:[nuµm]?s|m|h))+)$/;
const WORDS: Readonly<Record<string, string>> = {
  "@yearly": "0 0 1 1 *",
  "@annually": "0 0 1 1 *",
  "@monthly": "0 0 1 * *",
  "@weekly": "0 0 * * 0",
  "@daily": "0 0 * * *",
  "@midnight": "0 0 * * *",
  "@hourly": "0 * * * *",
};
/** One of the parts between commas: all, a value or a range, then a step. */
const PART = /^(?:[*?]|(\w+)(?:-(\w+))?)(?:\/(\d+))?$/;

/** What a part stands for; undefined where it is none. */
function valuesOf(part: string, { lowest, highest, words = [] }: Field): number[] | undefined {
  const match = PART.exec(part);
  if (!match) return undefined;
  const valueOf = (text: string) => {
    const word = words.indexOf(text.toLowerCase());
    return word === -1 ? Number(text) : lowest + word;
  };
  const [, from, to, step] = match;
  const first = from === undefined ? lowest : valueOf(from);
  // `5/10` goes on to the highest value, `5` does not.
  const open = from === undefined || (to === undefined && step !== undefined);
  const last = open ? highest : valueOf(to ?? from);
  const by = Number(step ?? 1);
  if (!(by >= 1 && first >= lowest && first <= last && last <= highest)) return undefined;
  return Array.from({ length: Math.floor((last - first) / by) + 1 }, (_, index) => first + index * by);
}

const fieldsOf = (text: string): string[] => text.trim().split(/\s+/);

/** Whether a CronJob may have it. */
export function isSchedule(text: string): boolean {
  if (DESCRIPTOR.test(text)) return true;
  const fields = fieldsOf(text);
  return (
    fields.length === FIELDS.length &&
    FIELDS.every((field, index) => fields[index]?.split(",").every((part) => valuesOf(part, field) !== undefined))
  );
}

const [MINUTE, DAY] = [60_000, 86_400_000];
const UNITS: Readonly<Record<string, number>> = { h: 60 * MINUTE, m: MINUTE, s: 1000, ms: 1 };
/** More than four years from January 2024 on: two of these days are a 29th of February. */
const LOOKED_AT = 1600;

/** Longest time between two runs of a schedule that {@link isSchedule} takes, in milliseconds. */
export function longestGap(text: string): number {
  const every = /^@every (.+)$/.exec(text)?.[1];
  if (every !== undefined) {
    const spans = [...every.matchAll(/([\d.]+)([nuµm]?s|m|h)/g)];
    return spans.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (UNITS[unit] ?? 0), 0);
  }
  const fields = fieldsOf(WORDS[text] ?? text);
  const [minutes = [], hours = [], days = [], months = [], weekdays = []] = FIELDS.map((field, index) =>
    (fields[index] ?? "*").split(",").flatMap((part) => valuesOf(part, field) ?? []),
  );
  // Where both kinds of days are named, either is enough.
  const named = [fields[2], fields[4]].every(
    (one = "*") => !one.split(",").some((part) => /^[*?](?:\/1)?$/.test(part)),
  );
  const runs = (day: Date): boolean => {
    const [ofMonth, ofWeek] = [days.includes(day.getUTCDate()), weekdays.includes(day.getUTCDay())];
    return months.includes(day.getUTCMonth() + 1) && (named ? ofMonth || ofWeek : ofMonth && ofWeek);
  };
  const times = hours.flatMap((hour) => minutes.map((minute) => hour * 60 + minute)).sort((a, b) => a - b);
  const [first = 0, last = 0] = [times[0], times.at(-1)];
  const between = times.slice(1).map((time, index) => time - (times[index] ?? 0));
  const dates = Array.from({ length: LOOKED_AT }, (_, index) => index).filter((index) =>
    runs(new Date(Date.UTC(2024, 0, 1 + index))),
  );
  const apart = dates.slice(1).map((date, index) => date - (dates[index] ?? 0));
  return Math.max(Math.max(...apart, 1) * DAY - (last - first) * MINUTE, Math.max(...between, 0) * MINUTE);
}
