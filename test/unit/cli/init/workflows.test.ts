/** The workflows that `init` writes for a project that uses the package. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { createAllOrNothing } from "../../../../cli/init/newFiles.ts";
import { renderWorkflowFile, WORKFLOW_FILES } from "../../../../cli/init/workflowFiles.ts";
import { writeWorkflows } from "../../../../cli/init/writeWorkflows.ts";
import { projectPath } from "../../../support/paths.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";

interface Job {
  readonly if?: string;
  readonly needs?: string;
  readonly concurrency?: string;
  readonly with?: { readonly stack: unknown };
  readonly strategy?: { readonly matrix: { readonly stack: readonly unknown[] } };
}

describe("the workflows that init writes", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-init-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });
  const read = (path: string): string => readFileSync(join(folder, path), "utf8");
  const jobs = (name: string) => (parse(read(`.github/workflows/${name}`)) as { jobs: Record<string, Job> }).jobs;
  function addStacks(...stacks: readonly string[]): void {
    for (const stack of stacks) writeFileSync(join(folder, `Pulumi.${stack}.yaml`), "config: {}\n");
  }

  it("are this project's own files, if the stacks are the same", () => {
    addStacks("prod", "staging", "dev");
    assert.deepEqual(createAllOrNothing((create) => writeWorkflows(folder, create)).written, WORKFLOW_FILES);
    for (const path of WORKFLOW_FILES) assert.equal(read(path), readFileSync(projectPath(path), "utf8"), path);
  });

  it("include every file that they refer to, and are all in the package", () => {
    const text = WORKFLOW_FILES.map((path) => renderWorkflowFile(path, ["dev"])).join("\n");
    const used = [...text.matchAll(/(?:uses: \.\/|bash |version-file: )(\.\S+)/g)].map(([, path = ""]) => path);
    assert.ok(used.length > 10);
    for (const path of used)
      assert.ok(WORKFLOW_FILES.includes(path) || WORKFLOW_FILES.includes(`${path}/action.yml`), path);
    const { files } = JSON.parse(readFileSync(projectPath("package.json"), "utf8")) as { files: string[] };
    for (const path of WORKFLOW_FILES)
      assert.ok(
        files.some((entry) => `${path}/`.startsWith(`${entry}/`)),
        path,
      );
  });

  it("list the project's stacks, and apply them in turn with production last", () => {
    addStacks("eu.prod", "2025", "shop", "true", "west-dev");
    createAllOrNothing((create) => writeWorkflows(folder, create));
    const stacks = ["west-dev", "2025", "shop", "true", "eu.prod"];
    for (const name of ["preview.yml", "teams.yml", "drift.yml", "apply-window.yml"])
      assert.deepEqual(Object.values(jobs(name))[0]?.strategy?.matrix.stack, stacks, name);
    const [ids, chain] = [Object.keys(jobs("apply.yml")), Object.values(jobs("apply.yml"))];
    for (const id of ids) assert.match(id, /^[a-z][\w-]*$/);
    assert.deepEqual(
      chain.map((job) => [job.with?.stack, job.concurrency, job.needs ?? job.if]),
      stacks.map((stack, index) => [stack, `apply-${stack}`, ids[index - 1] ?? "vars.APPLY_AFTER_MERGE == 'true'"]),
    );
    for (const job of chain.slice(1))
      assert.deepEqual(job.if?.match(/(?<=needs\.)[\w-]+/g), [job.needs, job.needs], job.if);
  });

  async function init(words: string, cwd = folder): Promise<string> {
    const { status, stdout, stderr } = await runCommandInProcess("init", words.split(" "), cwd);
    assert.deepEqual([status, stderr], [0, ""]);
    return stdout;
  }
  const hasWorkflows = (): boolean => existsSync(join(folder, ".github"));

  it("come with a new project, and after their deletion only on request", async () => {
    assert.match(await init("shop"), /^wrote 13 files in \.github\/$[^]*do nothing until you enable them/m);
    assert.deepEqual(Object.keys(jobs("apply.yml")), ["shop"]);
    assert.match(await init("shop --workflows"), /workflows are up to date/);
    rmSync(join(folder, ".github"), { recursive: true });
    assert.doesNotMatch(await init("prod"), /workflow/);
    assert.ok(!hasWorkflows());
    await init("prod --workflows");
    assert.deepEqual(Object.keys(jobs("apply.yml")), ["shop", "prod"]);
  });

  for (const words of ["shop --no-workflows", "--stack shop"]) {
    it(`are left out by init ${words}`, async () => {
      await init(words);
      assert.deepEqual(readdirSync(folder).sort(), ["Pulumi.shop.yaml", "Pulumi.yaml", "index.mjs", "package.json"]);
    });
  }

  it("are listed if they lack a new stack, with a command that adds it", async () => {
    await init("shop-eu");
    const before = WORKFLOW_FILES.map(read);
    const output = await init("shop");
    assert.deepEqual(WORKFLOW_FILES.map(read), before);
    const listed = output.match(/(?<=^ {2})\.github.*/gm) ?? [];
    assert.equal(listed.length, 5);
    for (const path of listed) rmSync(join(folder, path));
    await init(/(?<=run: npx kafka-platform init ).*/.exec(output)?.[0] ?? assert.fail(output));
    for (const path of listed) assert.match(read(path), /stack: \[?shop\b(?!-)/, path);
  });

  it("never overwrite a file that the user wrote", async () => {
    const own = [".nvmrc", ".github/workflows/preview.yml"];
    mkdirSync(join(folder, ".github", "workflows"), { recursive: true });
    for (const path of own) writeFileSync(join(folder, path), "mine\n");
    assert.match(await init("shop"), /were kept, but differ.*\n {2}\.github\/workflows\/preview\.yml\nTo replace/);
    const { files } = JSON.parse(await init("shop --workflows --json")) as { files: unknown[] };
    assert.deepEqual(files.at(-1), { file: ".github/workflows/preview.yml", action: "kept" });
    assert.doesNotMatch(await init("prod"), /preview\.yml/);
    assert.deepEqual(own.map(read), ["mine\n", "mine\n"]);
  });

  it("are not written into a subfolder of a repository, where GitHub would ignore them", async () => {
    const project = join(folder, "kafka");
    for (const path of [project, join(folder, ".git")]) mkdirSync(path);
    assert.match(await init("shop", project), /No GitHub workflows were written/);
    assert.ok(!hasWorkflows() && !existsSync(join(project, ".github")));
  });
});
