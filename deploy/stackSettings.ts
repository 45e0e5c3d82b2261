/** Loads a stack's settings for all commands: the stack file, then the teams' files, then any `--set` overrides. */
import { basename } from "node:path";
import type { Settings } from "../components/settings.ts";
import { getAtPath } from "../components/shared/settings/path.ts";
import { PROJECT_ROOT } from "../stacks/projectFolder.ts";
import { errorInStackFile, inStackFile } from "../stacks/settings/files/problemFile.ts";
import { readStackFileSettings } from "../stacks/settings/files/stackFile.ts";
import { readYamlFile } from "../stacks/settings/files/yamlFile.ts";
import type { SettingOverrides } from "../stacks/settings/layers.ts";
import { type LoadedSettings, loadSettings } from "../stacks/settings/load.ts";
import { createTeamFileReader } from "../stacks/settings/teams/files.ts";
import type { AppliedSettingsByPath } from "../stacks/state/appliedSettings.ts";
import { keepAutomaticSettings } from "../stacks/state/automaticSettings.ts";
import { keepAppliedQuorumKind } from "../stacks/state/pinnedDefaults.ts";

export interface StackSettingsSource {
  /** The folder that contains Pulumi.yaml. Defaults to the project root. */
  readonly dir?: string | undefined;
  /** The stack file. Defaults to Pulumi.<stack>.yaml in that folder. */
  readonly file?: string | undefined;
  readonly set?: SettingOverrides;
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

/**
 * Loads and validates the settings of a stack.
 * @param stack the stack's name, which may be fully qualified, such as `organization/project/dev`
 * @throws SettingsError that lists all problems
 */
export function loadStackSettings(
  stack: string,
  { dir = PROJECT_ROOT, file, set = [], isNew = false }: StackSettingsSource = {},
): LoadedSettings {
  const location = { stack, file: file ?? `Pulumi.${basename(stack)}.yaml`, project: readProjectName(dir) };
  try {
    const loaded = loadSettings(readStackFileSettings(dir, basename(stack), file, isNew), {
      today: currentIsoDate(),
      set,
      running: (next) => (isNew ? undefined : next),
      teamFiles: createTeamFileReader(dir, stack),
    });
    return {
      settings: loaded.settings,
      warnings: loaded.warnings.map(inStackFile(location)),
      get provenance() {
        return loaded.provenance;
      },
    };
  } catch (error) {
    throw errorInStackFile(error, location);
  }
}

/** Loads the settings of a deployed stack, including the values that its first deployment chose. */
export function loadRunningStackSettings(
  stack: string,
  applied: AppliedSettingsByPath,
  source: StackSettingsSource = {},
): Settings {
  return keepAutomaticSettings(keepAppliedQuorumKind(loadStackSettings(stack, source).settings, applied), applied);
}
