/** Finds out which files a Node.js process loads. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";

const HOOK = `import { writeSync } from "node:fs";
  import { registerHooks } from "node:module";
  registerHooks({ load: (url, context, next) => (writeSync(3, url + "\\n"), next(url, context)) });`;

/** Runs Node.js with these arguments, and returns the URLs of the files that it has loaded. The process must succeed. */
export function listLoadedFiles(args: readonly string[], cwd: string, env: NodeJS.ProcessEnv = {}): string[] {
  const hook = ["--import", `data:text/javascript,${encodeURIComponent(HOOK)}`];
  const { status, stderr, output } = spawnSync(process.execPath, [...hook, ...args], {
    cwd,
    env: { ...process.env, ...env },
    encoding: "utf8",
    stdio: ["ignore", "ignore", "pipe", "pipe"],
  });
  assert.equal(status, 0, stderr);
  return (output[3] ?? "").split("\n").filter((url) => url.startsWith("file:"));
}

/** Returns the sorted names of the packages that the files belong to. */
export const packagesOf = (urls: readonly string[]): string[] =>
  [...new Set(urls.flatMap((url) => /.*\/node_modules\/((?:@[^/]+\/)?[^/.][^/]*)/.exec(url)?.[1] ?? []))].sort();
