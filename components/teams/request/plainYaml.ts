/**
 * Parses YAML from untrusted authors. It accepts mappings, lists, strings and numbers in a single document of limited
 * size. It rejects tags, and also anchors, with which a few lines can expand to millions of values.
 */
import { isAlias, isMap, isScalar, isSeq, LineCounter, type Node, parseDocument } from "yaml";
import { type RequestProblem, requestProblem } from "./problem.ts";

/** This is enough for a few thousand topics. A ConfigMap can hold four times as much. */
const MAX_BYTES = 256 * 1024;
/** This is deeper than any valid request. */
const MAX_DEPTH = 8;

export interface ParsedUntrustedYaml {
  /** The part of the document that could be parsed. */
  readonly tree: Readonly<Record<string, unknown>>;
  readonly problems: RequestProblem[];
  /** Returns the line of a value, or of its nearest parent. */
  readonly lineOf: (at: readonly string[]) => number;
}

const unreadableProblem = (line: number, found: string, expected: string, remedy: string): RequestProblem => ({
  ...requestProblem("request-unreadable", [], { found, expected, remedy }),
  line,
});

export function parseUntrustedYaml(text: string): ParsedUntrustedYaml {
  const empty = { tree: {}, lineOf: () => 1 };
  const bytes = Buffer.byteLength(text);
  if (bytes > MAX_BYTES) {
    const [found, expected] = [`${Math.ceil(bytes / 1024)} KiB`, `at most ${MAX_BYTES / 1024} KiB`];
    return {
      ...empty,
      problems: [unreadableProblem(1, found, expected, "split it, for example into one request per application")],
    };
  }
  try {
    return parseWithinLimits(text);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const problem = unreadableProblem(
      1,
      "lists or mappings that are nested too deeply",
      "topics and users",
      "correct the text",
    );
    return { ...empty, problems: [problem] };
  }
}

function parseWithinLimits(text: string): ParsedUntrustedYaml {
  const counter = new LineCounter();
  const lineAt = (offset = 0): number => counter.linePos(offset).line;
  // Duplicate keys are detected below, because the parser's own check takes quadratic time.
  const options = { lineCounter: counter, prettyErrors: false, stringKeys: true, uniqueKeys: false } as const;
  const { contents, errors } = parseDocument(text, { ...options, schema: "core", logLevel: "error" });
  // Report only the first error, because one mistake also breaks the lines after it.
  const [error] = errors;
  // The parser is recursive, so extreme nesting overflows its stack. No valid request is nested that deeply.
  if (error?.message.includes("call stack")) throw new RangeError(error.message);
  if (error) {
    const remedy = error.code === "TAB_AS_INDENT" ? "indent the line with spaces" : "correct the line";
    const problem = unreadableProblem(lineAt(error.pos[0]), error.message, "YAML", remedy);
    return { tree: {}, problems: [problem], lineOf: () => lineAt(error.pos[0]) };
  }

  const problems: RequestProblem[] = [];
  const lines = new Map<string, number>();
  const toPlainValue = (node: Node | null, at: readonly string[]): unknown => {
    if (node === null) return null;
    const line = lineAt(node.range?.[0]);
    const refuse = (found: string): null => {
      problems.push(unreadableProblem(line, found, "text, numbers, lists and mappings", "write the value itself"));
      return null;
    };
    if (isAlias(node) || node.anchor !== undefined) return refuse("an anchor");
    if (node.tag !== undefined) return refuse(`the tag ${node.tag}`);
    if (isScalar(node)) return node.value;
    if (at.length >= MAX_DEPTH) return refuse("too many levels");
    if (isSeq(node)) return node.items.map((item, index) => toPlainValue(item as Node | null, [...at, String(index)]));
    if (!isMap(node)) return refuse("something else");
    const entries = new Map<string, unknown>();
    for (const { key, value } of node.items) {
      const [name, keyLine] = isScalar(key) ? [String(key.value), lineAt(key.range?.[0])] : ["", line];
      const path = [...at, name];
      if (entries.has(name)) {
        const remedy = "remove one of the two";
        problems.push({
          ...requestProblem("duplicate-key", path, {
            found: "a duplicate key",
            expected: "each key once",
            remedy,
          }),
          line: keyLine,
        });
      }
      lines.set(JSON.stringify(path), keyLine);
      entries.set(name, toPlainValue(value as Node | null, path));
    }
    return Object.fromEntries(entries);
  };
  const tree = contents === null ? {} : toPlainValue(contents, []);
  const isMapping = typeof tree === "object" && tree !== null && !Array.isArray(tree);
  if (!isMapping && problems.length === 0)
    problems.push(unreadableProblem(1, "no mapping", "a mapping with the keys topics and users", "begin with topics:"));
  const lineOf = (at: readonly string[]): number =>
    lines.get(JSON.stringify(at)) ?? (at.length === 0 ? 1 : lineOf(at.slice(0, -1)));
  return { tree: isMapping ? (tree as Record<string, unknown>) : {}, problems, lineOf };
}
