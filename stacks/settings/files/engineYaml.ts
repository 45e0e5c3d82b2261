/**
 * Parses YAML in the same way as the Pulumi engine, whose parser mixes YAML 1.1 and 1.2. `012` is octal, `1_000` is a
 * thousand, and an unquoted date is a timestamp. Bytes that are not text are rejected, even in a comment.
 */
import {
  type Document,
  isCollection,
  isPair,
  isScalar,
  type ParseOptions,
  parseDocument,
  Scalar,
  type ScalarTag,
  type Tags,
} from "yaml";
import { fileSizeProblem, type TextProblem } from "./limits.ts";
import { toPlainValues } from "./plainValues.ts";
import { addDuplicateKeyErrors, forEachYamlNode, type YamlTextOptions } from "./yamlText.ts";

/** Decodes a file as UTF-8, or as UTF-16 if it has a byte order mark, which some Windows editors write. */
export function decodeYamlBytes(bytes: Uint8Array): DecodedText {
  const decoded = decodeTextBytes(bytes, CONTROL_CHARACTER);
  const unreadable = decoded.unreadable ?? markdownFenceProblem(decoded.text);
  return { text: decoded.text, ...(unreadable && { unreadable }) };
}

interface DecodedText {
  readonly text: string;
  readonly unreadable?: TextProblem;
}

/** @param forbidden matches the characters that the text must not contain. UTF-16 without its mark has zero bytes. */
export function decodeTextBytes(bytes: Uint8Array, forbidden: RegExp | string = "\0"): DecodedText {
  const tooLarge = fileSizeProblem(bytes.length);
  if (tooLarge) return { text: "", unreadable: tooLarge };
  const encoding = BYTE_ORDER_MARKS.find(([, ...mark]) => mark.every((byte, i) => bytes[i] === byte))?.[0] ?? "utf-8";
  const text = new TextDecoder(encoding).decode(bytes).replaceAll(/\r\n?/g, "\n");
  const control = text.search(forbidden);
  const problemIndex = isValidEncoding(bytes, encoding) ? control : text.indexOf("\uFFFD");
  if (problemIndex === -1) return { text };
  const expected = "text in UTF-8, or in UTF-16 with its byte-order mark";
  const found = problemIndex === control ? "a control character" : `bytes that are not ${encoding.toUpperCase()}`;
  return {
    text,
    unreadable: {
      line: text.slice(0, problemIndex).split("\n").length,
      found,
      expected,
      remedy: "save the file as UTF-8",
    },
  };
}

/** Finds the fence of a code block that was copied from a page. An indented fence further down may be part of a value. */
function markdownFenceProblem(text: string): TextProblem | undefined {
  const fence = /^\s*(```|~~~)/.exec(text) ?? /^(```)/m.exec(text);
  if (fence === null) return undefined;
  return {
    line: text.slice(0, fence.index + fence[0].length).split("\n").length,
    found: `a Markdown code fence (${fence[1]})`,
    expected: "only the YAML inside the fence",
    remedy: `remove the lines that start with ${fence[1]}, and any text outside them`,
  };
}

const BYTE_ORDER_MARKS = [
  ["utf-16le", 0xff, 0xfe],
  ["utf-16be", 0xfe, 0xff],
] as const;

const CONTROL_CHARACTER = /[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u;

function isValidEncoding(bytes: Uint8Array, encoding: string): boolean {
  try {
    new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}

/** The options that give numbers, dates and merged mappings the same values as the engine does. */
export const PULUMI_YAML_OPTIONS: YamlTextOptions = {
  schema: "core",
  merge: true,
  customTags: (tags: Tags) => [NUMBER_TAG, ...tags],
};

/**
 * Parses YAML text like the engine, for callers that edit the document. Its `toJS` throws a ReferenceError if an alias is
 * invalid or a limit is exceeded.
 */
export function parsePulumiYaml(text: string, options: ParseOptions = {}): Document.Parsed {
  const document = parseDocument(text, { ...options, ...PULUMI_YAML_OPTIONS, uniqueKeys: false });
  addDuplicateKeyErrors(document);
  document.toJS = (): unknown => {
    const { values, problems } = toPlainValues([document]);
    if (problems[0]) throw new ReferenceError(`found ${problems[0].found}, expected ${problems[0].expected}`);
    return values[0];
  };
  return document;
}

/**
 * Finds keys that the engine reads as numbers, booleans, dates, mappings or null. The engine rejects a mapping that has
 * such a key.
 */
export function findNonStringKeys(document: Document): { readonly text: string; readonly offset: number }[] {
  const found: { text: string; offset: number }[] = [];
  forEachYamlNode(document.contents, (node) => {
    if (!isPair(node)) return;
    const { key } = node;
    if (isCollection(key)) found.push({ text: "{ … }", offset: key.range?.[0] ?? 0 });
    if (!isScalar(key) || typeof key.value === "symbol") return;
    if (typeof key.value === "string" && key.format !== DATE) return;
    found.push({ text: key.source ?? "", offset: key.range?.[0] ?? 0 });
  });
  return found;
}

const DATE = "DATE";

/** Resolves every plain scalar that starts like a number. */
const NUMBER_TAG: ScalarTag = {
  tag: "tag:yaml.org,2002:int",
  default: true,
  test: /^[-+.\d]/,
  resolve(text, onError) {
    const date = parseTimestamp(text);
    if (date !== undefined) return Object.assign(new Scalar(date), { format: DATE });
    if (/^[-+]?\.(?:inf|Inf|INF)$|^\.(?:nan|NaN|NAN)$/.test(text))
      onError(`${text} is not a valid number for a setting`);
    return parseNumber(text) ?? text;
  },
};

function parseNumber(text: string): number | undefined {
  const plain = text.replaceAll("_", "");
  const [, sign = "", octal, prefixed] =
    /^([-+]?)(?:0([0-7]+)|(0[xX][\da-fA-F]+|0[oO][0-7]+|0[bB][01]+))$/.exec(plain) ?? [];
  const literal = octal === undefined ? prefixed : `0o${octal}`;
  if (literal !== undefined) return sign === "-" ? -Number(literal) : Number(literal);
  if (!/^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/.test(plain)) return undefined;
  const value = Number(plain);
  return Number.isFinite(value) ? value : undefined;
}

/**
 * Returns the timestamp string that the engine produces for an unquoted date or time, such as `2030-01-31 00:00:00
 * +0000 UTC`. Returns undefined for any other text.
 */
function parseTimestamp(text: string): string | undefined {
  const parts = /^(\d{4})-(\d\d?)-(\d\d?)(?:([Tt ])(\d\d?):(\d\d?):(\d\d?)(?:\.(\d+))?(Z|[-+]\d\d:\d\d)?)?$/.exec(text);
  if (parts === null) return undefined;
  const [, year, month = "", day = "", separator, hour = "", minute = "", second = "", fraction = "", zone] = parts;
  // A time after `T` must have a zone, and a time after a space must not.
  if (separator !== undefined && (separator === " ") !== (zone === undefined)) return undefined;
  const pad = (part: string) => part.padStart(2, "0");
  const [date, time] = [`${year}-${pad(month)}-${pad(day)}`, [hour, minute, second].map(pad).join(":")];
  const parsed = new Date(`${date}T${time}Z`);
  if (Number.isNaN(parsed.getTime()) || parsed.toISOString().slice(0, 19) !== `${date}T${time}`) return undefined;
  const decimals = fraction.replace(/0+$/, "");
  const offset = zone === undefined || zone === "Z" ? undefined : zone.replace(":", "");
  return `${date} ${time}${decimals && `.${decimals}`} ${offset === undefined ? "+0000 UTC" : `${offset} ${offset}`}`;
}
