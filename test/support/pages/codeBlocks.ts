/** Returns the fenced code blocks of one language in a Markdown text. A block inside a list loses the list's indentation. */
export function findCodeBlocks(markdown: string, language: string): string[] {
  return [...markdown.matchAll(/^( *)```(\w+)\n([^]*?)^\1```$/gm)]
    .filter((match) => match[2] === language)
    .map(([, indent = "", , text = ""]) => text.replaceAll(new RegExp(`^${indent}`, "gm"), ""));
}

/** Returns the text below a heading of any level, including its subsections. */
export function findSection(markdown: string, heading: string): string {
  const title = new RegExp(`^(#{2,}) ${RegExp.escape(heading)}\n`, "m").exec(markdown);
  if (title === null) throw new Error(`the page has no section "${heading}"`);
  const [section = ""] = markdown
    .slice(title.index + title[0].length)
    .split(new RegExp(`^#{2,${title[1]?.length}} `, "m"));
  return section;
}

/** Returns the code blocks of one language in a section, including its subsections. */
export function findSectionBlocks(markdown: string, heading: string, language: string): string[] {
  const section = findSection(markdown, heading);
  const blocks = findCodeBlocks(section, language);
  if (blocks.length === 0) throw new Error(`the section "${heading}" has no ${language} block`);
  return blocks;
}
