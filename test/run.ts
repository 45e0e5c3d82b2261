#!/usr/bin/env node
/**
 * `npm test`: types, lint and format beside the unit, component and golden tests. Tests speak as they come, a check when it ends.
 * Ends with `N passed, N failed` alone on a line, where a failed check counts too.
 */
import { spawn } from "node:child_process";
import { readdirSync } from "node:fs";
import { availableParallelism, setPriority } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { clearTestResults, loadTestResults } from "./support/reporting/results.ts";

const TIERS = ["component", "golden", "unit"];
/** The checks follow one another, which takes longest where there are cores enough: tests stand back for them. */
const NICE = 10;

const root = join(import.meta.dirname, "..");
const packages = join(root, "node_modules");

/** By turns one of each tier: most component tests work, while the agent's unit tests, the longest ones, wait. */
function testFiles(): string[] {
  const tiers = TIERS.map((tier) =>
    readdirSync(join(root, "test", tier), { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".test.ts"))
      .sort()
      .map((file) => join("test", tier, file)),
  );
  const most = Math.max(...tiers.map(({ length }) => length));
  return Array.from({ length: most }, (_, turn) => tiers.flatMap((files) => files.slice(turn, turn + 1))).flat();
}

/** Runs a script of Node to its end. @param live whether its words come at once, and others go first */
async function succeeds(title: string, [script = "", ...args]: readonly string[], live = false): Promise<boolean> {
  const begin = Date.now();
  const stream = live ? "inherit" : "pipe";
  const child = spawn(process.execPath, [script, ...args], { cwd: root, stdio: ["ignore", stream, stream] });
  if (live && child.pid !== undefined) setPriority(child.pid, NICE);
  const code = new Promise<number | null>((resolve) => child.once("close", resolve));
  const pipes = [child.stdout, child.stderr].filter((pipe) => pipe !== null);
  const said = await Promise.all(pipes.map((pipe) => text(pipe)));
  const passed = (await code) === 0;
  const seconds = Math.round((Date.now() - begin) / 1000);
  console.log([`\n${title}: ${passed ? "passed" : "failed"}, ${seconds} s`, ...said].join("\n").trimEnd());
  return passed;
}

async function checks(): Promise<number> {
  const typed = await succeeds("types and lint", [join(packages, "oxlint", "bin", "oxlint"), "--deny-warnings"]);
  const formatted = await succeeds("format", [join(packages, "@biomejs", "biome", "bin", "biome"), "check", "."]);
  return [typed, formatted].filter((passed) => !passed).length;
}

async function tests(): Promise<readonly [passed: number, failed: number]> {
  clearTestResults(TIERS);
  // More than there are cores: some tests wait.
  const jobs = ["--parallel", "--jobs", String(availableParallelism() + 2)];
  const mocha = [join(packages, "mocha", "bin", "mocha.js"), ...jobs, "--reporter-option", "record", ...testFiles()];
  const passed = await succeeds("tests", mocha, true);
  const results = loadTestResults().filter(({ file }) => TIERS.some((tier) => file.startsWith(`test/${tier}/`)));
  const failed = results.filter(({ state }) => state === "failed").length;
  // A run that breaks off has no failed test to show for it.
  return [results.length - failed, passed ? failed : Math.max(1, failed)];
}

const [broken, [passed, failed]] = await Promise.all([checks(), tests()]);
console.log(`\n${passed} passed, ${failed + broken} failed`);
process.exitCode = failed + broken > 0 ? 1 : 0;
