/** What a stack runs with already is no reason to refuse its next change: a rule may have come with a newer program. */

import type { RuleContext } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import type { Finding, Problem } from "../../../components/shared/settings/problem.ts";
import { RULES } from "./index.ts";

/** Settings of an older program may lack what a rule looks at. */
function findings(check: () => readonly Finding[]): readonly Finding[] {
  try {
    return check();
  } catch {
    return [];
  }
}

/**
 * Errors that the applied settings have too, as warnings. One that they were allowed to have stays an error: whoever takes its override
 * out, or lets it end, has to keep to the rule.
 * @param running settings of the last `up`; undefined where there was none
 */
export function asItRuns(
  problems: readonly Problem[],
  { profile }: Pick<Settings, "profile">,
  running: Settings | undefined,
  context: RuleContext,
): Problem[] {
  if (running === undefined || running.profile !== profile) return [...problems];
  const isThere = ({ rule: id, path, found }: Problem): boolean => {
    const rule = RULES.find((one) => one.id === id);
    // One that looks at what is written would find the same of any settings.
    if (rule === undefined || rule.check.length > 1 || running.allowUnsafe.some((one) => one.rule === id)) return false;
    return findings(() => rule.check(running, context)).some((one) => one.path === path && one.found === found);
  };
  return problems.map((problem) =>
    problem.severity === "error" && isThere(problem)
      ? { ...problem, severity: "warning", remedy: `${problem.remedy}; the stack runs with it, so the change goes on` }
      : problem,
  );
}
