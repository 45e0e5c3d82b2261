/** The check of the settings to be applied against those that were applied last. */

import type { Settings } from "../../../components/settings.ts";
import { formatProblem, type Problem, SettingsError } from "../../../components/shared/settings/problem.ts";
import { overridden } from "../../settings/rules/allowUnsafe.ts";
import { ofTeams } from "../../settings/teams/place.ts";
import { type AppliedValues, appliedValues, settingsBefore } from "../appliedSettings.ts";
import { asPreviewed } from "../asPreviewed.ts";
import type { Identity } from "../identity.ts";
import { unfinishedSettings } from "../interrupted.ts";
import type { LastUp } from "../read.ts";
import { settledByFirstUp } from "./firstUp.ts";
import { CHANGE_RULES, UNREADABLE } from "./table.ts";

/**
 * Everything that an `up` is held to by what was there before it.
 * @returns warnings
 * @throws SettingsError with every problem of the change at once, RunError where the stack has changed since its preview
 */
export function checkUp(last: LastUp, next: Settings, { warnings }: Identity): readonly Problem[] {
  const ofChange = checkChange(last.applied, next, unfinishedSettings(last));
  asPreviewed(last, appliedValues(next));
  return [...ofChange, ...warnings, ...settledByFirstUp(last.applied !== undefined, next)];
}

/**
 * @param previous what was applied last; undefined for a stack that was never brought up
 * @param next settings whose overrides have been judged already
 * @param unfinished settings that nodes may have as well, see interrupted.ts
 * @returns warnings, and refusals that an override made warnings of
 * @throws SettingsError with every problem at once
 */
export function checkChange(
  previous: AppliedValues | undefined,
  next: Settings,
  unfinished: readonly AppliedValues[] = [],
): readonly Problem[] {
  if (previous === undefined) return [];
  const ofApplied = changeProblems(previous, next);
  const problems = overridden([...ofApplied, ...ofUnfinished(unfinished, next, ofApplied)], next.allowUnsafe);
  if (problems.some(({ severity }) => severity === "error")) throw new SettingsError(problems, "with the change");
  return problems;
}

/** What is wrong with the change only because an `up` did not finish. */
function ofUnfinished(settings: readonly AppliedValues[], next: Settings, known: readonly Problem[]): Problem[] {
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

function changeProblems(values: AppliedValues, next: Settings): Problem[] {
  const previous = settingsBefore(values, next);
  if (previous instanceof Error) {
    const expected = "the settings of the last up, a line each";
    const remedy = `if another program wrote that output, compare by hand and allow ${UNREADABLE.id} for a day`;
    return [
      { rule: UNREADABLE.id, severity: "error", path: "appliedShape", found: previous.message, expected, remedy },
    ];
  }
  return CHANGE_RULES.flatMap((rule): Problem[] => {
    const severity = rule.severity[next.profile];
    if (severity === "off") return [];
    return rule.check(previous, next).map((finding) => ({ rule: rule.id, severity, ...finding }));
  }).map(ofTeams(next));
}
