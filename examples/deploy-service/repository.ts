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
    pullRequest,
  }: ChangeRequest): Promise<{ readonly reviewed: string; readonly proposed: string }> {
    // The branch is stored under a local ref, so that the next fetch downloads only new commits.
    const reviewed = await this.#fetch(`+refs/heads/${this.#config.branch}:refs/heads/reviewed`);
    const ref = pullRequest === undefined ? commit : pullRequestRef(pullRequest);
    return { reviewed, proposed: ref === undefined ? reviewed : await this.#fetch(ref) };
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

  #fetch(ref: string): Promise<string> {
    const fetched = this.#fetches.then(async () => {
      await this.#git("init", "--quiet", "--bare");
      await this.#git("fetch", "--quiet", "--no-tags", "--", this.#config.repository, ref);
      return String(await this.#git("rev-parse", "--verify", "FETCH_HEAD^{commit}")).trim();
    });
    this.#fetches = fetched.catch(() => undefined);
    return fetched;
  }

  async #git(...args: readonly string[]): Promise<Buffer> {
    const env = { ...process.env, GIT_DIR: this.#folder, GIT_TERMINAL_PROMPT: "0" };
    const options = { env, encoding: "buffer", maxBuffer: MAX_BYTES, timeout: GIT_TIMEOUT_SECONDS * 1_000 } as const;
    const { stdout } = await promisify(execFile)("git", args, options).catch((error: unknown) => {
      // The error's own message is not used, because it contains the command line, and the repository's URL may include
      // a token.
      const { stderr, code, signal } = error as { stderr?: Buffer; code?: string; signal?: string };
      const reason = stderr?.toString().replaceAll(/\/\/[^/\s]*@/g, "//") || (code ?? signal);
      throw new Error(`git ${args[0] ?? ""} failed: ${reason ?? ""}`.trim());
    });
    return stdout;
  }
}
