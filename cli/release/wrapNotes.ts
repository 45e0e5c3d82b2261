/** Fits the changelog's Markdown, whose lines are wider than most terminals, to a terminal. */
import { type Screen, wrapProse } from "../../deploy/progress/wrapLines.ts";

const CODE_BLOCK = /(^ *```[^]*?^ *```$)/m;
const TABLE = /^\|.*\n\|[-:| ]+(?:\n\|.*)+/gm;
/** Matches a line break within a paragraph or a list item. */
const SOFT_BREAK = /(?<=\S)\n *(?![-*] |\d+\. |#)(?=\S)/g;
const LIST_ITEM = /^( *(?:[-*]|\d+\.) )(.*)$/;

const splitCells = (row: string): string[] =>
  row
    .split(/(?<!\\)\|/)
    .slice(1, -1)
    .map((cell) => cell.trim());

/** A table cannot be wrapped, so each row becomes a list item with its other cells below it. */
function tableToList(table: string): string {
  const [headings = [], , ...rows] = table.split("\n").map(splitCells);
  return rows
    .flatMap((cells) => cells.map((cell, column) => `${column === 0 ? "" : "  "}- ${headings[column] ?? ""}: ${cell}`))
    .join("\n");
}

function wrapParagraph(paragraph: string, columns: number): string {
  const [, marker = "", text = paragraph] = LIST_ITEM.exec(paragraph) ?? [];
  const wrapped = wrapProse(text, { isTTY: true, columns: columns - marker.length });
  return marker + wrapped.replaceAll("\n", `\n${" ".repeat(marker.length)}`);
}

/** Returns the text unchanged unless the stream is a terminal. Code blocks stay as they are, so that they can be copied. */
export function wrapNotes(markdown: string, { isTTY, columns }: Screen): string {
  if (!isTTY || !columns) return markdown;
  const wrap = (text: string): string =>
    text
      .replace(TABLE, tableToList)
      .replace(SOFT_BREAK, " ")
      .replace(/.+/g, (paragraph) => wrapParagraph(paragraph, columns));
  return markdown
    .split(CODE_BLOCK)
    .map((part) => (CODE_BLOCK.test(part) ? part : wrap(part)))
    .join("");
}
