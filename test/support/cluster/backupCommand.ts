/** Runs the `backup` commands on a platform of the cluster tier. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { cacheFolder } from "../../../local/cache.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import type { PlatformUnderTest } from "./platformUnderTest.ts";

interface BackupCliResult {
  readonly code: number | null;
  readonly out: string;
  /** Standard output, followed by standard error. */
  readonly said: string;
}

async function spawnBackupCli(args: readonly string[]): Promise<BackupCliResult> {
  const { kubeconfig } = embeddedClusterPaths(cacheFolder());
  const child = spawn(process.execPath, ["deploy/command.mjs", "backup", ...args, "--kubeconfig", kubeconfig], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  const [out, error] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
  return { code: child.exitCode, out, said: `${out}${error}` };
}

/** Runs a command in its released form, which selects the platform by its namespace. */
export const tryBackupCli = ({ stack }: PlatformUnderTest, ...args: readonly string[]): Promise<BackupCliResult> =>
  spawnBackupCli([...args, "--namespace", stack.namespace]);

/** Runs a command in its released form, and returns its standard output. Fails if the command fails. */
export async function runBackupCli(platform: PlatformUnderTest, ...args: readonly string[]): Promise<string> {
  const { code, out, said } = await tryBackupCli(platform, ...args);
  assert.equal(code, 0, `${args.join(" ")}: ${said}`);
  return out;
}

/** Runs `backup <command> <stack> --json`, asserts its exit code and outcome, and returns its document. */
export async function assertBackupOutcome(
  { stack }: PlatformUnderTest,
  [command = "", ...args]: readonly string[],
  expected: readonly [code: number, outcome: string],
): Promise<Readonly<Record<string, unknown>>> {
  const { code, out, said } = await spawnBackupCli([command, stack.configFile, ...args, "--json"]);
  const document = JSON.parse(out || "{}") as Record<string, unknown>;
  assert.deepEqual([code, document["outcome"]], expected, said);
  return document;
}
