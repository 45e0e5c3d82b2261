/** Runs tests with a particular release of the Pulumi CLI. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { buildGoBinaries } from "../../../local/build/go.ts";
import { cacheFolder } from "../../../local/cache.ts";
import { ensurePulumiEngine } from "../../../local/index.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { readPlan, testPathOf, tierOf } from "../../../tools/testPlan/plan.ts";
import { projectPath } from "../paths.ts";

/** Declares the tests of the engine tier. It changes the environment of the process, so a file must run alone. */
export async function describeEngineTier(recipe: "pulumi" | "oldest-pulumi", version: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "pulumi-cli-"));
  // This must precede the imports, because some test files restore the PATH that they saw when they were loaded.
  process.env["PATH"] = [folder, process.env["PATH"]].join(delimiter);
  process.env["PULUMI_HOME"] ??= join(folder, "home");
  const assertVersion = async (): Promise<void> => {
    const { env } = await ensurePulumiEngine();
    const found = execFileSync("pulumi", ["version"], { env: { ...process.env, ...env }, encoding: "utf8" });
    assert.equal(found.trim(), `v${version}`);
  };
  before(async () => {
    // A CLI in the cache does not count as installed, so it gets a link in another folder.
    symlinkSync(join(await buildGoBinaries(cacheFolder(), recipe, console.log), "pulumi"), join(folder, "pulumi"));
    await assertVersion();
  });
  after(assertVersion);
  after(() => {
    rmSync(folder, { recursive: true, force: true });
  });
  for (const entry of readPlan(PROJECT_ROOT))
    if (tierOf(entry) === "engine" && entry.class !== "manual") await import(projectPath(testPathOf(entry)));
}
