/**
 * Implements `preview --release`, which shows what another release of kafka-platform would do to a stack before
 * it is installed. The other release runs the preview with its own rules, so this code depends only on its command line
 * and its CHANGELOG.md.
 */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Screen, wrapLines } from "../../deploy/progress/wrapLines.ts";
import { type ChangelogEntry, extractUpgradeNotes, findReleaseCommit } from "./changelog.ts";
import { parseBlockingRuleViolations } from "./parseProblems.ts";
import { runGit, runSubprocess, type SubprocessContext, type SubprocessResult, stripUrlCredentials } from "./run.ts";
import { createUpgradedProjectCopy } from "./updatedCopy.ts";
import { wrapNotes } from "./wrapNotes.ts";

export interface ReleasePreview extends SubprocessResult {
  readonly release: {
    readonly installed: string;
    readonly next: string;
    /** Null if the new release's changelog does not list the installed release. */
    readonly notes: readonly ChangelogEntry[] | null;
  };
}

/**
 * Installs a release in a temporary copy of the project, and runs its preview.
 * @param args the arguments for `preview`
 */
export async function previewRelease(
  project: SubprocessContext,
  release: string,
  args: readonly string[],
  say: (line: string) => void,
): Promise<ReleasePreview> {
  const scratch = await mkdtemp(join(tmpdir(), "kafka-platform-release-"));
  // An exit handler also removes the copy, because it contains ignored files that may be secret, and `process.exit`
  // skips `finally`.
  const remove = () => {
    rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
  };
  process.once("exit", remove);
  try {
    say(`Installing ${stripUrlCredentials(release)} in a temporary copy of this project …`);
    const {
      project: cwd,
      platform,
      installed: version,
      next,
    } = await createUpgradedProjectCopy(project, release, scratch);
    const file = join(platform, "CHANGELOG.md");
    const changelog = existsSync(file) ? readFileSync(file, "utf8") : "";
    const installed = platform === cwd ? await findReleaseOfClone(project, changelog, version) : version;
    const notes = extractUpgradeNotes(changelog, installed);
    say("Previewing with it …");
    const command = [join(platform, "deploy", "command.mjs"), "deploy", "preview", ...args];
    const result = await runSubprocess({ ...project, cwd }, process.execPath, command);
    return { ...result, release: { installed, next, notes: notes ?? null } };
  } finally {
    process.off("exit", remove);
    remove();
  }
}

/** Returns the newest release that a clone contains, because releases 0.1.0 to 0.4.0 all have the same `version`. */
async function findReleaseOfClone(clone: SubprocessContext, changelog: string, version: string): Promise<string> {
  const contains = (commit: string): Promise<boolean> =>
    runGit(clone, "merge-base", "--is-ancestor", commit, "HEAD").then(
      () => true,
      () => false,
    );
  for (const entry of extractUpgradeNotes(changelog, version)?.toReversed() ?? []) {
    const commit = findReleaseCommit(entry);
    if (commit !== undefined && (await contains(commit))) return entry.version;
  }
  return version;
}

/** Formats the upgrade notes, followed by the plan. */
export function formatReleasePreview(
  { release: { installed, next, notes }, stdout }: ReleasePreview,
  screen: Screen = {},
): string {
  const noteSections = notes?.map(({ version, text }) => `## Upgrade notes: ${version}\n\n${text}`) ?? [
    `The changelog of ${next} does not list ${installed}, so it may be an older release. Going back to an older release is not supported.`,
  ];
  const parts = noteSections.length > 0 ? noteSections : ["There are no upgrade notes."];
  return [
    `# kafka-platform ${installed} → ${next}`,
    ...parts.map((part) => wrapNotes(part, screen)),
    "## Preview of this stack",
    wrapLines(stdout, screen),
  ]
    .join("\n\n")
    .trimEnd();
}

/** Returns the preview's JSON, or the problems if it was refused, together with the release information. */
export function releasePreviewToJson(stack: string, { release, code, stdout, stderr }: ReleasePreview): object {
  return {
    ...(code === 0 ? (JSON.parse(stdout) as object) : { stack }),
    problems: code === 0 ? [] : parseBlockingRuleViolations(stderr),
    release,
  };
}
