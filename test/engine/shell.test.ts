/** Runs shellcheck on the shell scripts of pods, workflows and tests. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { globSync } from "node:fs";
import { join } from "node:path";
import { findExecutable } from "../../local/host.ts";
import { unpackDebianPackages } from "../support/processes/debianPrograms.ts";

const ROOT = join(import.meta.dirname, "..", "..");

describe("the shell scripts", () => {
  it("pass shellcheck without findings", async () => {
    const program =
      findExecutable("shellcheck") ?? join(await unpackDebianPackages("shellcheck"), "usr/bin/shellcheck");
    const files = globSync([".ci/run", "{.github,cli,components,deploy,test/support}/**/*.sh"], { cwd: ROOT });
    assert.ok(files.includes(join("components", "brokers", "start", "shell", "init.sh")));
    const { status, stdout, stderr } = spawnSync(program, files, { cwd: ROOT, encoding: "utf8" });
    assert.equal(`${stdout}${stderr}`, "");
    assert.equal(status, 0);
  });
});
