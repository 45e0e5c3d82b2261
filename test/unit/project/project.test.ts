/** What holds the project together and no type checks: packages, versions, scripts, workflows, pages. */
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { accessSync, constants, existsSync, globSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { readStackFileSettings } from "../../../stacks/settings/files/stackFile.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { MIN_PULUMI_VERSION, TESTED_PULUMI_VERSION } from "../../../stacks/state/engineCalls.ts";
import { GENERATED_DOC_PAGES } from "../../../tools/docs/pages.ts";
import { readRecipes } from "../../support/pages/recipes.ts";
import { projectPath } from "../../support/paths.ts";
import { runCommandInProcess } from "../../support/processes/inProcessCommand.ts";

const text = (...path: string[]): string => readFileSync(projectPath(...path), "utf8");

interface Package {
  readonly dependencies: Readonly<Record<string, string>>;
  readonly devDependencies: Readonly<Record<string, string>>;
  readonly scripts: Readonly<Record<string, string>>;
}

const manifest = JSON.parse(text("package.json")) as Package;

describe("the dev stack", () => {
  it("has nothing to warn of as it stands; what a person adds, it has", () => {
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
  it("R-PRG-09 has commands for Linux, macOS and Windows: programs and arguments, no shell language", () => {
    for (const [name, command] of Object.entries(manifest.scripts)) {
      for (const part of command.split(" && ")) {
        assert.match(part, /^(node|npm run|mocha|tsc|oxlint|biome)\b/, name);
        assert.doesNotMatch(part, /['`$|;<>]|^\w+=/, name);
      }
    }
  });

  it("names one least Pulumi for the engine, for the program and for people", () => {
    const { requiredPulumiVersion: stated } = parse(text("Pulumi.yaml")) as { requiredPulumiVersion: string };
    assert.equal(stated, `>=${MIN_PULUMI_VERSION}`);
    for (const page of [text("README.md"), text("docs", "install.md")])
      assert.match(page, new RegExp(MIN_PULUMI_VERSION.replace(/\.0$/, "").replace(".", "\\.")));
  });

  it("pins every package exactly, so that everyone tests the same", () => {
    const all = Object.entries({ ...manifest.dependencies, ...manifest.devDependencies });
    assert.deepEqual(
      all.filter(([, version]) => !/^\d+\.\d+\.\d+$/.test(version)),
      [],
    );
  });

  it("runs the engine's version in pipelines that the SDK is of, and its own Node", () => {
    assert.equal(text(".pulumi.version").trim(), manifest.dependencies["@pulumi/pulumi"]);
    assert.ok(text(".pulumi.version").trim().localeCompare(TESTED_PULUMI_VERSION, "en", { numeric: true }) <= 0);
    assert.equal(text(".nvmrc").trim(), manifest.devDependencies["node"]);
  });
});

describe("commands", () => {
  it("set themselves up where they can be the first that is run in a clone", () => {
    for (const name of ["start", "test", "deploy", "local", "render", "config", "bench"]) {
      assert.equal(manifest.scripts[`pre${name}`], "node deploy/bootstrap.mjs", name);
    }
    // What is built the first time takes longer than any test may, so it is there before the tests start.
    for (const name of ["test:engine", "test:cluster", "test:endurance"]) {
      assert.equal(
        manifest.scripts[`pre${name}`],
        "node deploy/bootstrap.mjs && node deploy/command.mjs local up",
        name,
      );
    }
  });

  it("run files that exist", () => {
    for (const command of Object.values(manifest.scripts)) {
      for (const [, file = ""] of command.matchAll(/node (\S+\.(?:ts|mjs))/g))
        assert.ok(existsSync(projectPath(file)), file);
    }
  });

  it("have the packaged command beside them, which npx starts by itself in a checkout", () => {
    const { bin } = JSON.parse(text("package.json")) as { readonly bin: Readonly<Record<string, string>> };
    for (const file of Object.values(bin)) accessSync(projectPath(file), constants.X_OK);
  });

  it("are all that README and CONTRIBUTING speak of", () => {
    for (const page of ["README.md", "CONTRIBUTING.md", "docs/runbooks/kafka-operations.md"]) {
      for (const [, name = ""] of text(page).matchAll(/npm run (?:-s )?([a-z:]+)/g)) {
        assert.ok(manifest.scripts[name], `${page}: npm run ${name}`);
      }
    }
  });
});

/** How links name the headings of a page. */
const headings = (page: string): string[] =>
  [...page.matchAll(/^#+ (.*)$/gm)].map(([, title = ""]) =>
    title
      .toLowerCase()
      .replaceAll(/[^\w\- ]/g, "")
      .replaceAll(" ", "-"),
  );

const pagesBelow = (folder: string): string[] =>
  readdirSync(projectPath(folder), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".md"))
    .map((file) => join(folder, file));

const OTHER_PAGES = [
  "README.md",
  "CHANGELOG.md",
  "CONTRIBUTING.md",
  "agent/README.md",
  "bench/results.md",
  "examples/deploy-service/README.md",
  "examples/README.md",
  "test/reliability.md",
];

describe("pages", () => {
  for (const [file, page] of Object.entries(GENERATED_DOC_PAGES)) {
    it(`docs/${file} is what the code says (npm run docs writes it)`, async () => {
      assert.equal(text("docs", file), await page());
    });
  }

  it("lead only to files and headings that exist", () => {
    for (const page of [...OTHER_PAGES, ...pagesBelow("docs")]) {
      for (const [, target = "", heading] of text(page).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)) {
        const file = target === "" ? page : join(page, "..", target);
        assert.ok(existsSync(projectPath(file)), `${page}: ${target}`);
        assert.ok(heading === undefined || headings(text(file)).includes(heading), `${page}: ${target}#${heading}`);
      }
    }
  });

  it("exist where the source names them, as messages do", () => {
    const sources = globSync("{agent,bench,components,deploy,kafka,local,stacks}/**/*.{ts,sh}", { cwd: PROJECT_ROOT });
    const named = sources.flatMap((file) =>
      [...text(file).matchAll(/(?<![\w/])docs\/[\w/-]+\.md/g)].map(([page]) => ({ file, page })),
    );
    assert.ok(named.length > 10);
    assert.deepEqual(
      named.filter(({ page }) => !existsSync(projectPath(page))),
      [],
    );
  });

  it("keep the headings that alerts of released stacks link to", () => {
    const released = {
      "alerts.md": `availability backups certificates connectors disks leaders-that-move memory-and-threads metrics-that-are-missing
        nodes-that-are-down offline-partitions restores-that-are-not-proven slow-requests unclean-elections zookeeper`,
      "coordination.md": "controller-election-failure split-brain",
      "kafka-operations.md": "lag-that-grows under-replicated-partitions",
    };
    for (const [file, anchors] of Object.entries(released)) {
      const there = headings(text("docs", "runbooks", file));
      for (const anchor of anchors.split(/\s+/)) assert.ok(there.includes(anchor), `${file}#${anchor}`);
    }
  });

  it("are found from the README, each of them", () => {
    const linked = new Set<string>();
    const follow = (page: string): void => {
      if (linked.has(page)) return;
      linked.add(page);
      for (const [, target = ""] of text(page).matchAll(/\]\((?!https?:)([^)#\s]+\.md)(?:#[^)]*)?\)/g))
        follow(join(page, "..", target));
    };
    follow("README.md");
    assert.deepEqual(
      pagesBelow("docs").filter((page) => !linked.has(page)),
      [],
    );
  });

  it("contain runbook commands that a shell can parse", () => {
    for (const file of readdirSync(projectPath("docs", "runbooks"))) {
      for (const { text: commands } of readRecipes(file.replace(/\.md$/, ""))) {
        const { status, stderr } = spawnSync("bash", ["-n"], { input: commands, encoding: "utf8" });
        assert.equal(status, 0, `${file}: ${commands}\n${stderr}`);
      }
    }
  });

  it("show stack files that are taken, and a finding as it is printed", async () => {
    const today = new Date().toISOString().slice(0, 10);
    for (const page of ["README.md", "docs/stack-files.md"]) {
      const [, example = ""] = /```yaml\n(config:\n[\s\S]*?)```/.exec(text(page)) ?? [];
      const { config } = parse(example) as { config: Record<string, unknown> };
      const input = Object.fromEntries(
        Object.entries(config).map(([key, value]) => [key.replace("kafka-platform:", ""), value]),
      );
      assert.doesNotThrow(() => loadSettings(input, { today }), page);
    }
    const { stdout } = await runCommandInProcess("config", ["check", "prod", "--set", "kafka.replicas=2"]);
    const [, finding = ""] = /kafka\.replicas=2\n([\s\S]*?)```/.exec(text("README.md")) ?? [];
    assert.ok(finding !== "" && stdout.includes(finding), stdout);
  }).timeout(120_000);
});
