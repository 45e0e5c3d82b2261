/** Returns the fenced code blocks of one language in a Markdown text. A block inside a list loses the list's indentation. */
export function findCodeBlocks(markdown: string, language: string): string[] {
  return [...markdown.matchAll(/^( *)```(\w+)\n([^]*?)^\1```$/gm)]
    .filter((match) => match[2] === language)
    .map(([, indent = "", , text = ""]) => text.replaceAll(new RegExp(`^${indent}`, "gm"), ""));
}
