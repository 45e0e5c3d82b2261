/** Wraps prose at the terminal's width, because the terminal itself would break lines in the middle of a word. */
import { stripVTControlCharacters } from "node:util";

/**
 * Matches the spaces before a word and the word. A command counts as one word, because it must stay on one line to be
 * copied. It is in backticks, or extends to the end of its clause.
 */
const UNBREAKABLE = / *(?:(?:kubectl|npx|pulumi) (?:'[^']*'|"[^"]*"|[^ ]|(?<![.,;]) )*|(?:`[^`]*`|[^ ])+)/g;
/** Matches a line's indentation and any label, such as `FAIL  `. */
const PREFIX = /^ *(?:\S+ {2,})?/;

export interface Screen {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
}

const widthOf = (text: string): number => stripVTControlCharacters(text).length;

function wrapLine(line: string, width: number): string[] {
  const [prefix = ""] = PREFIX.exec(line) ?? [];
  const text = line.slice(prefix.length);
  if (widthOf(line) <= width) return [line];
  const indent = " ".repeat(widthOf(prefix) + (prefix.trim() === "" && prefix !== "" ? 2 : 0));
  const [first = "", ...words] = text.match(UNBREAKABLE) ?? [];
  const lines = [prefix + first];
  for (const word of words) {
    const last = lines.pop() ?? "";
    lines.push(...(widthOf(last + word) > width ? [last, indent + word.trimStart()] : [last + word]));
  }
  return lines;
}

/** Wraps a text that contains no tables. Returns the text unchanged unless the stream is a terminal. */
export function wrapProse(text: string, { isTTY, columns }: Screen): string {
  if (!isTTY || !columns) return text;
  return text
    .split("\n")
    .flatMap((line) => wrapLine(line, columns))
    .join("\n");
}

const isTableRow = (line: string): boolean => line.replace(PREFIX, "").includes("  ");

/** Works like {@link wrapProse}, but leaves the rows of tables as they are. */
export const wrapLines = (text: string, screen: Screen): string =>
  text.replace(/.+/g, (line) => (isTableRow(line) ? line : wrapProse(line, screen)));

/** Returns whether the stream is a terminal that shows all of the text at once. */
export function fitsOnScreen(text: string, { isTTY, columns, rows }: Screen): boolean {
  if (!isTTY || !columns || !rows) return false;
  return text.split("\n").reduce((used, line) => used + Math.max(1, Math.ceil(widthOf(line) / columns)), 0) <= rows;
}
