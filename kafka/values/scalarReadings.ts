/** What text and numbers may mean that have the type, the unit or the form of another tool. Whoever asks takes what fits. */
import { humanDuration, MINUTE } from "./units.ts";

function ofNumber(value: number): unknown[] {
  if (value === -1) return ["unlimited"];
  // Kafka has milliseconds. A small number is hours or days as often.
  const time = Number.isInteger(value) && value >= MINUTE ? [humanDuration(value)] : [];
  const heap =
    value >= 2 ** 26 && value % 2 ** 20 === 0
      ? [value % 2 ** 30 === 0 ? `${value / 2 ** 30}g` : `${value / 2 ** 20}m`]
      : [];
  return [...heap, ...time];
}

const TRUTH: Readonly<Record<string, boolean>> = {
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

/** Without quotes, outer blanks and the letters of another width that pages have. */
export const plainText = (value: string): string =>
  value
    .normalize("NFKC")
    .trim()
    .replace(/^["'“”„‘’]+|["'“”‘’,;]+$/g, "");

/** The nearest first. */
export function scalarReadings(value: string | number): unknown[] {
  if (typeof value === "number") return ofNumber(value);
  const plain = plainText(value);
  const number = /^-?\d+(?:\.\d+)?$/.test(plain) ? [Number(plain)] : [];
  return [
    ...(plain === value ? [] : [plain]),
    ...(Object.hasOwn(TRUTH, plain.toLowerCase()) ? [TRUTH[plain.toLowerCase()]] : []),
    ...number,
    ...number.flatMap(ofNumber),
    ...(UNLIMITED.test(plain) ? ["unlimited"] : []),
    ...sizes(plain),
    ...durations(plain),
  ];
}

/** `10GB`, `10 GiB`, `10gi`, `4Gi` of a heap, `-Xmx4g`. */
function sizes(text: string): string[] {
  const [, amount, unit = "", binary] = /^(?:-Xm[sx])?(\d+(?:\.\d+)?)\s*([kmgtp])(i?)b?$/i.exec(text) ?? [];
  if (amount === undefined) return [];
  const letter = unit.toLowerCase() === "k" && !binary ? "k" : unit.toUpperCase();
  // Of a heap; a lone `6M` is no size where a duration belongs, and no 6 minutes.
  const heap = /M$/.test(text) ? [] : [`${amount}${unit.toLowerCase()}`];
  return [`${amount}${letter}${binary ? "i" : ""}`, ...heap];
}

/** By the beginnings of their names; a month has 30 days here. */
const UNITS: readonly (readonly [name: RegExp, ms: number])[] = [
  [/^(?:ms|milli)/, 1],
  [/^s/, 1000],
  [/^mo/, 30 * 24 * 60 * MINUTE],
  [/^m/, MINUTE],
  [/^h/, 60 * MINUTE],
  [/^d/, 24 * 60 * MINUTE],
  [/^w/, 7 * 24 * 60 * MINUTE],
  [/^y/, 365 * 24 * 60 * MINUTE],
];

/** `7 days`, `7D`, `7d12h`, `P7D`. A single `M` may be a month or a minute. */
function durations(text: string): string[] {
  const parts = [...text.replace(/^PT?/, "").matchAll(/(\d+)\s*([a-z]+)\s*/gi)];
  const isWhole = parts.map(([part]) => part).join("") === text.replace(/^PT?/, "");
  if (parts.length === 0 || !isWhole || parts.some(([, , unit]) => unit === "M")) return [];
  const times = parts.map(([, amount, unit = ""]) => {
    const ms = UNITS.find(([name]) => name.test(unit.toLowerCase()))?.[1];
    return Number(amount) * (ms ?? Number.NaN);
  });
  const sum = times.reduce((all, one) => all + one, 0);
  return Number.isSafeInteger(sum) ? [humanDuration(sum)] : [];
}
