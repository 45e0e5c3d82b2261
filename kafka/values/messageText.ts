/** Formats counts, lists and errors for messages. */

/** Formats a count with its noun, such as `1 topic` or `2 topics`. */
export const pluralize = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? "" : "s"}`;

/** Lists the first few names, followed by how many more there are. */
export function summarizeList(names: readonly string[], shown = 3): string {
  const rest = names.length - shown;
  return `${names.slice(0, shown).join(", ")}${rest > 0 ? ` and ${rest} more` : ""}`;
}

/** Returns the message of any thrown value. */
export const getErrorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));
