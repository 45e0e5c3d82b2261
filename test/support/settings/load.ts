/** Questions that tests ask about settings. */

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

/** The day that tests run on. */
export const TODAY = "2026-11-21";

export type SetValues = Readonly<Record<string, unknown>>;

/** Loads; anything but a refusal with named problems is a bug and passes through. */
export function loadTestSettings(input: SettingsInput | JsonObject, set: SetValues = {}): LoadedSettings {
  return loadSettings(input, { today: TODAY, set });
}

/** Every problem that an input has, warnings included, loaded or refused. */
export function settingsProblems(input: SettingsInput | JsonObject, set: SetValues = {}): readonly SettingsProblem[] {
  try {
    return loadTestSettings(input, set).warnings;
  } catch (error) {
    if (error instanceof SettingsError) return error.problems;
    throw error;
  }
}

/** Names of the rules behind them, sorted, each once. */
export function violatedRules(input: SettingsInput | JsonObject, set: SetValues = {}): string[] {
  return problemRuleNames(settingsProblems(input, set));
}
export const problemRuleNames = (problems: readonly SettingsProblem[]): string[] =>
  [...new Set(problems.map(({ rule }) => rule))].sort();

/** What a preset says for an environment before anything is checked, at a dotted path. */
export function presetValueAt(
  preset: ParsedSettings["preset"],
  environment: ParsedSettings["environment"],
  path: string,
  set: SetValues = {},
): unknown {
  return getAtPath(mergeSettingsLayers(buildSettingsLayers({ preset, environment }, set)), path.split("."));
}

/** A preset's environment as it loads. */
export function presetSettings(
  preset: ParsedSettings["preset"],
  environment: ParsedSettings["environment"],
  set: SetValues = {},
): LoadedSettings {
  return loadTestSettings({ preset, environment }, set);
}

/** For {@link presetSettings}: the preset on KRaft. */
export const KRAFT_OVERRIDES: SetValues = { "coordination.mode": "kraft" };
