import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { projectPath } from "../../support/paths.ts";
import {
  clearTestResults,
  loadTestResults,
  type StoredTestResult,
  saveTestResults,
} from "../../support/reporting/results.ts";

const MOCHA = projectPath("node_modules/mocha/bin/mocha.js");
const REPORTER = projectPath("test/support/reporting/reporter.ts");

describe("results of tests", () => {
  let folder: string;
  const titles = () => loadTestResults(folder).map(({ title, state }) => `${title} ${state}`);

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "results-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("replace the earlier results of the same files only", () => {
    const [first, second] = ["test/unit/support/judge.test.ts", "test/unit/tools/docTables.test.ts"];
    const result = (file: string, title: string): StoredTestResult => ({ file, title, state: "passed", ms: 1 });
    saveTestResults(
      [result(first, "old"), result(second, "kept"), result("test/golden/stacks.test.ts", "other")],
      folder,
    );
    saveTestResults([result("test/unit/gone.test.ts", "of no file")], folder);
    saveTestResults([result(first, "new")], folder);
    assert.deepEqual(titles().sort(), ["kept passed", "new passed", "other passed"]);
    clearTestResults(["unit"], folder);
    assert.deepEqual(titles(), ["other passed"]);
  });

  for (const [platform, line, state] of [
    ["linux", "3 passed, 0 failed", "passed"],
    ["darwin", "1 passed, 0 failed, 2 skipped", "skipped"],
  ] as const) {
    it(`count the tests that need Linux as ${state} on ${platform}`, () => {
      const [preload, file] = [join(folder, "platform.cjs"), join(folder, "a.test.mjs")];
      writeFileSync(preload, `Object.defineProperty(process, "platform", { value: "${platform}" });`);
      writeFileSync(
        file,
        `import { describeOnLinux, itOnLinux } from ${JSON.stringify(projectPath("test/support/linuxOnly.ts"))};
        describe("a", () => { it("anywhere", () => {}); itOnLinux("test", () => {}); });
        describeOnLinux("b", () => { it("suite", () => {}); });`,
      );
      const args = ["--require", preload, MOCHA, "--reporter-option", `record=${folder}`, file];
      const { stdout, status } = spawnSync(process.execPath, args, { cwd: projectPath(), encoding: "utf8" });
      assert.deepEqual([status, stdout.trim().split("\n").at(-1)], [0, line]);
      assert.deepEqual(titles(), ["a anywhere passed", `a test ${state}`, `b suite ${state}`]);
    });
  }

  it("are recorded per file in a parallel run, and a file that does not load counts as a failure", () => {
    const files = {
      a: 'describe("a", () => { it("passes", () => {}); it("fails", () => { throw new Error("because"); }); });',
      b: 'describe("b", () => { it("passes", () => {}); });',
      c: 'throw new Error("no module");',
    };
    const tests = join(folder, "test", "unit");
    mkdirSync(tests, { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(join(tests, `${name}.test.mjs`), text);
    const args = ["--parallel", "--jobs", "2", "--reporter", REPORTER, "--reporter-option", `record=${folder}`];
    const { stdout, status } = spawnSync(process.execPath, [MOCHA, ...args, "test/unit/*.test.mjs"], {
      cwd: folder,
      encoding: "utf8",
    });
    assert.match(stdout, /^2 passed, 2 failed$/m);
    assert.notEqual(status, 0);
    const found = loadTestResults(folder).map(({ file, state, why = "" }) => `${file} ${state} ${why}`.trim());
    assert.deepEqual(found.sort(), [
      "test/unit/a.test.mjs failed because",
      "test/unit/a.test.mjs passed",
      "test/unit/b.test.mjs passed",
      "test/unit/c.test.mjs failed no module",
    ]);
  });
});
