/** Paths into the settings: `kafka.heap`, `topics.items["user.events"].partitions`, `allowUnsafe[0].rule`. */
import type { Segment } from "../../../kafka/values/settingPath.ts";

export { formatPath, type Segment } from "../../../kafka/values/settingPath.ts";

/** Plain data as YAML or JSON gives it. */
export type Tree = Record<string, unknown>;

/** Whether a value is a mapping, the only thing that merges. */
export function isTree(value: unknown): value is Tree {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** A path back from its text; what is in a list is not reached by one. */
export const parsePath = (text: string): string[] =>
  [...text.matchAll(/\[("(?:[^"\\]|\\.)*")\]|([^.[\]]+)/g)].map(
    ([, quoted, plain]) => plain ?? (JSON.parse(quoted ?? '""') as string),
  );

/** The value at a path; `undefined` where there is none. */
export function valueAt(tree: unknown, path: readonly Segment[]): unknown {
  let value: unknown = tree;
  for (const segment of path) {
    if (Array.isArray(value)) value = value[Number(segment)];
    else if (isTree(value) && Object.hasOwn(value, segment)) value = value[segment];
    else return undefined;
  }
  return value;
}

/** A copy of the tree with one value set; mappings on the way are made where they are missing. */
export function withValue(tree: Tree, [head, ...rest]: readonly string[], value: unknown): Tree {
  if (head === undefined) return tree;
  const below = tree[head];
  return define(tree, head, rest.length === 0 ? value : withValue(isTree(below) ? below : {}, rest, value));
}

/** A copy of the tree without the value at a path. */
export function without(tree: Tree, [head, ...rest]: readonly string[]): Tree {
  if (head === undefined || !Object.hasOwn(tree, head)) return tree;
  if (rest.length === 0) return Object.fromEntries(Object.entries(tree).filter(([key]) => key !== head));
  const below = tree[head];
  return isTree(below) ? define(tree, head, without(below, rest)) : tree;
}

/** Every value that is not itself a mapping with something in it, with its path; lists count as one value. */
export function leaves(tree: unknown): [path: string[], value: unknown][] {
  const found: [string[], unknown][] = [];
  const walk = (value: unknown, path: string[]): void => {
    const entries = isTree(value) ? Object.entries(value) : [];
    if (entries.length === 0) found.push([path, value]);
    for (const [key, below] of entries) walk(below, [...path, key]);
  };
  walk(tree, []);
  return found;
}

/** Like `{ ...tree, [key]: value }`, but a key such as `__proto__` stays data. */
function define(tree: Tree, key: string, value: unknown): Tree {
  return Object.fromEntries([...Object.entries(tree).filter(([other]) => other !== key), [key, value]]);
}
