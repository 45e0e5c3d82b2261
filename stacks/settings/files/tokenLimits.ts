/**
 * Checks the limits of a large YAML text before it is parsed. The lexer needs no memory and stops at the first limit,
 * whereas the syntax tree takes hundreds of bytes for each token.
 */
import { CST, Lexer } from "yaml";
import { MAX_MAPPING_KEYS, MAX_YAML_DEPTH, MAX_YAML_VALUES, SMALLER_FILE_REMEDY, type TextProblem } from "./limits.ts";
import { TOO_DEEP } from "./plainValues.ts";

/** A key or a value comes with up to three other tokens, such as indentation, a colon and a line break. */
const MAX_TOKENS = 4 * MAX_YAML_VALUES;
/** A text of this length is parsed quickly whatever it contains. */
const HARMLESS_LENGTH = 200_000;

const VALUE_TOKENS: ReadonlySet<string | null> = new Set([
  "scalar",
  "single-quoted-scalar",
  "double-quoted-scalar",
  "alias",
  "flow-map-start",
  "flow-seq-start",
  "seq-item-ind",
  "doc-start",
]);

interface Token {
  readonly type: CST.TokenType | null;
  readonly line: number;
  /** The width of the spaces and dashes that the line starts with, up to this token. */
  readonly indent: number;
}

function* tokensOf(text: string): Generator<Token> {
  let [line, indent, isInIndent, isScalarText] = [1, 0, true, false];
  for (const source of new Lexer().lex(text)) {
    // The lexer announces a plain or block scalar with a marker. The text that follows may look like any other token.
    const type: Token["type"] = isScalarText ? null : CST.tokenType(source);
    if (!isScalarText) yield { type, line, indent };
    isScalarText = type === "scalar";
    for (let at = source.indexOf("\n"); at !== -1; at = source.indexOf("\n", at + 1)) line += 1;
    if (source.endsWith("\n")) [indent, isInIndent] = [0, true];
    else if (isInIndent && (type === "space" || type === "seq-item-ind")) indent += source.length;
    else if (type !== "doc-mode") isInIndent = false;
  }
}

const overLimit = (line: number, count: number, what: string, remedy = SMALLER_FILE_REMEDY): TextProblem => {
  const limit = `${count.toLocaleString("en-US")} ${what}`;
  return { line, found: `more than ${limit}`, expected: `at most ${limit}`, remedy };
};

const INDICATORS: ReadonlySet<number> = new Set(Buffer.from("\n\t:,[]{}\"'"));
const [SPACE, COLON, DASH, BRACKET, BRACE] = Buffer.from(" :-[{");

/**
 * Whether a text has too few words and separators to reach the limits on their numbers. Counting them is much
 * faster than the lexer. Such a text cannot nest more deeply than a short one, whose depth is checked after parsing.
 */
function hasFewTokens(text: string): boolean {
  let [pieces, colons, openings] = [0, 0, 0];
  let previous = "indicator";
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    const kind = code === SPACE ? "space" : INDICATORS.has(code) ? "indicator" : "word";
    if (kind === "indicator" || kind !== previous) pieces += 1;
    if (code === COLON) colons += 1;
    if (code === BRACKET || code === BRACE || (code === DASH && previous !== "word")) openings += 1;
    previous = kind;
  }
  return pieces <= MAX_YAML_VALUES / 2 && colons <= MAX_MAPPING_KEYS && openings <= HARMLESS_LENGTH / 4;
}

export function findTokenLimitProblem(text: string): TextProblem | undefined {
  if (text.length <= HARMLESS_LENGTH || hasFewTokens(text)) return undefined;
  let [tokens, values, dashesInLine] = [0, 0, 0];
  // The mappings that are open, and the lists in brackets. The innermost is last.
  const blocks: { readonly indent: number; keys: number }[] = [];
  const brackets: { keys: number }[] = [];
  const closeBlocksBeyond = (indent: number): void => {
    while ((blocks.at(-1)?.indent ?? -1) > indent) blocks.pop();
  };
  /** Returns the number of keys that the mapping has so far. */
  const addKey = (indent: number): number => {
    if (brackets.length === 0) {
      closeBlocksBeyond(indent);
      if (blocks.at(-1)?.indent !== indent) blocks.push({ indent, keys: 0 });
    }
    const mapping = brackets.at(-1) ?? blocks.at(-1);
    return mapping ? ++mapping.keys : 0;
  };

  for (const { type, line, indent } of tokensOf(text)) {
    if (type === "newline") dashesInLine = 0;
    else if (type === "flow-map-start" || type === "flow-seq-start") brackets.push({ keys: 0 });
    else if (type === "flow-map-end" || type === "flow-seq-end") brackets.pop();
    else if (type === "doc-start") closeBlocksBeyond(-1);
    else if (type === "seq-item-ind") {
      dashesInLine += 1;
      closeBlocksBeyond(indent);
    } else if (type === "map-value-ind" && addKey(indent) > MAX_MAPPING_KEYS)
      return overLimit(
        line,
        MAX_MAPPING_KEYS,
        "keys in one mapping",
        "split the topics or users over several clusters",
      );
    if (brackets.length + dashesInLine > MAX_YAML_DEPTH) return { line, ...TOO_DEEP };
    if (VALUE_TOKENS.has(type) && ++values > MAX_YAML_VALUES)
      return overLimit(line, MAX_YAML_VALUES, "keys and values");
    if (++tokens > MAX_TOKENS) return overLimit(line, MAX_TOKENS, "words, separators and line breaks");
  }
  return undefined;
}
