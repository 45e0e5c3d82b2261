/**
 * Turns the "Unreleased" entry of CHANGELOG.md into a release. It sets the version in package.json, creates one commit,
 * and adds a tag with the entry as its message.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseChangelog, UNRELEASED_HEADING } from "../../cli/release/changelog.ts";
import { runGit } from "../../cli/release/run.ts";
import { assertGatePasses } from "./gate.ts";

interface Manifest {
  version: string;
  readonly packages?: Readonly<Record<string, { version: string }>>;
}

const CHANGELOG = "CHANGELOG.md";
const MANIFESTS = ["package.json", "package-lock.json"];
/** Pre-release versions are not allowed, because Pulumi interprets such a version in a git URL as a commit. */
const VERSION = /^(?:0|[1-9]\d*)\.(?:0|[1-9]\d*)\.(?:0|[1-9]\d*)$/;

const read = (cwd: string, file: string) => readFileSync(join(cwd, file), "utf8");
const readPackageVersion = (cwd: string) => (JSON.parse(read(cwd, "package.json")) as Manifest).version;

/** Returns undefined if the entry is missing or contains only headings. */
function findChangelogEntry(cwd: string, version: string): string | undefined {
  const { text = "" } = parseChangelog(read(cwd, CHANGELOG)).find((entry) => entry.version === version) ?? {};
  return /^[^#\n]/m.test(text) ? text : undefined;
}

/** Whether an earlier commit has set this version, and the changelog lists no change since then. */
const isReadyToTag = (cwd: string, version: string): boolean =>
  readPackageVersion(cwd) === version && findChangelogEntry(cwd, UNRELEASED_HEADING) === undefined;

/** @throws Error if the entry is missing or contains only headings */
function requireChangelogEntry(cwd: string, version: string): string {
  const text = findChangelogEntry(cwd, version);
  if (text !== undefined) return text;
  throw new Error(
    `${CHANGELOG}: found nothing under "## ${version}", expected what the release changes. Write that first.`,
  );
}

/**
 * Returns the changelog entry of a release.
 * @throws Error if the checkout does not have that version
 */
export function readReleaseNotes(cwd: string, version: string): string {
  const current = readPackageVersion(cwd);
  if (current === version) return requireChangelogEntry(cwd, version);
  throw new Error(`package.json: found version ${current}, expected ${version}. Make tags by \`npm run release\`.`);
}

/**
 * Commits and tags a release without pushing it. A second run completes whatever the first run left undone. If the
 * checkout already has the version and no unreleased changes, only the tag is added.
 * @returns a message that describes the result
 */
export async function createRelease(cwd: string, version: string): Promise<string> {
  if (!VERSION.test(version)) throw new Error(`Found the version "${version}", expected one such as 1.2.3.`);
  const gitInProject = (...args: string[]) => runGit({ cwd }, ...args);
  const [tag, subject] = [`v${version}`, `Release ${version}`];
  const changed = await gitInProject("status", "--porcelain");
  if (changed !== "") throw new Error(`Found uncommitted changes, expected none. Commit or restore them:\n${changed}`);
  const isCommitted = isReadyToTag(cwd, version);
  if ((await gitInProject("tag", "--list", tag)) !== "") {
    if (isCommitted && (await gitInProject("tag", "--points-at", "HEAD", "--list", tag)) !== "")
      return `${tag} exists already.`;
    throw new Error(`The tag ${tag} exists on another commit, and a release never changes. Choose a higher version.`);
  }
  if (!isCommitted) assertReleasable(cwd, version);
  // The release's own commit changes only the version, which no test can have seen.
  assertGatePasses(cwd, (await gitInProject("log", "-1", "--format=%s")) === subject ? "HEAD~" : "HEAD");
  if (!isCommitted) await commitRelease(cwd, version, subject);
  // By default git would drop the entry's headings as comments.
  await gitInProject(
    "tag",
    "--annotate",
    "--cleanup=whitespace",
    "--message",
    `${subject}\n\n${requireChangelogEntry(cwd, version)}`,
    tag,
  );
  return `Tagged ${tag}.`;
}

function assertReleasable(cwd: string, version: string): void {
  const current = readPackageVersion(cwd);
  if (version.localeCompare(current, "en", { numeric: true }) <= 0)
    throw new Error(`Found the version ${version}, expected a higher one than ${current}.`);
  requireChangelogEntry(cwd, UNRELEASED_HEADING);
}

async function commitRelease(cwd: string, version: string, subject: string): Promise<void> {
  const heading = new RegExp(`^## ${UNRELEASED_HEADING}$`, "m");
  writeFileSync(join(cwd, CHANGELOG), read(cwd, CHANGELOG).replace(heading, `$&\n\n## ${version}`));
  for (const file of MANIFESTS) {
    const manifest = JSON.parse(read(cwd, file)) as Manifest;
    for (const entry of [manifest, manifest.packages?.[""]]) if (entry) entry.version = version;
    writeFileSync(join(cwd, file), `${JSON.stringify(manifest, null, 2)}\n`);
  }
  await runGit({ cwd }, "commit", "--quiet", "--all", "--message", subject).catch(async (error: unknown) => {
    await runGit({ cwd }, "restore", CHANGELOG, ...MANIFESTS);
    throw error;
  });
}
