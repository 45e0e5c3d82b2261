#!/usr/bin/env node
/**
 * `npm test`: checks types, lint and format while the unit, component and golden tests run. The last line is
 * `N passed, N failed`, in which a failed check counts as one failed test. Outside Linux the line also counts the
 * skipped tests. With a filter, `--changed` or `--watch`, it runs only the selected test files.
 */
import { spawn } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join, sep } from "node:path";
import { text } from "node:stream/consumers";
import { Command } from "commander";
import { gitOutput, isCommit, listChangedPaths } from "../tools/testPlan/git.ts";
import {
  clearTestResults,
  countTestResults,
  formatTestCounts,
  loadTestResults,
  type TestCounts,
} from "./support/reporting/results.ts";
import { filterTests, findNearestTests } from "./support/runner/selection.ts";
import { watchSavedFiles } from "./support/runner/watch.ts";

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
].map((name) => `test/unit/${name}.test.ts`);

/** There are no more workers than cores, and at most six, because each one loads and compiles the whole program again. */
const WORKERS = Math.max(2, Math.min(availableParallelism(), 6));

/**
 * The type checker repeats part of its work in each thread, and it ends long before the tests do even with one thread.
 * It also collects garbage less often here, up to a soft memory limit.
 */
const LINTER_ENVIRONMENT = { GOMAXPROCS: "1", GOGC: "400", GOMEMLIMIT: "3GiB" };

const root = join(import.meta.dirname, "..");
const packages = join(root, "node_modules");
const MOCHA = join(packages, "mocha", "bin", "mocha.js");
const PARALLEL = ["--parallel", "--jobs", String(WORKERS)];

function testFiles(): string[] {
  const files = TIERS.flatMap((tier) => globSync(`test/${tier}/**/*.test.ts`, { cwd: root }).sort());
  return [...new Set([...SLOW_FILES, ...files.map((file) => file.replaceAll(sep, "/"))])];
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
  const mocha = [MOCHA, ...PARALLEL, "--reporter-option", "record", ...testFiles()];
  const passed = await succeeds("tests", mocha, { live: true });
  const results = loadTestResults().filter(({ file }) => TIERS.some((tier) => file.startsWith(`test/${tier}/`)));
  const counts = countTestResults(results);
  // If mocha itself fails, there may be no failed test to count.
  return passed ? counts : { ...counts, failed: Math.max(1, counts.failed) };
}

async function runEverything(): Promise<boolean> {
  const [broken, counts] = await Promise.all([checks(), tests()]);
  const failed = counts.failed + broken;
  console.log(`\n${formatTestCounts({ ...counts, failed })}`);
  return failed === 0;
}

function testsNear(changedPaths: readonly string[]): string[] {
  const listed = gitOutput(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard", "*.ts", "*.mjs");
  const files = listed.split("\0").filter((file) => file !== "" && existsSync(join(root, file)));
  const modules = new Map(files.map((file) => [file, readFileSync(join(root, file), "utf8")]));
  return findNearestTests(testFiles(), modules, changedPaths);
}

async function runFiles(files: readonly string[], grep: string | undefined): Promise<boolean> {
  console.log(files.length === 0 ? "No test file is near the changed files." : `Running ${files.join(", ")}`);
  if (files.length === 0) return true;
  // Every worker loads the program again, which takes longer than the tests of a few files.
  const options = [...(files.length > 2 * WORKERS ? PARALLEL : []), ...(grep === undefined ? [] : ["--grep", grep])];
  return await succeeds("tests", [MOCHA, ...options, "--fail-zero", ...files], { live: true });
}

const program = new Command("npm test --")
  .description("Check types, lint and format, and run the tests. With any argument, run only the selected tests.")
  .argument("[filters...]", "run the test files whose path contains one of these texts")
  .option("--changed [commit]", "run the test files that are nearest to the changes since a commit (default: HEAD)")
  .option("--watch", "after each save, run the filtered test files, or those nearest to the saved file")
  .option("--grep <pattern>", "run only the tests whose title matches")
  .parse();
const filters = program.args;
const { changed, watch, grep } = program.opts<{ changed?: string | true; watch?: true; grep?: string }>();

function selectFiles(): string[] {
  for (const filter of filters)
    if (filterTests(testFiles(), [filter]).length === 0)
      program.error(`Found no test file with "${filter}" in its path. Use a part of a path, such as unit/kafka.`);
  if (changed === undefined) return filters.length === 0 ? testFiles() : filterTests(testFiles(), filters);
  const base = changed === true ? "HEAD" : changed;
  if (!isCommit(root, base)) program.error(`--changed: "${base}" is not a commit. Try --changed origin/main.`);
  const near = testsNear(listChangedPaths(root, base));
  return filters.length === 0 ? near : filterTests(near, filters);
}

if (watch) {
  const nextSavedFiles = watchSavedFiles(root);
  if (filters.length > 0 || changed !== undefined) await runFiles(selectFiles(), grep);
  for (;;) {
    console.log("\nWaiting for a saved file. Press Ctrl-C to stop.");
    const saved = await nextSavedFiles();
    await runFiles(filters.length > 0 ? filterTests(testFiles(), filters) : testsNear(saved), grep);
  }
}
const isPartial = filters.length > 0 || changed !== undefined || grep !== undefined;
process.exitCode = (await (isPartial ? runFiles(selectFiles(), grep) : runEverything())) ? 0 : 1;
