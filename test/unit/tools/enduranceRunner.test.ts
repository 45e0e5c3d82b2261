/** The runner of the endurance tier, with real mocha and git in a small repository. */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { ALERT_MEASUREMENTS_FILE } from "../../../tools/docs/alertTimes.ts";
import { listEnduranceTests } from "../../../tools/endurance/run.ts";
import { formatEnduranceResults, parseEnduranceResults } from "../../../tools/endurance/table.ts";
import { projectPath } from "../../support/paths.ts";

describe("the runner of the endurance tests", () => {
  let root: string;
  const git = (...args: string[]) =>
    execFileSync("git", ["-c", "user.name=test", "-c", "user.email=test@example.com", ...args], {
      cwd: root,
      encoding: "utf8",
    }).trim();
  const commit = () => {
    git("add", "--all");
    git("commit", "--quiet", "--allow-empty", "--message", "Change");
    return git("rev-parse", "--short=8", "HEAD");
  };
  const writeTest = (name: string, code: string) => {
    writeFileSync(join(root, `test/endurance/${name}.test.ts`), code);
  };
  const run = (options: object) => {
    const script = `import { runEndurance } from ${JSON.stringify(projectPath("tools/endurance/run.ts"))};
      process.exitCode = runEndurance(${JSON.stringify({ root, files: [], mochaArguments: [], ...options })});`;
    return spawnSync(process.execPath, ["--input-type=module", "--eval", script], { encoding: "utf8" });
  };
  const page = () => readFileSync(join(root, "test/endurance.md"), "utf8");
  const remaining = (since: string) => run({ since, list: true }).stdout.trim().split("\n");

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "kafka-platform-runner-"));
    mkdirSync(join(root, "test/endurance"), { recursive: true });
    const reporter = projectPath("test/support/reporting/reporter.ts");
    writeFileSync(join(root, ".mocharc.json"), JSON.stringify({ reporter }));
    writeFileSync(join(root, ".gitignore"), "dist\n");
    writeTest("good", 'it("one", () => {}); it("two", () => {});');
    writeTest("bad", 'it("one", () => {}); it("two", () => { throw new Error("no"); });');
    writeTest("crashing", 'it("one", () => process.kill(process.pid, "SIGKILL"));');
    git("init", "--quiet");
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  it("records each file's result and commit, and continues after a failure or a crash", () => {
    const head = commit();
    const { status, stdout } = run({});
    assert.equal(status, 1);
    assert.match(stdout, /\n3 passed, 2 failed\n$/);
    assert.deepEqual(page().replaceAll(/\d+ s/g, "N s").trim().split("\n").slice(-3), [
      `| bad | **failed** | 1 of 2 | \`${head}\` | N s |`,
      `| crashing | **failed** | 0 of 1 | \`${head}\` | N s |`,
      `| good | passed | 2 of 2 | \`${head}\` | N s |`,
    ]);
    assert.deepEqual(remaining(head), ["bad", "crashing"]);
  });

  it("counts a pass for its own and earlier commits, but not for a later one", () => {
    const [earlier, tested] = [commit(), commit()];
    assert.equal(run({ files: ["test/endurance/good.test.ts"] }).status, 0);
    assert.match(page(), /^\| bad \| not run \|/m);
    const later = commit();
    assert.deepEqual(
      [earlier, tested, later].map((since) => remaining(since).includes("good")),
      [false, false, true],
    );
  });

  it("does not count a pass with uncommitted changes or of single tests", () => {
    const head = commit();
    writeTest("bad", 'it("one", () => {});');
    run({ files: ["bad"] });
    assert.equal(run({ files: ["good"], mochaArguments: ["--grep", "one"] }).status, 0);
    assert.match(page(), /^\| bad \| passed \| 1 of 1 \| `\w+` with changes \|/m);
    assert.match(page(), /^\| good \| not run \|/m);
    assert.deepEqual(remaining(head), ["bad", "crashing", "good"]);
  });

  it("counts the pass of a test that writes the measured times of alerts", () => {
    const measurements = join(root, relative(PROJECT_ROOT, ALERT_MEASUREMENTS_FILE));
    mkdirSync(dirname(measurements), { recursive: true });
    writeFileSync(measurements, "old");
    const write = `process.getBuiltinModule("node:fs").writeFileSync(${JSON.stringify(measurements)}, "new")`;
    writeTest("good", `it("measures", () => ${write});`);
    const head = commit();
    run({ files: ["good"] });
    assert.equal(readFileSync(measurements, "utf8"), "new");
    assert.deepEqual(remaining(head), ["bad", "crashing"]);
  });

  it("rejects an unknown file or commit before it runs anything", () => {
    commit();
    assert.match(run({ files: ["good", "god"] }).stderr, /no test file named god\. Choose from: bad crashing good/);
    assert.match(run({ since: "nope" }).stderr, /"nope" is not a commit/);
    assert.throws(page, /ENOENT/);
  });
});

describe("test/endurance.md", () => {
  it("has a row for each file of the tier (`npm run docs` adds a new one)", () => {
    const page = readFileSync(projectPath("test/endurance.md"), "utf8");
    assert.equal(page, formatEnduranceResults(listEnduranceTests(PROJECT_ROOT), parseEnduranceResults(page)));
  });
});
