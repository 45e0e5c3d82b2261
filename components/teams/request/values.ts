/** Forms that values of a request have. No schema library: the program in the cluster reads requests, too. */
import { nearest } from "../../../kafka/values/nearest.ts";
import { withoutSecrets } from "../../../kafka/values/plainSecrets.ts";
import { plainText, scalarReadings } from "../../../kafka/values/scalarReadings.ts";
import { QUANTITY, quantityBytes, TIME } from "../../../kafka/values/units.ts";

export interface Form<T> {
  /** As messages say it. */
  readonly expected: string;
  /** The value; undefined for one of another form. */
  readonly read: (value: unknown) => T | undefined;
  /** Where there are no others. */
  readonly words?: readonly string[];
}

const form = <T>(expected: string, read: Form<T>["read"]): Form<T> => ({ expected, read });

export const wholeNumber = (most: number): Form<number> =>
  form(`a whole number from 1 to ${most}`, (value) =>
    typeof value === "number" && Number.isInteger(value) && value >= 1 && value <= most ? value : undefined,
  );

export const truth = form("true or false", (value) => (typeof value === "boolean" ? value : undefined));

export const oneOf = <T extends string>(words: readonly T[]): Form<T> => ({
  ...form(`one of ${words.join(", ")}`, (value) => words.find((word) => word === value)),
  words,
});

export const matching = (pattern: RegExp, expected: string): Form<string> =>
  form(expected, (value) => (typeof value === "string" && pattern.test(value) ? value : undefined));

/** One line for people, which pages and messages show. */
export const sentence = form("one line of at most 200 characters", (value) =>
  typeof value === "string" && value.trim() !== "" && value.length <= 200 && !/\p{C}|[\u2028\u2029]/u.test(value)
    ? value.trim()
    : undefined,
);

const UNLIMITED = "unlimited";

export const time = form('a duration such as "7d", or "unlimited"', (value) =>
  typeof value === "string" && (value === UNLIMITED || (TIME.test(value) && !/^0+\D/.test(value))) ? value : undefined,
);

/** Kept as text; a bare number is one of bytes. */
export const size = (example: string): Form<string> =>
  form(`a size such as "${example}", or "unlimited"`, (value) => {
    const text = typeof value === "number" ? String(value) : value;
    if (typeof text !== "string") return undefined;
    return text === UNLIMITED || (QUANTITY.test(text) && (quantityBytes(text) ?? 0) > 0) ? text : undefined;
  });

export const listOf = (one: Form<string>): Form<readonly string[]> =>
  form(`a list, each ${one.expected}`, (value) => {
    if (!Array.isArray(value)) return undefined;
    const read = value.map(one.read);
    return read.every((item) => item !== undefined) ? [...new Set(read)] : undefined;
  });

/** Topic configs: scalars, which reach Kafka as text. */
export const properties = form("a mapping of topic configs, each with text or a number", (value) => {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return undefined;
  const entries = Object.entries(value).map(([key, one]: [string, unknown]) => [key, scalar(one)] as const);
  return entries.every(([, one]) => one !== undefined)
    ? (Object.fromEntries(entries) as Record<string, string>)
    : undefined;
});

const scalar = (value: unknown): string | undefined =>
  ["string", "number", "boolean"].includes(typeof value) && !/[\r\n]/.test(String(value))
    ? String(value).trim()
    : undefined;

/** The value that somebody meant by one that a form refuses; undefined where none is near. */
export function meant({ read, words = [] }: Form<unknown>, value: unknown): unknown {
  if (typeof value !== "string" && typeof value !== "number") return undefined;
  const readings = [...scalarReadings(value), [value], String(value).split(/\s*,\s*/)];
  const fitting = readings.find((one) => read(one) !== undefined);
  return fitting ?? nearest(plainText(String(value)), words)[0];
}

/** As one types it, between the braces of a mapping. */
export const inFlow = (value: unknown): string => flow(withoutSecrets(value));

function flow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flow).join(", ")}]`;
  if (typeof value === "object" && value !== null) {
    const entries = Object.entries(value).map(([key, one]) => `${key}: ${flow(one)}`);
    return entries.length === 0 ? "{}" : `{ ${entries.join(", ")} }`;
  }
  return typeof value === "string" && !/^[\w.][\w.-]*$/.test(value) ? JSON.stringify(value) : String(value);
}
