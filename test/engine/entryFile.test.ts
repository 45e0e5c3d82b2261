/** Runs entry files whose default export Pulumi does not call, on a real engine. No cluster is needed. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { openPulumiStack } from "../../deploy/engine/engine.ts";
import { ensurePulumiEngine } from "../../local/index.ts";
import { projectPath } from "../support/paths.ts";

const IMPORTS = `import * as pulumi from "@pulumi/pulumi";
import program from "${pathToFileURL(projectPath("deploy/program.mjs")).href}";`;

describe("an entry file that imports the program", function () {
  this.timeout(120_000);
  const workDir = mkdtempSync(join(tmpdir(), "kafka-platform-entry-"));
  let stack: Stack;

  function up(source: string): Promise<unknown> {
    writeFileSync(join(workDir, "index.mjs"), `${IMPORTS}\n${source}\n`);
    return stack.up();
  }
  const hasResource = async () => JSON.stringify(await stack.exportStack()).includes("Stash::kept");

  before(async () => {
    const runtime = "runtime: { name: nodejs, options: { typescript: false } }";
    writeFileSync(join(workDir, "Pulumi.yaml"), `name: entry\n${runtime}\nmain: index.mjs\n`);
    writeFileSync(join(workDir, "package.json"), "{}");
    symlinkSync(projectPath("node_modules"), join(workDir, "node_modules"));
    const state = { PULUMI_BACKEND_URL: `file://${workDir}`, PULUMI_CONFIG_PASSPHRASE: "test" };
    const env = { ...(await ensurePulumiEngine()).env, ...state };
    ({ stack } = await openPulumiStack("dev", { workDir, env, create: true }));
  });
  after(() => {
    rmSync(workDir, { recursive: true });
  });

  it("may leave the platform out if it declares other resources", async () => {
    await up('new pulumi.Stash("kept", { input: 1 });');
    assert.ok(await hasResource());
  });

  it("fails before Pulumi deletes anything if nothing calls the program", async () => {
    await assert.rejects(up("export const uncalled = program;"), /ended without calling the default export/);
    assert.ok(await hasResource());
  });
});
