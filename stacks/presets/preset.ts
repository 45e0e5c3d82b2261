/**
 * Defines the type of a preset, which is a named set of settings for a particular system that uses Kafka. A preset is
 * plain data with the keys of a stack file. Settings that apply only to KRaft or only to ZooKeeper are kept separate.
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
