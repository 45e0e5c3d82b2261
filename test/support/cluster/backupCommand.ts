/** `npm run backup -- …` on a platform of the cluster tier. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { cacheFolder } from "../../../local/cache.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import type { PlatformUnderTest } from "./platformUnderTest.ts";

/** @returns what it wrote, with what it wrote to standard error after that */
export async function tryBackupCli(
  { stack }: PlatformUnderTest,
  ...args: readonly string[]
): Promise<{ readonly code: number | null; readonly out: string; readonly said: string }> {
  const place = ["--namespace", stack.namespace, "--kubeconfig", embeddedClusterPaths(cacheFolder()).kubeconfig];
  const child = spawn(process.execPath, ["deploy/command.mjs", "backup", ...args, ...place], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  const [out, error] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
  return { code: child.exitCode, out, said: `${out}${error}` };
}

/** The same; fails where that does, with its words. */
export async function runBackupCli(platform: PlatformUnderTest, ...args: readonly string[]): Promise<string> {
  const { code, out, said } = await tryBackupCli(platform, ...args);
  assert.equal(code, 0, `${args.join(" ")}: ${said}`);
  return out;
}
