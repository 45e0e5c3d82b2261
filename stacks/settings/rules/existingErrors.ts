/**
 * Keeps a problem that a stack already runs with from blocking its next change, because the rule may have been added in
 * a newer release.
 */

import type { SettingsRuleContext } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import type { RuleFinding, SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { SETTINGS_RULES } from "./index.ts";

/** Ignores errors, because settings from an older release may lack the fields that a rule reads. */
function findingsOrNone(check: () => readonly RuleFinding[]): readonly RuleFinding[] {
  try {
    return check();
  } catch {
    return [];
  }
}

/**
 * Turns errors that the applied settings have too into warnings. An error that those settings had overridden stays an
 * error, because removing an override or letting it expire means that the rule applies again.
 * @param running the settings of the previous deployment, or undefined if there was none
 */
export function downgradeExistingErrors(
  problems: readonly SettingsProblem[],
  { profile }: Pick<Settings, "profile">,
  running: Settings | undefined,
  context: SettingsRuleContext,
): SettingsProblem[] {
  if (running === undefined || running.profile !== profile) return [...problems];
  const isPreexisting = ({ rule: id, path, found }: SettingsProblem): boolean => {
    const rule = SETTINGS_RULES.find((candidate) => candidate.id === id);
    // Skip rules that read the context, because it describes the new settings and would give the same findings for the
    // applied ones.
    if (rule === undefined || rule.check.length > 1 || running.allowUnsafe.some((override) => override.rule === id))
      return false;
    return findingsOrNone(() => rule.check(running, context)).some(
      (finding) => finding.path === path && finding.found === found,
    );
  };
  return problems.map((problem) =>
    problem.severity === "error" && isPreexisting(problem)
      ? { ...problem, severity: "warning", remedy: `${problem.remedy}; the stack runs with it, so the change goes on` }
      : problem,
  );
}
