/**
 * YAML as the engine reads it. Its reader is one for YAML 1.1 and 1.2 at once: `012` is octal, `1_000` a thousand and an unquoted date a
 * timestamp, while bytes that are no text are refused, even in a comment.
 */
import {
  type Document,
  isCollection,
  isScalar,
  type ParseOptions,
  parseDocument,
  Scalar,
  type ScalarTag,
  type Tags,
  visit,
  YAMLParseError,
} from "yaml";

/** What keeps the engine from reading a file. */
export interface Unreadable {
  readonly line: number;
  readonly found: string;
  readonly expected: string;
  readonly remedy: string;
}

/** The text of a file: UTF-8, or UTF-16 that says so, as editors on Windows write it. */
export function decodeYaml(bytes: Uint8Array): { readonly text: string; readonly unreadable?: Unreadable } {
  const encoding = MARKS.find(([, ...mark]) => mark.every((byte, i) => bytes[i] === byte))?.[0] ?? "utf-8";
  const text = new TextDecoder(encoding).decode(bytes).replaceAll(/\r\n?/g, "\n");
  const control = text.search(CONTROL);
  const at = isWhole(bytes, encoding) ? control : text.indexOf("\uFFFD");
  if (at === -1) return { text };
  const expected = "text in UTF-8, or in UTF-16 with its byte-order mark";
  const found = at === control ? "a control character" : `bytes that are not ${encoding.toUpperCase()}`;
  return {
    text,
    unreadable: { line: text.slice(0, at).split("\n").length, found, expected, remedy: "save the file as UTF-8" },
  };
}

const MARKS = [
  ["utf-16le", 0xff, 0xfe],
  ["utf-16be", 0xfe, 0xff],
] as const;

const CONTROL = /[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u;

function isWhole(bytes: Uint8Array, encoding: string): boolean {
  try {
    new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}

/** Parses text; numbers, dates and merged mappings come out as the engine has them. */
export function parseYaml(text: string, options: ParseOptions = {}): Document.Parsed {
  const schema = { schema: "core", merge: true, customTags: (tags: Tags) => [NUMBER, ...tags] };
  const document = parseDocument(text, { ...options, ...schema, uniqueKeys: false });
  const doubled = doubledKeys(document);
  if (doubled.length > 0) document.errors = [...document.errors, ...doubled].sort((a, b) => a.pos[0] - b.pos[0]);
  const toJS = document.toJS.bind(document);
  document.toJS = (stated): unknown => toJS({ maxAliasCount: MOST_ALIASES, ...stated });
  return document;
}

/** Hundreds of topics may share an anchor, which the engine takes; the parser's own limit is 100. */
const MOST_ALIASES = 1_000_000;

/** Keys that stand twice in a mapping. The parser itself would compare each key with all before it: most of the time for many topics. */
function doubledKeys(document: Document): YAMLParseError[] {
  const errors: YAMLParseError[] = [];
  visit(document, {
    Map(_, { items }) {
      const seen = new Set<unknown>();
      for (const { key } of items) {
        if (!isScalar(key)) continue;
        const offset = key.range?.[0] ?? 0;
        if (seen.has(key.value))
          errors.push(new YAMLParseError([offset, offset + 1], "DUPLICATE_KEY", "Map keys must be unique"));
        seen.add(key.value);
      }
    },
  });
  return errors;
}

/** Keys that the engine takes for numbers, truth values, dates, mappings or nothing: it refuses a mapping with one. */
export function keysOfNoText(document: Document): { readonly text: string; readonly offset: number }[] {
  const found: { text: string; offset: number }[] = [];
  visit(document, {
    Pair(_, { key }) {
      if (isCollection(key)) found.push({ text: "{ … }", offset: key.range?.[0] ?? 0 });
      if (!isScalar(key) || typeof key.value === "symbol") return;
      if (typeof key.value === "string" && key.format !== DATE) return;
      found.push({ text: key.source ?? "", offset: key.range?.[0] ?? 0 });
    },
  });
  return found;
}

const DATE = "DATE";

/** Every plain scalar that begins like a number. */
const NUMBER: ScalarTag = {
  tag: "tag:yaml.org,2002:int",
  default: true,
  test: /^[-+.\d]/,
  resolve(text, onError) {
    const date = timestamp(text);
    if (date !== undefined) return Object.assign(new Scalar(date), { format: DATE });
    if (/^[-+]?\.(?:inf|Inf|INF)$|^\.(?:nan|NaN|NAN)$/.test(text))
      onError(`${text} is no number that a setting can have`);
    return number(text) ?? text;
  },
};

function number(text: string): number | undefined {
  const plain = text.replaceAll("_", "");
  const [, sign = "", octal, whole] =
    /^([-+]?)(?:0([0-7]+)|(0[xX][\da-fA-F]+|0[oO][0-7]+|0[bB][01]+))$/.exec(plain) ?? [];
  const based = octal === undefined ? whole : `0o${octal}`;
  if (based !== undefined) return sign === "-" ? -Number(based) : Number(based);
  if (!/^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/.test(plain)) return undefined;
  const value = Number(plain);
  return Number.isFinite(value) ? value : undefined;
}

/** The text that the engine makes of an unquoted date; see engineValue.ts for what becomes of a whole day. */
function timestamp(text: string): string | undefined {
  const parts = /^(\d{4})-(\d\d?)-(\d\d?)(?:([Tt ])(\d\d?):(\d\d?):(\d\d?)(?:\.(\d+))?(Z|[-+]\d\d:\d\d)?)?$/.exec(text);
  if (parts === null) return undefined;
  const [, year, month = "", day = "", separator, hour = "", minute = "", second = "", fraction = "", zone] = parts;
  // After a T there is a zone, after a blank none.
  if (separator !== undefined && (separator === " ") !== (zone === undefined)) return undefined;
  const two = (part: string) => part.padStart(2, "0");
  const [date, time] = [`${year}-${two(month)}-${two(day)}`, [hour, minute, second].map(two).join(":")];
  const given = new Date(`${date}T${time}Z`);
  if (Number.isNaN(given.getTime()) || given.toISOString().slice(0, 19) !== `${date}T${time}`) return undefined;
  const decimals = fraction.replace(/0+$/, "");
  const offset = zone === undefined || zone === "Z" ? undefined : zone.replace(":", "");
  return `${date} ${time}${decimals && `.${decimals}`} ${offset === undefined ? "+0000 UTC" : `${offset} ${offset}`}`;
}
