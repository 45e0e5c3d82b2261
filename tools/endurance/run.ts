/** Runs endurance test files one after the other, and records each result as soon as its file has ended. */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { loadTestResults, saveTestResults } from "../../test/support/reporting/results.ts";
import {
  type EnduranceFileResult,
  type EnduranceResults,
  formatEnduranceResults,
  parseEnduranceResults,
} from "./table.ts";

export interface EnduranceOptions {
  /** The checkout whose `test/endurance/` is run. */
  readonly root: string;
  /** The names or paths of the files to run. If the list is empty, all files run. */
  readonly files: readonly string[];
  /** Skips the files that have passed on this commit or on one of its descendants. */
  readonly since?: string | undefined;
  /** Only prints the files that would run. */
  readonly list?: boolean | undefined;
  /** Extra arguments for mocha. They may select individual tests, so a run with any such arguments is not recorded. */
  readonly mochaArguments: readonly string[];
}

export class EnduranceUsageError extends Error {}

const FOLDER = "test/endurance";
const PAGE = "test/endurance.md";
/** The files to which a run writes its own results. A change to them is not a change to the code under test. */
const RESULT_FILES = [PAGE, "tools/docs/alertTimes.json"];
const SUFFIX = ".test.ts";
const TIMEOUT_MS = 1_800_000;
const MOCHA = join(import.meta.dirname, "../../node_modules/mocha/bin/mocha.js");
const INTERRUPTED = 130;

/** @returns the exit code */
export function runEndurance(options: EnduranceOptions): number {
  const { root, mochaArguments } = options;
  const chosen = chooseFiles(listEnduranceTests(root), options);
  if (options.list) {
    for (const name of chosen) console.log(name);
    return 0;
  }
  const total = { passed: 0, failed: 0 };
  for (const [index, name] of chosen.entries()) {
    console.log(`\n== ${name} (${index + 1} of ${chosen.length})`);
    const result = runFile(root, name, mochaArguments);
    if (result === undefined) return INTERRUPTED;
    total.passed += result.passed;
    total.failed += result.failed;
    if (mochaArguments.length === 0) writeEnduranceResults(root, readResults(root).set(name, result));
  }
  if (mochaArguments.length > 0) console.log(`\n${PAGE} was not changed, because options for mocha were given.`);
  console.log(`\n${total.passed} passed, ${total.failed} failed`);
  return total.failed === 0 ? 0 : 1;
}

export const listEnduranceTests = (root: string): string[] =>
  readdirSync(join(root, FOLDER))
    .filter((file) => file.endsWith(SUFFIX))
    .map((file) => basename(file, SUFFIX))
    .sort();

const readResults = (root: string): Map<string, EnduranceFileResult> =>
  parseEnduranceResults(existsSync(join(root, PAGE)) ? readFileSync(join(root, PAGE), "utf8") : "");

/** Without `results`, this only adds the rows of new files and removes those of deleted files. */
export function writeEnduranceResults(root: string, results: EnduranceResults = readResults(root)): void {
  writeFileSync(join(root, PAGE), formatEnduranceResults(listEnduranceTests(root), results));
}

function chooseFiles(all: readonly string[], { root, files, since }: EnduranceOptions): string[] {
  const names = files.length === 0 ? all : [...new Set(files.map((file) => basename(file, SUFFIX)))];
  const unknown = names.filter((name) => !all.includes(name));
  if (unknown.length > 0)
    throw new EnduranceUsageError(
      `${FOLDER}/ has no test file named ${unknown.join(" or ")}. Choose from: ${all.join(" ")}`,
    );
  if (since === undefined) return [...names];
  if (!gitSucceeds(root, "cat-file", "-e", `${since}^{commit}`))
    throw new EnduranceUsageError(`--since: "${since}" is not a commit of this repository. Try --since HEAD.`);
  const results = readResults(root);
  return names.filter((name) => {
    const result = results.get(name);
    if (result === undefined || result.failed > 0 || result.modified) return true;
    return !gitSucceeds(root, "merge-base", "--is-ancestor", since, result.commit);
  });
}

/** @returns undefined if the run was interrupted, because that shows nothing about the file */
function runFile(root: string, name: string, mochaArguments: readonly string[]): EnduranceFileResult | undefined {
  const before = checkoutState(root);
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-endurance-"));
  const options = ["--reporter-option", `record=${folder}`, "--timeout", String(TIMEOUT_MS), ...mochaArguments];
  const begin = performance.now();
  try {
    const { status, signal } = spawnSync(process.execPath, [MOCHA, ...options, `${FOLDER}/${name}${SUFFIX}`], {
      cwd: root,
      stdio: "inherit",
    });
    if (signal === "SIGINT" || signal === "SIGTERM" || status === INTERRUPTED) return undefined;
    const tests = loadTestResults(folder);
    // test/conformance.md is generated from this folder.
    saveTestResults(tests, join(root, "dist/test-results"));
    const failed = tests.filter(({ state }) => state === "failed").length;
    const isBroken = status !== 0 || (tests.length === 0 && mochaArguments.length === 0);
    const after = checkoutState(root);
    return {
      passed: tests.length - failed,
      failed: isBroken ? Math.max(1, failed) : failed,
      commit: before.commit,
      // A test loads the program again for each deployment, so an edit during the run counts too.
      modified: before.modified || after.modified || after.commit !== before.commit,
      seconds: Math.round((performance.now() - begin) / 1000),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function checkoutState(root: string): Pick<EnduranceFileResult, "commit" | "modified"> {
  const git = (...args: string[]): string => execFileSync("git", args, { cwd: root, encoding: "utf8" }).trim();
  return {
    commit: git("rev-parse", "--short=8", "HEAD"),
    modified: git("status", "--porcelain", "--", ".", ...RESULT_FILES.map((file) => `:!${file}`)) !== "",
  };
}

const gitSucceeds = (root: string, ...args: string[]): boolean =>
  spawnSync("git", args, { cwd: root, stdio: "ignore" }).status === 0;
