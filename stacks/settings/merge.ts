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
  getAtPath,
  isJsonObject,
  type JsonObject,
  listLeafValues,
  omitAtPath,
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
export function deepMergeSettings(base: JsonObject, overlay: JsonObject): JsonObject {
  const merged = new Map(Object.entries(base));
  for (const [key, value] of Object.entries(overlay)) {
    if (value === undefined) continue;
    const existing = merged.get(key);
    merged.set(key, isJsonObject(value) ? mergeValue(existing, value) : value);
  }
  return Object.fromEntries(merged);
}

/**
 * Merges a mapping into an existing value. If the existing value is a list and the mapping's keys are indexes, the
 * items at those indexes are updated. A `--set` path such as `allowUnsafe[0].until` produces such a mapping.
 */
function mergeValue(existing: unknown, value: JsonObject): unknown {
  if (isJsonObject(existing)) return deepMergeSettings(existing, value);
  const positions = Object.keys(value);
  if (!Array.isArray(existing) || positions.length === 0) return value;
  const isInList = positions.every((position) => /^\d+$/.test(position) && Number(position) <= existing.length);
  return isInList ? Object.values(deepMergeSettings(Object.fromEntries(Object.entries(existing)), value)) : value;
}

/** Merges the layers in order. Values that a layer unsets stay in the result as null. */
export const mergeLayersKeepingNulls = (layers: readonly SettingsLayer[]): JsonObject =>
  layers.reduce<JsonObject>((merged, layer) => deepMergeSettings(merged, layer.tree), {});

/** Merges the layers in order, and removes the values that a layer unsets. */
export function mergeSettingsLayers(layers: readonly SettingsLayer[]): JsonObject {
  const merged = mergeLayersKeepingNulls(layers);
  const isSetInAnyLayer = (path: readonly string[]) =>
    layers.some(({ tree }) => (getAtPath(tree, path) ?? null) !== null);
  const unset = listLeafValues(merged).filter(
    ([path, value]) => value === null && canBeUnsetWithNull(path) && (!isMapEntryPath(path) || isSetInAnyLayer(path)),
  );
  return unset.reduce((result, [path]) => omitAtPath(result, path), merged);
}

/** Returns the name of the layer that each value of the merged tree came from, by path. */
export function layerNamesByPath(tree: JsonObject, layers: readonly SettingsLayer[]): Map<string, string> {
  return new Map(listLeafValues(tree).map(([path]) => [formatSettingPath(path), sourceLayerName(layers, path)]));
}

/** Returns the name of the last layer that sets anything at the path. */
function sourceLayerName(layers: readonly SettingsLayer[], path: readonly string[]): string {
  return layers.findLast(({ tree }) => hasSettingPath(tree, path))?.name ?? "defaults";
}

/** Whether the tree has a value at the path. `null` and `{}` count as values. */
export function hasSettingPath(tree: unknown, path: readonly string[]): boolean {
  const [head, ...rest] = path;
  if (head === undefined) return tree !== undefined;
  return isJsonObject(tree) && Object.hasOwn(tree, head) && hasSettingPath(tree[head], rest);
}
