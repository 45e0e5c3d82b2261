/**
 * Layers of settings become one tree, and every value remembers its layer. Mappings merge key by key, lists replace as a
 * whole, and `null` takes back what an earlier layer said: an entry of a map, such as a topic, a client namespace or a
 * broker property, or a value that may be left out, such as a heap. An entry that no earlier layer has stays null, for the
 * schema to refuse: somebody wrote its name and nothing below it.
 */
import { formatPath, isTree, leaves, type Tree, valueAt, without } from "../../components/shared/settings/path.ts";
import { canBeTakenBack, isEntry } from "./schemaKeys.ts";

export interface Layer {
  /** `defaults`, `preset <name>`, `preset <name>/<environment>`, `stack file`, `--set` or the path of a team's file. */
  readonly name: string;
  /** Whether a team has typed it. */
  readonly ofTeam?: true;
  readonly tree: Tree;
}

/** Merges two trees; the second wins. Neither is changed. */
export function mergeTrees(below: Tree, above: Tree): Tree {
  const merged = new Map(Object.entries(below));
  for (const [key, value] of Object.entries(above)) {
    if (value === undefined) continue;
    const other = merged.get(key);
    merged.set(key, isTree(value) ? mergedInto(other, value) : value);
  }
  return Object.fromEntries(merged);
}

/** A mapping of positions, as the path `allowUnsafe[0].until` makes it, changes the list that is there. */
function mergedInto(other: unknown, value: Tree): unknown {
  if (isTree(other)) return mergeTrees(other, value);
  const positions = Object.keys(value);
  if (!Array.isArray(other) || positions.length === 0) return value;
  const isInList = positions.every((position) => /^\d+$/.test(position) && Number(position) <= other.length);
  return isInList ? Object.values(mergeTrees(Object.fromEntries(Object.entries(other)), value)) : value;
}

/** Merges the layers in their order; what one of them takes back is still there, as null. */
export const mergeAll = (layers: readonly Layer[]): Tree =>
  layers.reduce<Tree>((below, layer) => mergeTrees(below, layer.tree), {});

/** Merges the layers in their order. */
export function mergeLayers(layers: readonly Layer[]): Tree {
  const merged = mergeAll(layers);
  const said = (path: readonly string[]) => layers.some(({ tree }) => (valueAt(tree, path) ?? null) !== null);
  const taken = leaves(merged).filter(
    ([path, value]) => value === null && canBeTakenBack(path) && (!isEntry(path) || said(path)),
  );
  return taken.reduce((kept, [path]) => without(kept, path), merged);
}

/** Path of each value of the merged tree → name of the layer that it came from. */
export function provenanceOf(tree: Tree, layers: readonly Layer[]): Map<string, string> {
  return new Map(leaves(tree).map(([path]) => [formatPath(path), origin(layers, path)]));
}

/** The last layer that says anything at the path. */
function origin(layers: readonly Layer[], path: readonly string[]): string {
  return layers.findLast(({ tree }) => has(tree, path))?.name ?? "defaults";
}

/** Whether the layer itself holds the path; a `{}` at the end of it counts only where nothing below filled it. */
export function has(tree: unknown, path: readonly string[]): boolean {
  const [head, ...rest] = path;
  if (head === undefined) return tree !== undefined;
  return isTree(tree) && Object.hasOwn(tree, head) && has(tree[head], rest);
}
