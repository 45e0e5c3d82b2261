/** Compares two versions of the settings, and copies single settings from one version to the other. */
import { isDeepStrictEqual } from "node:util";
import { hasControllerStatefulSet } from "../../components/allNodeSets.ts";
import { type Settings, settingsFromJsonObject, settingsToJsonObject } from "../../components/settings.ts";
import { getAtPath, isJsonObject, type JsonObject, withEdits } from "../../components/shared/settings/path.ts";
import type { ParsedSettingsEdit } from "../settings/load.ts";
import { isRestartOnly } from "../settings/schemaKeys.ts";

export type SettingPath = readonly string[];

/** Returns the paths at which two trees differ. A mapping that only one of the trees has is one difference. */
function listDifferences(before: unknown, after: unknown, path: SettingPath = []): SettingPath[] {
  if (!isJsonObject(before) || !isJsonObject(after)) return isDeepStrictEqual(before, after) ? [] : [path];
  return Object.keys({ ...before, ...after }).flatMap((key) =>
    listDifferences(getAtPath(before, [key]), getAtPath(after, [key]), [...path, key]),
  );
}

export const listChangedSettings = (before: Settings, after: Settings): SettingPath[] =>
  listDifferences(settingsToJsonObject(before), settingsToJsonObject(after));

/**
 * Returns the restart-only settings in which `tree` differs from the running settings.
 * @param tree the wanted settings, with or without their derived values
 */
export function listRestartOnlyChanges(
  running: Settings,
  wanted: Settings,
  tree = settingsToJsonObject(wanted),
): SettingPath[] {
  const [before, after] = [settingsToJsonObject(running), settingsToJsonObject(wanted)];
  const isUnchanged = (path: SettingPath): boolean =>
    isDeepStrictEqual(getAtPath(before, path), getAtPath(after, path));
  return listDifferences(before, tree).filter(
    (path) => isRestartOnly(path, isUnchanged) && !concernsFirstPods(path, running, wanted),
  );
}

/** The first pods of a StatefulSet get its settings at once, because their volumes stay where those pods first run. */
function concernsFirstPods([section, key, pool = ""]: SettingPath, running: Settings, wanted: Settings): boolean {
  if (section === "controllers") return !hasControllerStatefulSet(running) && hasControllerStatefulSet(wanted);
  return section === "kafka" && key === "pools" && running.kafka.pools?.[pool]?.replicas === 0;
}

/** Returns the edit of the stack file that keeps its restart-only settings at their running values. */
export const keepRunningValues =
  (running: Settings, wanted: Settings): ParsedSettingsEdit =>
  (tree) =>
    copyValues(
      // A version that waits must not change the default metadata version, which cannot be lowered again.
      copyValues(tree, wanted, [["kafka", "metadataVersion"]]),
      running,
      listRestartOnlyChanges(running, wanted, tree),
    );

/** Returns `target` with the values that `source` has at the paths. */
function copyValues(target: JsonObject, source: Settings, paths: readonly SettingPath[]): JsonObject {
  const values = settingsToJsonObject(source);
  return withEdits(
    target,
    paths.map((path) => ({ path, value: getAtPath(values, path) })),
  );
}

/** Like {@link copyValues}, for resolved settings. No value is derived again. */
export const copySettings = (target: Settings, source: Settings, paths: readonly SettingPath[]): Settings => ({
  ...settingsFromJsonObject(copyValues(settingsToJsonObject(target), source, paths)),
  kubernetes: target.kubernetes,
});
