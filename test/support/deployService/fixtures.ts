/** Fixtures for the tests of examples/deploy-service: a team's repository, and the headers of the login proxy. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { PROGRAM_ENTRY_FILE, PROGRAM_ENTRY_SOURCE } from "../../../deploy/entryFile.mjs";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";

export const PROXY_SECRET = "proxy-0123456789abcdef0123456789abcdef";
export const CI_TOKEN = "token-0123456789abcdef0123456789abcdef";

/** Returns the headers that oauth2-proxy sends with `--basic-auth-password`. Every user except carol is an approver. */
export const proxyHeaders = (name: string, secret = PROXY_SECRET): Record<string, string> => ({
  authorization: `Basic ${Buffer.from(`${name}:${secret}`).toString("base64")}`,
  "x-forwarded-email": `${name}@example.com`,
  "x-forwarded-groups": name === "carol" ? "staff" : "staff,kafka-approvers",
});

/** A project as `kafka-platform init` writes it, on the branch main. */
export class ProjectRepository {
  readonly folder: string;

  constructor(folder: string, files: Readonly<Record<string, string>>) {
    this.folder = folder;
    mkdirSync(folder, { recursive: true });
    this.git("init", "--quiet", "--initial-branch=main");
    const project = readFileSync(join(PROJECT_ROOT, "Pulumi.yaml"), "utf8").replace(/^main: .*\n/m, "");
    this.commit(
      {
        "Pulumi.yaml": `${project}main: ${PROGRAM_ENTRY_FILE}\n`,
        [PROGRAM_ENTRY_FILE]: PROGRAM_ENTRY_SOURCE,
        ...files,
      },
      "carol",
    );
  }

  git(...args: readonly string[]): string {
    const env = { ...process.env, GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_SYSTEM: "/dev/null" };
    const user = ["-c", "user.name=carol", "-c", "user.email=carol@example.com"];
    return execFileSync("git", [...user, ...args], { cwd: this.folder, env, encoding: "utf8" }).trim();
  }

  /** Commits the files and returns the commit's hash. */
  commit(files: Readonly<Record<string, string>>, author: string): string {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.folder, path)), { recursive: true });
      writeFileSync(join(this.folder, path), text);
    }
    this.git("add", "--all");
    this.git("commit", "--quiet", "--message=change", `--author=${author} <${author}@example.com>`);
    return this.git("rev-parse", "HEAD");
  }

  /** Creates a commit outside main, under the ref that GitHub uses for a pull request, and returns its hash. */
  pullRequest(number: number, files: Readonly<Record<string, string>>, author = "alice"): string {
    this.git("switch", "--quiet", "--detach");
    const commit = this.commit(files, author);
    this.git("update-ref", `refs/pull/${number}/merge`, commit);
    this.git("switch", "--quiet", "main");
    return commit;
  }
}
