/** Returns the fenced code blocks of one language in a Markdown text. A block inside a list loses the list's indentation. */
export function findCodeBlocks(markdown: string, language: string): string[] {
  return [...markdown.matchAll(/^( *)```(\w+)\n([^]*?)^\1```$/gm)]
    .filter((match) => match[2] === language)
    .map(([, indent = "", , text = ""]) => text.replaceAll(new RegExp(`^${indent}`, "gm"), ""));
}

/** Returns the code blocks of one language in a section, including its subsections. */
export function findSectionBlocks(markdown: string, heading: string, language: string): string[] {
  const section = markdown.split(/^## /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const blocks = findCodeBlocks(section, language);
  if (blocks.length === 0) throw new Error(`the section "${heading}" has no ${language} block`);
  return blocks;
}
