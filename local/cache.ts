import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { basename, dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { LocalSetupError } from "./errors.ts";

/** Receives one human-readable line of progress. */
export type ProgressCallback = (line: string) => void;

/**
 * Returns the folder for everything that is built once and reused. It is `$KAFKA_PLATFORM_CACHE` if that is set, and
 * otherwise `kafka-platform` in `$XDG_CACHE_HOME` or in `~/.cache`.
 */
export function cacheFolder(env: NodeJS.ProcessEnv = process.env): string {
  const configured = env["KAFKA_PLATFORM_CACHE"];
  if (configured !== undefined && configured !== "") return configured;
  const xdgHome = env["XDG_CACHE_HOME"];
  return join(xdgHome !== undefined && xdgHome !== "" ? xdgHome : join(homedir(), ".cache"), "kafka-platform");
}

/**
 * Returns the folder for data that belongs to clusters and, unlike a cache, cannot be rebuilt. It is `kafka-platform`
 * in `$XDG_STATE_HOME` or in `~/.local/state`.
 */
export function localStateFolder(env: NodeJS.ProcessEnv = process.env): string {
  const xdgHome = env["XDG_STATE_HOME"];
  return join(xdgHome !== undefined && xdgHome !== "" ? xdgHome : join(homedir(), ".local", "state"), "kafka-platform");
}

/** Returns a readable name for a cache entry. The name changes whenever the version or the build recipe changes. */
export function cacheKey(name: string, version: string, recipe: unknown): string {
  return `${name}-${version}-${createHash("sha256").update(JSON.stringify(recipe)).digest("hex").slice(0, 8)}`;
}

/**
 * Builds a folder unless it already exists. The build runs in a temporary sibling folder that is then renamed, so an
 * incomplete folder is never used.
 * @returns the folder
 */
export async function buildFolderOnce(folder: string, build: (temporary: string) => Promise<void>): Promise<string> {
  if (existsSync(folder)) return folder;
  const parent = dirname(folder);
  mkdirSync(parent, { recursive: true });
  const tempPrefix = `.${basename(folder)}.`;
  for (const leftover of readdirSync(parent)) {
    if (leftover.startsWith(tempPrefix)) rmSync(join(parent, leftover), { recursive: true, force: true });
  }
  const temporary = mkdtempSync(join(parent, tempPrefix));
  try {
    await build(temporary);
    chmodSync(temporary, 0o755);
    renameSync(temporary, folder);
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
  return folder;
}

/**
 * Runs `work` while this process holds an exclusive lock on the cache. The lock is a kernel lock (flock), so it is
 * released even if this process crashes.
 * @param signal ends the wait for the lock
 */
export async function withCacheLock<T>(
  folder: string,
  progress: ProgressCallback,
  work: () => Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  signal?.throwIfAborted();
  mkdirSync(folder, { recursive: true });
  const file = join(folder, "lock");
  // In its own process group, the holder does not receive Ctrl-C, so the lock also covers the cleanup that follows.
  const holder = spawn("flock", [file, "sh", "-c", "echo held; exec cat"], {
    stdio: ["pipe", "pipe", "inherit"],
    detached: true,
  });
  const stopWaiting = (): void => void holder.kill();
  signal?.addEventListener("abort", stopWaiting);
  try {
    const waitNoticeTimer = setTimeout(() => {
      progress(`waiting for another command to release the lock ${file}`);
    }, 1000);
    await new Promise<void>((resolve, reject) => {
      createInterface({ input: holder.stdout }).once("line", () => {
        resolve();
      });
      holder.once("error", (error) => {
        reject(new LocalSetupError(`Cannot lock ${file}: ${error.message}. Install util-linux, which provides flock.`));
      });
      holder.once("exit", (code) => {
        reject(new LocalSetupError(`Cannot lock ${file}: flock exited with ${code ?? "a signal"}.`));
      });
    }).finally(() => {
      clearTimeout(waitNoticeTimer);
      signal?.removeEventListener("abort", stopWaiting);
    });
    return await work();
  } finally {
    holder.stdin.end();
  }
}
