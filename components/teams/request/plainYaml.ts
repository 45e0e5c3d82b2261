/**
 * YAML by people whom the reader need not trust: mappings, lists, text and numbers, in one document of limited size. Anchors, by which a
 * few lines stand for millions of values, and tags are refused.
 */
import { isAlias, isMap, isScalar, isSeq, LineCounter, type Node, parseDocument } from "yaml";
import { type RequestProblem, refusal } from "./problem.ts";

/** A few thousand topics; a ConfigMap holds four times as much. */
const MOST_BYTES = 256 * 1024;
/** Deeper than anything that a request can say. */
const MOST_LEVELS = 8;

export interface PlainYaml {
  /** What could be read. */
  readonly tree: Readonly<Record<string, unknown>>;
  readonly problems: RequestProblem[];
  /** Line of a value, or of the nearest thing around it. */
  readonly lineOf: (at: readonly string[]) => number;
}

const unreadable = (line: number, found: string, expected: string, remedy: string): RequestProblem => ({
  ...refusal("request-unreadable", [], { found, expected, remedy }),
  line,
});

export function readYaml(text: string): PlainYaml {
  const empty = { tree: {}, lineOf: () => 1 };
  const bytes = Buffer.byteLength(text);
  if (bytes > MOST_BYTES) {
    const [found, expected] = [`${Math.ceil(bytes / 1024)} KiB`, `at most ${MOST_BYTES / 1024} KiB`];
    return { ...empty, problems: [unreadable(1, found, expected, "split it: each application may have its own")] };
  }
  try {
    return read(text);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const problem = unreadable(
      1,
      "lists or mappings in each other without end",
      "topics and users",
      "correct the text",
    );
    return { ...empty, problems: [problem] };
  }
}

function read(text: string): PlainYaml {
  const counter = new LineCounter();
  const lineAt = (offset = 0): number => counter.linePos(offset).line;
  // Keys are compared here: the parser takes a time that grows with the square of their number.
  const options = { lineCounter: counter, prettyErrors: false, stringKeys: true, uniqueKeys: false } as const;
  const { contents, errors } = parseDocument(text, { ...options, schema: "core", logLevel: "error" });
  // One mistake makes the lines after it wrong as well.
  const [error] = errors;
  // The parser calls itself for each level, and so many levels are no request.
  if (error?.message.includes("call stack")) throw new RangeError(error.message);
  if (error) {
    const remedy = error.code === "TAB_AS_INDENT" ? "indent the line by blanks" : "correct the line";
    const problem = unreadable(lineAt(error.pos[0]), error.message, "YAML", remedy);
    return { tree: {}, problems: [problem], lineOf: () => lineAt(error.pos[0]) };
  }

  const problems: RequestProblem[] = [];
  const lines = new Map<string, number>();
  const plain = (node: Node | null, at: readonly string[]): unknown => {
    if (node === null) return null;
    const line = lineAt(node.range?.[0]);
    const refuse = (found: string): null => {
      problems.push(unreadable(line, found, "text, numbers, lists and mappings", "write the value itself"));
      return null;
    };
    if (isAlias(node) || node.anchor !== undefined) return refuse("an anchor");
    if (node.tag !== undefined) return refuse(`the tag ${node.tag}`);
    if (isScalar(node)) return node.value;
    if (at.length >= MOST_LEVELS) return refuse("too many levels");
    if (isSeq(node)) return node.items.map((item, index) => plain(item as Node | null, [...at, String(index)]));
    if (!isMap(node)) return refuse("something else");
    const entries = new Map<string, unknown>();
    for (const { key, value } of node.items) {
      const [name, place] = isScalar(key) ? [String(key.value), lineAt(key.range?.[0])] : ["", line];
      const path = [...at, name];
      if (entries.has(name)) {
        const remedy = "take one of the two out";
        problems.push({
          ...refusal("duplicate-key", path, { found: "the key a second time", expected: "each key once", remedy }),
          line: place,
        });
      }
      lines.set(JSON.stringify(path), place);
      entries.set(name, plain(value as Node | null, path));
    }
    return Object.fromEntries(entries);
  };
  const tree = contents === null ? {} : plain(contents, []);
  const isMapping = typeof tree === "object" && tree !== null && !Array.isArray(tree);
  if (!isMapping && problems.length === 0)
    problems.push(unreadable(1, "no mapping", "topics and users, each with its entries", "begin with topics:"));
  const lineOf = (at: readonly string[]): number =>
    lines.get(JSON.stringify(at)) ?? (at.length === 0 ? 1 : lineOf(at.slice(0, -1)));
  return { tree: isMapping ? (tree as Record<string, unknown>) : {}, problems, lineOf };
}
