/** Fills in docs/README.md, the front page of the manual, from README.md and from the table of contents. */
import { posix } from "node:path";
import { headingAnchor, readPage } from "./markdown.ts";

const listSections = (page: string): { readonly title: string; readonly text: string }[] =>
  [...page.matchAll(/^## (.+)\n([^]*?)(?=^## |(?![^]))/gm)].map(([, title = "", text = ""]) => ({
    title,
    text: text.trim(),
  }));

function renderQuickStart(): string {
  const section = listSections(readPage("README.md")).find(({ title }) => title === "Quick start");
  if (section === undefined) throw new Error('README.md: expected the heading "## Quick start"');
  return section.text.replaceAll(/(?<=\]\()(?!https?:)[^)#]+/g, (path) => posix.relative("docs", path));
}

const listParts = () => listSections(readPage("docs/contents.md"));

/** The renderers of the generated sections, by marker name. */
export const FRONT_PAGE_SECTIONS: Readonly<Record<string, () => string>> = {
  "quick-start": renderQuickStart,
  "first-part": () => listParts()[0]?.text ?? "",
  "other-parts": () =>
    listParts()
      .slice(1)
      .map(({ title }) => `- [${title}](contents.md#${headingAnchor(title)})`)
      .join("\n"),
};
