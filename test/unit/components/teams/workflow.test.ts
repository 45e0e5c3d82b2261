/**
 * Tests the workflow that anyone's pull request starts. It runs the code of main, and takes only plain files from the
 * pull request.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { parse } from "yaml";
import { projectPath } from "../../../support/paths.ts";

interface Step {
  readonly name?: string;
  readonly uses?: string;
  readonly with?: Readonly<Record<string, unknown>>;
  readonly run?: string;
}
const { jobs } = parse(readFileSync(projectPath(".github", "workflows", "preview-stack.yml"), "utf8")) as {
  readonly jobs: { readonly preview: { readonly steps: readonly Step[] } };
};
const { steps } = jobs.preview;

describe("the workflow of teams' pull requests", () => {
  let dir: string;
  /** The pull request's newest commit, as the event reports it. */
  let head = "";
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "kafka-platform-pull-"));
    whileWaiting("");
  });
  afterEach(() => {
    rmSync(dir, { recursive: true });
  });

  /** Replaces `sleep` with a shell command. */
  function whileWaiting(command: string): void {
    writeFileSync(join(dir, "sleep"), `#!/bin/sh\n${command}\n`, { mode: 0o755 });
  }

  function run(folder: string, command: string, ...args: string[]): string {
    const { status, stdout, stderr } = spawnSync(command, args, {
      cwd: folder,
      encoding: "utf8",
      env: {
        ...process.env,
        PATH: [dir, process.env["PATH"]].join(delimiter),
        NUMBER: "7",
        SHA: head,
        GIT_CONFIG_GLOBAL: "/dev/null",
        GIT_CONFIG_SYSTEM: "/dev/null",
      },
    });
    if (status !== 0) throw new Error(`${stdout}${stderr}`);
    return stdout;
  }

  const gitIn = (folder: string, ...args: string[]): string =>
    run(join(dir, folder), "git", "-c", "user.name=a", "-c", "user.email=a@a", ...args).trim();
  const git = (...args: string[]): string => gitIn("origin", ...args);

  /** Commits the changed files to the pull request, and returns the merge commit that GitHub would create. */
  function push(): string {
    git("add", "-A");
    git("commit", "--quiet", "-m", "pull request");
    head = git("rev-parse", "HEAD");
    return git("commit-tree", "-p", "main", "-p", head, "-m", "merge", "HEAD^{tree}");
  }

  /** A checkout of main, whose origin has a pull request with these files. */
  function pullRequest(change: (teams: string) => void): string {
    const [origin, checkout] = [join(dir, "origin"), join(dir, "checkout")];
    mkdirSync(join(origin, "teams"), { recursive: true });
    writeFileSync(join(origin, "teams", "gone.yaml"), "topics: {}\n");
    writeFileSync(join(origin, "program"), "main\n");
    git("init", "--quiet", "--initial-branch=main");
    git("add", "-A");
    git("commit", "--quiet", "-m", "main");
    run(dir, "git", "clone", "--quiet", origin, checkout);
    symlinkSync(projectPath(".github"), join(checkout, ".github"));
    git("switch", "--quiet", "--detach");
    rmSync(join(origin, "teams", "gone.yaml"));
    writeFileSync(join(origin, "program"), "another\n");
    change(join(origin, "teams"));
    git("update-ref", "refs/pull/7/merge", push());
    return checkout;
  }
  const take = (checkout: string) =>
    run(checkout, "bash", "-e", "-c", steps.find(({ name }) => name?.startsWith("Copy the teams'"))?.run ?? "exit 9");

  it("checks out nothing but main", () => {
    const checkouts = steps.filter(({ uses }) => uses?.startsWith("actions/checkout"));
    assert.deepEqual(
      checkouts.map((step) => step.with),
      [undefined],
    );
    for (const { run: script = "" } of steps) assert.doesNotMatch(script, /\$\{\{|git checkout/);
  });

  it("copies the team files from the merge result, and leaves the program unchanged", () => {
    const checkout = pullRequest((teams) => {
      writeFileSync(join(teams, "shop.yaml"), "topics: { shop.a: {} }\n");
      writeFileSync(join(teams, "shop.prod.yaml"), "topics: {}\n");
    });
    take(checkout);
    assert.deepEqual(readdirSync(join(checkout, "teams")).sort(), ["shop.prod.yaml", "shop.yaml"]);
    assert.equal(readFileSync(join(checkout, "program"), "utf8"), "main\n");
  });

  it("waits until GitHub has merged the newest push, and never previews an earlier push", () => {
    const checkout = pullRequest((teams) => {
      writeFileSync(join(teams, "shop.yaml"), "earlier\n");
    });
    writeFileSync(join(dir, "origin", "teams", "shop.yaml"), "newest\n");
    const merge = push();
    assert.throws(() => take(checkout), /GitHub has no merge result for commit \w{40}/);
    whileWaiting(`git -C ../origin update-ref refs/pull/7/merge ${merge}`);
    take(checkout);
    assert.equal(readFileSync(join(checkout, "teams", "shop.yaml"), "utf8"), "newest\n");
  });

  it("keeps the files that reached main after GitHub merged the pull request", () => {
    const checkout = pullRequest((teams) => {
      writeFileSync(join(teams, "shop.yaml"), "topics: {}\n");
    });
    writeFileSync(join(checkout, "teams", "billing.yaml"), "users: {}\n");
    gitIn("checkout", "add", "teams");
    gitIn("checkout", "commit", "--quiet", "-m", "another team");
    take(checkout);
    assert.deepEqual(readdirSync(join(checkout, "teams")).sort(), ["billing.yaml", "shop.yaml"]);
  });

  it("skips the files that are not a team's, and copies the others as text", () => {
    const checkout = pullRequest((teams) => {
      mkdirSync(join(teams, "docs"));
      for (const name of ["README.md", "index.ts", ".yamllint.yaml", "docs/a b.md"])
        writeFileSync(join(teams, name), "");
      writeFileSync(join(teams, "shop.yml"), "topics: {}\n", { mode: 0o755 });
    });
    take(checkout);
    assert.deepEqual(readdirSync(join(checkout, "teams")), ["shop.yml"]);
    assert.equal(statSync(join(checkout, "teams", "shop.yml")).mode & 0o111, 0);
  });

  it("rejects a symbolic link", () => {
    const checkout = pullRequest((teams) => {
      symlinkSync("../program", join(teams, "shop.yaml"));
    });
    assert.throws(() => take(checkout), /teams\/shop\.yaml: found a link/);
    assert.ok(!existsSync(join(checkout, "teams", "shop.yaml")));
  });
});
