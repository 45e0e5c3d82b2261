/** Updates a temporary copy of a project to another release of kafka-platform, the way its owner would update the project itself. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { cp, mkdir, symlink } from "node:fs/promises";
import { basename, dirname, join, parse, relative, resolve } from "node:path";
import { git, npm, type Place, withoutLogins } from "./run.ts";

const NAME = "kafka-platform";
const VERSION_TAG = /^v?(\d+\.\d+\.\d+(?:-[\w.]+)?)$/;
const ARCHIVE = /\.(?:tgz|tar\.gz)$/;

interface Manifest {
  readonly version: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

const manifestIn = (folder: string) => JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;

export interface UpdatedCopy {
  /** The copy of the project. */
  readonly project: string;
  /** The folder of kafka-platform in it. */
  readonly platform: string;
  /** Versions of kafka-platform before and after the update. */
  readonly installed: string;
  readonly next: string;
}

/**
 * @param project a checkout of kafka-platform, or a project that has it as a package; it is only read
 * @param release a tag, a git address with `#tag`, or the path or URL of an archive
 * @param scratch an empty folder, which the caller removes
 */
export async function updatedCopy(project: Place, release: string, scratch: string): Promise<UpdatedCopy> {
  const isCheckout = existsSync(join(project.cwd, "deploy", "program.mjs"));
  const below = isCheckout ? "." : join("node_modules", NAME);
  if (!existsSync(join(project.cwd, below, "package.json"))) {
    throw new Error(
      `--release: found neither a checkout of ${NAME} nor ${below} in ${project.cwd}. Run the command in the folder of ` +
        "Pulumi.yaml, after `npm install`. In an npm workspace, update a branch and preview that instead.",
    );
  }
  const installed = manifestIn(join(project.cwd, below)).version;
  const copy = { ...project, cwd: await placeOf(project.cwd, scratch) };
  if (isCheckout) await merge(project, copy, release);
  else await install(project, copy, packageAddress(project.cwd, release, installed));
  const platform = join(copy.cwd, below);
  return { project: copy.cwd, platform, installed, next: manifestIn(platform).version };
}

/** By these, npm or git would take a folder above the copy for its root, and write there. */
const ROOT_MARKS = new Set(["node_modules", "package.json", ".git"]);

/** Rebuilds the path of a folder below `scratch`, with links to all that lies beside it: `../teams` then is what it is in the original. */
async function placeOf(folder: string, scratch: string): Promise<string> {
  const place = (path: string) => join(scratch, relative(parse(path).root, path));
  await mkdir(place(folder), { recursive: true });
  for (let inner = folder; inner !== dirname(inner); inner = dirname(inner)) {
    const outer = dirname(inner);
    for (const name of namesIn(outer).filter((one) => one !== basename(inner) && !ROOT_MARKS.has(one)))
      await symlink(join(outer, name), join(place(outer), name), "junction");
  }
  return place(folder);
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    // A folder that may be passed but not listed, such as /home on a shared machine.
    return [];
  }
}

/** With what is uncommitted or ignored, as stack files may be. */
const copyFiles = (project: Place, copy: Place): Promise<void> =>
  cp(project.cwd, copy.cwd, {
    recursive: true,
    verbatimSymlinks: true,
    filter: (path) => path === project.cwd || !["node_modules", ".git"].includes(basename(path)),
  });

/** What `npm install` takes for a release. A tag is looked for where the installed release came from. */
export function packageAddress(project: string, release: string, installed: string): string {
  const version = VERSION_TAG.exec(release)?.[1];
  if (version === undefined) {
    if (release.includes(":")) return release;
    if (ARCHIVE.test(release) && existsSync(resolve(project, release))) return resolve(project, release);
    throw new Error(
      `--release: found ${JSON.stringify(release)}, expected a tag such as v1.2.3, a git address, or an archive that exists.`,
    );
  }
  const { dependencies, devDependencies } = manifestIn(project);
  const source = dependencies?.[NAME] ?? devDependencies?.[NAME] ?? "";
  if (/^(?:git|bitbucket:)|\.git(?:#|$)/.test(source)) return `${source.replace(/#.*/, "")}#v${version}`;
  // The tag in the URL of a release, and the archive's name; an IP address may look like a version, too.
  const named = new RegExp(`(?<=/v|${NAME}-)${installed.replaceAll(".", "\\.")}(?=/|\\.tgz$)`, "g");
  if (ARCHIVE.test(source) && named.test(source)) return source.replaceAll(named, version);
  // A private registry, or what a fork has made of it.
  throw new Error(
    `--release: package.json has ${NAME} from ${JSON.stringify(withoutLogins(source))}, which doesn't say where ${release} is. ` +
      "Name the git address or the archive of the release.",
  );
}

async function install(project: Place, copy: Place, address: string): Promise<void> {
  await copyFiles(project, copy);
  await npm(copy, "install", "--include=dev", `${NAME}@${address}`);
}

/** The commits are the copy's own: they need neither the user's name, nor their key or hooks. */
const UNATTENDED = ["user.name=kafka-platform", "user.email=", "commit.gpgsign=false", "core.hooksPath=.git/none"];

/** A checkout has changes of its own, its stack files at least, so the release is merged into them. */
async function merge(project: Place, copy: Place, release: string): Promise<void> {
  if (ARCHIVE.test(release) || !existsSync(join(project.cwd, ".git"))) {
    throw new Error(
      `--release: a checkout is updated by git, so ${project.cwd} has to be a clone, and the release a tag or a git address; ` +
        `found ${JSON.stringify(withoutLogins(release))}.`,
    );
  }
  const own = (...args: string[]) => git(copy, ...UNATTENDED.flatMap((setting) => ["-c", setting]), ...args);
  // Git sets the time of an object that it writes again, also where it shares that file with another repository.
  await own("clone", "--quiet", "--no-hardlinks", "--no-checkout", project.cwd, ".");
  await copyFiles(project, copy);
  await own("read-tree", "HEAD");
  await own("add", "--all");
  await own("commit", "--quiet", "--allow-empty", "--message", "Uncommitted changes");
  await own("fetch", "--quiet", "--", ...(await gitSource(project, release)));
  if ((await own("rev-list", "--count", "HEAD..FETCH_HEAD")) === "0") {
    throw new Error(
      `--release: this checkout has ${withoutLogins(release)} already, expected a newer release. Preview without --release.`,
    );
  }
  await own("merge", "--quiet", "--ff", "--no-edit", "--no-verify-signatures", "FETCH_HEAD").catch(
    async (error: unknown) => {
      const files = await own("diff", "--name-only", "--diff-filter=U");
      if (files === "") throw error;
      throw new Error(
        `The release conflicts with this checkout's changes in:\n${files.replace(/^/gm, "  ")}\n` +
          "Merge it in a branch, resolve the conflicts, and preview that branch.",
      );
    },
  );
  await npm(copy, "ci", "--omit=dev", "--ignore-scripts");
}

/** Repository and ref to fetch. A branch, and what the checkout doesn't have yet, come from its remote `upstream`, else from `origin`. */
async function gitSource(project: Place, release: string): Promise<[repository: string, ref: string]> {
  if (release.includes(":")) {
    const [repository = "", ref = "HEAD"] = release.replace(/^git\+/, "").split("#");
    return [repository, ref];
  }
  const ref = release.replace(VERSION_TAG, "v$1");
  const asked = (...args: string[]) => git(project, ...args).catch(() => undefined);
  const commit = await asked("rev-parse", "--verify", "--end-of-options", `${ref}^{commit}`);
  // The checkout's own `main` is behind the one that `git pull` would merge.
  const isBranch = (await asked("show-ref", "--verify", `refs/heads/${ref}`)) !== undefined;
  if (commit !== undefined && !isBranch) return [project.cwd, commit];
  const remote = (await asked("remote", "get-url", "upstream")) ?? (await asked("remote", "get-url", "origin"));
  if (remote !== undefined) return [remote, ref];
  throw new Error(
    `--release: this checkout has no remote upstream or origin to fetch ${ref} from. Name a git address: <url>#${ref}`,
  );
}
