/**
 * Reads the project's git repository. Files are copied as plain content and never checked out, so a commit cannot
 * introduce links, hooks or scripts.
 */
import { execFile } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import type { DeployServiceConfig } from "./config.ts";
import type { ChangeRequest } from "./proposal.ts";

const MAX_FILES = 5_000;
const MAX_BYTES = 32 * 2 ** 20;
const GIT_TIMEOUT_SECONDS = 120;
/** Returns GitHub's ref for a pull request's merge result. GitLab uses `refs/merge-requests/<number>/merge`. */
const pullRequestRef = (number: number): string => `refs/pull/${number}/merge`;
/** Returns the path of a pull request's page on GitHub. GitLab uses `-/merge_requests/<number>`. */
export const pullRequestPath = (number: number): string => `pull/${number}`;
const FULL_HASH = /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/;

interface GitFailure {
  readonly stdout: Buffer;
  readonly stderr?: Buffer;
  readonly code?: string | number | null;
  readonly signal?: string;
}

export class SettingsGitRepository {
  readonly #config: DeployServiceConfig;
  readonly #folder: string;
  /** Fetches run in sequence, because they all write FETCH_HEAD. */
  #fetches: Promise<unknown> = Promise.resolve();

  constructor(config: DeployServiceConfig) {
    this.#config = config;
    this.#folder = join(config.data, "repository.git");
  }

  /**
   * Fetches a change.
   * @returns the tip of the reviewed branch, and the commit of the change
   */
  async fetch({
    commit,
    branch,
    pullRequest,
  }: ChangeRequest): Promise<{ readonly reviewed: string; readonly proposed: string }> {
    // The branch is stored under a local ref, so that the next fetch downloads only new commits.
    const reviewed = await this.#fetch(`+refs/heads/${this.#config.branch}:refs/heads/reviewed`);
    if (pullRequest !== undefined) return { reviewed, proposed: await this.#fetch(pullRequestRef(pullRequest)) };
    if (branch !== undefined) return { reviewed, proposed: await this.#fetch(`refs/heads/${branch}`) };
    if (commit === undefined) return { reviewed, proposed: reviewed };
    return { reviewed, proposed: await (FULL_HASH.test(commit) ? this.#fetch(commit) : this.#expandHash(commit)) };
  }

  /** Returns whether `commit` is part of the history of `tip`. */
  async contains(tip: string, commit: string): Promise<boolean> {
    return (await this.#git("rev-list", "--max-count=1", commit, `^${tip}`)).length === 0;
  }

  /** Returns whether the commit has been fetched. An old commit can be missing after a forced push or a change of repository. */
  async has(commit: string): Promise<boolean> {
    return (await this.#git("rev-list", "--ignore-missing", "--max-count=1", commit)).length > 0;
  }

  /** @param range two commits as `a..b`, or as `a...b` to ignore the changes that only `a` has */
  async changedFiles(range: string): Promise<string[]> {
    const listing = await this.#git("diff", "--name-only", "--no-renames", "-z", range, "--");
    return String(listing).split("\0").slice(0, -1);
  }

  /** Returns the text of a file, which is empty if the commit has no such file. */
  async read(commit: string, path: string): Promise<string> {
    const [, object] = /^\d+ blob (\w+)/.exec(String(await this.#git("ls-tree", commit, "--", path))) ?? [];
    return object === undefined ? "" : String(await this.#git("cat-file", "blob", object));
  }

  /** Returns the hunks of a unified diff between two files on disk. */
  async diff(before: string, after: string): Promise<string[]> {
    const output = await this.#run(["diff", "--no-index", "--no-ext-diff", "--no-color", "--", before, after], 1);
    const lines = String(output).split("\n").slice(0, -1);
    const start = lines.findIndex((line) => line.startsWith("@@"));
    return start === -1 ? [] : lines.slice(start).filter((line) => !line.startsWith("\\"));
  }

  /**
   * Returns the authors of the commits that are in `commit` but not in `base`. Merge commits are ignored.
   * @param paths restricts the result to commits that change these paths. By default all commits count.
   */
  async authors(commit: string, base: string, paths: readonly string[] = []): Promise<string[]> {
    const range = [commit, `^${base}`, "--", ...paths];
    const log = await this.#git("log", "--ignore-missing", "--no-merges", "--format=%ae", ...range);
    return String(log)
      .split("\n")
      .filter((line) => line !== "");
  }

  /**
   * Writes the commit's files that `isWanted` selects into a folder.
   * @returns the paths of the files
   */
  async copy(commit: string, isWanted: (path: string) => boolean, folder: string): Promise<string[]> {
    const listing = String(await this.#git("ls-tree", "-r", "-l", "-z", commit)).split("\0");
    const files = listing.flatMap((entry) => {
      const [, mode = "", object = "", size, path] = /^(\d+) \w+ (\w+) +(\S+)\t(.+)$/s.exec(entry) ?? [];
      return path !== undefined && isWanted(path) ? [{ mode, object, size: Number(size), path }] : [];
    });
    const unsafe = files.find(({ mode, path }) => !mode.startsWith("100") || /(?:^|\/)\.\.(?:\/|$)|\\/.test(path));
    if (unsafe)
      throw new Error(`${unsafe.path}: found a link or a path that leaves the project, expected a plain file.`);
    const bytes = files.reduce((sum, { size }) => sum + size, 0);
    if (files.length > MAX_FILES || bytes > MAX_BYTES) {
      const expected = `at most ${MAX_FILES} of ${MAX_BYTES} bytes`;
      throw new Error(`Found ${files.length} files with settings, of ${bytes} bytes; expected ${expected}.`);
    }
    for (const { object, path } of files) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), await this.#git("cat-file", "blob", object));
    }
    return files.map(({ path }) => path);
  }

  /** A git server accepts only full hashes, so an abbreviated hash is looked up among the commits of all branches. */
  async #expandHash(prefix: string): Promise<string> {
    await this.#fetch("+refs/heads/*:refs/branches/*");
    const hash = await this.#git("rev-parse", "--verify", `${prefix}^{commit}`).catch(() => {
      throw new Error(
        `commit: found ${prefix}, expected a hash that matches exactly one commit on a branch. Use the full hash.`,
      );
    });
    return String(hash).trim();
  }

  #fetch(ref: string): Promise<string> {
    const fetched = this.#fetches.then(async () => {
      await this.#git("init", "--quiet", "--bare");
      await this.#git("fetch", "--quiet", "--no-tags", "--prune", "--", this.#config.repository, ref);
      return String(await this.#git("rev-parse", "--verify", "FETCH_HEAD^{commit}")).trim();
    });
    this.#fetches = fetched.catch(() => undefined);
    return fetched;
  }

  #git(...args: readonly string[]): Promise<Buffer> {
    return this.#run(args, 0);
  }

  /** @param acceptedCode an exit code that is not a failure, in addition to 0 */
  async #run(args: readonly string[], acceptedCode: number): Promise<Buffer> {
    const env = { ...process.env, GIT_DIR: this.#folder, GIT_TERMINAL_PROMPT: "0", GIT_LITERAL_PATHSPECS: "1" };
    const options = { env, encoding: "buffer", maxBuffer: MAX_BYTES, timeout: GIT_TIMEOUT_SECONDS * 1_000 } as const;
    const { stdout } = await promisify(execFile)("git", args, options).catch((error: unknown) => {
      const { stderr, code, signal, ...output } = error as GitFailure;
      if (code === acceptedCode) return output;
      // The error's own message is not used, because it contains the command line, and the repository's URL may include
      // a token.
      const reason = stderr?.toString().replaceAll(/\/\/[^/\s]*@/g, "//") || (code ?? signal);
      throw new Error(`git ${args[0] ?? ""} failed: ${reason ?? ""}`.trim());
    });
    return stdout;
  }
}
