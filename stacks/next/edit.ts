/** Sets values in the text of a stack file and leaves all else as it was written: comments, order, quotes, line ends. */
import { type Document, isMap, isScalar, type Node, type Pair, stringify, type YAMLMap } from "yaml";
import { isTree } from "../../components/shared/settings/path.ts";
import { parseYaml } from "../settings/files/engineYaml.ts";
import type { Change } from "./steps.ts";

/** A part of the text and what takes its place. */
interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/**
 * @param project name of the Pulumi project, by which the keys of its settings begin
 * @throws Error for a file whose values stand where they can't be edited, such as behind an alias; nothing is half-edited
 */
export function editStackFile(text: string, project: string, changes: readonly Change[]): string {
  const lineEnd = text.includes("\r\n") ? "\r\n" : "\n";
  const edited = changes.reduce(
    (current, [path, value]) => apply(current, project, path, value),
    text.replaceAll("\r\n", "\n"),
  );
  return edited.replaceAll("\n", lineEnd);
}

function apply(text: string, project: string, [key, ...below]: Change[0], value: unknown): string {
  const document = parseYaml(text);
  const settings = document.get("config", true);
  const names = [`${project}:${key}`, key, `${project}:config:${key}`];
  const written = names.find((name) => isMap(settings) && settings.has(name)) ?? `${project}:${key}`;
  const path = ["config", written, ...below];
  const edit = value === undefined ? removal(text, document, path) : setting(text, document, path, value);
  return edit === undefined ? text : text.slice(0, edit.from) + edit.text + text.slice(edit.to);
}

const keyOf = ({ key }: Pair): string => String(isScalar(key) ? key.value : key);
const pairOf = (map: YAMLMap, name: string): Pair | undefined => map.items.find((pair) => keyOf(pair) === name);
const flow = (value: unknown): string => stringify(value, { collectionStyle: "flow", lineWidth: 0 }).trimEnd();
const rangeOf = (node: unknown): readonly [from: number, to: number] => {
  const [from = 0, to = 0] = (node as Node | null)?.range ?? [];
  return [from, to];
};

/** A value with the mappings around it that are not there yet. */
const nested = (path: readonly string[], value: unknown): unknown =>
  path.reduceRight((inner: unknown, name) => ({ [name]: inner }), value);

function setting(text: string, document: Document, path: readonly string[], value: unknown): Edit {
  let map: unknown = document.contents;
  for (const [depth, name] of path.entries()) {
    if (!isMap(map))
      throw new Error(
        `${path.slice(1, depth).join(".")}: it stands where it can't be edited; write the mapping there itself`,
      );
    const pair = pairOf(map, name);
    const rest = path.slice(depth + 1);
    if (pair === undefined) return insertion(text, map, name, nested(rest, value));
    const isEmpty = pair.value === null || (isScalar(pair.value) && pair.value.value === null);
    if (rest.length === 0 || isEmpty) return replacement(text, pair, nested(rest, value));
    map = pair.value;
  }
  throw new Error("a path has at least one name");
}

function replacement(text: string, pair: Pair, value: unknown): Edit {
  const [, endOfKey] = rangeOf(pair.key);
  const [from, to] = rangeOf(pair.value);
  // `key:` without a value has none to take the place of.
  const colon = text.indexOf(":", endOfKey) + 1;
  if (to <= from) return { from: colon, to: colon, text: ` ${flow(value)}` };
  // The last line of a block belongs to it with its end.
  return {
    from: isMap(pair.value) && !pair.value.flow ? colon : from,
    to: endOf(text, from, to),
    text: isMap(pair.value) && !pair.value.flow ? ` ${flow(value)}` : flow(value),
  };
}

const endOf = (text: string, from: number, to: number): number => from + text.slice(from, to).trimEnd().length;

function insertion(text: string, map: YAMLMap, name: string, value: unknown): Edit {
  const entry = flow({ [name]: value })
    .replace(/^\{ ?/, "")
    .replace(/ ?\}$/, "");
  const last = map.items.at(-1);
  const [from, to] = rangeOf(map);
  if (last === undefined) return { from, to, text: `{ ${entry} }` };
  const [start, end] = rangeOf(last.value ?? last.key);
  const after = Math.max(endOf(text, start, end), rangeOf(last.key)[1]);
  if (map.flow) return { from: after, to: after, text: `, ${entry}` };
  // Behind a remark on that line, and below the last entry.
  const lineEnd = text.indexOf("\n", after);
  const at = lineEnd === -1 ? text.length : lineEnd;
  const [first] = rangeOf(map.items[0]?.key);
  const indent = " ".repeat(first - (text.lastIndexOf("\n", first - 1) + 1));
  return { from: at, to: at, text: `\n${indent}${entry}` };
}

/** Takes an entry out; undefined where it is not there. */
function removal(text: string, document: Document, path: readonly string[]): Edit | undefined {
  const parent = document.getIn(path.slice(0, -1), true);
  const pair = isMap(parent) ? pairOf(parent, path.at(-1) ?? "") : undefined;
  if (pair === undefined || !isMap(parent)) return undefined;
  // A mapping without entries would be nothing, which is no mapping to the engine.
  if (parent.items.length === 1) {
    const [from, to] = rangeOf(parent);
    return { from, to: endOf(text, from, to), text: "{}" };
  }
  const [from] = rangeOf(pair.key);
  const [start, end] = rangeOf(pair.value ?? pair.key);
  const to = Math.max(endOf(text, start, end), rangeOf(pair.key)[1]);
  if (!parent.flow) {
    const line = text.lastIndexOf("\n", from) + 1;
    const next = text.indexOf("\n", to);
    return { from: line, to: next === -1 ? text.length : next + 1, text: "" };
  }
  const index = parent.items.indexOf(pair);
  const following = parent.items[index + 1];
  if (following !== undefined) return { from, to: rangeOf(following.key)[0], text: "" };
  const before = parent.items[index - 1];
  const [begin, close] = rangeOf(before?.value ?? before?.key);
  return { from: endOf(text, begin, close), to, text: "" };
}

/** Whether a text says the same as another one but for the changes: a guard against an edit that hit something else. */
export function saysOnly(before: string, after: string, project: string, changes: readonly Change[]): boolean {
  const settingsOf = (text: string): Record<string, unknown> => {
    const { config } = parseYaml(text).toJS() as { config?: Record<string, unknown> };
    const entries = Object.entries(config ?? {}).map(
      ([key, value]) => [key.replace(`${project}:`, "").replace(/^config:/, ""), value] as const,
    );
    return Object.fromEntries(entries);
  };
  const [expected, found] = [settingsOf(before), settingsOf(after)];
  for (const [[...path], value] of changes) set(expected, path, value);
  return JSON.stringify(sorted(expected)) === JSON.stringify(sorted(found));
}

function set(tree: Record<string, unknown>, path: readonly string[], value: unknown): void {
  const [name = "", ...rest] = path;
  if (rest.length === 0) {
    if (value === undefined) Reflect.deleteProperty(tree, name);
    else tree[name] = value;
    return;
  }
  const inner = tree[name];
  if (!isTree(inner) && value === undefined) return;
  const below = isTree(inner) ? { ...inner } : {};
  tree[name] = below;
  set(below, rest, value);
}

const sorted = (value: unknown): unknown =>
  isTree(value)
    ? Object.fromEntries(
        Object.entries(value)
          .sort(([a], [b]) => (a < b ? -1 : 1))
          .map(([key, inner]) => [key, sorted(inner)]),
      )
    : value;
