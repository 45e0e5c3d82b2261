/** Refuses a release whose tests, trials or published figures are older than the code that they describe. */
import { RELEASES } from "../../test/support/engine/released.ts";
import { gitOutput, isAncestor, listAncestors, OUTSIDE_PRODUCT } from "../testPlan/git.ts";
import { isCleanPass, PLAN_FILE, type PlanEntry, readPlan, shortNameOf, testPathOf, tierOf } from "../testPlan/plan.ts";
import { LONG_TIERS } from "../testPlan/runEntry.ts";
import { describeMissingTrials } from "../testPlan/trialResults.ts";
import { describeOldFigures } from "./oldFigures.ts";

/**
 * @param revision the last commit before the one that sets the release's version
 * @throws Error with everything that is missing, and the commands that provide it
 */
export function assertGatePasses(root: string, revision: string): void {
  const previous = findPreviousRelease(root);
  const problems = [
    describeMissingTests(root, revision, previous),
    describeMissingTrials(root, revision),
    previous === undefined ? undefined : describeOldFigures(root, previous),
  ].filter((problem) => problem !== undefined);
  if (problems.length > 0) throw new Error(problems.join("\n\n"));
}

function hasCurrentPass(root: string, entry: PlanEntry, revision: string, previous: string | undefined): boolean {
  const { last, folders } = entry;
  if (!isCleanPass(last) || !isAncestor(root, last.commit, "HEAD")) return false;
  // A test also depends on shared code outside its folders, and a pass on the released commit has seen no change of it.
  if (previous !== undefined && (!isAncestor(root, previous, last.commit) || isAncestor(root, last.commit, previous)))
    return false;
  const isUnchanged = (paths: readonly string[]): boolean =>
    gitOutput(root, "diff", "--name-only", last.commit, revision, "--", ...paths) === "";
  return isUnchanged([testPathOf(entry), ...folders]) && (entry.class === "rotation" || isUnchanged(OUTSIDE_PRODUCT));
}

function describeMissingTests(root: string, revision: string, previous: string | undefined): string | undefined {
  const missing = readPlan(root).filter(
    (entry) => entry.class !== "manual" && !hasCurrentPass(root, entry, revision, previous),
  );
  if (missing.length === 0) return undefined;
  const commands = [...Map.groupBy(missing, tierOf)].map(([tier, entries]) =>
    LONG_TIERS.includes(tier)
      ? `  npm run test:${tier} -- ${entries.map(shortNameOf).join(" ")}`
      : `  .ci/run --record ${entries.map(({ name }) => name).join(" ")}`,
  );
  const since = previous === undefined ? "" : ` and since the release ${previous}`;
  return (
    `${PLAN_FILE}: found ${missing.length} test files without a pass since the last change of their folders${since}, ` +
    `expected none. Run them, run \`npm run docs\`, and commit the changed files:\n${commands.join("\n")}`
  );
}

/** The first releases have no tags. */
function findPreviousRelease(root: string): string | undefined {
  const tags = gitOutput(root, "tag", "--list", "v[0-9]*").split("\n").filter(Boolean);
  const earlier = [...tags, ...RELEASES].filter((release) => !isAncestor(root, "HEAD", release));
  return listAncestors(root, earlier)[0];
}
