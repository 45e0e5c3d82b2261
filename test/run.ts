#!/usr/bin/env node
/**
 * `npm test`: checks types, lint and format while the unit, component and golden tests run. The last line is
 * `N passed, N failed`, in which a failed check counts as one failed test. Outside Linux the line also counts the
 * skipped tests.
 */
import { spawn } from "node:child_process";
import { globSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import {
  clearTestResults,
  countTestResults,
  formatTestCounts,
  loadTestResults,
  type TestCounts,
} from "./support/reporting/results.ts";

const TIERS = ["component", "golden", "unit"];

/**
 * These files start first, so that no worker is left alone with one of them at the end. Those that start processes lead
 * the list, because starting a process costs more once a worker's heap has grown.
 */
const SLOW_FILES = [
  "examples/deployService",
  "cli/release/release",
  "cli/commands/commands",
  "deploy/cluster/podExec",
  "deploy/cluster/kafkaTool",
  "deploy/program",
  "components/zookeeper/ensemble",
  "components/mirrorMaker/moveRecord",
  "components/mirrorMaker/switch",
  "stacks/maintenance/allSettings",
  "stacks/settings/plainSecrets",
  "stacks/settings/rules/rules",
  "stacks/settings/remedies",
].map((name) => join("test", "unit", `${name}.test.ts`));

/** There are no more workers than cores, and at most six, because each one loads and compiles the whole program again. */
const WORKERS = Math.max(2, Math.min(availableParallelism(), 6));

/**
 * The type checker repeats part of its work in each thread, and it ends long before the tests do even with one thread.
 * It also collects garbage less often here, up to a soft memory limit.
 */
const LINTER_ENVIRONMENT = { GOMAXPROCS: "1", GOGC: "400", GOMEMLIMIT: "3GiB" };

const root = join(import.meta.dirname, "..");
const packages = join(root, "node_modules");

function testFiles(): string[] {
  const files = TIERS.flatMap((tier) => globSync(`test/${tier}/**/*.test.ts`, { cwd: root }).sort());
  return [...new Set([...SLOW_FILES, ...files])];
}

interface RunOptions {
  /** Whether the output is shown while the script runs. By default it is shown when the script has ended. */
  readonly live?: boolean;
  readonly env?: Readonly<Record<string, string>>;
}

/** Runs a Node script and returns whether it succeeded. */
async function succeeds(title: string, args: readonly string[], { live, env }: RunOptions = {}): Promise<boolean> {
  const begin = Date.now();
  const stream = live ? "inherit" : "pipe";
  const child = spawn(process.execPath, args, {
    cwd: root,
    env: { ...process.env, ...env },
    stdio: ["ignore", stream, stream],
  });
  const code = new Promise<number | null>((resolve) => child.once("close", resolve));
  const pipes = [child.stdout, child.stderr].filter((pipe) => pipe !== null);
  const output = await Promise.all(pipes.map((pipe) => text(pipe)));
  const passed = (await code) === 0;
  const seconds = Math.round((Date.now() - begin) / 1000);
  console.log([`\n${title}: ${passed ? "passed" : "failed"}, ${seconds} s`, ...output].join("\n").trimEnd());
  return passed;
}

async function checks(): Promise<number> {
  // oxlint also reports the errors of the TypeScript compiler: see .oxlintrc.jsonc.
  const typed = await succeeds("types and lint", [join(packages, "oxlint", "bin", "oxlint"), "--deny-warnings"], {
    env: LINTER_ENVIRONMENT,
  });
  const formatted = await succeeds("format", [join(packages, "@biomejs", "biome", "bin", "biome"), "check", "."]);
  return [typed, formatted].filter((passed) => !passed).length;
}

async function tests(): Promise<TestCounts> {
  clearTestResults(TIERS);
  const jobs = ["--parallel", "--jobs", String(WORKERS)];
  const mocha = [join(packages, "mocha", "bin", "mocha.js"), ...jobs, "--reporter-option", "record", ...testFiles()];
  const passed = await succeeds("tests", mocha, { live: true });
  const results = loadTestResults().filter(({ file }) => TIERS.some((tier) => file.startsWith(`test/${tier}/`)));
  const counts = countTestResults(results);
  // If mocha itself fails, there may be no failed test to count.
  return passed ? counts : { ...counts, failed: Math.max(1, counts.failed) };
}

const [broken, counts] = await Promise.all([checks(), tests()]);
const failed = counts.failed + broken;
console.log(`\n${formatTestCounts({ ...counts, failed })}`);
process.exitCode = failed > 0 ? 1 : 0;
