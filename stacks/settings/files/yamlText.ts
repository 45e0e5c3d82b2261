/** Parses YAML text in time and memory that are proportional to its size, and within the limits of limits.ts. */
import {
  type Document,
  type DocumentOptions,
  isCollection,
  isMap,
  isPair,
  isScalar,
  LineCounter,
  type ParseOptions,
  parseAllDocuments,
  parseDocument,
  type SchemaOptions,
  YAMLParseError,
} from "yaml";
import { fileSizeProblem, type TextProblem } from "./limits.ts";
import { TOO_DEEP, toPlainValues } from "./plainValues.ts";
import { findTokenLimitProblem } from "./tokenLimits.ts";

export interface YamlTextOptions extends ParseOptions, DocumentOptions, SchemaOptions {
  /** Whether a second document is a syntax error. An empty text then counts as one document. */
  readonly isSingleDocument?: boolean;
}

export interface ParsedYamlText {
  /** The syntax trees, whose `errors` include duplicate keys. There are none if the text is too large or too deep. */
  readonly documents: readonly Document.Parsed[];
  /** The plain value of each document. There are none if there is a problem or a syntax error. Do not modify them. */
  readonly values: readonly unknown[];
  /** Exceeded limits and invalid aliases. Syntax errors are in `documents`. */
  readonly problems: readonly TextProblem[];
  readonly lineAt: (offset: number) => number;
}

/** Parses one or many YAML documents into plain values. Merge keys (`<<`) are applied. */
export function parseYamlText(text: string, { isSingleDocument, ...options }: YamlTextOptions = {}): ParsedYamlText {
  const lineCounter = options.lineCounter ?? new LineCounter();
  const lineAt = (offset: number): number => lineCounter.linePos(offset).line;
  const refuse = (problem: TextProblem) => ({ documents: [], values: [], problems: [problem], lineAt });
  const tooLarge = fileSizeProblem(text.length) ?? findTokenLimitProblem(text);
  if (tooLarge) return refuse(tooLarge);

  const all = { merge: true, prettyErrors: false, ...options, lineCounter, uniqueKeys: false };
  let documents: Document.Parsed[];
  try {
    documents = withoutDebuggingCosts(() =>
      isSingleDocument ? [parseDocument(text, all)] : [...parseAllDocuments(text, all)],
    );
    const overflow = documents.flatMap(({ errors }) => errors).find(({ code }) => code === "RESOURCE_EXHAUSTION");
    if (overflow) return refuse({ line: lineAt(overflow.pos[0]), ...TOO_DEEP });
    for (const document of documents) addDuplicateKeyErrors(document);
  } catch (error) {
    // The parser is recursive, so extreme nesting overflows the stack.
    if (error instanceof RangeError) return refuse({ line: 1, ...TOO_DEEP });
    throw error;
  }
  const { values, problems } = toPlainValues(documents);
  return {
    documents,
    values: documents.some(({ errors }) => errors.length > 0) ? [] : values,
    problems: problems.map(({ offset, ...problem }) => ({ line: lineAt(offset), ...problem })),
    lineAt,
  };
}

/**
 * The parser creates an Error for each mistake, and a file that is not YAML can have one on every line. It also reads
 * `process.env.LOG_TOKENS` for each token, and each read searches the whole environment.
 */
function withoutDebuggingCosts<T>(parse: () => T): T {
  const [{ stackTraceLimit }, { env }] = [Error, process];
  Error.stackTraceLimit = 0;
  process.env = {};
  try {
    return parse();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
    process.env = env;
  }
}

/** Calls `onNode` for each node and pair, parents first. The library's `visit` copies the path for each of them. */
export function forEachYamlNode(node: unknown, onNode: (node: unknown) => void): void {
  onNode(node);
  if (isPair(node)) {
    forEachYamlNode(node.key, onNode);
    forEachYamlNode(node.value, onNode);
  } else if (isCollection(node)) {
    for (const item of node.items) forEachYamlNode(item, onNode);
  }
}

/**
 * Finds keys that appear twice in a mapping. It replaces the parser's own check, which is slow for many topics because
 * it compares each key with all earlier keys.
 */
export function addDuplicateKeyErrors(document: Document): void {
  const errors: YAMLParseError[] = [];
  forEachYamlNode(document.contents, (node) => {
    if (!isMap(node)) return;
    const seen = new Set<unknown>();
    for (const { key } of node.items) {
      if (!isScalar(key)) continue;
      const offset = key.range?.[0] ?? 0;
      if (seen.has(key.value))
        errors.push(new YAMLParseError([offset, offset + 1], "DUPLICATE_KEY", "Map keys must be unique"));
      seen.add(key.value);
    }
  });
  if (errors.length > 0) document.errors = [...document.errors, ...errors].sort((a, b) => a.pos[0] - b.pos[0]);
}
