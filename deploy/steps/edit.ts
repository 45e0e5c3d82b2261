/**
 * Sets values in the text of a stack file, and preserves everything else, including comments, order, quotes and line
 * endings.
 */
import { type Document, isMap, isScalar, type Node, type Pair, stringify, type YAMLMap } from "yaml";
import { isJsonObject } from "../../components/shared/settings/path.ts";
import { parsePulumiYaml } from "../../stacks/settings/files/engineYaml.ts";
import type { SettingChange } from "./procedure.ts";

/** A range of the text and its replacement. */
interface TextEdit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/**
 * Applies the changes to the text of a stack file.
 * @param project the name of the Pulumi project, which prefixes the keys of its settings
 * @throws Error if a value cannot be edited in place, for example behind an alias. No partial edit is returned.
 */
export function editStackFile(text: string, project: string, changes: readonly SettingChange[]): string {
  const lineEnd = text.includes("\r\n") ? "\r\n" : "\n";
  const edited = changes.reduce(
    (current, [path, value]) => applyChange(current, project, path, value),
    text.replaceAll("\r\n", "\n"),
  );
  return edited.replaceAll("\n", lineEnd);
}

function applyChange(text: string, project: string, [key, ...rest]: SettingChange[0], value: unknown): string {
  const document = parsePulumiYaml(text);
  const settings = document.get("config", true);
  const names = [`${project}:${key}`, key, `${project}:config:${key}`];
  const existingKey = names.find((name) => isMap(settings) && settings.has(name)) ?? `${project}:${key}`;
  const path = ["config", existingKey, ...rest];
  const edit = value === undefined ? editToRemove(text, document, path) : editToSet(text, document, path, value);
  return edit === undefined ? text : text.slice(0, edit.from) + edit.text + text.slice(edit.to);
}

const pairKey = ({ key }: Pair): string => String(isScalar(key) ? key.value : key);
const findPair = (map: YAMLMap, name: string): Pair | undefined => map.items.find((pair) => pairKey(pair) === name);
const toFlowYaml = (value: unknown): string => stringify(value, { collectionStyle: "flow", lineWidth: 0 }).trimEnd();
const nodeRange = (node: unknown): readonly [from: number, to: number] => {
  const [from = 0, to = 0] = (node as Node | null)?.range ?? [];
  return [from, to];
};

/** Wraps a value in the mappings that don't exist yet. */
const nestValue = (path: readonly string[], value: unknown): unknown =>
  path.reduceRight((inner: unknown, name) => ({ [name]: inner }), value);

function editToSet(text: string, document: Document, path: readonly string[], value: unknown): TextEdit {
  let map: unknown = document.contents;
  for (const [depth, name] of path.entries()) {
    if (!isMap(map))
      throw new Error(
        `${path.slice(1, depth).join(".")} cannot be edited in place. Write it as a plain mapping in the stack file, and run the command again.`,
      );
    const pair = findPair(map, name);
    const rest = path.slice(depth + 1);
    if (pair === undefined) return editToInsert(text, map, name, nestValue(rest, value));
    const isEmpty = pair.value === null || (isScalar(pair.value) && pair.value.value === null);
    if (rest.length === 0 || isEmpty) return editToReplace(text, pair, nestValue(rest, value));
    map = pair.value;
  }
  throw new Error("A path must have at least one name.");
}

function editToReplace(text: string, pair: Pair, value: unknown): TextEdit {
  const [, endOfKey] = nodeRange(pair.key);
  const [from, to] = nodeRange(pair.value);
  // A bare `key:` has no value to replace, so insert after the colon.
  const colon = text.indexOf(":", endOfKey) + 1;
  if (to <= from) return { from: colon, to: colon, text: ` ${toFlowYaml(value)}` };
  // A block's range includes the line break after its last line, which must stay.
  return {
    from: isMap(pair.value) && !pair.value.flow ? colon : from,
    to: trimmedEnd(text, from, to),
    text: isMap(pair.value) && !pair.value.flow ? ` ${toFlowYaml(value)}` : toFlowYaml(value),
  };
}

const trimmedEnd = (text: string, from: number, to: number): number => from + text.slice(from, to).trimEnd().length;

function editToInsert(text: string, map: YAMLMap, name: string, value: unknown): TextEdit {
  const entry = toFlowYaml({ [name]: value })
    .replace(/^\{ ?/, "")
    .replace(/ ?\}$/, "");
  const last = map.items.at(-1);
  const [from, to] = nodeRange(map);
  if (last === undefined) return { from, to, text: `{ ${entry} }` };
  const [start, end] = nodeRange(last.value ?? last.key);
  const after = Math.max(trimmedEnd(text, start, end), nodeRange(last.key)[1]);
  if (map.flow) return { from: after, to: after, text: `, ${entry}` };
  // Insert below the last entry, after any comment on its line.
  const lineEnd = text.indexOf("\n", after);
  const insertAt = lineEnd === -1 ? text.length : lineEnd;
  const [first] = nodeRange(map.items[0]?.key);
  const indent = " ".repeat(first - (text.lastIndexOf("\n", first - 1) + 1));
  return { from: insertAt, to: insertAt, text: `\n${indent}${entry}` };
}

/** Returns the edit that removes an entry, or undefined if the entry does not exist. */
function editToRemove(text: string, document: Document, path: readonly string[]): TextEdit | undefined {
  const parent = document.getIn(path.slice(0, -1), true);
  const pair = isMap(parent) ? findPair(parent, path.at(-1) ?? "") : undefined;
  if (pair === undefined || !isMap(parent)) return undefined;
  // An empty block mapping would be null, which the engine does not accept as a mapping.
  if (parent.items.length === 1) {
    const [from, to] = nodeRange(parent);
    return { from, to: trimmedEnd(text, from, to), text: "{}" };
  }
  const [from] = nodeRange(pair.key);
  const [start, end] = nodeRange(pair.value ?? pair.key);
  const to = Math.max(trimmedEnd(text, start, end), nodeRange(pair.key)[1]);
  if (!parent.flow) {
    const line = text.lastIndexOf("\n", from) + 1;
    const next = text.indexOf("\n", to);
    return { from: line, to: next === -1 ? text.length : next + 1, text: "" };
  }
  const index = parent.items.indexOf(pair);
  const following = parent.items[index + 1];
  if (following !== undefined) return { from, to: nodeRange(following.key)[0], text: "" };
  const before = parent.items[index - 1];
  const [begin, close] = nodeRange(before?.value ?? before?.key);
  return { from: trimmedEnd(text, begin, close), to, text: "" };
}

/**
 * Whether the two texts have the same settings apart from the changes. This guards against an edit that hit something
 * else.
 */
export function differsOnlyByChanges(
  before: string,
  after: string,
  project: string,
  changes: readonly SettingChange[],
): boolean {
  const parseSettings = (text: string): Record<string, unknown> => {
    const { config } = parsePulumiYaml(text).toJS() as { config?: Record<string, unknown> };
    const entries = Object.entries(config ?? {}).map(
      ([key, value]) => [key.replace(`${project}:`, "").replace(/^config:/, ""), value] as const,
    );
    return Object.fromEntries(entries);
  };
  const [expected, found] = [parseSettings(before), parseSettings(after)];
  for (const [[...path], value] of changes) setAtPath(expected, path, value);
  return JSON.stringify(sortKeys(expected)) === JSON.stringify(sortKeys(found));
}

function setAtPath(tree: Record<string, unknown>, path: readonly string[], value: unknown): void {
  const [name = "", ...rest] = path;
  if (rest.length === 0) {
    if (value === undefined) Reflect.deleteProperty(tree, name);
    else tree[name] = value;
    return;
  }
  const inner = tree[name];
  if (!isJsonObject(inner) && value === undefined) return;
  const copy = isJsonObject(inner) ? { ...inner } : {};
  tree[name] = copy;
  setAtPath(copy, rest, value);
}

const sortKeys = (value: unknown): unknown =>
  isJsonObject(value)
    ? Object.fromEntries(
        Object.entries(value)
          .sort(([a], [b]) => (a < b ? -1 : 1))
          .map(([key, inner]) => [key, sortKeys(inner)]),
      )
    : value;
