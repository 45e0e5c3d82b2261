/** The workflows of GitHub, and their scripts with `deploy` and `gh` played by the test. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { parse } from "yaml";
import { type Review, reviewMarkdown } from "../../../deploy/index.ts";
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
  readonly steps: readonly { readonly run?: string; readonly with?: Readonly<Record<string, unknown>> }[];
}

const GITHUB = projectPath(".github");
const workflow = (name: string): Workflow => parse(readFileSync(join(GITHUB, "workflows", name), "utf8")) as Workflow;
const STACKS = ["dev", "staging", "prod"];

describe("workflows", () => {
  it("preview the three stacks in a pull request", () => {
    const { on, jobs } = workflow("preview.yml");
    assert.deepEqual(Object.keys(on), ["pull_request"]);
    assert.deepEqual(jobs["preview"]?.strategy?.matrix.stack, STACKS);
    assert.equal(jobs["preview"].steps.at(-1)?.run, ".github/scripts/comment.sh");
  });

  it("keep a fork's code away from credentials", () => {
    for (const name of readdirSync(join(GITHUB, "workflows"))) {
      // That of teams takes no code of a pull request, as test/unit/components/teams/workflow.test.ts proves.
      assert.equal("pull_request_target" in workflow(name).on, name === "teams.yml", name);
    }
    assert.match(workflow("preview.yml").jobs["preview"]?.if ?? "", /head\.repo\.full_name == github\.repository/);
  });

  it("look for drift by night: a refreshed preview of every stack that expects no changes", () => {
    const { on, jobs } = workflow("drift.yml");
    assert.ok("schedule" in on);
    assert.deepEqual(jobs["drift"]?.strategy?.matrix.stack, STACKS);
    const inputs = jobs["drift"].steps.at(-1)?.with ?? {};
    assert.deepEqual([inputs["command"], inputs["refresh"], inputs["expect-no-changes"]], ["preview", true, true]);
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

  it("publish a tag by a job that runs none of the project's code, and let no other one write", () => {
    const { permissions, jobs } = workflow("release.yml");
    assert.deepEqual([permissions, jobs["build"]?.permissions], [{ contents: "read" }, undefined]);
    assert.doesNotMatch(JSON.stringify(jobs["publish"]), /npm|actions\/checkout/);
  });

  it("apply nothing but a fingerprint, in an environment of its own", () => {
    assert.deepEqual(Object.keys(workflow("apply.yml").jobs), STACKS);
    const { apply } = workflow("apply-stack.yml").jobs;
    assert.match(apply?.environment ?? "", /^apply-/);
    assert.match(apply?.steps.at(-1)?.run ?? "", /deploy up "\$STACK" --approved "\$FINGERPRINT"/);
  });
});

describe("publishing a release", () => {
  /** @param isDraft what `gh release view` says; empty where there is no such release @returns the other calls of `gh` */
  function published(isDraft: string): string[] {
    const gh = 'gh() { if [ "$2" = view ]; then [ -n "$DRAFT" ] && echo "$DRAFT"; else echo "gh $2"; fi; }';
    const script = `${gh}\n${workflow("release.yml").jobs["publish"]?.steps.at(-1)?.run ?? ""}`;
    const env = { ...process.env, DRAFT: isDraft, TAG: "v1.0.0" };
    const { status, stdout } = spawnSync("bash", ["-e", "-c", script], { env, encoding: "utf8" });
    assert.equal(status, 0);
    return stdout.match(/(?<=^gh ).*/gm) ?? [];
  }

  it("can be run again: it replaces a draft, and never what is published", () => {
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

  /** @param comments what `gh` finds among the pull request's comments */
  function run(script: string, review: Review | undefined, exit: number, comments = "") {
    const dir = mkdtempSync(join(tmpdir(), "kafka-platform-workflow-"));
    const read = (name: string) => (existsSync(join(dir, name)) ? readFileSync(join(dir, name), "utf8") : "");
    const gh = 'case "$*" in *--method*) echo "$4 $5" > sent ;; */pulls*) echo 7 ;; *) printf %s "$COMMENTS" ;; esac';
    for (const [name, text] of Object.entries({ node: `printf %s "$PRINTED"; exit ${exit}`, gh }))
      writeFileSync(join(dir, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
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
      NUMBER: "7",
      SHA: "abc",
      PRINTED: review ? reviewMarkdown(review) : "",
      COMMENTS: comments,
    };
    const { status, stdout: log } = spawnSync(join(GITHUB, "scripts", script), { cwd: dir, env, encoding: "utf8" });
    const left = {
      sent: read("sent"),
      comment: read("comment.md"),
      output: read("OUTPUT"),
      summary: read("STEP_SUMMARY"),
    };
    rmSync(dir, { recursive: true });
    return { status, log, ...left };
  }

  it("comment once, and put a refusal or a failure in the place of the former plan", () => {
    const first = run("comment.sh", PLAN, 0);
    assert.deepEqual([first.status, first.sent], [0, "POST repos/REPOSITORY/issues/7/comments\n"]);
    assert.match(
      first.comment,
      /^<!-- WORKFLOW a\/b\/prod -->\n### prod: changes\n\nFingerprint: `1\.a-b\.c_d`\n\nAt abc/,
    );
    const refused = run("comment.sh", REFUSAL, 3, "42");
    assert.deepEqual([refused.status, refused.sent], [3, "PATCH repos/REPOSITORY/issues/comments/42\n"]);
    assert.match(refused.comment, /### prod: refused/);
    assert.match(run("comment.sh", undefined, 1, "42").comment, /### prod: the preview failed/);
  });

  it("refer to the log, which has all losses, if these are too many for a comment", () => {
    const lines = Array.from({ length: 2000 }, (_, index) => `payments-${index}: deleted, with all its records`);
    const review: Review = { ...PLAN, losesData: true, parts: [{ kind: "danger", title: "Data that is lost", lines }] };
    const { status, comment, log } = run("comment.sh", review, 0);
    assert.equal(status, 0);
    assert.match(comment, /^<!--.*\n### prod: changes, with data loss\n\n.*too long for a comment.*\n\nAt abc.*\n$/);
    for (const text of [log, run("plan.sh", review, 0).log]) assert.ok(text.includes(lines.join("\n")));
  });

  it("hand the fingerprint on, and tell the reviewer whether the pull request showed it", () => {
    const same = run("plan.sh", PLAN, 0, reviewMarkdown(PLAN));
    assert.equal(same.output, "fingerprint=1.a-b.c_d\n");
    assert.match(same.summary, /### prod: changes.*the plan that pull request #7 showed/s);
    assert.match(run("plan.sh", PLAN, 0, "Fingerprint: `1.other`").summary, /No pull request showed this plan/);
  });

  it("hand nothing on where there is nothing to apply", () => {
    const [unchanged, refused] = [run("plan.sh", { ...PLAN, outcome: "unchanged" }, 0), run("plan.sh", REFUSAL, 3)];
    assert.deepEqual([unchanged.status, unchanged.output, refused.status, refused.output], [0, "", 3, ""]);
  });
});
