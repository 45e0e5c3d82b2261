/** Prints the log of a Job of `backup`, `dr` or `benchmark`. */
import { splitJobDocuments } from "../jobReport.ts";

/**
 * Returns a function that takes the growing log and prints each new line once. With `--json` the lines go to standard
 * error. Reports are always left out, because a command without `--json` may be watching a Job that was started with it.
 */
export function createJobLogPrinter(json: boolean): (log: string) => void {
  let printedLines = 0;
  return (log) => {
    const { lines } = splitJobDocuments(log);
    for (const line of lines.slice(printedLines)) (json ? process.stderr : process.stdout).write(`${line}\n`);
    printedLines = Math.max(printedLines, lines.length);
  };
}
