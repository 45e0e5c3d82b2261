/** Runs git, npm and Node.js in a folder. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";

export interface SubprocessContext {
  readonly cwd: string;
  readonly signal?: AbortSignal;
}

export interface SubprocessResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * These variables are unset, because a git hook sets them and git would then use the hook's repository in every folder.
 */
const UNSET_GIT_HOOK_VARIABLES = { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined };

/** Runs a program and waits for it to exit, even after an abort, so that its folder can then be removed. */
export async function runSubprocess(
  { cwd, signal }: SubprocessContext,
  program: string,
  args: readonly string[],
): Promise<SubprocessResult> {
  signal?.throwIfAborted();
  const child = spawn(program, args, {
    cwd,
    env: { ...process.env, ...UNSET_GIT_HOOK_VARIABLES },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const stop = () => child.kill();
  signal?.addEventListener("abort", stop);
  try {
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
    return { code: child.exitCode ?? 1, stdout, stderr };
  } finally {
    signal?.removeEventListener("abort", stop);
  }
}

/** Removes the credentials from URLs, because they may contain a token. */
export const stripUrlCredentials = (text: string): string => text.replaceAll(/(?<=:\/\/)[^\s/]+@/g, "");

function stdoutOrThrow(name: string, { code, stdout, stderr }: SubprocessResult): string {
  if (code !== 0) throw new Error(stripUrlCredentials(`${name} failed:\n${stdout}${stderr}`.trim()));
  return stdout.trim();
}

/**
 * Runs git and returns its standard output.
 * @throws Error with git's output if it fails
 */
export const runGit = async (context: SubprocessContext, ...args: readonly string[]): Promise<string> =>
  stdoutOrThrow("git", await runSubprocess(context, "git", args));

/**
 * Runs npm and returns its standard output.
 * @throws Error with npm's output if it fails
 */
export async function runNpm(context: SubprocessContext, ...args: readonly string[]): Promise<string> {
  // On Windows `npm` is a shell script, so its JavaScript is run directly. `npm run` and `npx` provide the path.
  const cli = process.env["npm_execpath"] ?? "";
  const all = ["--no-audit", "--no-fund", "--loglevel=error", ...args];
  const running = cli.endsWith("npm-cli.js")
    ? runSubprocess(context, process.execPath, [cli, ...all])
    : runSubprocess(context, "npm", all);
  return stdoutOrThrow("npm", await running);
}
