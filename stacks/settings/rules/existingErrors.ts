/**
 * Lets a stack be updated despite an error that its deployed settings already have. Otherwise a rule that a newer
 * release adds would block every change to the stack.
 */

import type { SettingsRule, SettingsRuleContext } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { memoize } from "../../../components/shared/memoize.ts";
import type { RuleFinding, SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { redactLikelySecrets } from "../../../kafka/values/redaction.ts";
import { SETTINGS_RULES } from "./index.ts";

/**
 * Runs a rule's check, and returns no findings if the check throws. Settings that an older release deployed may lack
 * the fields that the rule reads.
 */
function findingsOrNone(check: () => readonly RuleFinding[]): readonly RuleFinding[] {
  try {
    return check();
  } catch {
    return [];
  }
}

/**
 * Turns an error into a warning if the previously deployed settings have the same error. If those settings listed the
 * rule in `allowUnsafe`, the error stays, because removing an override or letting it expire means that the rule applies
 * again.
 * @param running the settings of the previous deployment, or undefined if there was none
 */
export function downgradeExistingErrors(
  problems: readonly SettingsProblem[],
  { profile }: Pick<Settings, "profile">,
  running: Settings | undefined,
  context: SettingsRuleContext,
): SettingsProblem[] {
  if (running === undefined || running.profile !== profile) return [...problems];
  const existingFindings = memoize((rule: SettingsRule): ReadonlySet<string> => {
    // A `check` with a second parameter reads the context, which describes the new settings. Skip such a rule, because
    // its findings would wrongly appear to exist in the deployed settings too.
    if (rule.check.length > 1 || running.allowUnsafe.some((override) => override.rule === rule.id)) return new Set();
    const findings = findingsOrNone(() => rule.check(running, context));
    return new Set(findings.map(({ path, found }) => JSON.stringify([path, redactLikelySecrets(found)])));
  });
  const isPreexisting = ({ rule: id, path, found }: SettingsProblem): boolean => {
    const rule = SETTINGS_RULES.find((candidate) => candidate.id === id);
    return rule !== undefined && existingFindings(rule).has(JSON.stringify([path, found]));
  };
  return problems.map((problem): SettingsProblem => {
    if (problem.severity !== "error" || !isPreexisting(problem)) return problem;
    const { override: _unneeded, ...rest } = problem;
    return {
      ...rest,
      severity: "warning",
      remedy: `${problem.remedy}; this is only a warning, because the stack already runs with this value`,
    };
  });
}
