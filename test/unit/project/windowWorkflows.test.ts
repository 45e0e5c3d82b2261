/** Tests how the workflows carry an approval to the maintenance window, with stand-ins for `kafka-platform`, `gh` and `unzip`. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { runInNewContext } from "node:vm";
import { parse } from "yaml";
import { describeOnLinux } from "../../support/linuxOnly.ts";
import { projectPath } from "../../support/paths.ts";

type Variables = Readonly<Record<string, string>>;
interface Job {
  readonly if?: string;
  readonly needs?: string;
  readonly environment?: string;
  readonly concurrency?: string;
  readonly outputs?: Variables;
  readonly with?: Variables;
  readonly steps: readonly Step[];
}
interface Step {
  readonly id?: string;
  readonly name?: string;
  readonly uses?: string;
  readonly run?: string;
  readonly with?: Variables;
}

const readWorkflow = (file: string): string => readFileSync(projectPath(".github", "workflows", file), "utf8");
const findJob = (file: string, id: string): Job =>
  (parse(readWorkflow(file)) as { jobs: Record<string, Job> }).jobs[id] ?? assert.fail(id);
const [applyJob, windowJob] = [findJob("apply-stack.yml", "apply"), findJob("apply-window.yml", "apply")];
const findStep = ({ steps }: Job, name: string): Step => steps.find((step) => step.name === name) ?? assert.fail(name);

describe("the workflows for maintenance windows", () => {
  it("deploy a stack only if the previous stack has succeeded and has no change that waits", () => {
    assert.match(readWorkflow("apply-stack.yml"), /value: \$\{\{ jobs\.apply\.outputs\.pending \}\}/);
    const { id = "" } = findStep(applyJob, "Check whether a change waits");
    assert.equal(applyJob.outputs?.["pending"], `\${{ steps.${id}.outputs.pending }}`);
    for (const stack of ["staging", "prod"]) {
      const { if: condition = "", needs = "" } = findJob("apply.yml", stack);
      // For these values, GitHub's operators work like JavaScript's.
      const runs = (result: string, pending: string): unknown =>
        runInNewContext(condition.slice(3, -2), {
          cancelled: () => false,
          needs: { [needs]: { result, outputs: { pending } } },
        });
      assert.deepEqual([runs("success", "false"), runs("success", "")], [true, true], stack);
      assert.deepEqual(
        [runs("success", "true"), runs("failure", ""), runs("skipped", "")],
        [false, false, false],
        stack,
      );
    }
  });

  it("pass the input now to every stack", () => {
    for (const stack of ["dev", "staging", "prod"])
      assert.match(findJob("apply.yml", stack).with?.["now"] ?? "", /inputs\.now/);
    assert.equal(readWorkflow("apply-stack.yml").match(/NOW: .*inputs\.now/g)?.length, 2);
  });

  it("give the key to no job that runs before the approval", () => {
    assert.doesNotMatch(JSON.stringify(findJob("apply-stack.yml", "plan")), /APPROVAL_KEY/);
    const setup = windowJob.steps.findIndex(({ uses }) => uses === "./.github/actions/setup");
    assert.match(windowJob.steps[setup - 1]?.with?.["ref"] ?? "", /steps\.approval\.outputs\.commit/);
  });

  it("do not wait for the reviewer of a later merge", () => {
    assert.match(`${windowJob.environment} ${windowJob.concurrency}`, /^window-.* window-/);
  });
});

describeOnLinux("the script for maintenance windows", () => {
  const STACK = "a/b/prod";
  const PENDING = JSON.stringify({ pending: ["waiting for the maintenance window"], isUpToDate: true });
  const PROGRAMS: Variables = {
    gh: '[ -z "$OFFLINE" ] || exit 1; case "$2" in */zip) cat "artifact-$(basename "$(dirname "$2")")" ;; *) printf %s "$LISTED" ;; esac',
    unzip: 'cat "$2"',
    "node_modules/.bin/kafka-platform":
      'echo "$*" >> commands; case $1 in outputs) printf %s "$OUTPUTS" ;; preview) printf %s "$PREVIEW" ;; esac; [ "$1" != "$FAILING" ] || exit 11',
  };

  function run({ run: script = "exit 9" }: Step, variables: Variables, files: Variables = {}) {
    const dir = mkdtempSync(join(tmpdir(), "kafka-platform-window-"));
    const read = (name: string): string => (existsSync(join(dir, name)) ? readFileSync(join(dir, name), "utf8") : "");
    for (const [name, text] of Object.entries(PROGRAMS)) {
      mkdirSync(dirname(join(dir, name)), { recursive: true });
      writeFileSync(join(dir, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    }
    for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
    symlinkSync(projectPath(".github"), join(dir, ".github"));
    const names = ["SERVER_URL", "REPOSITORY", "RUN_ID", "SHA", "OUTPUT", "STEP_SUMMARY"];
    const env = {
      ...Object.fromEntries(names.map((name) => [`GITHUB_${name}`, name])),
      PATH: [dir, process.env["PATH"]].join(delimiter),
      RUNNER_TEMP: dir,
      STACK,
      FINGERPRINT: "1.a",
      APPROVAL_KEY: "key",
      APPLY_IN_WINDOWS: "true",
      OUTPUTS: PENDING,
      ...variables,
    };
    const { status, stdout, stderr } = spawnSync("bash", ["-e", "-c", script], { cwd: dir, env, encoding: "utf8" });
    const left = { output: read("OUTPUT"), approval: read("approval.txt"), commands: read("commands") };
    rmSync(dir, { recursive: true });
    return { status, log: stdout + stderr, ...left };
  }
  const save = (variables: Variables = {}) => run(findStep(applyJob, "Check whether a change waits"), variables);
  const deploy = (variables: Variables) => run(findStep(windowJob, "Apply"), variables);

  /** Returns the artifact of the run with this number, which has approved the commit `commit-<number>`. */
  const approvalOf = (number: number, variables: Variables = {}): string =>
    save({ GITHUB_RUN_ID: `${number}`, GITHUB_SHA: `commit-${number}`, FINGERPRINT: `1.${number}`, ...variables })
      .approval;

  /** @param artifacts the artifacts of the runs 1, 2 and so on */
  function find(artifacts: readonly string[], variables: Variables = {}) {
    const listed = artifacts.map((_, index) => `2027-01-0${index + 1}T00:00:00Z 7${index} ${index + 1}\n`);
    const files = Object.fromEntries(artifacts.map((text, index) => [`artifact-7${index}`, text]));
    return run(findStep(windowJob, "Find the last approval"), { LISTED: listed.join(""), ...variables }, files);
  }

  it("reports whether a change waits, and keeps an approval only for such a change", () => {
    const [waiting, deployed] = [save(), save({ OUTPUTS: "{}" })];
    assert.deepEqual([waiting.status, waiting.output], [0, "pending=true\n"]);
    assert.deepEqual([deployed.status, deployed.output, deployed.approval], [0, "pending=false\n", ""]);
    assert.match(waiting.log, /next stack afterwards, run `gh workflow run apply\.yml`/);
  });

  it("needs the key only if the scheduled workflow is enabled", () => {
    const { status, output, log } = save({ APPROVAL_KEY: "", APPLY_IN_WINDOWS: "" });
    assert.deepEqual([status, output], [0, "pending=true\n"]);
    assert.match(log, /-f now=true/);
    for (const result of [save({ APPROVAL_KEY: "" }), find([], { APPROVAL_KEY: "" })]) {
      assert.match(result.log, /::error::The secret APPROVAL_KEY is empty.* apply-prod and window-prod/);
      assert.equal(result.status, 1);
    }
  });

  it("does not count a change as deployed if the outputs are unreadable", () => {
    for (const { status, output } of [save({ FAILING: "outputs", OUTPUTS: "{}" }), save({ OUTPUTS: "" })])
      assert.deepEqual([status === 0, output], [false, ""]);
  });

  it("finds the newest approval, and succeeds without one", () => {
    assert.equal(find([approvalOf(1), approvalOf(2)]).output, "commit=commit-2\nfingerprint=1.2\n");
    const { status, output } = find([]);
    assert.deepEqual([status, output], [0, ""]);
  });

  const invalid: Readonly<Record<string, () => string>> = {
    "was signed with another key": () => approvalOf(2, { APPROVAL_KEY: "other" }),
    "is for another stack": () => approvalOf(2, { STACK: "a/b/staging" }),
    "is a copy from another run": () => approvalOf(3),
    "has another commit": () => approvalOf(2).replace("commit-2", "rejected"),
    "has another fingerprint": () => approvalOf(2).replace(" 1.2 ", " 1.9 "),
    "is empty": () => "",
  };
  for (const [defect, createArtifact] of Object.entries(invalid)) {
    it(`ignores an artifact that ${defect}`, () => {
      const { output, log } = find([approvalOf(1), createArtifact()]);
      assert.equal(output, "commit=commit-1\nfingerprint=1.1\n");
      assert.match(log, /::warning::The artifact approval-prod of run 2 is ignored/);
    });
  }

  it("fails if the environments have different keys, or if GitHub's API does not answer", () => {
    for (const variables of [{ APPROVAL_KEY: "other" }, { OFFLINE: "yes" }]) {
      const { status, output } = find([approvalOf(1)], variables);
      assert.deepEqual([status, output], [1, ""]);
    }
  });

  it("succeeds without a deployment if nothing waits or no window is open", () => {
    for (const variables of [{ OUTPUTS: "{}", PREVIEW: "{}" }, { PREVIEW: PENDING }]) {
      const { status, commands } = deploy(variables);
      assert.deepEqual([status, commands.match(/^up .*/m)], [0, null]);
    }
  });

  it("fails outside a window if the stack is not as the approved deployment left it", () => {
    const { status, log, commands } = deploy({ PREVIEW: PENDING.replace("true", "false") });
    assert.deepEqual([status, commands.match(/^up .*/m)], [1, null]);
    assert.match(log, /::error::.*gh workflow run apply\.yml/);
  });

  it("keeps no approval that the repository would delete before the window", () => {
    const { status, approval } = save({ GITHUB_RETENTION_DAYS: "3" });
    assert.deepEqual([status, approval], [1, ""]);
  });

  it("deploys the approved fingerprint in the window, allows no further loss, and keeps the exit code", () => {
    const { status, commands } = deploy({ PREVIEW: "{}" });
    assert.deepEqual([status, commands.match(/^up .*/gm)], [0, [`up ${STACK} --approved 1.a`]]);
    assert.equal(deploy({ PREVIEW: "{}", FAILING: "up" }).status, 11);
  });
});
