/**
 * Defines presets. A preset is plain data with the keys of a stack file, and it keeps the settings for each
 * coordination mode separate.
 */
import type { ParsedSettings, SettingsInput } from "../../components/schema.ts";

export type PresetName = ParsedSettings["preset"];
export type PresetEnvironment = ParsedSettings["environment"];

export interface PresetSettings {
  readonly always: SettingsInput;
  /** The settings that are added if `coordination.mode` is `kraft`. */
  readonly kraft?: SettingsInput;
  /** The settings that are added if `coordination.mode` is `zookeeper`. */
  readonly zookeeper?: SettingsInput;
}

export interface Preset {
  readonly base: PresetSettings;
  readonly environments: Readonly<Record<PresetEnvironment, PresetSettings>>;
}

/**
 * The resources that a dedicated controller requests in development. Three such controllers leave room for Jobs on a
 * machine with two cores.
 */
export const DEV_CONTROLLER_RESOURCES = { requests: { cpu: "100m" } } as const;
