/** Writes what commands print. Only a command's result goes to standard output, so that it can be piped. */

export interface OutputFlags {
  readonly json?: boolean;
  readonly verbose?: boolean;
}

export const printStdout = (text: string): void => {
  process.stdout.write(`${text}\n`);
};

export const printStderr = (text: string): void => {
  process.stderr.write(`${text}\n`);
};

/** Prints a command's result, as JSON if `--json` is set, and otherwise as text. */
export function printResult(result: unknown, text: string, { json }: OutputFlags): void {
  printStdout(json ? JSON.stringify(result, null, 2) : text);
}
