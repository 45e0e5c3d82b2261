/** Questions that tests ask about a change of settings. */

import type { SettingsInput } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { SettingsError, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { buildSettingsLayers } from "../../../stacks/settings/layers.ts";
import { parseSettingsLayers } from "../../../stacks/settings/parse.ts";
import { resolveSettings } from "../../../stacks/settings/resolve.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../stacks/state/rules/check.ts";

/** Settings as the rules of change see them, whatever the rules of settings say of them. */
export const uncheckedSettings = (input: SettingsInput): Settings =>
  resolveSettings(parseSettingsLayers(buildSettingsLayers(input)).parsed);

/** Every problem of the change from one to the other, warnings included. */
export function changeProblems(from: SettingsInput, to: SettingsInput): readonly SettingsProblem[] {
  try {
    return enforceChangeRules(flattenAppliedSettings(uncheckedSettings(from)), uncheckedSettings(to));
  } catch (error) {
    if (error instanceof SettingsError) return error.problems;
    throw error;
  }
}
