/** Checks this project's own changelog against its releases, and against the code with which they read it. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { extractUpgradeNotes, parseChangelog, UNRELEASED_HEADING } from "../../../../cli/release/changelog.ts";
import manifest from "../../../../package.json" with { type: "json" };
import lock from "../../../../package-lock.json" with { type: "json" };
import { buildPulumiPackageSchema, PLUGIN_VERSION } from "../../../../provider/schema.ts";
import { PROJECT_ROOT } from "../../../../stacks/projectFolder.ts";
import { projectPath } from "../../../support/paths.ts";

/** The releases that have no tag. Each of them has the version 0.1.0 in its package.json. */
const UNTAGGED_RELEASES = { "0.1.0": "dfaa90f", "0.2.0": "740816e", "0.3.0": "12e4443", "0.4.0": "7152b08" };

const changelog = readFileSync(projectPath("CHANGELOG.md"), "utf8");
const releases = parseChangelog(changelog).filter(({ version }) => version !== UNRELEASED_HEADING);
const versions = releases.map(({ version }) => version).reverse();

const readAtCommit = (commit: string, file: string): string =>
  execFileSync("git", ["show", `${commit}:${file}`], { cwd: PROJECT_ROOT, encoding: "utf8", stdio: "pipe" });

describe("the changelog", () => {
  it("has only versions as the headings of its releases, newest first", () => {
    for (const version of versions) assert.match(version, /^\d+\.\d+\.\d+$/);
    assert.deepEqual(
      versions,
      [...new Set(versions)].sort((version, other) => version.localeCompare(other, "en", { numeric: true })),
    );
  });

  it("begins each release that has no tag with its commit", () => {
    for (const [version, commit] of Object.entries(UNTAGGED_RELEASES)) {
      const { text = "" } = releases.find((release) => release.version === version) ?? {};
      assert.ok(text.startsWith(`This release is commit \`${commit}\`.`), version);
    }
  });

  it("has the same newest version as the package, the lock file and the plugin", () => {
    const { version: schemaVersion } = buildPulumiPackageSchema() as { version: string };
    const all = [manifest.version, lock.version, lock.packages[""].version, PLUGIN_VERSION, schemaVersion];
    assert.deepEqual([...new Set(all)], [versions.at(-1)]);
  });

  describe("for a user of an earlier release", () => {
    before(function () {
      try {
        for (const commit of Object.values(UNTAGGED_RELEASES)) readAtCommit(commit, "package.json");
      } catch {
        // A shallow clone does not have these commits.
        this.skip();
      }
    });

    for (const [version, commit] of Object.entries(UNTAGGED_RELEASES)) {
      it(`has the upgrade notes of every release after ${version}, given the version that ${commit} reports`, () => {
        const { version: reported } = JSON.parse(readAtCommit(commit, "package.json")) as { version: string };
        const notes = extractUpgradeNotes(changelog, reported) ?? [];
        for (const later of versions.slice(versions.indexOf(version) + 1))
          assert.match(notes.find((note) => note.version === later)?.text ?? "", /^### What restarts$/m, later);
      });
    }

    it("gives the same notes to the code of 0.4.0, which is the first release with `preview --release`", async () => {
      const source = stripTypeScriptTypes(readAtCommit(UNTAGGED_RELEASES["0.4.0"], "deploy/release/changelog.ts"));
      const { upgradeNotes } = (await import(`data:text/javascript,${encodeURIComponent(source)}`)) as {
        upgradeNotes: typeof extractUpgradeNotes;
      };
      const notes = upgradeNotes(changelog, "0.1.0") ?? [];
      assert.deepEqual(notes, extractUpgradeNotes(changelog, "0.1.0"));
      for (const { version, text } of notes) assert.doesNotMatch(text, /^#+ (?:Added|Fixed)/m, version);
    });
  });
});
