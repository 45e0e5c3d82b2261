/** Runs git, npm and Node.js in a folder. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";

export interface Place {
  readonly cwd: string;
  readonly signal?: AbortSignal;
}

export interface Ended {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A git hook sets these, and git would then work on the hook's repository in every folder. */
const OF_A_HOOK = { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined };

/** Waits for the program's end also after a signal, so that its folder can be removed then. */
export async function run({ cwd, signal }: Place, program: string, args: readonly string[]): Promise<Ended> {
  signal?.throwIfAborted();
  const child = spawn(program, args, { cwd, env: { ...process.env, ...OF_A_HOOK }, stdio: ["ignore", "pipe", "pipe"] });
  const stop = () => child.kill();
  signal?.addEventListener("abort", stop);
  try {
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
    return { code: child.exitCode ?? 1, stdout, stderr };
  } finally {
    signal?.removeEventListener("abort", stop);
  }
}

/** Addresses may have a token in them. */
export const withoutLogins = (words: string): string => words.replaceAll(/(?<=:\/\/)[^\s/]+@/g, "");

function output(name: string, { code, stdout, stderr }: Ended): string {
  if (code !== 0) throw new Error(withoutLogins(`${name} failed:\n${stdout}${stderr}`.trim()));
  return stdout.trim();
}

/** @returns its standard output @throws Error with git's own words */
export const git = async (place: Place, ...args: readonly string[]): Promise<string> =>
  output("git", await run(place, "git", args));

/** @returns its standard output @throws Error with npm's own words */
export async function npm(place: Place, ...args: readonly string[]): Promise<string> {
  // On Windows `npm` is a script for a shell; `npm run` and `npx` say where its JavaScript is.
  const cli = process.env["npm_execpath"] ?? "";
  const all = ["--no-audit", "--no-fund", "--loglevel=error", ...args];
  const running = cli.endsWith("npm-cli.js") ? run(place, process.execPath, [cli, ...all]) : run(place, "npm", all);
  return output("npm", await running);
}
