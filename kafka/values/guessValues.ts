/**
 * Guesses what a user meant by a value that has the type, unit or format of another tool. The caller picks the guess
 * that fits.
 */
import { formatDuration, MINUTE_MS } from "./units.ts";

function guessFromNumber(value: number): unknown[] {
  if (value === -1) return ["unlimited"];
  // Kafka uses milliseconds, but a small number is just as likely to mean hours or days.
  const time = Number.isInteger(value) && value >= MINUTE_MS ? [formatDuration(value)] : [];
  const heap =
    value >= 2 ** 26 && value % 2 ** 20 === 0
      ? [value % 2 ** 30 === 0 ? `${value / 2 ** 30}g` : `${value / 2 ** 20}m`]
      : [];
  return [...heap, ...time];
}

const BOOLEAN_WORDS: Readonly<Record<string, boolean>> = {
  true: true,
  yes: true,
  on: true,
  enabled: true,
  false: false,
  no: false,
  off: false,
  disabled: false,
};
const UNLIMITED = /^(?:-1|unlimited|infinite|infinity|forever|never|none)$/i;

/**
 * Removes the surrounding quotes and whitespace, and the full-width characters, that come with text copied from a web
 * page.
 */
export const normalizePastedText = (value: string): string =>
  value
    .normalize("NFKC")
    .trim()
    .replace(/^["'“”„‘’]+|["'“”‘’,;]+$/g, "");

/** Returns the possible meanings of a value, most likely first. */
export function guessIntendedValues(value: string | number): unknown[] {
  if (typeof value === "number") return guessFromNumber(value);
  const plain = normalizePastedText(value);
  const number = /^-?\d+(?:\.\d+)?$/.test(plain) ? [Number(plain)] : [];
  return [
    ...(plain === value ? [] : [plain]),
    ...(Object.hasOwn(BOOLEAN_WORDS, plain.toLowerCase()) ? [BOOLEAN_WORDS[plain.toLowerCase()]] : []),
    ...number,
    ...number.flatMap(guessFromNumber),
    ...(UNLIMITED.test(plain) ? ["unlimited"] : []),
    ...guessSizes(plain),
    ...guessDurations(plain),
  ];
}

/** Interprets sizes such as `10GB`, `10 GiB`, `10gi`, `-Xmx4g`, or `4Gi` for a heap. */
function guessSizes(text: string): string[] {
  const [, amount, unit = "", binary] = /^(?:-Xm[sx])?(\d+(?:\.\d+)?)\s*([kmgtp])(i?)b?$/i.exec(text) ?? [];
  if (amount === undefined) return [];
  const letter = unit.toLowerCase() === "k" && !binary ? "k" : unit.toUpperCase();
  // Also suggest the heap format, except for a value like `6M`, because `6m` would be mistaken for six minutes where a
  // duration is expected.
  const heap = /M$/.test(text) ? [] : [`${amount}${unit.toLowerCase()}`];
  return [`${amount}${letter}${binary ? "i" : ""}`, ...heap];
}

/** The time units, matched by the start of their names. A month counts as 30 days. */
const UNITS: readonly (readonly [name: RegExp, ms: number])[] = [
  [/^(?:ms|milli)/, 1],
  [/^s/, 1000],
  [/^mo/, 30 * 24 * 60 * MINUTE_MS],
  [/^m/, MINUTE_MS],
  [/^h/, 60 * MINUTE_MS],
  [/^d/, 24 * 60 * MINUTE_MS],
  [/^w/, 7 * 24 * 60 * MINUTE_MS],
  [/^y/, 365 * 24 * 60 * MINUTE_MS],
];

/**
 * Interprets durations such as `7 days`, `7D`, `7d12h` or `P7D`. A lone `M` is skipped, because it could mean months or
 * minutes.
 */
function guessDurations(text: string): string[] {
  const parts = [...text.replace(/^PT?/, "").matchAll(/(\d+)\s*([a-z]+)\s*/gi)];
  const isFullMatch = parts.map(([part]) => part).join("") === text.replace(/^PT?/, "");
  if (parts.length === 0 || !isFullMatch || parts.some(([, , unit]) => unit === "M")) return [];
  const times = parts.map(([, amount, unit = ""]) => {
    const ms = UNITS.find(([name]) => name.test(unit.toLowerCase()))?.[1];
    return Number(amount) * (ms ?? Number.NaN);
  });
  const sum = times.reduce((total, time) => total + time, 0);
  return Number.isSafeInteger(sum) ? [formatDuration(sum)] : [];
}
