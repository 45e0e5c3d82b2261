/** Markdown tables, and the places in hand-written pages that programs write into: between `<!-- name -->` and `<!-- /name -->`. */

export const MADE = "<!-- Made by `npm run docs`; not written by hand. -->";

export function table(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const cell = (text: string): string => text.replaceAll("|", "\\|").replaceAll("\n", " ");
  const line = (cells: readonly string[]): string => `| ${cells.map(cell).join(" | ")} |`;
  return [line(titles), `|${"---|".repeat(titles.length)}`, ...rows.map(line)].join("\n");
}

/**
 * Replaces what a page has at a place.
 * @throws Error where the text has no such place
 */
export function withPlace(text: string, name: string, write: (before: string) => string): string {
  const place = new RegExp(`(<!-- ${name} -->\n)([\\s\\S]*?)(<!-- /${name} -->)`);
  if (!place.test(text)) throw new Error(`expected a table between <!-- ${name} --> and <!-- /${name} -->`);
  return text.replace(place, (_, open: string, before: string, close: string) => `${open}${write(before)}\n${close}`);
}

/** Puts measured rows into the table at a place. A row's first cell is its key; rows that were not measured stay. */
export function withRows(
  text: string,
  name: string,
  head: readonly [titles: string, rule: string],
  rows: Iterable<readonly string[]>,
): string {
  return withPlace(text, name, (before) => {
    const lines = new Map<string, string>();
    for (const line of before.split("\n").slice(head.length)) {
      const [key] = line.split("|").slice(1);
      if (key !== undefined) lines.set(key.trim(), line);
    }
    for (const cells of rows) lines.set(cells[0] ?? "", `| ${cells.join(" | ")} |`);
    return [...head, ...lines.values()].join("\n");
  });
}
