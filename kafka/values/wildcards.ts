/** Stars as shells have them, in lists where Kafka reads names, or Java regular expressions. */

/** The beginning that `orders-*` means; undefined for text with a star elsewhere, or with none. */
export const starredBeginning = (text: string): string | undefined => /^([^*]+)\*+$/.exec(text.trim())?.[1];

/** The regular expression that `payments-*` means; undefined for one that has no such star. */
export function meantPattern(text: string): string | undefined {
  // Whoever writes classes, groups or a backslash knows them.
  const isPlain = /^[\w.,*\s-]+$/.test(text) && /[\w-]\*/.test(text);
  return isPlain ? text.replace(/(?<=[\w-])\*+/g, ".*") : undefined;
}

/** Of the names that there are, those that a star means, as one would type them; undefined where there are none. */
export function starredNames(text: string, known: readonly string[]): string | undefined {
  const parts = text.trim().split(/\*+/);
  if (parts.length < 2) return undefined;
  const meant = new RegExp(`^${parts.map((part) => part.replace(/[^\w-]/g, "\\$&")).join(".*")}$`);
  const names = known.filter((name) => meant.test(name));
  return names.length === 0 ? undefined : names.join(", ");
}
