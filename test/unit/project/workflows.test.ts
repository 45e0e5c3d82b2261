/** Tests the GitHub workflows, and runs their scripts with stand-ins for `kafka-platform` and `gh`. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { parse } from "yaml";
import { type Review, reviewMarkdown } from "../../../deploy/index.ts";
import { PART_TITLES } from "../../../deploy/plan/planParts.ts";
import { describeOnLinux } from "../../support/linuxOnly.ts";
import { projectPath } from "../../support/paths.ts";

interface Workflow {
  readonly on: Readonly<Record<string, unknown>>;
  readonly permissions?: object;
  readonly jobs: Readonly<Record<string, Job>>;
}
interface Job {
  readonly if?: string;
  readonly permissions?: object;
  readonly environment?: string;
  readonly strategy?: { readonly matrix: { readonly stack: readonly string[] } };
  readonly needs?: string;
  readonly uses?: string;
  readonly steps: readonly Step[];
}
interface Step {
  readonly name?: string;
  readonly uses?: string;
  readonly shell?: string;
  readonly run?: string;
  readonly with?: Readonly<Record<string, unknown>>;
}

const GITHUB = projectPath(".github");
const workflow = (name: string): Workflow => parse(readFileSync(join(GITHUB, "workflows", name), "utf8")) as Workflow;
const findStep = (file: string, name: string): Step | undefined =>
  Object.values(workflow(file).jobs)
    .flatMap(({ steps }) => steps)
    .find((step) => step.name === name);
const STACKS = ["dev", "staging", "prod"];

describe("workflows", () => {
  it("preview the three stacks in a pull request", () => {
    const { on, jobs } = workflow("preview.yml");
    assert.deepEqual(Object.keys(on), ["pull_request"]);
    assert.deepEqual(jobs["preview"]?.strategy?.matrix.stack, STACKS);
    assert.equal(jobs["preview"].uses, "./.github/workflows/preview-stack.yml");
  });

  it("do nothing with a stack until their repository variable is set", () => {
    const switches = {
      preview: "PREVIEW_PULL_REQUESTS",
      teams: "PREVIEW_PULL_REQUESTS",
      drift: "DETECT_DRIFT",
      apply: "APPLY_AFTER_MERGE",
      "apply-window": "APPLY_IN_WINDOWS",
    };
    for (const [name, variable] of Object.entries(switches)) {
      for (const job of Object.values(workflow(`${name}.yml`).jobs)) {
        // A job that needs another job is skipped together with that job (see windowWorkflows.test.ts).
        if (job.needs === undefined)
          assert.match(job.if ?? "", new RegExp(`^vars\\.${variable} == 'true'(?: && [^|]+)?$`), name);
      }
    }
  });

  it("give the token that writes comments only to a job without the pull request's code", () => {
    const { preview, comment } = workflow("preview-stack.yml").jobs;
    assert.deepEqual(preview?.permissions, { contents: "read" });
    assert.match(String(comment?.steps[0]?.with?.["ref"]), /repository\.default_branch/);
    assert.doesNotMatch(JSON.stringify(comment), /npm|"\.\/|secrets\.|environment/);
  });

  it("pin every action of another repository to a commit", () => {
    const lines = globSync("**/*.yml", { cwd: GITHUB }).flatMap(
      (file) => readFileSync(join(GITHUB, file), "utf8").match(/uses: (?!\.\/).*/g) ?? [],
    );
    assert.ok(lines.length > 10);
    for (const line of lines) assert.match(line, /@[0-9a-f]{40} # v\d+\.\d+\.\d+$/);
  });

  it("keep a fork's code away from credentials", () => {
    for (const name of readdirSync(join(GITHUB, "workflows"))) {
      // teams.yml runs no code from a pull request, as test/unit/components/teams/workflow.test.ts verifies.
      assert.equal("pull_request_target" in workflow(name).on, name === "teams.yml", name);
    }
    for (const name of ["preview.yml", "teams.yml"])
      assert.match(workflow(name).jobs["preview"]?.if ?? "", /head\.repo\.full_name == github\.repository/);
  });

  it("check for drift on a schedule, with a refreshed preview of every stack that expects no changes", () => {
    const { on, jobs } = workflow("drift.yml");
    assert.ok("schedule" in on);
    assert.deepEqual(jobs["drift"]?.strategy?.matrix.stack, STACKS);
    assert.match(jobs["drift"].steps.at(-1)?.run ?? "", / preview "\$STACK" --refresh --expect-no-changes$/);
  });

  it("run the commands of README's quick start as they are printed", () => {
    const block = /## Quick start\n[^]*?```sh\n([^`]+)```/.exec(readFileSync(projectPath("README.md"), "utf8"))?.[1];
    const printed = (block ?? assert.fail("README has no quick start")).replaceAll(/ +#.*/g, "").trim().split("\n");
    const steps = Object.values(workflow("quick-start.yml").jobs).flatMap((job) => job.steps);
    const commands = steps.flatMap(({ run = "" }) => run.split("\n"));
    assert.deepEqual(
      printed.filter((command) => !commands.includes(command)),
      [],
    );
  });

  it("publish a tag in a job that runs none of the project's code, and give the build job no write access", () => {
    const { permissions, jobs } = workflow("release.yml");
    assert.deepEqual([permissions, jobs["build"]?.permissions], [{ contents: "read" }, undefined]);
    assert.doesNotMatch(JSON.stringify(jobs["publish"]), /npm|actions\/checkout/);
  });

  it("apply only an approved fingerprint, in a dedicated environment", () => {
    assert.deepEqual(Object.keys(workflow("apply.yml").jobs), STACKS);
    const { apply } = workflow("apply-stack.yml").jobs;
    assert.match(apply?.environment ?? "", /^apply-/);
    assert.match(
      apply?.steps.find(({ name }) => name === "Apply")?.run ?? "",
      / up "\$STACK" --approved "\$FINGERPRINT"/,
    );
  });
});

describe("publishing a release", () => {
  /**
   * Runs the publishing step, and returns its calls of `gh` other than `gh release view`.
   * @param isDraft the output of `gh release view`, or an empty string if the release does not exist
   */
  function published(isDraft: string): string[] {
    const gh = 'gh() { if [ "$2" = view ]; then [ -n "$DRAFT" ] && echo "$DRAFT"; else echo "gh $2"; fi; }';
    const script = `${gh}\n${workflow("release.yml").jobs["publish"]?.steps.at(-1)?.run ?? ""}`;
    const env = { ...process.env, DRAFT: isDraft, TAG: "v1.0.0" };
    const { status, stdout } = spawnSync("bash", ["-e", "-c", script], { env, encoding: "utf8" });
    assert.equal(status, 0);
    return stdout.match(/(?<=^gh ).*/gm) ?? [];
  }

  it("can be run again, and replaces a draft but never a published release", () => {
    assert.deepEqual(["", "true", "false"].map(published), [["create"], ["delete", "create"], []]);
  });
});

describeOnLinux("the workflows' scripts", () => {
  const PLAN: Review = {
    stack: "a/b/prod",
    outcome: "changes",
    parts: [],
    fingerprint: "1.a-b.c_d",
    losesData: false,
    steps: 1,
  };
  const REFUSAL: Review = { ...PLAN, outcome: "refused" };
  const PACKAGE_COMMAND = "node_modules/.bin/kafka-platform";

  /** Returns what `preview --markdown --json` prints, with some fields replaced. */
  const toJson = (review: Review, fields: object = {}): string =>
    JSON.stringify({ ...review, markdown: reviewMarkdown(review), ...fields });

  /** Runs a step's script as GitHub does, in a project whose only program is `command`. */
  function run(
    step: Step | undefined,
    review: Review | undefined,
    variables: Readonly<Record<string, string>> = {},
    command = PACKAGE_COMMAND,
  ) {
    const dir = mkdtempSync(join(tmpdir(), "kafka-platform-workflow-"));
    const read = (name: string) => (existsSync(join(dir, name)) ? readFileSync(join(dir, name), "utf8") : "");
    const gh =
      '[ -z "$OFFLINE" ] || exit 1; case "$*" in *--method*) echo "$4 $5" > sent ;; */pulls*) echo 7 ;; *) printf %s "$FOUND"; printf %s "$HEADING" > heading ;; esac';
    const platform = `require("fs").writeFileSync("words", process.argv.slice(2).join(" "));
      const printed = process.argv.includes("--json") ? process.env.PRINTED_JSON ?? require("fs").readFileSync("printed.json") : require("fs").readFileSync("printed");
      process.stdout.write(printed); process.exitCode = process.env.EXIT_CODE ?? ${review?.outcome === "refused" ? 3 : 0};`;
    const programs = {
      gh: `#!/bin/sh\n${gh}\n`,
      [command]: `#!/usr/bin/env node\n${command.endsWith(".mjs") ? "const require = process.getBuiltinModule;" : ""}${platform}`,
    };
    for (const [name, text] of Object.entries(programs)) {
      mkdirSync(dirname(join(dir, name)), { recursive: true });
      writeFileSync(join(dir, name), text, { mode: 0o755 });
    }
    symlinkSync(GITHUB, join(dir, ".github"));
    if (review) {
      writeFileSync(join(dir, "printed"), reviewMarkdown(review));
      writeFileSync(join(dir, "printed.json"), toJson(review));
    }
    const env = {
      ...Object.fromEntries(
        ["WORKFLOW", "SERVER_URL", "REPOSITORY", "RUN_ID", "SHA", "OUTPUT", "STEP_SUMMARY"].map((name) => [
          `GITHUB_${name}`,
          name,
        ]),
      ),
      PATH: [dir, process.env["PATH"]].join(delimiter),
      RUNNER_TEMP: dir,
      STACK: PLAN.stack,
      PLAN_FILE: "printed",
      NUMBER: "7",
      SHA: "abc",
      ...variables,
    };
    const args = ["-e", ...(step?.shell === "bash" ? ["-o", "pipefail"] : []), "-c", step?.run ?? "exit 9"];
    const { status, stdout, stderr } = spawnSync("bash", args, { cwd: dir, env, encoding: "utf8" });
    const left = {
      words: read("words"),
      plan: read("plan.md"),
      sent: read("sent"),
      comment: read("comment.md"),
      heading: read("heading"),
      output: read("OUTPUT"),
      summary: read("STEP_SUMMARY"),
    };
    rmSync(dir, { recursive: true });
    return { status, log: stdout + stderr, ...left };
  }
  const [preview, comment] = ["Preview", "Comment"].map((name) => findStep("preview-stack.yml", name));
  const [plan, apply] = ["Plan", "Apply"].map((name) => findStep("apply-stack.yml", name));

  it("run the installed package or the checkout, and never download a package", () => {
    for (const command of [PACKAGE_COMMAND, "deploy/command.mjs"]) {
      const result = run(preview, PLAN, {}, command);
      assert.deepEqual(
        [result.status, result.words, result.plan],
        [0, "preview a/b/prod --markdown", reviewMarkdown(PLAN)],
      );
    }
    const { status, log } = run(preview, PLAN, {}, "other");
    assert.match(log, /kafka-platform is not installed/);
    assert.equal(status, 1);
  });

  it("fail the preview on a refusal, and keep its text for the comment", () => {
    const result = run(preview, REFUSAL);
    assert.deepEqual([result.status, result.plan], [3, reviewMarkdown(REFUSAL)]);
  });

  it("comment once, and replace the previous plan with a refusal or a failure", () => {
    const first = run(comment, PLAN, { STACK: "prod" });
    assert.deepEqual([first.status, first.sent], [0, "POST repos/REPOSITORY/issues/7/comments\n"]);
    assert.match(first.comment, /^<!-- WORKFLOW prod -->\n### prod: changes\n\nFingerprint: `1\.a-b\.c_d`\n\nAt abc/);
    const refused = run(comment, REFUSAL, { STACK: "prod", FOUND: "42" });
    assert.equal(refused.sent, "PATCH repos/REPOSITORY/issues/comments/42\n");
    assert.match(refused.comment, /### prod: refused/);
    assert.match(run(comment, undefined, { STACK: "prod" }).comment, /### prod: the preview failed/);
  });

  it("refer to the log, which has all losses, if these are too many for a comment", () => {
    const lines = Array.from({ length: 2000 }, (_, index) => `payments-${index}: deleted, with all its records`);
    const review: Review = { ...PLAN, losesData: true, parts: [{ kind: "danger", title: "Data that is lost", lines }] };
    assert.match(
      run(comment, review).comment,
      /^<!--.*\n### prod: changes, with data loss\n\n.*too long for a comment.*\n\nAt abc.*\n$/,
    );
    for (const step of [preview, plan]) assert.ok(run(step, review).log.includes(lines.join("\n")));
  });

  it("pass the fingerprint on, and tell the reviewer whether this stack's comment showed it", () => {
    const same = run(plan, PLAN, { FOUND: "42" });
    assert.deepEqual([same.words, same.output], ["preview a/b/prod --markdown --json", "fingerprint=1.a-b.c_d\n"]);
    assert.match(same.summary, /### prod: changes.*Pull request #7 showed the same fingerprint/s);
    assert.match(run(plan, PLAN).summary, /No pull request showed this plan/);
    const isFound = (review: Review, stack: string): boolean =>
      run(comment, review, { STACK: stack, GITHUB_WORKFLOW: "preview" }).comment.startsWith(
        `<!-- preview ${same.heading}`,
      );
    assert.deepEqual(
      [isFound(PLAN, "prod"), isFound(PLAN, "dev"), isFound({ ...PLAN, losesData: true }, "prod")],
      [true, false, false],
    );
  });

  it("pass the fingerprint on even if GitHub's API does not answer", () => {
    const { status, output, summary } = run(plan, PLAN, { OFFLINE: "yes" });
    assert.deepEqual([status, output], [0, "fingerprint=1.a-b.c_d\n"]);
    assert.match(summary, /The pull request's comments could not be read/);
  });

  it("pass nothing on if there is nothing to apply", () => {
    const [unchanged, refused] = [run(plan, { ...PLAN, outcome: "unchanged" }), run(plan, REFUSAL)];
    assert.deepEqual([unchanged.status, unchanged.output, refused.status, refused.output], [0, "", 3, ""]);
    assert.equal(refused.summary, reviewMarkdown(REFUSAL));
  });

  it("do not count a change as deployed while it waits, even if the plan is unchanged", () => {
    const waiting: Review = { ...PLAN, outcome: "unchanged", pending: ["waiting for the maintenance window"] };
    const { status, output, heading } = run(plan, waiting);
    assert.deepEqual([status, output], [0, "fingerprint=1.a-b.c_d\n"]);
    assert.match(heading, /Fingerprint: `1\.a-b\.c_d`/);
  });

  it("ignore the windows in both the plan and the deployment if the run asks for that", () => {
    assert.deepEqual(
      [plan, apply].map((step) => run(step, PLAN, { NOW: "yes", FINGERPRINT: "1.a" }).words),
      ["preview a/b/prod --markdown --json --now", "up a/b/prod --approved 1.a --now"],
    );
    assert.match(run(plan, { ...PLAN, losesData: true }, { NOW: "yes" }).log, /allow-data-loss=true -f now=true$/m);
  });

  it("decide from the fields of the preview, whatever its Markdown says", () => {
    const decide = (fields: object) => {
      const { status, output } = run(plan, PLAN, { PRINTED_JSON: toJson(PLAN, fields) });
      return [status, output];
    };
    assert.deepEqual(decide({ losesData: true }), [3, ""]);
    const markdown = "### prod: changes, with data loss\n\nFingerprint: `other`\n";
    assert.deepEqual(decide({ markdown }), [0, "fingerprint=1.a-b.c_d\n"]);
  });

  for (const [field, value] of [
    ["losesData", undefined],
    ["losesData", "false"],
    ["outcome", undefined],
    ["outcome", "refused"],
    ["fingerprint", undefined],
    ["fingerprint", ""],
    ["markdown", undefined],
  ] as const) {
    it(`fail if the preview's ${field} is ${JSON.stringify(value)}, even if a loss is allowed`, () => {
      const variables = { PRINTED_JSON: toJson(PLAN, { [field]: value }), ALLOW_DATA_LOSS: "true" };
      const { status, output, log } = run(plan, PLAN, variables);
      assert.deepEqual([status, output], [1, ""]);
      assert.match(log, new RegExp(`^::error::.*${field}`, "m"));
    });
  }

  it("fail if the preview prints nothing, and keep the exit code of a failed preview", () => {
    const results = ["0", "6"].map((code) => run(plan, PLAN, { PRINTED_JSON: "", EXIT_CODE: code }));
    assert.deepEqual(
      results.flatMap(({ status, output }) => [status, output]),
      [1, "", 6, ""],
    );
  });

  it("of earlier releases find a loss at the end of the title, even if a restart waits for its window", () => {
    const parts = [{ kind: "change", title: PART_TITLES.pending, lines: ["kafka-0 restarts"] }] as const;
    assert.deepEqual(
      [true, false].map((losesData) => reviewMarkdown({ ...PLAN, parts, losesData }).split("\n")[0]),
      ["### prod: changes, with data loss", "### prod: changes; a restart waits for its window"],
    );
  });

  it("delete data only if the run allows it, and stop before anybody is asked to approve", () => {
    const loss = { ...PLAN, losesData: true };
    const stopped = run(plan, loss, { ALLOW_DATA_LOSS: "false" });
    assert.deepEqual([stopped.status, stopped.output], [3, ""]);
    assert.match(stopped.summary, /gh workflow run apply\.yml -f allow-data-loss=true/);
    assert.equal(run(plan, loss, { ALLOW_DATA_LOSS: "true" }).output, "fingerprint=1.a-b.c_d\n");
    assert.deepEqual(
      ["", "yes"].map((allowed) => run(apply, PLAN, { FINGERPRINT: "1.a", DATA_LOSS: allowed }).words),
      ["up a/b/prod --approved 1.a", "up a/b/prod --approved 1.a --allow-data-loss"],
    );
  });
});
