/** Makes a release of the entry "Unreleased" of CHANGELOG.md: the version in package.json, one commit, and a tag with the entry as its message. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { entries, UNRELEASED } from "../../deploy/release/changelog.ts";
import { git } from "../../deploy/release/run.ts";

interface Manifest {
  version: string;
  readonly packages?: Readonly<Record<string, { version: string }>>;
}

const CHANGELOG = "CHANGELOG.md";
const MANIFESTS = ["package.json", "package-lock.json"];
/** Without pre-releases: Pulumi takes such a version of a git address for a commit. */
const VERSION = /^(?:0|[1-9]\d*)\.(?:0|[1-9]\d*)\.(?:0|[1-9]\d*)$/;

const read = (cwd: string, file: string) => readFileSync(join(cwd, file), "utf8");
const versionIn = (cwd: string) => (JSON.parse(read(cwd, "package.json")) as Manifest).version;

/** @throws Error where the entry is missing, or has nothing but headings */
function entryOf(cwd: string, version: string): string {
  const { text = "" } = entries(read(cwd, CHANGELOG)).find((entry) => entry.version === version) ?? {};
  if (/^[^#\n]/m.test(text)) return text;
  throw new Error(
    `${CHANGELOG}: found nothing under "## ${version}", expected what the release changes. Write that first.`,
  );
}

/** The text of a tag's release. @throws Error where the checkout is not that release */
export function releaseNotes(cwd: string, version: string): string {
  const current = versionIn(cwd);
  if (current === version) return entryOf(cwd, version);
  throw new Error(`package.json: found version ${current}, expected ${version}. Make tags by \`npm run release\`.`);
}

/** Pushes nothing. A second run does what the first one left undone, if anything. @returns what it has done */
export async function release(cwd: string, version: string): Promise<string> {
  if (!VERSION.test(version)) throw new Error(`Found the version "${version}", expected one such as 1.2.3.`);
  const own = (...args: string[]) => git({ cwd }, ...args);
  const [tag, subject] = [`v${version}`, `Release ${version}`];
  const changed = await own("status", "--porcelain");
  if (changed !== "") throw new Error(`Found uncommitted changes, expected none. Commit or restore them:\n${changed}`);
  const isCommitted = versionIn(cwd) === version && (await own("log", "-1", "--format=%s")) === subject;
  if ((await own("tag", "--list", tag)) !== "") {
    if (isCommitted && (await own("tag", "--points-at", "HEAD", "--list", tag)) !== "") return `${tag} exists already.`;
    throw new Error(`The tag ${tag} exists on another commit, and a release never changes. Choose a higher version.`);
  }
  if (!isCommitted) await commit(cwd, version, subject);
  // By default git would drop the entry's headings as comments.
  await own("tag", "--annotate", "--cleanup=whitespace", "--message", `${subject}\n\n${entryOf(cwd, version)}`, tag);
  return `Tagged ${tag}.`;
}

async function commit(cwd: string, version: string, subject: string): Promise<void> {
  const current = versionIn(cwd);
  if (version.localeCompare(current, "en", { numeric: true }) <= 0)
    throw new Error(`Found the version ${version}, expected a higher one than ${current}.`);
  entryOf(cwd, UNRELEASED);
  const heading = new RegExp(`^## ${UNRELEASED}$`, "m");
  writeFileSync(join(cwd, CHANGELOG), read(cwd, CHANGELOG).replace(heading, `$&\n\n## ${version}`));
  for (const file of MANIFESTS) {
    const manifest = JSON.parse(read(cwd, file)) as Manifest;
    for (const place of [manifest, manifest.packages?.[""]]) if (place) place.version = version;
    writeFileSync(join(cwd, file), `${JSON.stringify(manifest, null, 2)}\n`);
  }
  await git({ cwd }, "commit", "--quiet", "--all", "--message", subject).catch(async (error: unknown) => {
    await git({ cwd }, "restore", CHANGELOG, ...MANIFESTS);
    throw error;
  });
}
