/** Pulumi's runner must call a project's program regardless of the contents of its package.json. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, globSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PROGRAM_ENTRY_FILE, PROGRAM_ENTRY_SOURCE } from "../../../../deploy/entryFile.mjs";
import { PROJECT_ROOT } from "../../../../stacks/projectFolder.ts";

describe("the entry file that init writes", () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-entry-"));
    // The package has the real loader, and a program that only prints a line.
    const installed = join(folder, "node_modules", "kafka-platform");
    mkdirSync(installed, { recursive: true });
    symlinkSync(join(PROJECT_ROOT, "node_modules", "@pulumi"), join(folder, "node_modules", "@pulumi"), "junction");
    for (const file of ["package.json", ...globSync("deploy/**/*.mjs", { cwd: PROJECT_ROOT })])
      cpSync(join(PROJECT_ROOT, file), join(installed, file));
    mkdirSync(join(installed, "linked", "program"), { recursive: true });
    for (const file of ["index.js", "linked/program/index.mjs"])
      writeFileSync(join(installed, file), `export default () => console.log("the program ran from ${file}");`);
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  /** Runs an entry file with Pulumi's runner, and returns the output. */
  function runEntry(manifest: string, file: string, source: string, nodeArgs: readonly string[] = []): string {
    writeFileSync(join(folder, "Pulumi.yaml"), `name: shop\nruntime: nodejs\nmain: ${PROGRAM_ENTRY_FILE}\n`);
    writeFileSync(join(folder, "package.json"), manifest);
    writeFileSync(join(folder, file), source);
    const sdk = join(PROJECT_ROOT, "node_modules", "@pulumi", "pulumi");
    const script = `
      const mocks = { newResource: ({ inputs }) => ({ id: "", state: inputs }), call: () => ({}) };
      const nothing = () => {};
      // The runner imports its command line, which would exit for lack of an engine.
      require.cache[${JSON.stringify(join(sdk, "cmd", "run", "index.js"))}] = { loaded: true, exports: {} };
      const { log } = require(${JSON.stringify(sdk)});
      const { debug } = log;
      require(${JSON.stringify(sdk)}).runtime.setMocks(mocks).then(() =>
        require(${JSON.stringify(join(sdk, "cmd", "run", "run.js"))})
          .run({ _: [process.argv.pop()] }, nothing, nothing, nothing))
        .then(() => console.log("the runner finished", log.debug === debug ? "unpatched" : "patched"));`;
    const { status, stdout, stderr } = spawnSync(process.execPath, [...nodeArgs, "--eval", script, file], {
      cwd: folder,
      encoding: "utf8",
    });
    assert.match(stdout, /the runner finished/, stderr);
    assert.equal(status, 0, stderr);
    return stdout;
  }
  const countRuns = (...args: Parameters<typeof runEntry>) => runEntry(...args).split("the program ran").length - 1;

  it("gets the linked program and the patched SDK", () => {
    assert.match(runEntry("{}", PROGRAM_ENTRY_FILE, PROGRAM_ENTRY_SOURCE), /from linked\/.*finished patched/s);
  });

  it("gets the separate modules and the unpatched SDK once the user has added code, or runs another file", () => {
    const expected = /from index\.js.*finished unpatched/s;
    assert.match(runEntry("{}", PROGRAM_ENTRY_FILE, `import "node:os";\n${PROGRAM_ENTRY_SOURCE}`), expected);
    writeFileSync(join(folder, PROGRAM_ENTRY_FILE), PROGRAM_ENTRY_SOURCE);
    // The folder's Pulumi.yaml is unchanged, as it is if another project's `main` refers to this file.
    for (const manifest of ["{}", '{ "type": "module" }'])
      assert.match(runEntry(manifest, "own.mjs", `export { default } from "./${PROGRAM_ENTRY_FILE}";`), expected);
  });

  it("gets the unpatched SDK if the project's nodeargs load a file of the user", () => {
    writeFileSync(join(folder, "preload.cjs"), "");
    const run = (...nodeArgs: string[]) => runEntry("{}", PROGRAM_ENTRY_FILE, PROGRAM_ENTRY_SOURCE, nodeArgs);
    assert.match(run("--require", "./preload.cjs"), /finished unpatched/);
    assert.match(run("--max-old-space-size=999"), /finished patched/);
  });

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
