/** Runs the files of one tier one after the other, and records each result as soon as its file has ended. */
import { basename } from "node:path";
import { isAncestor, isCommit } from "./git.ts";
import { isCleanPass, PLAN_FILE, type PlanEntry, readPlan, shortNameOf, TestPlanUsageError, tierOf } from "./plan.ts";
import { recordResults, runEntry } from "./runEntry.ts";

export interface TierOptions {
  /** The checkout whose tests are run. */
  readonly root: string;
  /** The folder in test/, such as `endurance`. */
  readonly tier: string;
  /** The names or paths of the files to run. If the list is empty, all files run. */
  readonly files: readonly string[];
  /** Skips the files that have passed on this commit or on one of its descendants. */
  readonly since?: string | undefined;
  /** Only prints the files that would run. */
  readonly list?: boolean | undefined;
  /** Extra arguments for mocha. They may select individual tests, so a run with any such arguments is not recorded. */
  readonly mochaArguments: readonly string[];
}

/** @returns the exit code */
export async function runTier(options: TierOptions): Promise<number> {
  const { root, mochaArguments } = options;
  const chosen = chooseEntries(options);
  if (options.list) {
    for (const entry of chosen) console.log(shortNameOf(entry));
    return 0;
  }
  const total = { passed: 0, failed: 0 };
  for (const [index, entry] of chosen.entries()) {
    console.log(`\n== ${shortNameOf(entry)} (${index + 1} of ${chosen.length})`);
    const { run } = await runEntry(root, entry, { mochaArguments });
    total.passed += run.passed;
    total.failed += run.failed ?? 0;
    if (mochaArguments.length === 0) recordResults(root, entry.name, run);
  }
  if (mochaArguments.length > 0) console.log(`\n${PLAN_FILE} was not changed, because options for mocha were given.`);
  console.log(`\n${total.passed} passed, ${total.failed} failed`);
  return total.failed === 0 ? 0 : 1;
}

function chooseEntries({ root, tier, files, since }: TierOptions): PlanEntry[] {
  const all = readPlan(root).filter((entry) => tierOf(entry) === tier);
  const find = (name: string): PlanEntry => {
    const found = all.find((entry) => shortNameOf(entry) === name);
    if (found) return found;
    throw new TestPlanUsageError(
      `${PLAN_FILE} lists no ${tier} file named ${name}. Choose from: ${all.map(shortNameOf).join(" ")}`,
    );
  };
  const named = files.length === 0 ? all : [...new Set(files.map((file) => basename(file, ".test.ts")))].map(find);
  if (since === undefined) return named;
  if (!isCommit(root, since))
    throw new TestPlanUsageError(`--since: "${since}" is not a commit of this repository. Try --since HEAD.`);
  return named.filter(({ last }) => !isCleanPass(last) || !isAncestor(root, since, last.commit));
}
