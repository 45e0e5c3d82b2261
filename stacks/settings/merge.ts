/**
 * Merges layers of settings into one tree, and tracks which layer each value came from. Mappings are merged key by key,
 * and lists are replaced as a whole.
 *
 * `null` unsets what an earlier layer set, which can be a map entry (a topic, a client namespace, a broker property) or
 * an optional value such as a heap size. If no layer gives a map entry a value, the user probably wrote its name and
 * nothing under it. That null is kept, so that the schema reports it.
 */
import {
  formatSettingPath,
  isJsonObject,
  type JsonObject,
  listLeafValues,
  listNullPaths,
  setOwnKey,
  withEdits,
} from "../../components/shared/settings/path.ts";
import { canBeUnsetWithNull, isMapEntryPath } from "./schemaKeys.ts";

export interface SettingsLayer {
  /**
   * The layer's name: `defaults`, `preset <name>`, `preset <name>/<environment>`, `stack file`, `--set` or the path of
   * a team's file.
   */
  readonly name: string;
  /** Set if the layer comes from a team's file. */
  readonly isTeamFile?: true;
  readonly tree: JsonObject;
}

/** Merges two trees without modifying them. The second tree wins. */
export const deepMergeSettings = (base: JsonObject, overlay: JsonObject): JsonObject =>
  mergeMappings(base, overlay, new Set());

/** @param copies the mappings that this merge has created. They are changed in place, so each is copied only once. */
function mergeMappings(base: JsonObject, overlay: JsonObject, copies: Set<JsonObject>): JsonObject {
  const merged = copies.has(base) ? base : { ...base };
  copies.add(merged);
  for (const [key, value] of Object.entries(overlay)) {
    if (value === undefined) continue;
    const existing = Object.hasOwn(merged, key) ? merged[key] : undefined;
    setOwnKey(merged, key, isJsonObject(value) ? mergeValue(existing, value, copies) : value);
  }
  return merged;
}

/**
 * Merges a mapping into an existing value. If the existing value is a list and the mapping's keys are indexes, the
 * items at those indexes are updated. A `--set` path such as `allowUnsafe[0].until` produces such a mapping.
 */
function mergeValue(existing: unknown, value: JsonObject, copies: Set<JsonObject>): unknown {
  if (isJsonObject(existing)) return mergeMappings(existing, value, copies);
  const positions = Object.keys(value);
  if (!Array.isArray(existing) || positions.length === 0) return value;
  const isInList = positions.every((position) => /^\d+$/.test(position) && Number(position) <= existing.length);
  return isInList ? Object.values(deepMergeSettings(Object.fromEntries(Object.entries(existing)), value)) : value;
}

/** Merges the layers in order. Values that a layer unsets stay in the result as null. */
export function mergeLayersKeepingNulls(layers: readonly SettingsLayer[]): JsonObject {
  const copies = new Set<JsonObject>();
  return layers.reduce<JsonObject>((merged, layer) => mergeMappings(merged, layer.tree, copies), {});
}

/** Merges the layers in order, and removes the values that a layer unsets. */
export function mergeSettingsLayers(layers: readonly SettingsLayer[]): JsonObject {
  const merged = mergeLayersKeepingNulls(layers);
  const valuesAt = indexLayers(layers);
  const isSetInAnyLayer = (path: readonly string[]) => valuesAt(path).some(({ value }) => value !== null);
  const unset = listNullPaths(merged)
    .filter((path) => canBeUnsetWithNull(path) && (!isMapEntryPath(path) || isSetInAnyLayer(path)))
    .map((path) => ({ path }));
  return withEdits(merged, unset);
}

/** Returns the name of the layer that each value of the merged tree came from, by path. */
export function layerNamesByPath(tree: JsonObject, layers: readonly SettingsLayer[]): Map<string, string> {
  const valuesAt = indexLayers(layers);
  const sourceLayerName = (path: readonly string[]) => layers[valuesAt(path).at(-1)?.layer ?? -1]?.name ?? "defaults";
  return new Map(listLeafValues(tree).map(([path]) => [formatSettingPath(path), sourceLayerName(path)]));
}

/** Returns the values that the layers have at a path, lowest layer first. `null` and `{}` count as values. */
export type LayerIndex = (path: readonly string[]) => readonly { readonly layer: number; readonly value: unknown }[];

interface IndexNode {
  readonly values: { readonly layer: number; readonly value: unknown }[];
  children?: Map<string, IndexNode>;
}

/** Each team's file is a layer, so asking every layer about every path would take quadratic time. */
export function indexLayers(layers: readonly SettingsLayer[]): LayerIndex {
  const root: IndexNode = { values: layers.map(({ tree }, layer) => ({ layer, value: tree })) };
  return (path) =>
    path.reduce<IndexNode | undefined>((node, key) => node && (node.children ??= indexChildren(node)).get(key), root)
      ?.values ?? [];
}

function indexChildren({ values }: IndexNode): Map<string, IndexNode> {
  const children = new Map<string, IndexNode>();
  for (const { layer, value: parent } of values)
    for (const [key, value] of isJsonObject(parent) ? Object.entries(parent) : []) {
      if (value === undefined) continue;
      const child = children.get(key) ?? { values: [] };
      child.values.push({ layer, value });
      children.set(key, child);
    }
  return children;
}
