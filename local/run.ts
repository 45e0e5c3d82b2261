import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { createInterface } from "node:readline";
import { errorWithLogTail, LocalSetupError } from "./errors.ts";

/** The options of {@link runHostCommand}. */
export interface HostCommandOptions {
  /** The working directory. Defaults to the current directory. */
  cwd?: string;
  /** The complete environment. Defaults to that of this process. */
  env?: NodeJS.ProcessEnv;
  /**
   * A file that receives all output instead of the caller. If the command fails, the error shows the end of this file.
   */
  log?: string;
  /** Another process whose standard output is piped to the command's standard input. */
  input?: ChildProcess;
  /** The number of milliseconds after which the command is killed. */
  timeoutMs?: number;
  /** A signal that kills the command. */
  signal?: AbortSignal | undefined;
  /** A callback for each line on standard error. It cannot be combined with `log`. */
  onLine?: (line: string) => void;
}

/**
 * Runs a command until it exits and returns its standard output.
 * @throws LocalSetupError if the command cannot start or its exit code is not 0. The message includes the command and
 * the end of its output.
 */
export async function runHostCommand(
  command: string,
  args: readonly string[],
  options: HostCommandOptions = {},
): Promise<string> {
  const log = options.log === undefined ? undefined : openSync(options.log, "a");
  try {
    const child = spawn(command, args, {
      cwd: options.cwd,
      env: options.env ?? process.env,
      signal: options.signal,
      ...(options.timeoutMs === undefined ? {} : { timeout: options.timeoutMs }),
      stdio: [options.input?.stdout ?? "ignore", log ?? "pipe", log ?? "pipe"],
    });
    const output: Buffer[] = [];
    const errors: string[] = [];
    child.stdout?.on("data", (chunk: Buffer) => output.push(chunk));
    if (child.stderr !== null) {
      createInterface({ input: child.stderr }).on("line", (line) => {
        errors.push(line);
        if (errors.length > 20) errors.shift();
        options.onLine?.(line);
      });
    }
    const code = await new Promise<number | string | null>((resolve) => {
      child.on("error", (error) => {
        resolve(error.message);
      });
      child.on("close", (exit, signal) => {
        resolve(exit ?? signal);
      });
    });
    if (code === 0) return Buffer.concat(output).toString("utf8");
    const failure = `\`${[command, ...args].join(" ").slice(0, 200)}\` failed (${code ?? "unknown"}).`;
    if (options.log !== undefined) throw errorWithLogTail(failure, options.log);
    throw new LocalSetupError(`${failure}\n${errors.join("\n")}`.trimEnd());
  } finally {
    if (log !== undefined) closeSync(log);
  }
}
