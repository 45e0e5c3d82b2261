/** Runs one entry of the test plan with mocha. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { publishEvents } from "../../test/support/reporting/reliability.ts";
import {
  countTestResults,
  loadTestResults,
  type StoredTestResult,
  saveTestResults,
} from "../../test/support/reporting/results.ts";
import { readCheckoutState } from "./checkoutState.ts";
import { mochaPatternOf, type PlanEntry, recordRun, type TestRun, tierOf } from "./plan.ts";
import { runCommand } from "./runCommand.ts";

const MOCHA = join(import.meta.dirname, "../../node_modules/mocha/bin/mocha.js");

/** The tiers whose files take minutes each, and that have their own command to run and record them. */
export const LONG_TIERS: readonly string[] = ["endurance", "kind"];

export interface EntryOutcome {
  readonly run: TestRun;
  readonly tests: readonly StoredTestResult[];
}

export interface RunEntryOptions {
  readonly mochaArguments?: readonly string[];
  /** The run is stopped after this time, and counts as failed. */
  readonly limitSeconds?: number;
}

/** Writes the result of a run to the plan, and its events under load to test/reliability.md. */
export function recordResults(root: string, name: string, run: TestRun): void {
  recordRun(root, name, run);
  publishEvents(root);
}

/** @throws InterruptedError if the user interrupts the run, because such a run shows nothing about the file */
export async function runEntry(
  root: string,
  entry: PlanEntry,
  { mochaArguments = [], limitSeconds }: RunEntryOptions = {},
): Promise<EntryOutcome> {
  const before = readCheckoutState(root);
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-results-"));
  const timeout = LONG_TIERS.includes(tierOf(entry)) ? "30m" : "15m";
  const options = ["--reporter-option", `record=${folder}`, "--timeout", timeout, ...mochaArguments];
  try {
    const command = [process.execPath, MOCHA, ...options, mochaPatternOf(entry)] as const;
    const { succeeded, seconds } = await runCommand(root, command, limitSeconds);
    const tests = loadTestResults(folder);
    // test/conformance.md is generated from this folder.
    saveTestResults(tests, join(root, "dist/test-results"));
    const counts = countTestResults(tests);
    const isBroken = !succeeded || (tests.length === 0 && mochaArguments.length === 0);
    const failed = Math.max(counts.failed + counts.skipped, isBroken ? 1 : 0);
    const after = readCheckoutState(root);
    // A test loads the program again for each deployment, so an edit during the run counts too.
    const modified = before.changes !== "" || after.changes !== "" || after.commit !== before.commit;
    const run: TestRun = {
      passed: counts.passed,
      ...(failed > 0 && { failed }),
      seconds,
      date: new Date().toISOString().slice(0, 10),
      commit: before.commit,
      ...(modified && { modified }),
    };
    return { run, tests };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
