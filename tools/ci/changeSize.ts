/** Measures how much a change adds to the product, so that a reviewer sees the growth. */
import { spawnSync } from "node:child_process";
import { gitOutput } from "../testPlan/git.ts";

const LINE_GROUPS: Readonly<Record<string, readonly string[]>> = {
  "Lines of source": [".", ":!test", ":!docs", ":!*.md", ":!*.json"],
  "Lines of tests": ["test", ":!test/golden/expected", ":!*.md"],
  "Lines of documentation": ["*.md"],
};

/** These generated pages have one table row for each setting or rule, and `npm test` checks that they are current. */
const REFERENCE_PAGES: Readonly<Record<string, string>> = { Settings: "docs/settings.md", Rules: "docs/rules.md" };

function countLines(root: string, base: string, paths: readonly string[]): string {
  const rows = gitOutput(root, "diff", "--numstat", base, "HEAD", "--", ...paths).split("\n");
  // Git shows a dash instead of the numbers for a binary file.
  const total = (column: number): number => rows.reduce((sum, row) => sum + (Number(row.split("\t")[column]) || 0), 0);
  return formatChange(total(0), total(1));
}

function listRowNames(root: string, revision: string, page: string): Set<string> {
  const { stdout } = spawnSync("git", ["show", `${revision}:${page}`], { cwd: root, encoding: "utf8" });
  return new Set(stdout.match(/(?<=^\| `)[^`]+(?=` \|)/gm));
}

function countRows(root: string, base: string, page: string): string {
  const [before, after] = [listRowNames(root, base, page), listRowNames(root, "HEAD", page)];
  return formatChange(after.difference(before).size, before.difference(after).size);
}

const formatChange = (added: number, removed: number): string => `${added} added, ${removed} removed`;

/** Returns the lines of a summary of the commits since HEAD branched from `base`. */
export function describeChangeSize(root: string, base: string): string[] {
  const start = gitOutput(root, "merge-base", base, "HEAD");
  return [
    `Size of the change since ${start.slice(0, 8)}:`,
    ...Object.entries(LINE_GROUPS).map(([title, paths]) => `  ${title}: ${countLines(root, start, paths)}`),
    ...Object.entries(REFERENCE_PAGES).map(([title, page]) => `  ${title}: ${countRows(root, start, page)}`),
  ];
}
