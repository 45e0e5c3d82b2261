/** Pulumi's runner must call a project's program regardless of the contents of its package.json. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PROGRAM_ENTRY_FILE, PROGRAM_ENTRY_SOURCE } from "../../../../deploy/engine/programProcess.ts";
import { PROJECT_ROOT } from "../../../../stacks/projectFolder.ts";

describe("the entry file that init writes", () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-entry-"));
    // The package has the real loader, and a program that only prints a line.
    const installed = join(folder, "node_modules", "kafka-platform");
    mkdirSync(installed, { recursive: true });
    for (const file of ["package.json", "deploy/program.mjs", "deploy/load.mjs", "deploy/requiredEntry.mjs"])
      cpSync(join(PROJECT_ROOT, file), join(installed, file));
    writeFileSync(join(installed, "index.js"), 'export default () => console.log("the program ran");');
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  /** Runs an entry file with Pulumi's runner, and returns how often the program ran. */
  function countRuns(manifest: string, file: string, source: string): number {
    writeFileSync(join(folder, "package.json"), manifest);
    writeFileSync(join(folder, file), source);
    const sdk = join(PROJECT_ROOT, "node_modules", "@pulumi", "pulumi");
    const script = `
      const mocks = { newResource: ({ inputs }) => ({ id: "", state: inputs }), call: () => ({}) };
      const nothing = () => {};
      // The runner imports its command line, which would exit for lack of an engine.
      require.cache[${JSON.stringify(join(sdk, "cmd", "run", "index.js"))}] = { loaded: true, exports: {} };
      require(${JSON.stringify(sdk)}).runtime.setMocks(mocks).then(() =>
        require(${JSON.stringify(join(sdk, "cmd", "run", "run.js"))})
          .run({ _: [${JSON.stringify(join(folder, file))}] }, nothing, nothing, nothing))
        .then(() => console.log("the runner finished"));`;
    const { stdout, stderr } = spawnSync(process.execPath, ["--eval", script], { cwd: folder, encoding: "utf8" });
    assert.match(stdout, /the runner finished/, stderr);
    return stdout.split("the program ran").length - 1;
  }

  for (const manifest of ["{}", '{ "type": "module" }'])
    it(`is run once with the package.json ${manifest}`, () => {
      assert.equal(countRuns(manifest, PROGRAM_ENTRY_FILE, PROGRAM_ENTRY_SOURCE), 1);
    });

  it("is not run if a CommonJS program only loads it, even from two copies of the package", () => {
    cpSync(join(folder, "node_modules", "kafka-platform"), join(folder, "node_modules", "copy"), { recursive: true });
    const source = 'require("kafka-platform/program"); require("copy/program"); module.exports = { a: 1 };';
    assert.equal(countRuns("{}", "own.js", source), 0);
  });

  it("is run once if a CommonJS program calls it", () => {
    assert.equal(countRuns("{}", "own.js", 'module.exports = require("kafka-platform/program").default();'), 1);
  });
});
