/**
 * Implements `preview --set` by giving the engine a temporary copy of the stack file that contains
 * the overrides.
 */
import { basename } from "node:path";
import { PROJECT_ROOT } from "../stacks/projectFolder.ts";
import { readStackFileSettings } from "../stacks/settings/files/stackFile.ts";
import { buildSettingsLayers, isUserWrittenLayer, type SettingOverrides } from "../stacks/settings/layers.ts";
import { mergeLayersKeepingNulls } from "../stacks/settings/merge.ts";
import { loadStackSettings } from "./stackSettings.ts";
import type { SettingChange } from "./steps/procedure.ts";
import { withEditedCopy } from "./steps/stackFileCopy.ts";

/**
 * Runs `work` with the path of a stack file that contains the overrides.
 * @param file the original stack file, which is not modified
 * @throws SettingsError if the settings are refused, before the engine starts
 */
export async function withOverriddenSettings<T>(
  stack: string,
  file: string,
  set: SettingOverrides,
  work: (configFile: string) => Promise<T>,
): Promise<T> {
  loadStackSettings(stack, { file, set });
  const layers = buildSettingsLayers(readStackFileSettings(PROJECT_ROOT, basename(stack), file), set).filter(
    isUserWrittenLayer,
  );
  const merged = mergeLayersKeepingNulls(layers);
  const keys = new Set(layers.slice(1).flatMap(({ tree }) => Object.keys(tree)));
  const changes = [...keys].map((key): SettingChange => [[key], merged[key]]);
  return withEditedCopy(file, changes, work);
}
