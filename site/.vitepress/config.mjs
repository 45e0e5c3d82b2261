/** Builds docs/ as a website. This file is not TypeScript, because the type check runs without the site's packages. */
import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { slug } from "github-slugger";
import { defineConfig } from "vitepress";
import { findDeadLinks } from "../deadLinks.ts";
import { repositoryFilesUrl, siteLink } from "../links.ts";
import { MINI_SEARCH } from "../search.ts";
import { sidebarFromIndex } from "../sidebar.ts";

const repository = {
  folder: fileURLToPath(new URL("../..", import.meta.url)),
  filesUrl: repositoryFilesUrl(process.env),
};
if (!repository.filesUrl)
  console.warn(
    "Links that leave docs/ become plain text, because only a GitHub workflow knows the repository's address.",
  );

/** @param {import("vitepress").MarkdownRenderer} markdown */
function translateLinks(markdown) {
  markdown.core.ruler.push("site-links", ({ tokens, env }) => {
    for (const token of tokens.flatMap(({ children }) => children ?? [])) {
      if (token.type !== "link_open") continue;
      const link = siteLink(token.attrGet("href"), env.relativePath, repository);
      if (link === undefined) token.attrs = null;
      else token.attrSet("href", link);
    }
  });
}

/** @param {import("vitepress").MarkdownRenderer} markdown */
function renderCode(markdown) {
  const { code_inline: inline, fence } = markdown.renderer.rules;
  // Helm's {{ }} in inline code must not be read as a Vue expression.
  markdown.renderer.rules.code_inline = (...args) => inline(...args).replace("<code", "<code v-pre");
  markdown.renderer.rules.fence = (tokens, position, ...rest) => {
    const { info, content } = tokens[position];
    return info.trim() === "mermaid"
      ? `<MermaidDiagram encoded="${encodeURIComponent(content)}" />\n`
      : fence(tokens, position, ...rest);
  };
}

/** @param {import("vitepress").SiteConfig} config */
function assertNoDeadLinks({ outDir, site }) {
  const files = readdirSync(outDir, { recursive: true }).filter((file) => file.endsWith(".html"));
  const pages = files.map((file) => [site.base + file.replaceAll(sep, "/"), readFileSync(join(outDir, file), "utf8")]);
  const dead = findDeadLinks(new Map(pages));
  if (dead.length > 0)
    throw new Error(`Correct these links, whose page or heading does not exist:\n${dead.join("\n")}`);
}

export default defineConfig({
  title: "kafka-platform",
  description: "The manual of kafka-platform, which runs Apache Kafka on Kubernetes",
  // GitHub Pages serves a repository's site under a path, unless the site has its own domain.
  base: `${process.env.SITE_BASE_PATH ?? ""}/`,
  srcDir: "../docs",
  outDir: "dist",
  cacheDir: "node_modules/.cache/vitepress",
  rewrites: { "README.md": "index.md" },
  // Without this option, every page would contain a copy of the sidebar's data.
  metaChunk: true,
  ignoreDeadLinks: "localhostLinks",
  buildEnd: assertNoDeadLinks,
  markdown: {
    anchor: { slugify: (heading) => slug(heading) },
    // GitHub shows braces as text, but this extension would turn them into HTML attributes.
    attrs: { disable: true },
    config: (markdown) => markdown.use(translateLinks).use(renderCode),
  },
  themeConfig: {
    sidebar: sidebarFromIndex(readFileSync(join(repository.folder, "docs", "contents.md"), "utf8"), repository),
    outline: [2, 3],
    search: { provider: "local", options: { miniSearch: MINI_SEARCH } },
  },
  vite: {
    plugins: [
      {
        // The compiled pages import Vue, which Vite cannot find from docs/. Node.js finds it from the output in site/.
        name: "external-vue",
        enforce: "pre",
        resolveId: (id, _importer, { ssr }) => (ssr && /^vue(?:\/|$)/.test(id) ? { id, external: true } : null),
      },
    ],
    // The search index and the reference pages exceed the default, but a browser loads them only on demand.
    build: { chunkSizeWarningLimit: 2000 },
  },
});
