/** Checks the conventions of the repository that no type checker covers: packages, versions and npm scripts. */
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { accessSync, constants, existsSync, readFileSync } from "node:fs";
import { parse } from "yaml";
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { readStackFileSettings } from "../../../stacks/settings/files/stackFile.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { MIN_PULUMI_VERSION, TESTED_PULUMI_VERSION } from "../../../stacks/state/engineCalls.ts";
import { projectPath } from "../../support/paths.ts";

const text = (...path: string[]): string => readFileSync(projectPath(...path), "utf8");

interface Package {
  readonly dependencies: Readonly<Record<string, string>>;
  readonly devDependencies: Readonly<Record<string, string>>;
  readonly scripts: Readonly<Record<string, string>>;
  readonly engines: { readonly node: string };
}

const manifest = JSON.parse(text("package.json")) as Package;

describe("the dev stack", () => {
  it("has no warnings as it is shipped, but still warns about settings that a user adds", () => {
    const input = readStackFileSettings(PROJECT_ROOT, "dev");
    const warnings = (more: JsonObject) => loadSettings({ ...input, ...more }, { today: "2026-11-21" }).warnings;
    assert.deepEqual(warnings({}), []);
    const connectors = { "backup-user-events": { config: { "flush.size": 100 } } };
    assert.deepEqual(
      warnings({ connect: { connectors } }).map(({ rule }) => rule),
      ["connect-plugin-waits"],
    );
  });
});

describe("package.json", () => {
  it("R-PRG-09 has scripts that run on Linux, macOS and Windows, because they use no shell syntax", () => {
    for (const [name, command] of Object.entries(manifest.scripts)) {
      for (const part of command.split(" && ")) {
        assert.match(part, /^(node|npm run|mocha|tsc|oxlint|biome)\b/, name);
        assert.doesNotMatch(part, /['`$|;<>]|^\w+=/, name);
      }
    }
  });

  it("requires the same minimum Pulumi version in Pulumi.yaml, in the code and in the documentation", () => {
    const { requiredPulumiVersion: stated } = parse(text("Pulumi.yaml")) as { requiredPulumiVersion: string };
    assert.equal(stated, `>=${MIN_PULUMI_VERSION}`);
    for (const page of [text("README.md"), text("docs", "install.md")])
      assert.match(page, new RegExp(MIN_PULUMI_VERSION.replace(/\.0$/, "").replace(".", "\\.")));
  });

  it("pins every package but the peer dependencies to an exact version, so that everyone runs the same code", () => {
    const all = Object.entries({ ...manifest.dependencies, ...manifest.devDependencies });
    assert.deepEqual(
      all.filter(([, version]) => !/^\d+\.\d+\.\d+$/.test(version)),
      [],
    );
  });

  it("has the same versions of Pulumi and Node.js as the workflows", () => {
    assert.equal(text(".pulumi.version").trim(), TESTED_PULUMI_VERSION);
    assert.equal(`>=${Number.parseInt(text(".nvmrc"), 10)}`, manifest.engines.node);
  });
});

describe("an older Node.js than package.json requires", () => {
  const required = Number(manifest.engines.node.replace(">=", ""));
  const pretend = `data:text/javascript,Object.defineProperty(process.versions,"node",{value:"${required - 1}.9.0"})`;

  for (const entry of ["deploy/bootstrap.mjs", "deploy/command.mjs", "deploy/program.mjs", "provider/start.mjs"]) {
    it(`is refused by ${entry}`, () => {
      const { status, stderr } = spawnSync(process.execPath, ["--import", pretend, projectPath(entry)], {
        timeout: 20_000,
      });
      assert.equal(status, 1);
      assert.ok(String(stderr).includes(`found ${required - 1}.9.0, expected ${required} or later`), String(stderr));
    });
  }
});

describe("npm scripts", () => {
  it("install the packages first if they can be the first command in a fresh clone", () => {
    for (const name of ["start", "test", "deploy", "local", "render", "config", "bench"]) {
      assert.equal(manifest.scripts[`pre${name}`], "node deploy/bootstrap.mjs", name);
    }
    // The first build of the local cluster takes longer than any test's timeout, so it must happen before the tests.
    for (const name of ["test:engine", "test:cluster", "test:endurance"]) {
      assert.equal(
        manifest.scripts[`pre${name}`],
        "node deploy/bootstrap.mjs && node deploy/command.mjs local up",
        name,
      );
    }
  });

  it("refer only to files that exist", () => {
    for (const command of Object.values(manifest.scripts)) {
      for (const [, file = ""] of command.matchAll(/node (\S+\.(?:ts|mjs))/g))
        assert.ok(existsSync(projectPath(file)), file);
    }
  });

  it("come with an executable `kafka-platform` command, so that npx can start it in a checkout", () => {
    const { bin } = JSON.parse(text("package.json")) as { readonly bin: Readonly<Record<string, string>> };
    for (const file of Object.values(bin)) accessSync(projectPath(file), constants.X_OK);
  });

  it("exist if the documentation mentions them", () => {
    for (const page of ["README.md", "CONTRIBUTING.md", "docs/runbooks/kafka-operations.md"]) {
      for (const [, name = ""] of text(page).matchAll(/npm run (?:-s )?([a-z:]+)/g)) {
        assert.ok(manifest.scripts[name], `${page}: npm run ${name}`);
      }
    }
  });
});
