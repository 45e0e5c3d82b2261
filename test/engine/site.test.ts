/** Builds the website in a copy of the checkout, and searches the built index with the options that a browser uses. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, globSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { MINI_SEARCH } from "../../site/search.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { projectPath } from "../support/paths.ts";

/** Common questions, each with the page of docs/ that answers it. */
const QUESTIONS: Readonly<Record<string, string>> = {
  "How do I add a broker?": "runbooks/scaling",
  "How do I expand a disk?": "runbooks/volumes",
  "How do I upgrade Kafka?": "upgrading",
  "How do I create a topic?": "topics",
  "How do I set a broker property?": "broker-configuration",
  "How do I allow larger messages?": "broker-configuration",
  "How do I restore a deleted topic?": "backup-restore",
  "rotate user password": "security/passwords",
  "connect from outside kubernetes": "external-access",
  "reset consumer offsets": "runbooks/consumer-groups",
  "prometheus grafana dashboards": "monitoring",
  "deploy with argocd": "gitops",
  "disk full": "runbooks/alerts",
  "increase heap size": "sizing",
  "pod stuck in pending": "runbooks/troubleshooting",
  "give a user read access to a topic": "security/authentication",
  "migrate from strimzi": "migrate",
  "turn on debug logging": "logs",
  "disaster recovery second region": "failover",
  "certificate expired": "security/certificates",
  "air gapped install": "platforms/private-registry",
  "set tolerations and node selector": "sizing",
};

/**
 * Questions that were written without looking at the search, with model-labelled pages. They show how the search does on
 * unseen questions only as long as nobody tunes it for them, so write new ones after you have changed site/search.ts.
 */
const UNSEEN_QUESTIONS: Readonly<Record<string, string>> = {
  "add more partitions to an existing topic": "topics",
  "how do I give a service read-only access to one topic": "security/authentication",
  "spring boot bootstrap server and truststore config": "clients",
  "reach kafka from outside kubernetes": "external-access",
  "replay messages from yesterday for one consumer": "runbooks/consumer-groups",
  "broker pod stuck in Pending": "runbooks/troubleshooting",
  "TopicAuthorizationException when producing": "runbooks/client-errors",
  "can I make brokers only roll at night or on weekends": "restarts",
  "prometheus grafana setup": "monitoring",
  "I deleted a topic by accident, can I get it back": "backup-restore",
  "debezium postgres cdc": "connect",
  "why does my kubectl edit keep getting undone": "repair",
  "go from 5 brokers down to 3 without losing data": "runbooks/scaling",
  "broker tls cert about to expire": "security/certificates",
  "air-gapped install": "platforms/private-registry",
};

interface SearchIndex {
  search(query: string): { id: string }[];
}

/** Links of the manual point at files all over the repository, and the build checks that they exist. */
function copyCheckout(target: string): void {
  const list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  for (const file of execFileSync("git", list, { cwd: PROJECT_ROOT, encoding: "utf8" }).split("\0"))
    if (file !== "" && existsSync(projectPath(file))) cpSync(projectPath(file), join(target, file));
}

async function loadSearchIndex(site: string): Promise<SearchIndex> {
  const [file] = globSync("dist/assets/chunks/@localSearchIndexroot.*.js", { cwd: site });
  assert.ok(file, "The build wrote no search index.");
  const { default: json } = (await import(pathToFileURL(join(site, file)).href)) as { default: string };
  const miniSearch = createRequire(join(site, "package.json"))("minisearch") as {
    loadJSON(json: string, options: object): SearchIndex;
  };
  const { options, searchOptions } = MINI_SEARCH;
  return miniSearch.loadJSON(json, { fields: ["title", "titles", "text"], ...options, searchOptions });
}

describe("the built site", function () {
  this.timeout(600_000);
  let work: string;
  let index: SearchIndex;
  before(async () => {
    work = mkdtempSync(join(tmpdir(), "kafka-platform-site-"));
    copyCheckout(work);
    const site = join(work, "site");
    const options = { cwd: site, env: { ...process.env, SITE_BASE_PATH: "/manual" }, stdio: "pipe" } as const;
    execFileSync("npm", ["ci", "--include=dev", "--ignore-scripts", "--prefer-offline", "--no-audit"], options);
    execFileSync("npm", ["run", "build"], options);
    index = await loadSearchIndex(site);
  });
  after(() => {
    rmSync(work, { recursive: true });
  });

  /** Returns the questions whose page is not among the first three results, each with the results that it got. */
  const misses = (questions: readonly (readonly [string, string])[]): string[] =>
    questions.flatMap(([question, page]) => {
      const found = index.search(question).map(({ id }) => id);
      const first = found.slice(0, 3);
      return first.some((id) => id.startsWith(`/manual/${page}.html#`))
        ? []
        : [`"${question}" should find docs/${page}.md, but finds: ${first.join(", ")}`];
    });

  it("contains every page of docs/", () => {
    const pages = globSync("**/*.md", { cwd: projectPath("docs") }).map((page) =>
      page === "README.md" ? "index.html" : page.replace(/\.md$/, ".html"),
    );
    assert.deepEqual(globSync("**/*.html", { cwd: join(work, "site", "dist") }).sort(), [...pages, "404.html"].sort());
  });

  it("answers common questions within the first three search results", () => {
    assert.deepEqual(misses(Object.entries(QUESTIONS)), []);
  });

  it("answers at least 13 of 15 unseen questions within the first three search results", () => {
    const missed = misses(Object.entries(UNSEEN_QUESTIONS));
    assert.ok(missed.length <= 2, missed.join("\n"));
  });

  it("finds each client error by its name", () => {
    const page = "runbooks/client-errors";
    const names = readFileSync(projectPath("docs", `${page}.md`), "utf8").match(/(?<=^## )\w+Exception$/gm) ?? [];
    assert.ok(names.length >= 15, `docs/${page}.md has headings for only ${names.length} exceptions.`);
    assert.deepEqual(misses(names.map((name) => [name, page])), []);
  });
});
