/** Checks the documentation as a whole: generated pages, links, stable headings and examples. */
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { existsSync, globSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { headingAnchor } from "../../../tools/docs/markdown.ts";
import { MOVED_PAGES } from "../../../tools/docs/movedPages.ts";
import { GENERATED_DOC_PAGES } from "../../../tools/docs/pages.ts";
import { settingsOfPage } from "../../support/clouds/cloudStack.ts";
import { readRecipes } from "../../support/pages/recipes.ts";
import { projectPath } from "../../support/paths.ts";

const text = (...path: string[]): string => readFileSync(projectPath(...path), "utf8");

/** Returns the anchors of a page's headings, as links refer to them. */
const headings = (page: string): string[] =>
  [...page.matchAll(/^#+ (.*)$/gm)].map(([, title = ""]) => headingAnchor(title));

const pagesBelow = (folder: string): string[] =>
  readdirSync(projectPath(folder), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".md"))
    .map((file) => join(folder, file));

const isMoved = (page: string): boolean => Object.keys(MOVED_PAGES).some((moved) => join("docs", moved) === page);
const manualPages = (): string[] => pagesBelow("docs").filter((page) => !isMoved(page));

/** The pages outside docs/. The patterns list the source folders, so that they do not search node_modules or dist. */
const otherPages = (): string[] =>
  globSync(
    [
      "*.md",
      "{agent,bench,cli,compat,components,deploy,examples,kafka,local,provider,stacks,test,tools}/**/README.md",
      "bench/results.md",
      "test/reliability.md",
    ],
    { cwd: PROJECT_ROOT, exclude: ["**/node_modules"] },
  );

describe("pages", () => {
  for (const [file, page] of Object.entries(GENERATED_DOC_PAGES)) {
    it(`${join("docs", file)} is up to date (npm run docs regenerates it)`, async () => {
      assert.equal(text("docs", file), await page());
    });
  }

  it("link only to files and headings that exist", () => {
    const pages = [...otherPages(), ...pagesBelow("docs")];
    for (const page of ["SECURITY.md", join("compat", "README.md")]) assert.ok(pages.includes(page), page);
    const broken = pages.flatMap((page) =>
      [...text(page).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)].flatMap(
        ([link, target = "", heading]) => {
          const file = target === "" ? page : join(page, "..", target);
          const exists =
            existsSync(projectPath(file)) && (heading === undefined || headings(text(file)).includes(heading));
          return exists ? [] : [`${page}: ${link.slice(2, -1)}`];
        },
      ),
    );
    assert.deepEqual(broken, []);
  });

  it("exist if the source code refers to them, for example in a message", () => {
    const sources = globSync("{agent,bench,cli,components,deploy,kafka,local,stacks}/**/*.{ts,sh}", {
      cwd: PROJECT_ROOT,
    });
    const named = sources.flatMap((file) =>
      [...text(file).matchAll(/(?<![\w/])(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)].map(([, page = "", anchor]) => ({
        file,
        page,
        anchor,
      })),
    );
    assert.ok(named.length > 10);
    assert.deepEqual(
      named.filter(
        ({ page, anchor }) =>
          !existsSync(projectPath(page)) ||
          isMoved(page) ||
          (anchor !== undefined && !headings(text(page)).includes(anchor)),
      ),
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

  it("can all be reached by following links from the README", () => {
    const linked = new Set<string>();
    const follow = (page: string): void => {
      if (linked.has(page)) return;
      linked.add(page);
      for (const [, target = ""] of text(page).matchAll(/\]\((?!https?:)([^)#\s]+\.md)(?:#[^)]*)?\)/g))
        follow(join(page, "..", target));
    };
    follow("README.md");
    assert.deepEqual(
      manualPages().filter((page) => !linked.has(page)),
      [],
    );
  });

  it("are all listed in the table of contents", () => {
    const index = join("docs", "contents.md");
    const listed = [...text(index).matchAll(/^\| \[.*?\]\(([^)#]+)/gm)].map(([, target = ""]) => join("docs", target));
    assert.deepEqual(
      manualPages().filter((page) => ![index, join("docs", "README.md"), ...listed].includes(page)),
      [],
    );
  });

  it("begin with a part that can be read in about an hour", () => {
    const [, firstPart = ""] = text("docs", "contents.md").split(/^## /m);
    const pages = [...firstPart.matchAll(/^\| \[.*?\]\(([^)]+)\)/gm)].map(([, page = ""]) => text("docs", page));
    const words = pages.join(" ").match(/\S*\w\S*/g)?.length ?? 0;
    assert.equal(pages.length, 8);
    assert.ok(words <= 14_000, `The first part has ${words} words. Move a section to the page for its task.`);
  });

  it("contain runbook commands that a shell can parse", () => {
    for (const file of readdirSync(projectPath("docs", "runbooks"))) {
      for (const { text: commands } of readRecipes(file.replace(/\.md$/, ""))) {
        const { status, stderr } = spawnSync("bash", ["-n"], { input: commands, encoding: "utf8" });
        assert.equal(status, 0, `${file}: ${commands}\n${stderr}`);
      }
    }
  });

  it("show stack files that are valid", () => {
    const today = new Date().toISOString().slice(0, 10);
    for (const page of ["README.md", "docs/install.md", "docs/stack-files.md"])
      assert.doesNotThrow(() => loadSettings(settingsOfPage(page), { today }), page);
  }).timeout(120_000);
});
