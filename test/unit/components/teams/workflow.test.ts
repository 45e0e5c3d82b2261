/** The workflow that everybody's pull requests start: main's code, and of the pull request nothing but plain files. */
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
import { join } from "node:path";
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
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "kafka-platform-pull-"));
  });
  afterEach(() => {
    rmSync(dir, { recursive: true });
  });

  function run(folder: string, command: string, ...args: string[]): string {
    const { status, stdout, stderr } = spawnSync(command, args, {
      cwd: folder,
      encoding: "utf8",
      env: { ...process.env, NUMBER: "7", GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_SYSTEM: "/dev/null" },
    });
    if (status !== 0) throw new Error(`${stdout}${stderr}`);
    return stdout;
  }

  /** A checkout of main, whose origin has a pull request with these files. */
  function pullRequest(change: (teams: string) => void): string {
    const [origin, checkout] = [join(dir, "origin"), join(dir, "checkout")];
    const git = (...args: string[]) => run(origin, "git", "-c", "user.name=a", "-c", "user.email=a@a", ...args);
    mkdirSync(join(origin, "teams"), { recursive: true });
    writeFileSync(join(origin, "teams", "gone.yaml"), "topics: {}\n");
    writeFileSync(join(origin, "program"), "main\n");
    git("init", "--quiet", "--initial-branch=main");
    git("add", "-A");
    git("commit", "--quiet", "-m", "main");
    run(dir, "git", "clone", "--quiet", origin, checkout);
    symlinkSync(projectPath(".github"), join(checkout, ".github"));
    rmSync(join(origin, "teams", "gone.yaml"));
    writeFileSync(join(origin, "program"), "another\n");
    change(join(origin, "teams"));
    git("add", "-A");
    git("commit", "--quiet", "-m", "pull request");
    git("update-ref", "refs/pull/7/merge", "HEAD");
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

  it("takes the files as they would be after the merge, and leaves the program as it is", () => {
    const checkout = pullRequest((teams) => {
      writeFileSync(join(teams, "shop.yaml"), "topics: { shop.a: {} }\n");
      writeFileSync(join(teams, "shop.prod.yaml"), "topics: {}\n");
    });
    take(checkout);
    assert.deepEqual(readdirSync(join(checkout, "teams")).sort(), ["shop.prod.yaml", "shop.yaml"]);
    assert.equal(readFileSync(join(checkout, "program"), "utf8"), "main\n");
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

  it("refuses a link", () => {
    const checkout = pullRequest((teams) => {
      symlinkSync("../program", join(teams, "shop.yaml"));
    });
    assert.throws(() => take(checkout), /teams\/shop\.yaml: found a link/);
    assert.ok(!existsSync(join(checkout, "teams", "shop.yaml")));
  });
});
