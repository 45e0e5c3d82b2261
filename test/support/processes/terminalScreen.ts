/** Replays the output of a command, to find out what a terminal shows at the end. */

/** Returns the lines on the screen. It supports the sequences of deploy/progress/screen.ts, and drops colours. */
export function renderTerminal(output: string): string[] {
  const lines = [""];
  let [row, column] = [0, 0];
  for (const [token, count = "", command] of output
    .replaceAll("\u001b", "␛")
    .matchAll(/␛\[([\d;?]*)([A-Za-z])|[^]/gu)) {
    if (command === "A") row = Math.max(0, row - Number(count || 1));
    else if (command === "J") lines.splice(row, lines.length, (lines[row] ?? "").slice(0, column));
    else if (command !== undefined) continue;
    else if (token === "\r") column = 0;
    else if (token === "\n") [row, column] = [row + 1, 0];
    else {
      const line = (lines[row] ?? "").padEnd(column);
      lines[row] = line.slice(0, column) + token + line.slice(column + token.length);
      column += token.length;
    }
    lines[row] ??= "";
  }
  return lines.join("\n").trimEnd().split("\n");
}
