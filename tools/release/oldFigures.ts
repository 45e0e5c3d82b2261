/** Finds the published figures that were measured before the previous release. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gitOutput, isAncestor } from "../testPlan/git.ts";

/** A figure states its commit with the words "at commit", or in the column "Commit" of test/reliability.md. */
const FIGURE_COMMIT = /\bat\s+commit\s+`([\da-f]{7,40})`|\| `([\da-f]{7,40})` \| \d{4}-/gi;

function listOldLines(root: string, page: string, isCurrent: (commit: string) => boolean): number[] {
  const text = readFileSync(join(root, page), "utf8");
  return [...text.matchAll(FIGURE_COMMIT)]
    .filter(([, inSentence, inTable]) => !isCurrent(inSentence ?? inTable ?? ""))
    .map(({ index }) => text.slice(0, index).split("\n").length);
}

/** A figure of the previous release itself is allowed. A commit that the clone does not contain counts as old. */
export function describeOldFigures(root: string, previousRelease: string): string | undefined {
  const pages = gitOutput(root, "ls-files", "-z", "*.md", ":!CHANGELOG.md").split("\0").filter(Boolean);
  const places = pages.flatMap((page) => {
    const lines = listOldLines(root, page, (commit) => isAncestor(root, previousRelease, commit));
    return lines.length === 0 ? [] : [`  ${page}, line ${lines.join(", ")}`];
  });
  if (places.length === 0) return undefined;
  return (
    `Found figures that are older than the release ${previousRelease}, expected none. Repeat each measurement with the ` +
    "command that its page shows, and run `npm run docs`. If no command writes a figure, update or remove it by hand:" +
    `\n${places.join("\n")}`
  );
}
