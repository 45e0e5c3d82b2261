/** The workflows that `init` writes for a project that uses the package. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { renderWorkflowFile, WORKFLOW_FILES } from "../../../../deploy/init/workflowFiles.ts";
import { formatWrittenWorkflows, writeWorkflows } from "../../../../deploy/init/writeWorkflows.ts";
import { projectPath } from "../../../support/paths.ts";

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
    assert.deepEqual(writeWorkflows(folder).written, WORKFLOW_FILES);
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
    writeWorkflows(folder);
    const stacks = ["west-dev", "2025", "shop", "true", "eu.prod"];
    for (const name of ["preview.yml", "teams.yml", "drift.yml"])
      assert.deepEqual(Object.values(jobs(name))[0]?.strategy?.matrix.stack, stacks, name);
    const [ids, chain] = [Object.keys(jobs("apply.yml")), Object.values(jobs("apply.yml"))];
    for (const id of ids) assert.match(id, /^[a-z][\w-]*$/);
    assert.deepEqual(
      chain.map((job) => [job.with?.stack, job.concurrency, job.needs ?? job.if]),
      stacks.map((stack, index) => [stack, `apply-${stack}`, ids[index - 1] ?? "vars.APPLY_AFTER_MERGE == 'true'"]),
    );
  });

  it("overwrite no file, and point out the files that lack a new stack", () => {
    addStacks("shop");
    writeFileSync(join(folder, ".nvmrc"), "22\n");
    writeWorkflows(folder);
    assert.deepEqual(formatWrittenWorkflows(writeWorkflows(folder), "shop"), []);
    const before = WORKFLOW_FILES.map(read);
    addStacks("prod");
    const lines = formatWrittenWorkflows(writeWorkflows(folder), "prod");
    assert.deepEqual([WORKFLOW_FILES.map(read), read(".nvmrc")], [before, "22\n"]);
    assert.match(
      lines.join("\n"),
      /for shop, prod:\n.*apply\.yml\n.*drift\.yml\n.*preview\.yml\n.*teams\.yml\n.*init prod$/,
    );
  });

  it("are not written into a subfolder of a repository, where GitHub would ignore them", () => {
    const project = join(folder, "kafka");
    for (const path of [project, join(folder, ".git")]) mkdirSync(path);
    assert.match(formatWrittenWorkflows(writeWorkflows(project), "dev").join(), /not the top of the repository/);
    assert.deepEqual(readdirSync(project), []);
  });
});
