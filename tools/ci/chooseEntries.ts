/** Chooses the entries of a CI run from its options, the plan, the history and the changes in git. */
import { isCommit, listAncestors, listChangedPaths } from "../testPlan/git.ts";
import { isCleanPass, PLAN_FILE, type PlanEntry, TestPlanUsageError, testPathOf } from "../testPlan/plan.ts";
import { type CiHistory, withHistory } from "./history.ts";
import { expectedSecondsOf, type ScheduledEntry, scheduleEntries } from "./schedule.ts";

export interface EntryChoice {
  /** The checkout whose tests are run. */
  readonly root: string;
  /** If the list is not empty, only these entries run. */
  readonly names: readonly string[];
  /** The commit with which the checkout is compared. */
  readonly base?: string | undefined;
  readonly firstClass?: boolean | undefined;
}

export function chooseEntries(plan: readonly PlanEntry[], history: CiHistory, choice: EntryChoice): ScheduledEntry[] {
  const { root, names, firstClass } = choice;
  if (names.length > 0) {
    return [...new Set(names.map((name) => findEntry(plan, name)))].map((entry) => ({
      entry,
      reason: "named",
      expectedSeconds: expectedSecondsOf(entry),
    }));
  }
  if (firstClass) return scheduleEntries(plan, []).filter(({ reason }) => reason === "always");
  const base = choice.base ?? findLastTestedCommit(root, plan, history);
  if (base === undefined) {
    console.log("This clone contains no commit that has been tested before, so no file is selected by its folders.");
    return scheduleEntries(withHistory(plan, history), []);
  }
  if (!isCommit(root, base))
    throw new TestPlanUsageError(`--base: "${base}" is not a commit of this repository. Try --base origin/main.`);
  const changedPaths = listChangedPaths(root, base);
  console.log(`Changed paths since ${base}: ${changedPaths.length}`);
  return scheduleEntries(withHistory(plan, history), changedPaths);
}

function findEntry(plan: readonly PlanEntry[], name: string): PlanEntry {
  const found = plan.find((entry) =>
    [entry.name, testPathOf(entry)].some((spelling) => spelling === name || spelling === `${name}/`),
  );
  if (found) return found;
  throw new TestPlanUsageError(`Found "${name}", expected a key of ${PLAN_FILE}, such as ${plan[0]?.name ?? "none"}.`);
}

/** Without a history, this is the oldest commit among the first class's results in the plan. */
export function findLastTestedCommit(root: string, plan: readonly PlanEntry[], history: CiHistory): string | undefined {
  const recorded = plan.flatMap((entry) =>
    entry.class === "always" && isCleanPass(entry.last) ? [entry.last.commit] : [],
  );
  return listAncestors(root, history.passedCommits)[0] ?? listAncestors(root, recorded).at(-1);
}
