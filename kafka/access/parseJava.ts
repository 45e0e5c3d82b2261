/** Parses Java properties files, and the JAAS configurations that kafka/access/jaas.ts writes. */

/**
 * Parses a properties file and resolves its escapes. Continuation lines are not supported, because this program never
 * writes them.
 */
export function parseJavaProperties(text: string): Map<string, string> {
  const entries = text
    .split(/\r?\n/)
    .map((line) => line.trimStart())
    .filter((line) => line !== "" && !/^[#!]/.test(line));
  return new Map(
    entries.map((line) => {
      const key = /^(?:[^\\=: \t]|\\.)*/.exec(line)?.[0] ?? "";
      const value = line.slice(key.length).replace(/^[ \t]*[=:]?[ \t]*/, "");
      return [unescapeProperty(key), unescapeProperty(value)];
    }),
  );
}

const ESCAPE_LETTERS: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", f: "\f" };

const unescapeProperty = (text: string): string =>
  text.replaceAll(/\\(?:u([0-9a-fA-F]{4})|(.))/g, (_, code: string | undefined, letter: string) =>
    code === undefined ? (ESCAPE_LETTERS[letter] ?? letter) : String.fromCharCode(Number.parseInt(code, 16)),
  );

/**
 * Returns the options of a JAAS configuration, such as `username` and `password`, or undefined if the line is not
 * valid.
 */
export function parseJaasOptions(line: string): Record<string, string> | undefined {
  const [, options, end] = /^\s*[\w.$]+\s+required((?:\s+[\w.-]+="(?:[^"\\]|\\.)*")*)\s*(;)\s*$/.exec(line) ?? [];
  if (end === undefined) return undefined;
  const found = (options ?? "").matchAll(/([\w.-]+)="((?:[^"\\]|\\.)*)"/g);
  return Object.fromEntries([...found].map(([, key = "", value = ""]) => [key, unescapeJaasValue(value)]));
}

const unescapeJaasValue = (text: string): string =>
  text.replaceAll(/\\(?:([0-3][0-7]{2})|(.))/g, (_, code: string | undefined, letter: string) =>
    code === undefined ? (ESCAPE_LETTERS[letter] ?? letter) : String.fromCharCode(Number.parseInt(code, 8)),
  );
