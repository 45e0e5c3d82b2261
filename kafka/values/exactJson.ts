/**
 * Reads and writes JSON without rounding the 64-bit integers that Java writes, such as the default of an Avro `long` or
 * the position of a source connector. In a parsed value, such an integer is a marked string, so the value can pass through
 * ordinary JSON.
 */

const MARK = "\u0000";
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const INTEGER = /^-?[1-9]\d*$/;

/** @throws SyntaxError as `JSON.parse` does */
export function parseExactJson(text: string): unknown {
  const value: unknown = JSON.parse(text);
  const marked = text.replaceAll(STRING_OR_NUMBER, (token) =>
    INTEGER.test(token) && !Number.isSafeInteger(Number(token)) ? JSON.stringify(MARK + token) : token,
  );
  return marked === text ? value : JSON.parse(marked);
}

/** Returns the integer that a value of {@link parseExactJson} stands for, or undefined if it is no integer. */
export function toExactInteger(value: unknown): bigint | undefined {
  if (typeof value === "number") return Number.isInteger(value) ? BigInt(value) : undefined;
  if (typeof value !== "string" || !value.startsWith(MARK) || !INTEGER.test(value.slice(1))) return undefined;
  const integer = BigInt(value.slice(1));
  return Number.isSafeInteger(Number(integer)) ? undefined : integer;
}

export const stringifyExactJson = (value: unknown, indent?: number): string =>
  JSON.stringify(value, undefined, indent).replaceAll(STRING_OR_NUMBER, (token) =>
    token.startsWith(String.raw`"\u0000`) ? (toExactInteger(JSON.parse(token))?.toString() ?? token) : token,
  );
