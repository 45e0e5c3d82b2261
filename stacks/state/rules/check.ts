/** Checks the new settings against the settings that were applied last. */

import type { Settings } from "../../../components/settings.ts";
import { formatProblem, SettingsError, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { applyRuleOverrides } from "../../settings/rules/allowUnsafe.ts";
import { teamProblemRelocator } from "../../settings/teams/problemLocation.ts";
import { type AppliedSettingsByPath, flattenAppliedSettings, restoreAppliedSettings } from "../appliedSettings.ts";
import type { PlatformIdentity } from "../identity.ts";
import { unfinishedNodeSettings } from "../interrupted.ts";
import { assertUnchangedSincePreview } from "../previewGuard.ts";
import type { PreviousUpdate } from "../read.ts";
import { firstDeploymentWarnings } from "./firstDeployment.ts";
import { CHANGE_RULES, UNREADABLE_SETTINGS_RULE } from "./table.ts";

/**
 * Runs every check that compares a deployment with the previous state.
 * @returns the warnings
 * @throws SettingsError that lists all problems with the change
 * @throws RunError if the stack has changed since its preview
 */
export function assertSafeChange(
  previous: PreviousUpdate,
  next: Settings,
  { warnings }: PlatformIdentity,
): readonly SettingsProblem[] {
  const changeWarnings = enforceChangeRules(previous.applied, next, unfinishedNodeSettings(previous));
  assertUnchangedSincePreview(previous, flattenAppliedSettings(next));
  return [...changeWarnings, ...warnings, ...firstDeploymentWarnings(previous.applied !== undefined, next)];
}

/**
 * Runs the change rules, which compare the new settings with the last applied settings.
 * @param previous the last applied values, or undefined for a stack that was never deployed
 * @param next the new settings, whose `allowUnsafe` entries have already been validated
 * @param unfinished the settings of interrupted deployments, which some nodes may already be running with
 * @returns the warnings, including errors that an `allowUnsafe` entry turned into warnings
 * @throws SettingsError that lists all problems
 */
export function enforceChangeRules(
  previous: AppliedSettingsByPath | undefined,
  next: Settings,
  unfinished: readonly AppliedSettingsByPath[] = [],
): readonly SettingsProblem[] {
  if (previous === undefined) return [];
  const appliedProblems = changeProblems(previous, next);
  const problems = applyRuleOverrides(
    [...appliedProblems, ...problemsFromUnfinished(unfinished, next, appliedProblems)],
    next.allowUnsafe,
  );
  if (problems.some(({ severity }) => severity === "error")) throw new SettingsError(problems, "with the change");
  return problems;
}

/**
 * Compares `next` with the settings of each interrupted deployment, and returns the problems that are not in `known`.
 */
function problemsFromUnfinished(
  settings: readonly AppliedSettingsByPath[],
  next: Settings,
  known: readonly SettingsProblem[],
): SettingsProblem[] {
  const seen = new Set(known.map(formatProblem));
  return settings
    .flatMap((begun) => changeProblems(begun, next))
    .filter((problem) => !seen.has(formatProblem(problem)))
    .map((problem) => ({
      ...problem,
      found: `${problem.found} by an interrupted up`,
      remedy: `run that up again first; then ${problem.remedy}. Where it has touched no node, allow ${problem.rule} for a day`,
    }));
}

function changeProblems(values: AppliedSettingsByPath, next: Settings): SettingsProblem[] {
  const previous = restoreAppliedSettings(values, next);
  if (previous instanceof Error) {
    const expected = "the settings of the last up, a line each";
    const remedy = `if another program wrote that output, compare by hand and allow ${UNREADABLE_SETTINGS_RULE.id} for a day`;
    return [
      {
        rule: UNREADABLE_SETTINGS_RULE.id,
        severity: "error",
        path: "appliedShape",
        found: previous.message,
        expected,
        remedy,
      },
    ];
  }
  return CHANGE_RULES.flatMap((rule): SettingsProblem[] => {
    const severity = rule.severity[next.profile];
    if (severity === "off") return [];
    return rule.check(previous, next).map((finding) => ({ rule: rule.id, severity, ...finding }));
  }).map(teamProblemRelocator(next));
}
