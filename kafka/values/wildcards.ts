/** Interprets shell-style wildcards that users write where Kafka expects exact names or Java regular expressions. */

/** Returns the prefix of a glob such as `orders-*`, or undefined unless the only wildcard is at the end. */
export const prefixFromGlob = (text: string): string | undefined => /^([^*]+)\*+$/.exec(text.trim())?.[1];

/** Converts a glob such as `payments-*` to a regular expression. Returns undefined if the text is not such a glob. */
export function regexFromGlob(text: string): string | undefined {
  // Text with character classes, groups or backslashes was clearly meant as a regular expression.
  const isPlain = /^[\w.,*\s-]+$/.test(text) && /[\w-]\*/.test(text);
  return isPlain ? text.replace(/(?<=[\w-])\*+/g, ".*") : undefined;
}

/** Each glob may match all names, so expanding thousands of them would take quadratic time and space. */
const MAX_EXPANDED_GLOBS = 50;

/**
 * Returns a function that lists the known names that a glob matches, separated by commas. The function returns undefined
 * if none match, and for every glob after the first {@link MAX_EXPANDED_GLOBS}.
 */
export function createGlobExpander(known: readonly string[]): (text: string) => string | undefined {
  let expansionsLeft = MAX_EXPANDED_GLOBS;
  return (text) => {
    const parts = text.trim().split(/\*+/);
    if (parts.length < 2 || expansionsLeft === 0) return undefined;
    expansionsLeft -= 1;
    return known.filter((name) => consistsOf(name, parts)).join(", ") || undefined;
  };
}

/** Whether a name is the parts with any text between them. A regular expression would backtrack for every star. */
function consistsOf(name: string, parts: readonly string[]): boolean {
  const [first = "", last = ""] = [parts[0], parts.at(-1)];
  if (!name.startsWith(first) || !name.endsWith(last)) return false;
  let end = first.length;
  for (const part of parts.slice(1, -1)) {
    const start = name.indexOf(part, end);
    if (start === -1) return false;
    end = start + part.length;
  }
  return end <= name.length - last.length;
}
