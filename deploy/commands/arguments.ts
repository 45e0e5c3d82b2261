/** Helpers that all CLI commands share. */
import { type Command, CommanderError, InvalidArgumentError } from "commander";

/** Use this for everything except a command's result, so that standard output can be piped to another program. */
export const printStderr = (text: string): void => {
  process.stderr.write(`${text}\n`);
};

/** Parses an option's value as a positive integer. */
export function parsePositiveIntOption(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError("Expected a whole number from 1.");
  return Number(text);
}

/**
 * Rewords errors from the Kubernetes client, which says only "fetch failed" or dumps the whole response. The import is
 * lazy so that other failures do not load the client.
 */
async function describeFailure(error: unknown): Promise<string> {
  if (!(error instanceof Error)) return String(error);
  if (!/^(?:fetch failed$|HTTP-Code: )/.test(error.message)) return error.message;
  const { describeApiError } = await import("../../stacks/apiServer/retry.ts");
  return `A request to the cluster failed: ${describeApiError(error)}. Check the kubeconfig, its context and your permissions.`;
}

/** Runs a commander program that uses `exitOverride()`, and prints any failure without its stack trace. */
export async function runCliProgram(program: Command, toExitCode: (error: unknown) => number = () => 1): Promise<void> {
  try {
    await program.parseAsync();
  } catch (error) {
    // Commander has already printed its own errors, and it also throws after printing help.
    if (!(error instanceof CommanderError)) printStderr(await describeFailure(error));
    process.exitCode = error instanceof CommanderError && error.exitCode === 0 ? 0 : toExitCode(error);
  }
}
