/** The project's git repository. Nothing is checked out: files are read as text, so that no link, hook or script of a commit gets here. */
import { execFile } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import type { Config } from "./config.ts";
import type { Change } from "./proposal.ts";

const MOST_FILES = 5_000;
const MOST_BYTES = 32 * 2 ** 20;
const SECONDS = 120;
/** What a pull request would be after its merge, on GitHub. GitLab has `refs/merge-requests/<number>/merge`. */
const pullRequestRef = (number: number): string => `refs/pull/${number}/merge`;

export class Repository {
  readonly #config: Config;
  readonly #folder: string;
  /** Fetches follow each other, as all of them write FETCH_HEAD. */
  #fetches: Promise<unknown> = Promise.resolve();

  constructor(config: Config) {
    this.#config = config;
    this.#folder = join(config.data, "repository.git");
  }

  /** @returns the tip of the reviewed branch, and the commit of the change */
  async fetch({ commit, pullRequest }: Change): Promise<{ readonly reviewed: string; readonly proposed: string }> {
    // With a ref of its own, the next fetch gets only what is new.
    const reviewed = await this.#fetch(`+refs/heads/${this.#config.branch}:refs/heads/reviewed`);
    const ref = pullRequest === undefined ? commit : pullRequestRef(pullRequest);
    return { reviewed, proposed: ref === undefined ? reviewed : await this.#fetch(ref) };
  }

  /**
   * Who wrote the commits that `commit` has and `base` has not. Who merged them is no author.
   * @param paths only commits that change these; default all
   */
  async authors(commit: string, base: string, paths: readonly string[] = []): Promise<string[]> {
    const range = [commit, `^${base}`, "--", ...paths];
    const log = await this.#git("log", "--ignore-missing", "--no-merges", "--format=%ae", ...range);
    return String(log)
      .split("\n")
      .filter((line) => line !== "");
  }

  /** Writes the commit's files that `isWanted` names below a folder. @returns their paths */
  async copy(commit: string, isWanted: (path: string) => boolean, folder: string): Promise<string[]> {
    const listing = String(await this.#git("ls-tree", "-r", "-l", "-z", commit)).split("\0");
    const files = listing.flatMap((entry) => {
      const [, mode = "", object = "", size, path] = /^(\d+) \w+ (\w+) +(\S+)\t(.+)$/s.exec(entry) ?? [];
      return path !== undefined && isWanted(path) ? [{ mode, object, size: Number(size), path }] : [];
    });
    const odd = files.find(({ mode, path }) => !mode.startsWith("100") || /(?:^|\/)\.\.(?:\/|$)|\\/.test(path));
    if (odd) throw new Error(`${odd.path}: found a link or a path that leaves the project, expected a plain file.`);
    const bytes = files.reduce((sum, { size }) => sum + size, 0);
    if (files.length > MOST_FILES || bytes > MOST_BYTES) {
      const expected = `at most ${MOST_FILES} of ${MOST_BYTES} bytes`;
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
    const options = { env, encoding: "buffer", maxBuffer: MOST_BYTES, timeout: SECONDS * 1_000 } as const;
    const { stdout } = await promisify(execFile)("git", args, options).catch((error: unknown) => {
      // The error's own message has the command line, and with it a token in the repository's address.
      const { stderr, code, signal } = error as { stderr?: Buffer; code?: string; signal?: string };
      const said = stderr?.toString().replaceAll(/\/\/[^/\s]*@/g, "//") || (code ?? signal);
      throw new Error(`git ${args[0] ?? ""} failed: ${said ?? ""}`.trim());
    });
    return stdout;
  }
}
