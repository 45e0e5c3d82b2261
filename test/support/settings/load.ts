/** Helpers that load and check settings in tests. */

import type { ParsedSettings, SettingsInput } from "../../../components/schema.ts";
import { getAtPath, type JsonObject } from "../../../components/shared/settings/path.ts";
import { buildSettingsLayers } from "../../../stacks/settings/layers.ts";
import {
  type LoadedSettings,
  loadSettings,
  SettingsError,
  type SettingsProblem,
} from "../../../stacks/settings/load.ts";
import { mergeSettingsLayers } from "../../../stacks/settings/merge.ts";

/** The fixed date that tests use as today. */
export const TODAY = "2026-11-21";

export type SetValues = Readonly<Record<string, unknown>>;

/** Loads settings with the fixed date. Any error other than a SettingsError indicates a bug. */
export function loadTestSettings(input: SettingsInput | JsonObject, set: SetValues = {}): LoadedSettings {
  return loadSettings(input, { today: TODAY, set });
}

/** Returns every problem of an input, including warnings, whether or not the input is refused. */
export function settingsProblems(input: SettingsInput | JsonObject, set: SetValues = {}): readonly SettingsProblem[] {
  try {
    return loadTestSettings(input, set).warnings;
  } catch (error) {
    if (error instanceof SettingsError) return error.problems;
    throw error;
  }
}

/** Returns the sorted, unique names of the rules that an input violates. */
export function violatedRules(input: SettingsInput | JsonObject, set: SetValues = {}): string[] {
  return problemRuleNames(settingsProblems(input, set));
}
export const problemRuleNames = (problems: readonly SettingsProblem[]): string[] =>
  [...new Set(problems.map(({ rule }) => rule))].sort();

/** Returns a preset's value at a dotted path for an environment, before any validation. */
export function presetValueAt(
  preset: ParsedSettings["preset"],
  environment: ParsedSettings["environment"],
  path: string,
  set: SetValues = {},
): unknown {
  return getAtPath(mergeSettingsLayers(buildSettingsLayers({ preset, environment }, set)), path.split("."));
}

/** Loads a preset for an environment. */
export function presetSettings(
  preset: ParsedSettings["preset"],
  environment: ParsedSettings["environment"],
  set: SetValues = {},
): LoadedSettings {
  return loadTestSettings({ preset, environment }, set);
}

/** Values for {@link presetSettings} that switch a preset to KRaft. */
export const KRAFT_OVERRIDES: SetValues = { "coordination.mode": "kraft" };
