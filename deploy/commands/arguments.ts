/** What the command lines here share. */
import { type Command, CommanderError, InvalidArgumentError } from "commander";
import { durationMs } from "../../kafka/values/units.ts";

/** For all but a command's result, so that standard output can go to a program. */
export const say = (text: string): void => {
  process.stderr.write(`${text}\n`);
};

/** Parser of an option that takes a whole number from 1. */
export function count(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError("Expected a whole number from 1.");
  return Number(text);
}

/** Parser of an option that takes a duration; gives milliseconds. */
export function duration(text: string): number {
  const value = durationMs(text);
  if (value === undefined) throw new InvalidArgumentError('Expected a duration such as "60s".');
  return value;
}

/** Kubernetes' client says "fetch failed", or prints a whole response. It is loaded by then, and not for other failures. */
async function failureText(error: unknown): Promise<string> {
  if (!(error instanceof Error)) return String(error);
  if (!/^(?:fetch failed$|HTTP-Code: )/.test(error.message)) return error.message;
  const { problemOf } = await import("../../stacks/apiServer/retry.ts");
  return `A request to the cluster failed: ${problemOf(error)}. Check the kubeconfig, its context and your permissions.`;
}

/** Runs a program that has `exitOverride()`. A failure is printed without its stack trace. */
export async function runProgram(program: Command, codeOf: (error: unknown) => number = () => 1): Promise<void> {
  try {
    await program.parseAsync();
  } catch (error) {
    // commander has printed its own errors, and ends its help by one.
    if (!(error instanceof CommanderError)) say(await failureText(error));
    process.exitCode = error instanceof CommanderError && error.exitCode === 0 ? 0 : codeOf(error);
  }
}

/** Rows as lines, each column as wide as its longest cell. */
export function table(rows: readonly (readonly string[])[]): string[] {
  const width = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(width(column)))
      .join("  ")
      .trimEnd(),
  );
}
