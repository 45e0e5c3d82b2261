/** Tests creating and previewing a release with real git and npm, on a project whose program only prints its inputs. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { extractUpgradeNotes, parseChangelog, UNRELEASED_HEADING } from "../../../../cli/release/changelog.ts";
import { formatReleasePreview, previewRelease, releasePreviewToJson } from "../../../../cli/release/preview.ts";
import { runGit, runNpm } from "../../../../cli/release/run.ts";
import { resolveNpmInstallSpec } from "../../../../cli/release/updatedCopy.ts";
import manifest from "../../../../package.json" with { type: "json" };
import { PROJECT_ROOT } from "../../../../stacks/projectFolder.ts";
import { createRelease, readReleaseNotes } from "../../../../tools/release/release.ts";
import { readTrialResults, startRecording } from "../../../../tools/testPlan/trialResults.ts";
import { projectPath } from "../../../support/paths.ts";

const RESTARTS = "### What restarts\n\nBrokers.";
const ENTRY = `${RESTARTS}\n\n### Added\n\n- A key.`;
const changelog = (unreleased: string) => `# Changelog\n\n## Unreleased\n\n${unreleased}\n\n## 0.9.0\n\nThe first.\n`;

/** Rejects a stack file that contains only "old", as a new rule would. */
const COMMAND = `
import { readFileSync } from "node:fs";
const stack = readFileSync("Pulumi.prod.yaml", "utf8");
const { version } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url)));
if (stack === "old") {
  console.error("  [new-rule] kafka.heap: found old, expected new — set kafka.heap=new");
  process.exit(3);
}
console.log(JSON.stringify({ version, stack, beside: readFileSync("../beside.txt", "utf8"), args: process.argv.slice(2) }));
`;

describe("releases", function () {
  this.timeout(300_000);
  let [home, cwd] = ["", ""];
  const own = (...args: string[]) => runGit({ cwd }, ...args);
  const read = (...path: string[]) => readFileSync(join(...path), "utf8");

  function write(folder: string, files: Readonly<Record<string, string | object>>): void {
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), typeof content === "string" ? content : JSON.stringify(content));
    }
  }

  async function commit(files: Parameters<typeof write>[1]): Promise<void> {
    write(cwd, files);
    await own("add", "--all");
    await own("commit", "--message", "Change");
  }

  beforeEach(async () => {
    home = mkdtempSync(join(tmpdir(), "releases-"));
    cwd = join(home, "upstream");
    const first = { name: "kafka-platform", version: "0.9.0" };
    write(home, { "beside.txt": "here", "upstream/package.json": first });
    await own("init");
    for (const [key, value] of Object.entries({ "user.name": "test", "user.email": "test@example.com" }))
      await own("config", key, value);
    for (const key of ["commit.gpgsign", "tag.gpgsign"]) await own("config", key, "false");
    await commit({
      "package-lock.json": { ...first, lockfileVersion: 3, packages: { "": first } },
      "CHANGELOG.md": changelog(ENTRY),
      "deploy/program.mjs": "",
      "deploy/command.mjs": COMMAND,
      "Pulumi.prod.yaml": "sample",
      "test/plan.yaml": {},
      "test/trials.yaml": "requiredSteps: {}\nsequences:\n",
    });
  });
  afterEach(() => {
    rmSync(home, { recursive: true, force: true });
  });

  describe("`npm run release`", () => {
    it("writes the same version to the lock file, the changelog and the tag, and the notes to the tag", async () => {
      await createRelease(cwd, "0.10.0");
      assert.equal(await own("status", "--porcelain"), "");
      assert.equal(read(cwd, "package-lock.json").match(/"0\.10\.0"/g)?.length, 2);
      assert.deepEqual(parseChangelog(read(cwd, "CHANGELOG.md")).slice(0, 2), [
        { version: UNRELEASED_HEADING, text: "" },
        { version: "0.10.0", text: ENTRY },
      ]);
      assert.equal(await own("describe"), "v0.10.0");
      assert.equal(await own("tag", "--list", "--format=%(contents:body)"), ENTRY);
      assert.equal(readReleaseNotes(cwd, "0.10.0"), ENTRY);
      assert.throws(() => readReleaseNotes(cwd, "0.9.0"), /found version 0\.10\.0, expected 0\.9\.0/);
    });

    it("changes nothing on a second run, but creates the tag if it is missing", async () => {
      await createRelease(cwd, "0.10.0");
      const refs = await own("show-ref", "--head");
      assert.match(await createRelease(cwd, "0.10.0"), /exists already/);
      assert.equal(await own("show-ref", "--head"), refs);
      await own("tag", "--delete", "v0.10.0");
      await createRelease(cwd, "0.10.0");
      assert.equal(await own("describe"), "v0.10.0");
      assert.equal(await own("rev-list", "--count", "HEAD"), "2");
      await commit({ "later.txt": "" });
      await assert.rejects(createRelease(cwd, "0.10.0"), /exists on another commit/);
    });

    it("only adds the tag if an earlier commit has set the version and nothing is unreleased", async () => {
      await commit({ "CHANGELOG.md": changelog("") });
      const head = await own("rev-parse", "HEAD");
      assert.equal(await createRelease(cwd, "0.9.0"), "Tagged v0.9.0.");
      assert.equal(await own("rev-parse", "v0.9.0^{commit}"), head);
      assert.equal(await own("tag", "--list", "--format=%(contents:body)"), "The first.");
      assert.equal(await createRelease(cwd, "0.9.0"), "v0.9.0 exists already.");
    });

    it("refuses until every test file has passed since the previous release", async () => {
      const passAt = async (revision: string, extra: object = {}) => ({
        class: "rotation",
        last: { passed: 1, seconds: 1, date: "2026-01-01", commit: await own("rev-parse", revision), ...extra },
      });
      await commit({ "released.txt": "" });
      await own("tag", "v0.9.0");
      await commit({ "new.txt": "" });
      const fresh = await passAt("HEAD");
      const plan = {
        "endurance/fresh": fresh,
        "endurance/old": await passAt("v0.9.0~"),
        "endurance/onRelease": await passAt("v0.9.0"),
        "endurance/failed": await passAt("HEAD", { failed: 1 }),
        "endurance/edited": await passAt("HEAD", { modified: true }),
        "kind/new": { class: "rotation" },
        "cluster/other": { class: "rotation" },
        "engine/byHand": { class: "manual" },
      };
      await commit({ "test/plan.yaml": plan });
      const head = await own("rev-parse", "HEAD");
      await assert.rejects(
        createRelease(cwd, "0.10.0"),
        /since the release v0\.9\.0.*\n {2}npm run test:endurance -- old onRelease failed edited\n {2}npm run test:kind -- new\n {2}\.ci\/run --record cluster\/other$/,
      );
      assert.equal(await own("rev-parse", "HEAD"), head);
      await commit({ "test/plan.yaml": Object.fromEntries(Object.keys(plan).map((name) => [name, fresh])) });
      assert.equal(await createRelease(cwd, "0.10.0"), "Tagged v0.10.0.");
    });

    it("refuses a pass from before the last change of the test, of its folders, or of the product if it has none", async () => {
      const last = { passed: 1, seconds: 1, date: "2026-01-01", commit: await own("rev-parse", "HEAD") };
      const plan = {
        "endurance/changedFolder": { class: "rotation", folders: ["components/a"], last },
        "endurance/otherFolder": { class: "rotation", folders: ["components/ab"], last },
        "endurance/edited": { class: "rotation", folders: ["components/b"], last },
        "endurance/wholeProduct": { class: "release", folders: ["components/b"], last },
      };
      await commit({ "test/plan.yaml": plan, "components/a/index.ts": "", "test/endurance/edited.test.ts": "" });
      await assert.rejects(createRelease(cwd, "0.10.0"), /test:endurance -- changedFolder edited wholeProduct$/);
    });

    it("refuses a figure that is older than the previous release", async () => {
      const old = await own("rev-parse", "--short=8", "HEAD");
      await commit({ "released.txt": "" });
      await own("tag", "v0.9.0");
      const released = await own("rev-parse", "--short=8", "HEAD");
      const pages = (id: string) => ({
        "README.md": `It took 1 s at commit \`${released}\`.\nIt took 2 s at\ncommit \`${id}\`.`,
        "test/reliability.md": `| Event | 1 s | \`${id}\` | 2026-01-01 10:00 |`,
      });
      await commit(pages(old));
      await assert.rejects(createRelease(cwd, "0.10.0"), /:\n {2}README.md, line 2\n {2}test\/reliability.md, line 1$/);
      await commit(pages(released));
      assert.equal(await createRelease(cwd, "0.10.0"), "Tagged v0.10.0.");
    });

    it("refuses until the recorded trials have taken enough steps on the present product", async () => {
      const recordTrials = async (...sequences: Parameters<ReturnType<typeof startRecording>>[0][]) => {
        sequences.forEach(startRecording(cwd));
        await commit({ "docs/reliability.md": JSON.stringify(sequences) });
      };
      const release = () => createRelease(cwd, "0.10.0");
      await commit({ "test/trials.yaml": "requiredSteps: {api: 50, pods: 25}\nsequences:\n" });
      await recordTrials({ level: "api", seed: 1, steps: 25 }, { level: "pods", seed: 2, steps: 25, failed: true });
      await assert.rejects(
        release(),
        /failed sequences.*\n {2}npm run test:trials -- --level pods --seed 2 --steps 25$/,
      );
      await commit({ "deploy/fix.ts": "" });
      await assert.rejects(release(), /--level api --steps 50 --record\n.*--level pods --steps 25 --record$/);
      await recordTrials({ level: "api", seed: 3, steps: 25 }, { level: "pods", seed: 4, steps: 25 });
      await assert.rejects(release(), /:\n {2}npm run test:trials -- --level api --steps 25 --record$/);
      await recordTrials({ level: "api", seed: 5, steps: 25 });
      assert.deepEqual(
        readTrialResults(cwd).sequences.map(({ seed }) => seed),
        [3, 4, 5],
      );
      assert.equal(await release(), "Tagged v0.10.0.");
      await own("tag", "--delete", "v0.10.0");
      assert.equal(await release(), "Tagged v0.10.0.");
    });

    it("records no trial during which the checkout has changed", async () => {
      const record = startRecording(cwd);
      const recordSequence = () => {
        record({ level: "api", seed: 1, steps: 25 });
      };
      write(cwd, { "deploy/edit.ts": "" });
      assert.throws(recordSequence, /uncommitted changes.*\n\?\? deploy\/edit\.ts$/);
      await commit({});
      assert.throws(recordSequence, /The checkout has moved/);
      assert.deepEqual(readTrialResults(cwd).sequences, []);
    });

    it("rejects a dirty tree, an empty changelog entry and an invalid or old version, and changes nothing", async () => {
      await assert.rejects(createRelease(cwd, "0.9.0"), /expected a higher one than 0\.9\.0/);
      await assert.rejects(createRelease(cwd, "1.0"), /expected one such as 1\.2\.3/);
      writeFileSync(join(cwd, ".git", "hooks", "pre-commit"), "#!/bin/sh\necho no; exit 1", { mode: 0o755 });
      await assert.rejects(createRelease(cwd, "1.0.0"), /git failed:\nno/);
      rmSync(join(cwd, ".git", "hooks", "pre-commit"));
      write(cwd, { "new.ts": "" });
      await assert.rejects(createRelease(cwd, "1.0.0"), /uncommitted changes.*:\n\?\? new\.ts$/);
      await commit({ "CHANGELOG.md": changelog("### Added") });
      await assert.rejects(createRelease(cwd, "1.0.0"), /found nothing under "## Unreleased"/);
      assert.equal((await own("status", "--porcelain")) + (await own("tag")), "");
    });
  });

  describe("`preview --release`", () => {
    const preview = (folder: string, name: string) =>
      previewRelease({ cwd: folder }, name, ["prod", "--json"], () => 0);
    const expected = {
      version: "1.0.0",
      stack: "mine",
      beside: "here",
      args: ["deploy", "preview", "prod", "--json"],
      problems: [],
      release: { installed: "0.9.0", next: "1.0.0", notes: [{ version: "1.0.0", text: RESTARTS }] },
    };

    async function checkout(): Promise<string> {
      const folder = join(home, "checkout");
      await runGit({ cwd: home }, "clone", "--no-hardlinks", cwd, folder);
      write(folder, { "Pulumi.prod.yaml": "mine" });
      return folder;
    }

    it("merges a tag or a git address into a copy of a checkout, with its uncommitted changes", async () => {
      const folder = await checkout();
      await createRelease(cwd, "1.0.0");
      const changed = (file: string) => `${file} ${statSync(join(folder, file)).mtimeMs}`;
      const files = () => readdirSync(folder, { recursive: true, encoding: "utf8" }).sort().map(changed);
      const before = files();
      for (const name of ["v1.0.0", "1.0.0", `git+file://${cwd}#v1.0.0`])
        assert.deepEqual(releasePreviewToJson("prod", await preview(folder, name)), expected);
      assert.deepEqual(files(), before);
      assert.equal(await runGit({ cwd: folder }, "status", "--porcelain"), "M Pulumi.prod.yaml");
    });

    it("merges a commit that a checkout has fetched, in a repository without tags", async () => {
      const folder = await checkout();
      await createRelease(cwd, "1.0.0");
      await own("tag", "--delete", "v1.0.0");
      await runGit({ cwd: folder }, "fetch", "origin");
      for (const name of [await own("rev-parse", "--short", "HEAD"), "origin/HEAD"])
        assert.deepEqual(releasePreviewToJson("prod", await preview(folder, name)), expected);
    });

    it("omits the notes of a release whose commit the checkout contains, although its version is older", async () => {
      const entry = async (version: string) =>
        `## ${version}\n\nThis release is commit \`${await own("rev-parse", "--short", "HEAD")}\`.\n\n`;
      const [folder, contained] = [await checkout(), await entry("0.9.1")];
      await commit({ "later.txt": "" });
      await commit({ "CHANGELOG.md": `${await entry("0.9.2")}${contained}## 0.9.0\n` });
      const { installed, notes } = (await preview(folder, await own("branch", "--show-current"))).release;
      assert.deepEqual([installed, notes?.map(({ version }) => version)], ["0.9.1", ["0.9.2"]]);
    });

    it("fits paragraphs, lists, tables and the plan to a terminal, but not code", () => {
      const code = "```sh\necho this line is longer than the terminal\n```";
      const text = `- The brokers restart once, one at\n  a time.\n- Jobs run.\n\n| Pods | Reason |\n|---|---|\n| UI | New image |\n\n${code}`;
      const release = { installed: "1", next: "2", notes: [{ version: "2", text }] };
      const result = { release, code: 0, stdout: "Three Kubernetes objects change.", stderr: "" };
      assert.deepEqual(formatReleasePreview(result, { isTTY: true, columns: 28 }).split("\n\n").slice(2), [
        "- The brokers restart once,\n  one at a time.\n- Jobs run.",
        "- Pods: UI\n  - Reason: New image",
        code,
        "## Preview of this stack",
        "Three Kubernetes objects\nchange.",
      ]);
      assert.ok(formatReleasePreview(result).includes(text));
    });

    it("fetches a branch from the remote, and rejects a release that the checkout already contains", async () => {
      await own("tag", "v0.9.0");
      const folder = await checkout();
      await createRelease(cwd, "1.0.0");
      assert.deepEqual(
        releasePreviewToJson("prod", await preview(folder, await own("branch", "--show-current"))),
        expected,
      );
      await assert.rejects(preview(folder, "v0.9.0"), /this checkout already contains v0\.9\.0/);
    });

    it("removes its temporary copy if the process exits halfway, as after a second Ctrl-C", async () => {
      const [folder, scratch] = [await checkout(), join(home, "scratch")];
      mkdirSync(scratch);
      await createRelease(cwd, "1.0.0");
      const script = `
        import { previewRelease } from "./cli/release/preview.ts";
        await previewRelease({ cwd: process.argv[1] }, "v1.0.0", [], (line) => /^Previewing/.test(line) && process.exit(130));`;
      const env = { ...process.env, TMPDIR: scratch };
      const { status } = spawnSync(process.execPath, ["--input-type=module", "-e", script, folder], {
        cwd: PROJECT_ROOT,
        env,
      });
      assert.equal(status, 130);
      assert.deepEqual(
        readdirSync(scratch).filter((name) => name.startsWith("kafka-platform")),
        [],
      );
    });

    it("lists the conflicting files of a checkout, and reports a release that cannot be fetched", async () => {
      const folder = await checkout();
      await commit({ "Pulumi.prod.yaml": "another sample" });
      await createRelease(cwd, "1.0.0");
      await assert.rejects(
        preview(folder, "v1.0.0"),
        /conflicts with this checkout's changes in:\n {2}Pulumi\.prod\.yaml\n/,
      );
      await assert.rejects(preview(folder, "v2.0.0"), /git failed:\n.*v2\.0\.0/);
      await assert.rejects(preview(folder, "next.tgz"), /a checkout is updated by git/);
      await assert.rejects(preview(home, "v1.0.0"), /found neither a checkout/);
    });

    it("installs an archive in a copy of a project, and reports a rule violation with the upgrade notes", async () => {
      const folder = join(home, "project");
      write(folder, { "package.json": {}, "Pulumi.prod.yaml": "mine" });
      await runNpm({ cwd }, "pack", "--pack-destination", home);
      await runNpm({ cwd: folder }, "install", "../kafka-platform-0.9.0.tgz");
      await createRelease(cwd, "1.0.0");
      await runNpm({ cwd }, "pack", "--pack-destination", home);
      const manifests = () =>
        ["package.json", "package-lock.json", "node_modules/kafka-platform/package.json"].map((file) =>
          read(folder, file),
        );
      const before = manifests();
      assert.deepEqual(releasePreviewToJson("prod", await preview(folder, "v1.0.0")), expected);

      write(folder, { "Pulumi.prod.yaml": "old" });
      const refused = await preview(folder, "../kafka-platform-1.0.0.tgz");
      assert.equal(refused.code, 3);
      const problem = {
        rule: "new-rule",
        path: "kafka.heap",
        found: "old",
        expected: "new",
        remedy: "set kafka.heap=new",
      };
      assert.deepEqual(releasePreviewToJson("prod", refused), {
        stack: "prod",
        problems: [problem],
        release: expected.release,
      });
      assert.match(
        formatReleasePreview(refused),
        /^# kafka-platform 0\.9\.0 → 1\.0\.0\n\n## Upgrade notes: 1\.0\.0\n\n### What restarts/,
      );
      assert.deepEqual(manifests(), before);
      assert.ok(existsSync(join(home, "beside.txt")), "the copy is removed without following its links");
    });

    it("looks for a tag at the source of the installed package", () => {
      const address = (source: string) => {
        write(home, { "package.json": { dependencies: { "kafka-platform": source } } });
        return resolveNpmInstallSpec(home, "v1.0.0", "0.9.0");
      };
      const url = (version: string) => `https://example.com/0.9.0/download/v${version}/kafka-platform-${version}.tgz`;
      assert.equal(address(url("0.9.0")), url("1.0.0"));
      assert.equal(address("git+ssh://git@example.com/a/b.git#12e4443"), "git+ssh://git@example.com/a/b.git#v1.0.0");
      assert.equal(address("github:a/b"), "github:a/b#v1.0.0");
      assert.throws(
        () => address("https://me:token@example.com/latest.tgz"),
        /from "https:\/\/example\.com\/latest\.tgz"/,
      );
      assert.throws(() => resolveNpmInstallSpec(home, "absent.tgz", "0.9.0"), /an archive that exists/);
    });
  });
});

describe("upgrade notes", () => {
  it("cover every release after the installed one, oldest first, without the Added and Fixed sections", () => {
    const text = `## Unreleased\n\n## 4.0.0\n\nFour.\n\n## 3.0.0\n\n### Fixed\n\n- x\n\n## 2.0.0\n\n${ENTRY}\n\n## 1.0.0\n\nOne.`;
    assert.deepEqual(extractUpgradeNotes(text.replaceAll("\n", "\r\n"), "1.0.0"), [
      { version: "2.0.0", text: RESTARTS },
      { version: "4.0.0", text: "Four." },
    ]);
    assert.equal(extractUpgradeNotes(text, "5.0.0"), undefined);
  });
});

describe("this checkout's version", () => {
  it("matches the newest release in the changelog and the output of `--version`", () => {
    const [unreleased, newest] = parseChangelog(readFileSync(projectPath("CHANGELOG.md"), "utf8"));
    assert.deepEqual([unreleased?.version, newest?.version], [UNRELEASED_HEADING, manifest.version]);
    const { stdout } = spawnSync(process.execPath, ["deploy/command.mjs", "--version"], {
      cwd: PROJECT_ROOT,
      encoding: "utf8",
    });
    assert.equal(stdout, `${manifest.version}\n`);
  });
});
