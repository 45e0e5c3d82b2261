/** Writes what commands print. Only a command's result goes to standard output, so that it can be piped. */
import { locateManualPages } from "../../kafka/values/manualPaths.ts";

export interface OutputFlags {
  readonly json?: boolean;
  readonly verbose?: boolean;
}

export const printStdout = (text: string): void => {
  process.stdout.write(`${locateManualPages(text)}\n`);
};

export const printStderr = (text: string): void => {
  process.stderr.write(`${locateManualPages(text)}\n`);
};

/** JSON is the same on every machine, so it keeps the manual's pages as the messages cite them. */
export const printJson = (value: unknown): void => {
  process.stdout.write(`${JSON.stringify(value, null, 2)}\n`);
};

/** Prints a command's result, as JSON if `--json` is set, and otherwise as text. */
export function printResult(result: unknown, text: string, { json }: OutputFlags): void {
  if (json) printJson(result);
  else printStdout(text);
}

/** Like {@link printResult}, for the user's own values and for text that is read on another machine. */
export function printResultVerbatim(result: unknown, text: string, { json }: OutputFlags): void {
  if (json) printJson(result);
  else process.stdout.write(`${text}\n`);
}
