/** Wraps generated paragraphs at the width of the hand-written pages. */

const WIDTH = 140;
/** Matches a word. Inline code counts as one word, so that a command stays on one line. */
const WORD = /(?:`[^`]*`|\S)+/g;

function wrapLine(line: string): string {
  const lines: string[] = [];
  for (const [word] of line.matchAll(WORD)) {
    const last = lines.pop();
    if (last === undefined) lines.push(word);
    else lines.push(...(last.length + 1 + word.length > WIDTH ? [last, word] : [`${last} ${word}`]));
  }
  return lines.join("\n");
}

export const wrapParagraphs = (text: string): string => text.split("\n").map(wrapLine).join("\n");
