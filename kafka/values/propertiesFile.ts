/**
 * Parses the simple properties files that this program writes: one `key=value` per line, `#` comments and blank lines.
 * Escapes and continuation lines are not supported, because Kafka configs need neither and the files stay easy to
 * review.
 */
import { formatRedacted } from "./redaction.ts";

export interface ParsedProperty {
  readonly value: string;
  /** The 1-based line number, for error messages. */
  readonly line: number;
}

/**
 * Parses one properties file.
 * @param file the file name to use in error messages
 * @throws Error with the file and line if a line is not `key=value` or a key appears twice
 */
export function parseSimpleProperties(file: string, text: string): Map<string, ParsedProperty> {
  const properties = new Map<string, ParsedProperty>();
  for (const [index, raw] of text.split(/\r?\n/).entries()) {
    const line = index + 1;
    const content = raw.trim();
    if (content === "" || content.startsWith("#")) continue;
    const equals = content.indexOf("=");
    if (equals < 1) {
      throw new Error(
        `${file}:${line}: found ${formatRedacted(content, content.split(/[\s:]/)[0])}, expected key=value; write one setting per line`,
      );
    }
    const key = content.slice(0, equals).trimEnd();
    const first = properties.get(key);
    if (first) {
      throw new Error(`${file}:${line}: key ${key} was already set in line ${first.line}; remove one of the two lines`);
    }
    properties.set(key, { value: content.slice(equals + 1).trimStart(), line });
  }
  return properties;
}
