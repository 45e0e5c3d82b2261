/**
 * Reads and changes values by their path in the settings, such as `kafka.heap`,
 * `topics.items["user.events"].partitions` or `allowUnsafe[0].rule`.
 */
import type { SettingPathSegment } from "../../../kafka/values/settingPath.ts";

export { formatSettingPath, type SettingPathSegment } from "../../../kafka/values/settingPath.ts";

/** A plain object, as parsed from YAML or JSON. */
export type JsonObject = Record<string, unknown>;

/** Returns whether a value is a mapping. Mappings are the only values that are merged. */
export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Parses a path from its text form. The result cannot address an item of a list. */
export const parseSettingPath = (text: string): string[] =>
  [...text.matchAll(/\[("(?:[^"\\]|\\.)*")\]|([^.[\]]+)/g)].map(
    ([, quoted, plain]) => plain ?? (JSON.parse(quoted ?? '""') as string),
  );

/** Returns the value at a path, or `undefined` if there is none. */
export function getAtPath(tree: unknown, path: readonly SettingPathSegment[]): unknown {
  let value: unknown = tree;
  for (const segment of path) {
    if (Array.isArray(value)) value = value[Number(segment)];
    else if (isJsonObject(value) && Object.hasOwn(value, segment)) value = value[segment];
    else return undefined;
  }
  return value;
}

/** Returns a copy of the tree with one value set. Missing mappings along the path are created. */
export function withValueAtPath(tree: JsonObject, [head, ...rest]: readonly string[], value: unknown): JsonObject {
  if (head === undefined) return tree;
  const child = tree[head];
  return withKey(
    tree,
    head,
    rest.length === 0 ? value : withValueAtPath(isJsonObject(child) ? child : {}, rest, value),
  );
}

/** Returns a copy of the tree without the value at a path. */
export function omitAtPath(tree: JsonObject, [head, ...rest]: readonly string[]): JsonObject {
  if (head === undefined || !Object.hasOwn(tree, head)) return tree;
  if (rest.length === 0) return Object.fromEntries(Object.entries(tree).filter(([key]) => key !== head));
  const child = tree[head];
  return isJsonObject(child) ? withKey(tree, head, omitAtPath(child, rest)) : tree;
}

/** Returns every leaf value with its path. Lists and empty mappings count as leaves. */
export function listLeafValues(tree: unknown): [path: string[], value: unknown][] {
  const found: [string[], unknown][] = [];
  const walk = (value: unknown, path: string[]): void => {
    const entries = isJsonObject(value) ? Object.entries(value) : [];
    if (entries.length === 0) found.push([path, value]);
    for (const [key, child] of entries) walk(child, [...path, key]);
  };
  walk(tree, []);
  return found;
}

/** Like {@link listLeafValues} for the leaves that are null, without building a path for every other leaf. */
export function listNullPaths(tree: JsonObject, path: string[] = [], found: string[][] = []): string[][] {
  for (const key of Object.keys(tree)) {
    const child = tree[key];
    if (child === null) found.push([...path, key]);
    else if (isJsonObject(child)) listNullPaths(child, [...path, key], found);
  }
  return found;
}

/** Removes the value at a path, or sets it if there is a `value`. */
export interface TreeEdit {
  readonly path: readonly string[];
  readonly value?: unknown;
}

/**
 * Gives the same result as {@link omitAtPath} or {@link withValueAtPath} for each edit, including the order of the
 * keys. It copies each mapping once, so 10,000 edits do not copy the mapping of all topics 10,000 times.
 */
export function withEdits(tree: JsonObject, edits: readonly TreeEdit[]): JsonObject {
  const copies = new Set<JsonObject>();
  const edit = (mapping: JsonObject, [head, ...rest]: readonly string[], value: unknown): JsonObject => {
    if (head === undefined) return mapping;
    const child = mapping[head];
    if (value === undefined && (!Object.hasOwn(mapping, head) || (rest.length > 0 && !isJsonObject(child))))
      return mapping;
    const next = rest.length === 0 ? value : edit(isJsonObject(child) ? child : {}, rest, value);
    const copy = copies.has(mapping) ? mapping : { ...mapping };
    copies.add(copy);
    Reflect.deleteProperty(copy, head);
    if (next !== undefined) setOwnKey(copy, head, next);
    return copy;
  };
  return edits.reduce((result, { path, value }) => edit(result, path, value), tree);
}

/** Like `mapping[key] = value`, but treats the key `__proto__` as ordinary data. */
export function setOwnKey(mapping: JsonObject, key: string, value: unknown): void {
  if (key !== "__proto__") mapping[key] = value;
  else Object.defineProperty(mapping, key, { value, enumerable: true, configurable: true, writable: true });
}

/** Like `{ ...tree, [key]: value }`, but treats a key such as `__proto__` as ordinary data. */
function withKey(tree: JsonObject, key: string, value: unknown): JsonObject {
  return Object.fromEntries([...Object.entries(tree).filter(([other]) => other !== key), [key, value]]);
}
