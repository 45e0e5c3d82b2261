/**
 * Builds the layers of a stack's settings. From lowest to highest priority they are the defaults, the defaults that
 * follow from `podDefaults` and `imageRegistry`, the preset, the preset's environment, the stack file, `--set`, and the
 * teams' files (stacks/settings/teams/layers.ts).
 */

import { DEFAULT_SETTINGS } from "../../components/defaults.ts";
import { getAtPath, isJsonObject, type JsonObject, withValueAtPath } from "../../components/shared/settings/path.ts";
import { PRESETS_BY_NAME, type PresetEnvironment, type PresetName, type PresetSettings } from "../presets/index.ts";
import { imageRegistryLayers } from "./imageRegistryLayer.ts";
import { mergeLayersKeepingNulls, mergeSettingsLayers, type SettingsLayer } from "./merge.ts";
import { podDefaultsLayers } from "./podDefaultsLayer.ts";
import { parseSetFlagPath } from "./setPath.ts";

/**
 * The values of `--set`, each with its path as the user typed it. In the list form a path may appear more than once,
 * and later values are merged over earlier values.
 */
export type SettingOverrides = Readonly<Record<string, unknown>> | readonly (readonly [path: string, value: unknown])[];

export const listSettingOverrides = (set: SettingOverrides): readonly (readonly [path: string, value: unknown])[] =>
  Array.isArray(set) ? (set as readonly (readonly [string, unknown])[]) : Object.entries(set);

const PRESET_NAMES = Object.keys(PRESETS_BY_NAME) as PresetName[];

/** Whether a user wrote the layer for this stack. The other layers are built into the program. */
export const isUserWrittenLayer = ({ name, isTeamFile: ofTeam }: SettingsLayer): boolean =>
  name === "stack file" || name === "--set" || ofTeam === true;

/**
 * Returns the layers of a stack, lowest priority first.
 * @param stackFile the contents of the stack's own file
 */
export function buildSettingsLayers(stackFile: JsonObject, set: SettingOverrides = []): SettingsLayer[] {
  const stackLayers: SettingsLayer[] = [{ name: "stack file", tree: withoutEmptySections(stackFile) }];
  const defaults: SettingsLayer = { name: "defaults", tree: DEFAULT_SETTINGS };
  // Merge the layers early to find out which preset and coordination mode apply, because `--set` may choose either.
  // `setLayers` gets an empty tree here, because it needs the lower layers only for names that contain dots.
  const withoutPreset = mergeLayersKeepingNulls([defaults, ...stackLayers, ...setLayers(set, {})]);
  const name = PRESET_NAMES.find((preset) => preset === withoutPreset["preset"]) ?? "none";
  const preset = PRESETS_BY_NAME[name];
  const environment =
    (["dev", "staging", "prod"] as const).find((env) => env === withoutPreset["environment"]) ?? "dev";
  const presetLayersFor = (mode?: unknown) =>
    presetLayers(name, environment, preset.base, preset.environments[environment], mode);
  const mode = getAtPath(
    mergeLayersKeepingNulls([defaults, ...presetLayersFor(), ...stackLayers, ...setLayers(set, {})]),
    ["coordination", "mode"],
  );
  const chosenLayers = [...presetLayersFor(mode), ...stackLayers];
  const choices = [...chosenLayers, ...setLayers(set, {})];
  const lowerLayers = [defaults, ...podDefaultsLayers(choices), ...imageRegistryLayers(choices), ...chosenLayers];
  return Object.keys(set).length === 0
    ? lowerLayers
    : [...lowerLayers, ...setLayers(set, mergeSettingsLayers(lowerLayers))];
}

function presetLayers(
  name: PresetName,
  environment: PresetEnvironment,
  base: PresetSettings,
  specific: PresetSettings,
  mode: unknown,
): SettingsLayer[] {
  const layersOfPart = (label: string, part: PresetSettings): SettingsLayer[] => {
    const layers: SettingsLayer[] = [{ name: `preset ${label}`, tree: part.always }];
    const modeSettings = mode === "kraft" ? part.kraft : mode === "zookeeper" ? part.zookeeper : undefined;
    if (modeSettings) layers.push({ name: `preset ${label} (${String(mode)})`, tree: modeSettings });
    return layers;
  };
  return [...layersOfPart(name, base), ...layersOfPart(`${name}/${environment}`, specific)];
}

/** Drops empty top-level values, because they are the placeholder defaults from Pulumi.yaml and mean "not set". */
function withoutEmptySections(stackFile: JsonObject): JsonObject {
  const isEmpty = (value: unknown) =>
    value === "" ||
    (Array.isArray(value) && value.length === 0) ||
    (isJsonObject(value) && Object.keys(value).length === 0);
  return Object.fromEntries(Object.entries(stackFile).filter(([, value]) => !isEmpty(value)));
}

/** Creates one layer per `--set`, so that a mapping is merged into earlier values, as in all other layers. */
function setLayers(set: SettingOverrides, lowerTree: JsonObject): SettingsLayer[] {
  return listSettingOverrides(set).map(([path, value]) => ({
    name: "--set",
    tree: withValueAtPath({}, parseSetFlagPath(path, lowerTree), value),
  }));
}
