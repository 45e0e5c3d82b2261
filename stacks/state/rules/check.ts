/** Checks the new settings against the settings that were applied last. */

import type { Settings } from "../../../components/settings.ts";
import {
  formatProblem,
  type RuleFinding,
  SettingsError,
  type SettingsProblem,
} from "../../../components/shared/settings/problem.ts";
import { applyRuleOverrides, suggestRuleOverrides } from "../../settings/rules/allowUnsafe.ts";
import { teamProblemRelocator } from "../../settings/teams/problemLocation.ts";
import { type AppliedSettingsByPath, flattenAppliedSettings, restoreAppliedSettings } from "../appliedSettings.ts";
import type { DeployedObjects } from "../deployedObjects.ts";
import type { PlatformIdentity } from "../identity.ts";
import { formatInterruptedRemedy, unfinishedFirstPoolSettings, unfinishedNodeSettings } from "../interrupted.ts";
import type { PreviousUpdate } from "../read.ts";
import type { UsedIdentities } from "../usedIdentities/format.ts";
import { findUsedIdentities } from "../usedIdentities/stored.ts";
import { firstDeploymentWarnings } from "./firstDeployment.ts";
import { type ChangeRule, THEN_OVERRIDE } from "./rule.ts";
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
  { warnings, former }: PlatformIdentity,
  used = findUsedIdentities(previous, next, former),
): readonly SettingsProblem[] {
  assertPoolsOfFirstDeploymentKept(previous, next);
  const changeWarnings = enforceChangeRules(
    previous.applied,
    next,
    unfinishedNodeSettings(previous),
    undefined,
    previous.deployed,
    used,
  );
  return [...changeWarnings, ...warnings, ...firstDeploymentWarnings(previous.applied !== undefined, next)];
}

/** A first deployment that did not finish may have started brokers, which run and keep their ids until they are drained. */
function assertPoolsOfFirstDeploymentKept(previous: PreviousUpdate, next: Settings): void {
  const rules = RULES_AFTER_INTERRUPTION.filter(({ appliesBeforeFirstSuccess }) => appliesBeforeFirstSuccess);
  const begun = unfinishedFirstPoolSettings(previous, flattenAppliedSettings(next));
  const problems = problemsFromUnfinished(begun, next, [], rules).map((problem) => ({
    ...problem,
    remedy: `${problem.remedy}; if the cluster has no records yet, you can instead destroy the stack and delete its claims`,
  }));
  if (problems.length > 0) throw new SettingsError(problems, "with the change");
}

/**
 * Runs the change rules, which compare the new settings with the last applied settings.
 * @param previous the last applied values, or undefined for a stack that was never deployed
 * @param next the new settings, whose `allowUnsafe` entries have already been validated
 * @param unfinished the settings of interrupted deployments, which some nodes may already be running with
 * @param today the date from which the expiry date of a suggested override is calculated
 * @param deployed the objects in the state, which an earlier release may have built differently
 * @param used what all earlier deployments have used. The default is what the last applied values show.
 * @returns the warnings, including errors that an `allowUnsafe` entry turned into warnings
 * @throws SettingsError that lists all problems
 */
export function enforceChangeRules(
  previous: AppliedSettingsByPath | undefined,
  next: Settings,
  unfinished: readonly AppliedSettingsByPath[] = [],
  today?: string,
  deployed?: DeployedObjects,
  used = findUsedIdentities({ applied: previous }, next),
): readonly SettingsProblem[] {
  const appliedProblems = [
    ...(previous ? changeProblems(CHANGE_RULES, previous, next, deployed) : []),
    ...(used ? usedIdentityProblems(used, previous, next) : []),
  ];
  const problems = applyRuleOverrides(
    [...appliedProblems, ...problemsFromUnfinished(unfinished, next, appliedProblems)],
    next.allowUnsafe,
  );
  if (problems.every(({ severity }) => severity === "warning")) return problems;
  throw new SettingsError(suggestRuleOverrides(problems, next, CHANGE_RULES, today), "with the change");
}

const RULES_AFTER_INTERRUPTION: readonly ChangeRule[] = CHANGE_RULES.filter((rule) => !rule.ignoresInterrupted).map(
  (rule) => (rule.checkInterrupted ? { ...rule, check: rule.checkInterrupted } : rule),
);

/**
 * Compares `next` with the settings of each interrupted deployment, and returns the problems that are not in `known`.
 */
function problemsFromUnfinished(
  settings: readonly AppliedSettingsByPath[],
  next: Settings,
  known: readonly SettingsProblem[],
  rules = RULES_AFTER_INTERRUPTION,
): SettingsProblem[] {
  const seen = new Set(known.map(formatProblem));
  const hasOwnRemedy = ({ rule }: SettingsProblem): boolean =>
    CHANGE_RULES.some(({ id, checkInterrupted }) => id === rule && checkInterrupted !== undefined);
  // Such a rule may word the same problem differently for each deployment, so it reports a setting only once.
  const settingOf = ({ rule, path }: SettingsProblem): string => `${rule} ${path}`;
  const reported = new Set(known.map(settingOf));
  const isFirstReport = (problem: SettingsProblem): boolean => {
    if (hasOwnRemedy(problem) && reported.has(settingOf(problem))) return false;
    reported.add(settingOf(problem));
    return true;
  };
  return settings
    .flatMap((begun) => changeProblems(rules, begun, next))
    .filter((problem) => !seen.has(formatProblem(problem)))
    .filter(isFirstReport)
    .map((problem) => ({
      ...problem,
      found: `${problem.found}, compared with an interrupted deployment`,
      ...(problem.message === undefined
        ? {}
        : { message: `${problem.message} Some nodes may have the settings of an interrupted deployment.` }),
      remedy:
        problem.severity === "warning" || hasOwnRemedy(problem)
          ? problem.remedy
          : formatInterruptedRemedy(settings.at(-1) ?? {}, next),
    }));
}

function changeProblems(
  rules: readonly ChangeRule[],
  values: AppliedSettingsByPath,
  next: Settings,
  deployed?: DeployedObjects,
): SettingsProblem[] {
  const previous = restoreAppliedSettings(values, next);
  if (previous instanceof Error) {
    const expected = "the settings of the previous deployment, one per line";
    const remedy = `if another program wrote this output, compare the settings by hand, ${THEN_OVERRIDE}`;
    return [
      {
        rule: UNREADABLE_SETTINGS_RULE.id,
        severity: "error",
        summary: UNREADABLE_SETTINGS_RULE.summary,
        path: "appliedShape",
        found: previous.message,
        expected,
        remedy,
      },
    ];
  }
  return runRules(rules, next, (rule) => rule.check(previous, next, deployed, values));
}

function usedIdentityProblems(
  used: UsedIdentities,
  values: AppliedSettingsByPath | undefined,
  next: Settings,
): SettingsProblem[] {
  const restored = values && restoreAppliedSettings(values, next);
  const previous = restored instanceof Error ? undefined : restored;
  return runRules(CHANGE_RULES, next, (rule) => rule.checkUsedIdentities?.(used, next, previous) ?? []);
}

function runRules(
  rules: readonly ChangeRule[],
  next: Settings,
  check: (rule: ChangeRule) => readonly RuleFinding[],
): SettingsProblem[] {
  return rules
    .flatMap((rule): SettingsProblem[] => {
      const severity = rule.severity[next.profile];
      if (severity === "off") return [];
      return check(rule).map((finding) => ({ rule: rule.id, severity, summary: rule.summary, ...finding }));
    })
    .map(teamProblemRelocator(next));
}
