/** Reads client properties files in the format that Kafka's own tools accept. */

/**
 * The files that a stack generates for its users contain `bootstrap.servers`. It is dropped because a flag specifies
 * the brokers.
 */
const BOOTSTRAP_PROPERTY = /^bootstrap\.servers[ \t\f]*(?:[=: \t\f]|$)/;

export const normalizeClientProperties = (text: string): string =>
  joinPropertyLines(text)
    .filter((line) => !BOOTSTRAP_PROPERTY.test(line))
    .join("\n");

/**
 * Returns one line for each property, following the rules of `java.util.Properties`. A line that ends in an odd number of
 * backslashes continues on the next line, whose leading whitespace is dropped. A comment cannot be continued, and a
 * continuation line cannot start a comment.
 */
export function joinPropertyLines(text: string): string[] {
  const logicalLines: string[] = [];
  let pending: string | undefined;
  for (const line of text.split(/\r\n|\r|\n/)) {
    const trimmed = line.replace(/^[ \t\f]+/, "");
    if (pending === undefined && /^(?:[#!]|$)/.test(trimmed)) continue;
    const continues = (/(?<!\\)\\*$/.exec(trimmed)?.[0].length ?? 0) % 2 === 1;
    const soFar = (pending ?? "") + (continues ? trimmed.slice(0, -1) : trimmed);
    if (!continues) logicalLines.push(soFar);
    pending = continues ? soFar : undefined;
  }
  return [...logicalLines, ...(pending === undefined ? [] : [pending])];
}
