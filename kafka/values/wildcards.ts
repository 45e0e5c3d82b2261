/** Interprets shell-style wildcards that users write where Kafka expects exact names or Java regular expressions. */

/** Returns the prefix of a glob such as `orders-*`, or undefined unless the only wildcard is at the end. */
export const prefixFromGlob = (text: string): string | undefined => /^([^*]+)\*+$/.exec(text.trim())?.[1];

/** Converts a glob such as `payments-*` to a regular expression. Returns undefined if the text is not such a glob. */
export function regexFromGlob(text: string): string | undefined {
  // Text with character classes, groups or backslashes was clearly meant as a regular expression.
  const isPlain = /^[\w.,*\s-]+$/.test(text) && /[\w-]\*/.test(text);
  return isPlain ? text.replace(/(?<=[\w-])\*+/g, ".*") : undefined;
}

/** Returns the known names that a glob matches, separated by commas, or undefined if none match. */
export function formatGlobMatches(text: string, known: readonly string[]): string | undefined {
  const parts = text.trim().split(/\*+/);
  if (parts.length < 2) return undefined;
  const pattern = new RegExp(`^${parts.map((part) => part.replace(/[^\w-]/g, "\\$&")).join(".*")}$`);
  const names = known.filter((name) => pattern.test(name));
  return names.length === 0 ? undefined : names.join(", ");
}
