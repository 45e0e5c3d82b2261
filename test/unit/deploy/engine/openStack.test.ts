import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import { LocalWorkspace, PulumiCommand, StackNotFoundError } from "@pulumi/pulumi/automation/index.js";
import { parse } from "yaml";
import { openPulumiStack } from "../../../../deploy/engine/engine.ts";

describe("a stack that is created for a copy of its stack file", () => {
  let workDir: string;
  beforeEach(() => {
    workDir = mkdtempSync(join(tmpdir(), "open-stack-"));
  });
  afterEach(() => {
    mock.restoreAll();
    rmSync(workDir, { recursive: true });
  });

  /** Returns the backend of the project in which the stack is created. */
  async function createWithBackend(url: string): Promise<unknown> {
    writeFileSync(join(workDir, "Pulumi.yaml"), `name: shop\nruntime: nodejs\nbackend: { url: "${url}" }\n`);
    let project: { backend?: { url: string } } | undefined;
    const notFound = new (StackNotFoundError as unknown as new (result: string) => Error)("error");
    mock.method(PulumiCommand, "get", () => Promise.resolve({}));
    mock.method(LocalWorkspace, "selectStack", () => (project ? Promise.resolve({}) : Promise.reject(notFound)));
    mock.method(LocalWorkspace, "createStack", (args: { workDir: string }) => {
      project = parse(readFileSync(join(args.workDir, "Pulumi.yaml"), "utf8")) as object;
      return Promise.resolve({});
    });
    // The CLI is cached by PATH, so a separate PATH prevents other tests from getting the stand-in.
    await openPulumiStack("dev", { workDir, configFile: "copy.yaml", create: true, env: { PATH: workDir } });
    return project?.backend?.url;
  }

  it("is created in the backend that Pulumi.yaml specifies", async () => {
    assert.equal(await createWithBackend("s3://project"), "s3://project");
  });

  it("resolves a relative backend folder against the project", async () => {
    assert.equal(await createWithBackend("file://./state"), `file://${join(workDir, "state")}`);
  });
});
