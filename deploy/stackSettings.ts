/** Loads a stack's settings for all commands: the stack file, then the teams' files, then any `--set` overrides. */

import { basename } from "node:path";
import type { Settings } from "../components/settings.ts";
import { getAtPath, type JsonObject } from "../components/shared/settings/path.ts";
import { PROJECT_ROOT } from "../stacks/projectFolder.ts";
import { errorInStackFile, inStackFile } from "../stacks/settings/files/problemFile.ts";
import { readStackFileSettings } from "../stacks/settings/files/stackFile.ts";
import { readYamlFile } from "../stacks/settings/files/yamlFile.ts";
import { listSettingOverrides, type SettingOverrides } from "../stacks/settings/layers.ts";
import type { LoadedSettings } from "../stacks/settings/load.ts";
import { loadSettingsOnce } from "../stacks/settings/loadOnce.ts";
import { createTeamFileReader } from "../stacks/settings/teams/files.ts";
import { type AppliedSettingsByPath, readAppliedValue } from "../stacks/state/appliedSettings.ts";
import { keepAutomaticSettings, podDefaultsOverride } from "../stacks/state/automaticSettings.ts";
import { keepAppliedQuorumKind, pinKafkaReleaseLine } from "../stacks/state/pinnedDefaults.ts";

/** Returns values, by path, for settings that a stack file omits and that a deployment would choose by itself. */
export type SettingChooser = (stackFile: JsonObject) => Readonly<Record<string, unknown>>;

export interface LoadedStackSettings extends LoadedSettings {
  /** The paths of the settings whose values come from a `SettingChooser`. */
  readonly chosenPaths: readonly string[];
}

export interface StackSettingsSource {
  /** The folder that contains Pulumi.yaml. Defaults to the project root. */
  readonly dir?: string | undefined;
  /** The stack file. Defaults to Pulumi.<stack>.yaml in that folder. */
  readonly file?: string | undefined;
  readonly set?: SettingOverrides;
  readonly choose?: SettingChooser | undefined;
  /**
   * Validates as strictly as for a first deployment. Defaults to false, which accepts values that a running stack may
   * keep.
   */
  readonly isNew?: boolean;
}

/** Returns the Pulumi project's name, which is the prefix of the setting keys in a stack file. */
export const readProjectName = (dir = PROJECT_ROOT): string =>
  String(getAtPath(readYamlFile(dir, "Pulumi.yaml").content, ["name"]));

/** Returns today's date as YYYY-MM-DD. Rule overrides are checked against it for expiry. */
export const currentIsoDate = (): string => new Date().toISOString().slice(0, 10);

/** Adds the chooser's values to the overrides, except for settings that the overrides specify themselves. */
export function addChosenSettings(
  stackFile: JsonObject,
  set: SettingOverrides,
  choose: SettingChooser | undefined,
): { readonly set: SettingOverrides; readonly chosenPaths: readonly string[] } {
  const specified = listSettingOverrides(set);
  const chosen = Object.entries(choose?.(stackFile) ?? {}).filter(
    ([path]) => !specified.some(([other]) => other === path),
  );
  return { set: [...chosen, ...specified], chosenPaths: chosen.map(([path]) => path) };
}

/**
 * Loads and validates the settings of a stack.
 * @param stack the stack's name, which may be fully qualified, such as `organization/project/dev`
 * @throws SettingsError that lists all problems
 */
export function loadStackSettings(
  stack: string,
  { dir = PROJECT_ROOT, file, set = [], choose, isNew = false }: StackSettingsSource = {},
): LoadedStackSettings {
  const location = { stack, file: file ?? `Pulumi.${basename(stack)}.yaml`, project: readProjectName(dir) };
  try {
    const stackFile = readStackFileSettings(dir, basename(stack), file, isNew);
    const { set: overrides, chosenPaths } = addChosenSettings(stackFile, set, choose);
    const loaded = loadSettingsOnce(stackFile, {
      today: currentIsoDate(),
      set: overrides,
      running: (next) => (isNew ? undefined : next),
      teamFiles: createTeamFileReader(dir, stack),
    });
    return {
      settings: loaded.settings,
      warnings: loaded.warnings.map(inStackFile(location)),
      chosenPaths,
      checkVariant: loaded.checkVariant,
      resolveVariant: loaded.resolveVariant,
      get provenance() {
        return loaded.provenance;
      },
    };
  } catch (error) {
    throw errorInStackFile(error, location);
  }
}

/** Loads the settings of a deployed stack, including its Kafka release line and the values that its first deployment chose. */
export function loadRunningStackSettings(
  stack: string,
  applied: AppliedSettingsByPath,
  source: StackSettingsSource = {},
): Settings {
  const choose: SettingChooser = (stackFile) => ({
    ...pinKafkaReleaseLine(stackFile, applied),
    ...podDefaultsOverride(stackFile, readAppliedValue(applied, "podDefaults")),
  });
  const { settings } = loadStackSettings(stack, { ...source, choose });
  return keepAutomaticSettings(keepAppliedQuorumKind(settings, applied), applied);
}
