/** Questions that tests ask about a change of settings. */

import type { SettingsInput } from "../../components/schema.ts";
import type { Settings } from "../../components/settings.ts";
import { type Problem, SettingsError } from "../../components/shared/settings/problem.ts";
import { appliedValues } from "../../stacks/lastUp/appliedSettings.ts";
import { checkChange } from "../../stacks/lastUp/rules/check.ts";
import { layersOf } from "../../stacks/settings/layers.ts";
import { parseLayers } from "../../stacks/settings/parse.ts";
import { resolve } from "../../stacks/settings/resolve.ts";

/** Settings as the rules of change see them, whatever the rules of settings say of them. */
export const unchecked = (input: SettingsInput): Settings => resolve(parseLayers(layersOf(input)).parsed);

/** Every problem of the change from one to the other, warnings included. */
export function changeProblems(from: SettingsInput, to: SettingsInput): readonly Problem[] {
  try {
    return checkChange(appliedValues(unchecked(from)), unchecked(to));
  } catch (error) {
    if (error instanceof SettingsError) return error.problems;
    throw error;
  }
}
