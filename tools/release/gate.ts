/** Refuses a release while a test file that CI does not always run has not passed since the previous release. */
import { RELEASES } from "../../test/support/engine/released.ts";
import { gitOutput, isAncestor, listAncestors } from "../testPlan/git.ts";
import { isCleanPass, PLAN_FILE, type PlanEntry, readPlan, shortNameOf, tierOf } from "../testPlan/plan.ts";
import { LONG_TIERS } from "../testPlan/runEntry.ts";

/** @throws Error with the commands that run the missing files */
export function assertTestedSincePreviousRelease(root: string): void {
  const previous = findPreviousRelease(root);
  const hasPassedSince = ({ last }: PlanEntry): boolean =>
    isCleanPass(last) &&
    isAncestor(root, last.commit, "HEAD") &&
    // A pass on the released commit itself has not seen any change of the new release.
    (previous === undefined || (isAncestor(root, previous, last.commit) && !isAncestor(root, last.commit, previous)));
  const missing = readPlan(root).filter((entry) => LONG_TIERS.includes(tierOf(entry)) && !hasPassedSince(entry));
  if (missing.length === 0) return;
  const commands = [...Map.groupBy(missing, tierOf)].map(
    ([tier, entries]) => `  npm run test:${tier} -- ${entries.map(shortNameOf).join(" ")}`,
  );
  const since = previous === undefined ? "" : ` since the release ${previous}`;
  throw new Error(
    `${PLAN_FILE}: found ${missing.length} of the endurance and kind files without a pass${since}, expected none. ` +
      `Run them, and commit ${PLAN_FILE}:\n${commands.join("\n")}`,
  );
}

/** The first releases have no tags. */
function findPreviousRelease(root: string): string | undefined {
  const tags = gitOutput(root, "tag", "--list", "v[0-9]*").split("\n").filter(Boolean);
  const earlier = [...tags, ...RELEASES].filter((release) => !isAncestor(root, "HEAD", release));
  return listAncestors(root, earlier)[0];
}
