/**
 * Parses the paths that `--set` accepts, such as `kafka.heap` and `topics.items["user.events"].partitions`. The
 * brackets are optional:
 *
 * - In a map of properties, the rest of the path is one key: `kafka.config.log.segment.bytes`.
 * - For an existing topic or namespace, the longest matching name wins: `topics.items.user.events.partitions`.
 * - For a new topic or namespace, the last word is the setting and everything before it is the name.
 */
import { getAtPath, isJsonObject, type JsonObject } from "../../components/shared/settings/path.ts";

/**
 * The maps whose keys users choose. In `path`, `*` matches any one name. If `entries` is true, each key names an entry
 * with settings below it, such as a topic. Otherwise each key is a property name with a plain value.
 */
const FREE_FORM_MAPS: readonly { readonly path: readonly string[]; readonly entries: boolean }[] = [
  { path: ["labels"], entries: false },
  { path: ["kafka", "config"], entries: false },
  { path: ["*", "logLevels"], entries: false },
  { path: ["topics", "items"], entries: true },
  { path: ["users", "items"], entries: true },
  { path: ["externalAccess", "routeLabels"], entries: false },
  { path: ["externalAccess", "annotations"], entries: false },
  { path: ["externalAccess", "bootstrapAnnotations"], entries: false },
  { path: ["externalAccess", "brokerAnnotations", "*"], entries: false },
  { path: ["listeners", "additional", "*", "annotations"], entries: false },
  { path: ["listeners", "additional", "*", "bootstrapAnnotations"], entries: false },
  { path: ["listeners", "additional", "*", "brokerAnnotations", "*"], entries: false },
  { path: ["monitoring", "prometheus", "labels"], entries: false },
  { path: ["monitoring", "labels"], entries: false },
  { path: ["topics", "items", "*", "config"], entries: false },
  { path: ["clients", "producer"], entries: false },
  { path: ["clients", "consumer"], entries: false },
  { path: ["clients", "namespaces"], entries: true },
  { path: ["clients", "namespaces", "*", "labels"], entries: false },
  { path: ["clients", "namespaces", "*", "env"], entries: false },
  { path: ["controllers", "nodeSelector"], entries: false },
  { path: ["scheduling", "nodeSelector"], entries: false },
  { path: ["kafka", "pools", "*", "nodeSelector"], entries: false },
];

/** Splits a path into its keys. Names that contain dots are looked up in `lowerTree`, the merged lower layers. */
export function parseSetFlagPath(text: string, lowerTree: JsonObject): string[] {
  let rest = tokenize(text);
  const path: string[] = [];
  while (rest.length > 0) {
    const [first] = rest;
    if (first === undefined) break;
    const map = FREE_FORM_MAPS.find((candidate) => matches(candidate.path, path));
    const wordCount =
      map === undefined || first.quoted ? 1 : map.entries ? entryNameLength(rest, path, lowerTree) : rest.length;
    const words = rest.slice(0, wordCount).map(({ word }) => word);
    path.push(words.join("."));
    rest = rest.slice(wordCount);
  }
  return path;
}

interface Token {
  readonly word: string;
  readonly quoted: boolean;
}

function tokenize(text: string): Token[] {
  const found: Token[] = [];
  for (const match of text.matchAll(/\[\s*(?:"([^"]*)"|'([^']*)'|([^\]]*))\s*\]|([^.[\]]+)/g)) {
    const [, double, single, bare, plain] = match;
    const quoted = double ?? single ?? bare;
    found.push({ word: quoted ?? plain ?? "", quoted: quoted !== undefined });
  }
  return found;
}

function matches(pattern: readonly string[], path: readonly string[]): boolean {
  return pattern.length === path.length && pattern.every((word, i) => word === "*" || word === path[i]);
}

function entryNameLength(rest: readonly Token[], path: readonly string[], lowerTree: JsonObject): number {
  const names = getAtPath(lowerTree, path);
  const stop = rest.findIndex(({ quoted }) => quoted);
  const maxLength = stop === -1 ? rest.length : stop;
  for (let length = maxLength; length > 0 && isJsonObject(names); length--) {
    const name = rest.slice(0, length).map(({ word }) => word);
    if (Object.hasOwn(names, name.join("."))) return length;
  }
  const nestedMapIndex = rest.findIndex(({ word }, i) => i > 0 && i < rest.length - 1 && NESTED_MAP_KEYS.has(word));
  return nestedMapIndex > 0 ? nestedMapIndex : Math.max(1, maxLength - 1);
}

/**
 * The settings of an entry that are maps themselves. They mark where a new entry's name ends, so the topic in
 * `topics.items.a.b.config.segment.ms` is `a.b`.
 */
const NESTED_MAP_KEYS = new Set(["config", "labels", "env", "certificateSubjects"]);
