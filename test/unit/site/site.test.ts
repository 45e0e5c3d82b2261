/** Tests the code of the manual's website that runs without the site's packages. */
import assert from "node:assert/strict";
import { runInNewContext } from "node:vm";
import { findDeadLinks } from "../../../site/deadLinks.ts";
import { repositoryFilesUrl, siteLink } from "../../../site/links.ts";
import { MINI_SEARCH } from "../../../site/search.ts";
import { sidebarFromIndex } from "../../../site/sidebar.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";

const ENV = { GITHUB_SERVER_URL: "https://git.example.com", GITHUB_REPOSITORY: "a/b", GITHUB_SHA: "c0ffee" };
const inWorkflow = { folder: PROJECT_ROOT, filesUrl: repositoryFilesUrl(ENV) };
const local = { folder: PROJECT_ROOT, filesUrl: repositoryFilesUrl({}) };

describe("the site", () => {
  it("keeps links between pages, and points links that leave docs/ at the repository", () => {
    const links = ["../topics.md#a", "../README.md#b", "#c", "https://example.com/d", "../../README.md#e"];
    assert.deepEqual(
      links.map((link) => siteLink(link, "runbooks/alerts.md", inWorkflow)),
      ["/topics.md#a", "/#b", "#c", "https://example.com/d", "https://git.example.com/a/b/blob/c0ffee/README.md#e"],
    );
    assert.equal(siteLink("../README.md", "topics.md", local), undefined);
  });

  it("rejects a link to a missing file, even if the repository's address is unknown", () => {
    assert.throws(() => siteLink("../missing.ts", "topics.md", local), /docs\/topics\.md links to \.\.\/missing\.ts/);
  });

  it("finds links to missing pages and anchors in the built pages", () => {
    const links = ["/m/", "./b.html#there", "https://example.com/x", "./b.html#gone", "/m/c.html", "/b.html"];
    const pages = new Map([
      ["/m/index.html", links.map((link) => `<a class="x" href="${link}">`).join("")],
      ["/m/b.html", '<h2 id="there">'],
    ]);
    assert.deepEqual(
      findDeadLinks(pages),
      links.slice(3).map((link) => `/m/index.html: ${link}`),
    );
  });

  it("derives the sidebar from the first column of the index, and omits links that have no address", () => {
    const index = [
      "# Index",
      "## Use",
      "| Page | Contents |",
      "| [Topics](topics.md) | See [Teams](teams.md). |",
      "## About",
      "| [Changelog](../CHANGELOG.md) | Releases |",
    ].join("\n");
    const use = { text: "Use", collapsed: false, items: [{ text: "Topics", link: "/topics.md" }] };
    const changelog = { text: "Changelog", link: "https://git.example.com/a/b/blob/c0ffee/CHANGELOG.md" };
    assert.deepEqual(sidebarFromIndex(index, inWorkflow), [
      use,
      { text: "About", collapsed: true, items: [changelog] },
    ]);
    assert.deepEqual(sidebarFromIndex(index, local), [use]);
  });

  it("has search functions that work from their source text alone, as they must in the browser", () => {
    const copy = <T extends (text: string) => unknown>(original: T): T => runInNewContext(original.toString()) as T;
    const processTerm = copy(MINI_SEARCH.options.processTerm);
    const boost = copy(MINI_SEARCH.searchOptions.boostDocument);
    assert.deepEqual(["How", "Upgrading", "brokers", "properties", "resetting"].map(processTerm), [
      null,
      ...["upgrade", "broker", "property", "reset"].map(processTerm),
    ]);
    assert.ok(boost("/m/settings.html#kafka") < boost("/m/client-settings.html#producers"));
  });
});
