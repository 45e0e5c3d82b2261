/** Helpers for tests of settings changes. */

import type { SettingsInput } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { SettingsError, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { buildSettingsLayers } from "../../../stacks/settings/layers.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { parseSettingsLayers } from "../../../stacks/settings/parse.ts";
import { resolveSettings } from "../../../stacks/settings/resolve.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../stacks/state/rules/check.ts";

/** Resolves settings for the change rules, without checking the settings rules. */
export const uncheckedSettings = (input: SettingsInput): Settings =>
  resolveSettings(parseSettingsLayers(buildSettingsLayers(input)).parsed);

/** Returns every problem of a change, including warnings. */
export function changeProblems(from: SettingsInput, to: SettingsInput): readonly SettingsProblem[] {
  try {
    return enforceChangeRules(flattenAppliedSettings(uncheckedSettings(from)), uncheckedSettings(to));
  } catch (error) {
    if (error instanceof SettingsError) return error.problems;
    throw error;
  }
}

/** Loads the settings of a stack with the team `shop`, whose file has this text. */
export function loadTeamSettings(text: string): Settings {
  const teamFiles = () => [{ path: "teams/shop.yaml", team: "shop", ofStack: false, text }];
  return loadSettings(
    { security: { mode: "scram" }, teams: { items: { shop: {} } } },
    { today: "2027-01-01", teamFiles },
  ).settings;
}
