/** Formats counts, lists, tables and errors for messages. */

/** Formats a count with its noun, such as `1 topic` or `2 topics`. */
export const pluralize = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? "" : "s"}`;

/** Lists the first few names, followed by how many more there are. */
export function summarizeList(names: readonly string[], shown = 3): string {
  const rest = names.length - shown;
  return `${names.slice(0, shown).join(", ")}${rest > 0 ? ` and ${rest} more` : ""}`;
}

/** Clients choose their group names and client ids, which must not be able to move the cursor or start a line. */
export const printable = (text: string): string => text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "?");

/** Returns the message of any thrown value. */
export const getErrorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/**
 * Formats rows as lines, padding each column to its longest cell.
 * @param maxWidths the most that each column is padded to. A longer cell shifts the rest of its own row only.
 */
export function alignTableRows(rows: readonly (readonly string[])[], maxWidths: readonly number[] = []): string[] {
  const widths: number[] = [];
  for (const row of rows)
    for (const [column, { length }] of row.entries())
      widths[column] = Math.min(Math.max(widths[column] ?? 0, length), maxWidths[column] ?? Infinity);
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join("  ")
      .trimEnd(),
  );
}
