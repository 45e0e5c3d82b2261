/**
 * Upgrades a temporary copy of a project to another release of kafka-platform, in the same way that its owner would
 * upgrade the original.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { cp, mkdir, symlink } from "node:fs/promises";
import { basename, dirname, join, parse, relative, resolve } from "node:path";
import { runGit, runNpm, type SubprocessContext, stripUrlCredentials } from "./run.ts";

const PACKAGE_NAME = "kafka-platform";
const VERSION_TAG = /^v?(\d+\.\d+\.\d+(?:-[\w.]+)?)$/;
const ARCHIVE = /\.(?:tgz|tar\.gz)$/;

interface Manifest {
  readonly version: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

const readManifest = (folder: string) => JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;

export interface UpgradedProjectCopy {
  /** The folder of the project's copy. */
  readonly project: string;
  /** The folder of kafka-platform inside the copy. */
  readonly platform: string;
  /** The kafka-platform version before the upgrade. `next` is the version after it. */
  readonly installed: string;
  readonly next: string;
}

/**
 * Copies a project and installs a release in the copy.
 * @param project a checkout of kafka-platform, or a project that depends on it. It is not modified.
 * @param release a commit, a branch or a tag, a git URL that ends in one of them, or the path or URL of an archive
 * @param scratch an empty folder, which the caller removes
 */
export async function createUpgradedProjectCopy(
  project: SubprocessContext,
  release: string,
  scratch: string,
): Promise<UpgradedProjectCopy> {
  const isCheckout = existsSync(join(project.cwd, "deploy", "program.mjs"));
  const packagePath = isCheckout ? "." : join("node_modules", PACKAGE_NAME);
  if (!existsSync(join(project.cwd, packagePath, "package.json"))) {
    throw new Error(
      `--release: found neither a checkout of ${PACKAGE_NAME} nor ${packagePath} in ${project.cwd}. Run the command in the folder of ` +
        "Pulumi.yaml, after `npm install`. In an npm workspace, update a branch and preview that instead.",
    );
  }
  const installed = readManifest(join(project.cwd, packagePath)).version;
  const copy = { ...project, cwd: await mirrorFolderPath(project.cwd, scratch) };
  if (isCheckout) await mergeRelease(project, copy, release);
  else await installRelease(project, copy, resolveNpmInstallSpec(project.cwd, release, installed));
  const platform = join(copy.cwd, packagePath);
  return { project: copy.cwd, platform, installed, next: readManifest(platform).version };
}

/** These entries are not linked, because npm or git would treat a parent folder as the project root and write to it. */
const ROOT_MARKERS = new Set(["node_modules", "package.json", ".git"]);

/**
 * Recreates a folder's path under `scratch` and links its siblings at every level, so that a path such as `../teams`
 * still resolves.
 */
async function mirrorFolderPath(folder: string, scratch: string): Promise<string> {
  const toScratchPath = (path: string) => join(scratch, relative(parse(path).root, path));
  await mkdir(toScratchPath(folder), { recursive: true });
  for (let inner = folder; inner !== dirname(inner); inner = dirname(inner)) {
    const outer = dirname(inner);
    for (const name of listFolder(outer).filter((entry) => entry !== basename(inner) && !ROOT_MARKERS.has(entry)))
      await symlink(join(outer, name), join(toScratchPath(outer), name), "junction");
  }
  return toScratchPath(folder);
}

function listFolder(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    // Some folders can be traversed but not listed, such as /home on a shared machine.
    return [];
  }
}

/** Includes uncommitted and ignored files, because stack files may be either. */
const copyFiles = (project: SubprocessContext, copy: SubprocessContext): Promise<void> =>
  cp(project.cwd, copy.cwd, {
    recursive: true,
    verbatimSymlinks: true,
    filter: (path) => path === project.cwd || !["node_modules", ".git"].includes(basename(path)),
  });

/** Returns the `npm install` argument for a release. A tag is resolved against the source of the installed release. */
export function resolveNpmInstallSpec(project: string, release: string, installed: string): string {
  const version = VERSION_TAG.exec(release)?.[1];
  if (version === undefined) {
    if (release.includes(":")) return release;
    if (ARCHIVE.test(release) && existsSync(resolve(project, release))) return resolve(project, release);
    throw new Error(
      `--release: found ${JSON.stringify(release)}, expected an archive that exists, a git address that ends in #<commit>, or a version tag.`,
    );
  }
  const { dependencies, devDependencies } = readManifest(project);
  const source = dependencies?.[PACKAGE_NAME] ?? devDependencies?.[PACKAGE_NAME] ?? "";
  if (/^(?:git|bitbucket:)|\.git(?:#|$)/.test(source)) return `${source.replace(/#.*/, "")}#v${version}`;
  // Matches the version only in the URL's tag and the archive's name, because an IP address can also look like a
  // version.
  const versionPattern = new RegExp(`(?<=/v|${PACKAGE_NAME}-)${installed.replaceAll(".", "\\.")}(?=/|\\.tgz$)`, "g");
  if (ARCHIVE.test(source) && versionPattern.test(source)) return source.replaceAll(versionPattern, version);
  // The source is a private registry or a fork's own scheme, so the release's location cannot be derived.
  throw new Error(
    `--release: package.json has ${PACKAGE_NAME} from ${JSON.stringify(stripUrlCredentials(source))}, which does not show where to find ${release}. ` +
      "Specify the git address or the archive of the release.",
  );
}

async function installRelease(project: SubprocessContext, copy: SubprocessContext, address: string): Promise<void> {
  await copyFiles(project, copy);
  await runNpm(copy, "install", "--include=dev", `${PACKAGE_NAME}@${address}`);
}

/** The commits exist only in the copy, so they do not need the user's name, signing key or hooks. */
const UNATTENDED_GIT_CONFIG = [
  "user.name=kafka-platform",
  "user.email=",
  "commit.gpgsign=false",
  "core.hooksPath=.git/none",
];

/** Merges the release into a checkout, because a checkout has local changes, at least its stack files. */
async function mergeRelease(project: SubprocessContext, copy: SubprocessContext, release: string): Promise<void> {
  if (ARCHIVE.test(release) || !existsSync(join(project.cwd, ".git"))) {
    throw new Error(
      `--release: a checkout is updated by git, so ${project.cwd} must be a clone, and the release must be a commit, a branch, a tag or a git address. ` +
        `Found ${JSON.stringify(stripUrlCredentials(release))}.`,
    );
  }
  const gitInCopy = (...args: string[]) =>
    runGit(copy, ...UNATTENDED_GIT_CONFIG.flatMap((setting) => ["-c", setting]), ...args);
  // Hard links are avoided, because git updates the timestamp of an object that it rewrites, even if another repository
  // shares the file.
  await gitInCopy("clone", "--quiet", "--no-hardlinks", "--no-checkout", project.cwd, ".");
  await copyFiles(project, copy);
  await gitInCopy("read-tree", "HEAD");
  await gitInCopy("add", "--all");
  await gitInCopy("commit", "--quiet", "--allow-empty", "--message", "Uncommitted changes");
  await gitInCopy("fetch", "--quiet", "--", ...(await resolveGitSource(project, release)));
  if ((await gitInCopy("rev-list", "--count", "HEAD..FETCH_HEAD")) === "0") {
    throw new Error(
      `--release: this checkout already contains ${stripUrlCredentials(release)}. Choose a newer release, or preview without --release.`,
    );
  }
  await gitInCopy("merge", "--quiet", "--ff", "--no-edit", "--no-verify-signatures", "FETCH_HEAD").catch(
    async (error: unknown) => {
      const files = await gitInCopy("diff", "--name-only", "--diff-filter=U");
      if (files === "") throw error;
      throw new Error(
        `The release conflicts with this checkout's changes in:\n${files.replace(/^/gm, "  ")}\n` +
          "Merge it in a branch, resolve the conflicts, and preview that branch.",
      );
    },
  );
  await runNpm(copy, "ci", "--omit=dev", "--ignore-scripts");
}

/**
 * Returns the repository and ref to fetch. Branches, and refs that the checkout lacks, come from the remote `upstream`,
 * or else `origin`.
 */
async function resolveGitSource(
  project: SubprocessContext,
  release: string,
): Promise<[repository: string, ref: string]> {
  if (release.includes(":")) {
    const [repository = "", ref = "HEAD"] = release.replace(/^git\+/, "").split("#");
    return [repository, ref];
  }
  const ref = release.replace(VERSION_TAG, "v$1");
  const tryGit = (...args: string[]) => runGit(project, ...args).catch(() => undefined);
  const commit = await tryGit("rev-parse", "--verify", "--end-of-options", `${ref}^{commit}`);
  // A branch is fetched from the remote, because the local branch may be behind the commit that `git pull` would merge.
  const isBranch = (await tryGit("show-ref", "--verify", `refs/heads/${ref}`)) !== undefined;
  if (commit !== undefined && !isBranch) return [project.cwd, commit];
  const remote = (await tryGit("remote", "get-url", "upstream")) ?? (await tryGit("remote", "get-url", "origin"));
  if (remote !== undefined) return [remote, ref];
  throw new Error(
    `--release: this checkout has no remote named upstream or origin to fetch ${ref} from. Specify a git address: <url>#${ref}`,
  );
}
