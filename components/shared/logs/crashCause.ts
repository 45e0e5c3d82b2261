/** Finds the line of a server's log that explains a crash. */
import { stripVTControlCharacters } from "node:util";
import { redactSecretsInText } from "../../../kafka/values/redaction.ts";

const MAX_LINE_LENGTH = 240;

/** The lines that explain a crash, with the most specific kind first. The start scripts print the first kind. */
const CAUSE_PATTERNS = [
  /^refused: (.+)/,
  /^(Terminating due to .+|Unrecognized .+|Invalid .+|Error opening .+|Too small .+|Initial heap size .+)/,
  /^(?:Caused by: |Exception in thread "[^"]*" )?(?:[a-z]\w*\.)+([\w$]*(?:Exception|Error): .+)/,
  /\b(?:ERROR|FATAL) (.+?)(?: \([\w.$]+\))?$/,
];

/** Returns a log's lines without secrets and colours. Shorten a log only afterwards, because a private key spans many lines. */
export const toSafeLogLines = (log: string): string[] =>
  redactSecretsInText(stripVTControlCharacters(log))
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== "");

/** Returns the line that most likely explains why a log ends. In a Java stack trace, that is the innermost cause. */
export function findCauseInLog(log: string): string | undefined {
  const newestFirst = toSafeLogLines(log).reverse();
  const causes = CAUSE_PATTERNS.flatMap((pattern) => newestFirst.flatMap((line) => pattern.exec(line)?.[1] ?? []));
  const cause = (causes[0] ?? newestFirst[0])?.trim();
  return cause !== undefined && cause.length > MAX_LINE_LENGTH ? `${cause.slice(0, MAX_LINE_LENGTH)}…` : cause;
}
