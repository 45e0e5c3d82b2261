/** Hints for maintenance windows that are written as in Strimzi, a cloud provider's API or kured. */
import { parseOtherToolsWindows } from "../../../components/maintenance/otherFormats.ts";
import type { ForeignKeyHint } from "./foreignKeyHint.ts";

const EXAMPLE = '[{ days: [Sun], from: "02:00", to: "04:00" }]';

/** Returns the advice to write `maintenance.windows`, with the equivalent of the value if its format is known. */
export function remedyForWindows(value: unknown): string {
  const converted = [value].flat().map((item) => (typeof item === "string" ? parseOtherToolsWindows(item) : undefined));
  if (converted.length === 0 || converted.includes(undefined))
    return `write the days and times in maintenance.windows, as in ${EXAMPLE}`;
  const windows = converted
    .flatMap((list = []) => list)
    .map(({ days, from, to }) => `{ days: [${days.join(", ")}], from: "${from}", to: "${to}" }`);
  return `write ${windows.join(", ")} in the list maintenance.windows, and keep maintenance.timeZone at UTC`;
}

/** Returns the advice for several days in one text, such as `Mon-Fri` or `Sat, Sun`. */
export function remedyForSeveralDays(text: string): string | undefined {
  const list = text.replaceAll(/([a-z]{3})[a-z]*/gi, "$1").replace(/\s*(?:-|\.\.|\bto\b)\s*/, "-");
  const [window] = /[-,]/.test(list) ? (parseOtherToolsWindows(`* * * ? * ${list.replaceAll(" ", "")}`) ?? []) : [];
  return window && `list each day: ${window.days.join(", ")}`;
}

const IN_WINDOW = /^maintenance\.windows\[\d+\]$/;
const useInstead = (key: RegExp, advice: string): ForeignKeyHint[] => [
  { at: IN_WINDOW, key, remedy: `use ${advice} instead` },
  { at: /^maintenance$/, key, remedy: `write the days and times in maintenance.windows, as in ${EXAMPLE}` },
];

export const WINDOW_HINTS: readonly ForeignKeyHint[] = [
  {
    at: /^(?:|kafka|controllers|certificates|maintenance)$/,
    key: /maintenance.*(?:window|policy|schedule)|^(?:restart|update|time)[-_]?windows?$|^reboot[-_]?days$/i,
    remedy: ({ value }) => remedyForWindows(value),
  },
  {
    at: /^maintenance(?:\.windows\[\d+\])?$/,
    key: /^(?:schedule|cron|recurrence|allowed|weekly|timeInWeek)/i,
    remedy: ({ value }) => remedyForWindows(value),
  },
  {
    at: /^maintenance(?:\.windows\[\d+\])?$/,
    key: /^(?:tz|zone|time[-_]?zone|utc[-_]?offset)$/i,
    remedy: "use maintenance.timeZone instead",
  },
  ...useInstead(/^(?:dow|(?:week|reboot)?[-_]?days?(?:[-_]?of[-_]?week)?)$/i, "days"),
  ...useInstead(/^(?!.*date)(?:start|begin|hour|time$)/i, "from"),
  ...useInstead(/^(?!.*date)(?:end|until|stop|duration|length)/i, "to, which is the time at which the window closes,"),
];
