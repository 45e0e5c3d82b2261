/** The questions that the test plan asks git. */
import { execFileSync, spawnSync } from "node:child_process";

/** Git's pathspecs for everything but the product. A change of these paths cannot change what the product does. */
export const OUTSIDE_PRODUCT = [
  ":!test",
  ":!docs",
  ":!site",
  ":!bench",
  ":!tools/docs",
  ":!tools/testPlan",
  ":!tools/ci",
  ":!*.md",
];

export const gitOutput = (root: string, ...args: string[]): string =>
  execFileSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: 2 ** 26 }).trim();

const gitSucceeds = (root: string, ...args: string[]): boolean =>
  spawnSync("git", args, { cwd: root, stdio: "ignore" }).status === 0;

export const isCommit = (root: string, revision: string): boolean =>
  gitSucceeds(root, "cat-file", "-e", `${revision}^{commit}`);

/** A commit counts as its own ancestor. The result is false if the clone does not contain one of the commits. */
export const isAncestor = (root: string, ancestor: string, descendant: string): boolean =>
  gitSucceeds(root, "merge-base", "--is-ancestor", ancestor, descendant);

/** Returns those of the commits that HEAD contains, newest first. */
export function listAncestors(root: string, commits: readonly string[]): string[] {
  return [...new Set(commits)]
    .filter((commit) => isAncestor(root, commit, "HEAD"))
    .map((commit) => ({ commit, distance: Number(gitOutput(root, "rev-list", "--count", `${commit}..HEAD`)) }))
    .sort((a, b) => a.distance - b.distance)
    .map(({ commit }) => commit);
}

/** Returns the paths that have changed since HEAD branched from `base`, including uncommitted changes. */
export function listChangedPaths(root: string, base: string): string[] {
  // Without `--no-renames`, the folder that a file has left would not be listed.
  const changed = gitOutput(root, "diff", "--name-only", "--no-renames", "-z", "--merge-base", base);
  const untracked = gitOutput(root, "ls-files", "--others", "--exclude-standard", "-z");
  return `${changed}\0${untracked}`.split("\0").filter((path) => path !== "");
}
