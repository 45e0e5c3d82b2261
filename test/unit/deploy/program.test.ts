import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";

const LOAD =
  'import("./deploy/load.mjs").then(({ load }) => load("index")).then((own) => process.stdout.write(typeof own.default))';

describe("the Pulumi program's entry point", function () {
  this.timeout(240_000);
  for (const [node, flags] of [
    ["a Node.js that runs TypeScript natively", []],
    ["a Node.js without type stripping", ["--no-experimental-strip-types"]],
  ] as const) {
    it(`loads the program on ${node}, without a warning`, () => {
      const args = [...flags, "--throw-deprecation", "--input-type=module", "--eval", LOAD];
      assert.equal(execFileSync(process.execPath, args, { cwd: PROJECT_ROOT, encoding: "utf8" }), "function");
    });
  }

  it("exits with 1 if its standard error is closed, as happens when the engine is killed", async () => {
    // The handler prints uncaught exceptions, as the Pulumi SDK does.
    const code = `process.on("uncaughtException", (error) => console.error(error));
      import("./deploy/program.mjs").then(() => setInterval(() => console.error("there"), 20));`;
    const child = spawn(process.execPath, ["--eval", code], { cwd: PROJECT_ROOT, stdio: ["ignore", "ignore", "pipe"] });
    const limit = setTimeout(() => child.kill("SIGKILL"), 20_000);
    await once(child.stderr, "data");
    child.stderr.destroy();
    const [exitCode] = (await once(child, "exit")) as [number | null];
    clearTimeout(limit);
    assert.equal(exitCode, 1);
  });
});
