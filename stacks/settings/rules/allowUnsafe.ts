/**
 * Handles `allowUnsafe`, in which a stack lists the rules that it breaks on purpose, each with a reason and an expiry
 * date.
 */

import type { SettingsRule } from "../../../components/rule.ts";
import type { ParsedSettings } from "../../../components/schema.ts";
import type { SettingsProblem } from "../../../components/shared/settings/problem.ts";
import type { DeepReadonly } from "../../../components/shared/settings/section.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";

type Override = ParsedSettings["allowUnsafe"][number];

/** The fields of a rule that are needed to validate an override. */
export interface OverridableRule extends Pick<SettingsRule, "id" | "overridable"> {
  /**
   * Whether an override of the rule must have an expiry date, because it permits a single change and not a lasting
   * state.
   */
  readonly expires?: boolean;
}

/**
 * Reports overrides whose rule does not exist or cannot be overridden, and overrides whose expiry date is missing or
 * has passed.
 */
export function findInvalidOverrides(
  overrides: readonly Override[],
  rules: readonly OverridableRule[],
  today: string,
): SettingsProblem[] {
  return overrides.flatMap((override, index) => validateOverride(override, index, rules, today) ?? []);
}

/**
 * Applies valid overrides to the problems. An overridden error becomes a warning that shows the reason, and an
 * overridden warning is dropped.
 */
export function applyRuleOverrides(
  problems: readonly SettingsProblem[],
  overrides: readonly DeepReadonly<Override>[],
): SettingsProblem[] {
  return problems.flatMap((problem): SettingsProblem[] => {
    const override = overrides.find(({ rule }) => rule === problem.rule);
    if (!override) return [problem];
    const until = override.until === undefined ? "" : ` until ${override.until}`;
    if (problem.severity === "warning") return [];
    return [{ ...problem, severity: "warning", remedy: `allowed${until}: ${override.reason}` }];
  });
}

function validateOverride(
  { rule: id, until }: Override,
  index: number,
  rules: readonly OverridableRule[],
  today: string,
): SettingsProblem | undefined {
  const path = `allowUnsafe[${index}]`;
  const rule = rules.find((candidate) => candidate.id === id);
  if (!rule) {
    const overridable = rules.filter((candidate) => candidate.overridable).map((candidate) => candidate.id);
    const [guess] = suggestSimilarWords(id, overridable);
    return {
      rule: "allow-unsafe-unknown",
      severity: "error",
      path: `${path}.rule`,
      found: JSON.stringify(id),
      expected: "the name of a rule that can be overridden",
      remedy:
        guess === undefined
          ? "write the name that the problem has in brackets, or take the override out"
          : `did you mean ${guess}?`,
    };
  }
  if (!rule.overridable) {
    return {
      rule: "allow-unsafe-refused",
      severity: "error",
      path: `${path}.rule`,
      found: id,
      expected: "a rule that can be overridden; the stack could not work without this one",
      remedy: "keep to the rule and take the override out",
    };
  }
  if (until === undefined && rule.expires === true) {
    return {
      rule: "allow-unsafe-open-ended",
      severity: "error",
      path: `${path}.until`,
      found: "nothing",
      expected: `a date: ${id} is about one change, and the next one like it must be refused again`,
      remedy: `set ${path}.until=${today}`,
    };
  }
  if (until === undefined || until >= today) return undefined;
  return {
    rule: "allow-unsafe-expired",
    severity: "error",
    path: `${path}.until`,
    found: until,
    expected: `${today} or later`,
    remedy: `keep to ${id} now, or set a new date and say why`,
  };
}
