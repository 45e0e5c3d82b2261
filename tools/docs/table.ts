/**
 * Renders Markdown tables, and updates the generated sections of hand-written pages, which lie between `<!-- name -->`
 * and `<!-- /name -->`.
 */

export const GENERATED_PAGE_NOTICE = "<!-- Made by `npm run docs`; not written by hand. -->";

export function renderMarkdownTable(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const cell = (text: string): string => text.replaceAll("|", "\\|").replaceAll("\n", " ");
  const line = (cells: readonly string[]): string => `| ${cells.map(cell).join(" | ")} |`;
  return [line(titles), `|${"---|".repeat(titles.length)}`, ...rows.map(line)].join("\n");
}

/**
 * Replaces the content of a marked section of a page.
 * @throws Error if the text has no such section
 */
export function replaceMarkedSection(text: string, name: string, write: (before: string) => string): string {
  const sectionPattern = new RegExp(`(<!-- ${name} -->\n)([\\s\\S]*?)(<!-- /${name} -->)`);
  if (!sectionPattern.test(text)) throw new Error(`expected a table between <!-- ${name} --> and <!-- /${name} -->`);
  return text.replace(
    sectionPattern,
    (_, open: string, before: string, close: string) => `${open}${write(before)}\n${close}`,
  );
}

/**
 * Adds or replaces rows in the table of a marked section. A row is identified by its first cell, and all other rows are
 * kept.
 */
export function upsertMarkedTableRows(
  text: string,
  name: string,
  head: readonly [titles: string, rule: string],
  rows: Iterable<readonly string[]>,
): string {
  return replaceMarkedSection(text, name, (before) => {
    const lines = new Map<string, string>();
    for (const line of before.split("\n").slice(head.length)) {
      const [key] = line.split("|").slice(1);
      if (key !== undefined) lines.set(key.trim(), line);
    }
    for (const cells of rows) lines.set(cells[0] ?? "", `| ${cells.join(" | ")} |`);
    return [...head, ...lines.values()].join("\n");
  });
}
