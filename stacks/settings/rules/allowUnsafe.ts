/**
 * Handles `allowUnsafe`, in which a stack lists the rules that it breaks on purpose, each with a reason and an expiry
 * date.
 */

import type { SettingsRule } from "../../../components/rule.ts";
import type { ParsedSettings } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { memoize } from "../../../components/shared/memoize.ts";
import { problemSentence, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import type { DeepReadonly } from "../../../components/shared/settings/section.ts";
import { createNameIndex, type NameIndex } from "../../../kafka/values/nameIndex.ts";

const DAY_MS = 24 * 60 * 60 * 1000;

/** Rules that earlier releases had. Stack files may still override them. */
const REMOVED_RULES: readonly string[] = ["mirror-record-limit", "recreate-kept"];

type Override = ParsedSettings["allowUnsafe"][number];

/** The entry that `--local` adds to its copy of the stack file. */
export const LOCAL_CLUSTER_OVERRIDE = {
  rule: "external-access-open",
  reason: "node ports of this cluster are open to this machine alone",
};

/** The fields of a rule that are needed to validate an override. */
export interface OverridableRule extends Pick<SettingsRule, "id" | "overridable"> {
  /**
   * Whether an override of the rule must have an expiry date, because it permits a single change and not a lasting
   * state.
   */
  readonly expires?: boolean;
}

const isExpired = ({ until }: DeepReadonly<Override>, today: string): boolean => until !== undefined && until < today;

/** Removes the expired entries from `allowUnsafe`, so that the rules and Jobs that read it need not know the date. */
export function withoutExpiredOverrides(settings: Settings, today: string): Settings {
  const expiredOverrides = settings.allowUnsafe.filter((override) => isExpired(override, today));
  if (expiredOverrides.length === 0) return settings;
  const allowUnsafe = settings.allowUnsafe.filter((override) => !isExpired(override, today));
  return { ...settings, allowUnsafe, expiredOverrides };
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
  const overridable = createNameIndex(rules.filter((rule) => rule.overridable).map(({ id }) => id));
  return overrides.flatMap((override, index) => validateOverride(override, index, rules, overridable, today) ?? []);
}

/**
 * Applies valid overrides to the problems. An overridden error becomes a warning that shows the reason, and an
 * overridden warning is dropped.
 */
export function applyRuleOverrides(
  problems: readonly SettingsProblem[],
  overrides: readonly DeepReadonly<Override>[],
): SettingsProblem[] {
  const byRule = Map.groupBy(overrides, ({ rule }) => rule);
  return problems.flatMap((problem): SettingsProblem[] => {
    const override = byRule.get(problem.rule)?.[0];
    if (!override) return [problem];
    const until = override.until === undefined ? "" : ` until ${override.until}`;
    if (problem.severity === "warning") return [];
    return [{ ...problem, severity: "warning", remedy: `allowed${until}: ${override.reason}` }];
  });
}

/**
 * Adds the value of `allowUnsafe` that would override it to each error of an overridable rule. That value keeps the
 * stack's current entries. If an override of the rule has expired, the error says so.
 * @param today the date as `YYYY-MM-DD`, from which an expiry date is calculated
 */
export function suggestRuleOverrides(
  problems: readonly SettingsProblem[],
  { allowUnsafe, expiredOverrides = [] }: Pick<Settings, "allowUnsafe" | "expiredOverrides">,
  rules: readonly OverridableRule[],
  today = new Date().toISOString().slice(0, 10),
): SettingsProblem[] {
  // Tomorrow rather than today, because dates are in UTC, where today may be almost over.
  const tomorrow = new Date(Date.parse(today) + DAY_MS).toISOString().slice(0, 10);
  // If the local cluster's entry were pasted into the stack file, it would also apply to a real cluster.
  const kept = allowUnsafe.filter(({ reason }) => reason !== LOCAL_CLUSTER_OVERRIDE.reason);
  const suggestFor = memoize((rule: OverridableRule) => {
    const entry = { rule: rule.id, reason: "accepted risk", ...(rule.expires === true ? { until: tomorrow } : {}) };
    const entries = [...kept.filter((override) => override.rule !== rule.id), entry];
    return { entries, expiry: expiredOverrides.find((override) => override.rule === rule.id)?.until };
  });
  return problems.map((problem) => {
    const rule = rules.find(({ id }) => id === problem.rule);
    if (problem.severity !== "error" || !rule?.overridable) return problem;
    const { entries, expiry } = suggestFor(rule);
    return {
      ...problem,
      ...(expiry === undefined
        ? {}
        : { message: `${problemSentence(problem)} Your override of this rule expired on ${expiry}.` }),
      override: { key: "allowUnsafe", entries },
    };
  });
}

function validateOverride(
  { rule: id, until }: Override,
  index: number,
  rules: readonly OverridableRule[],
  overridable: NameIndex,
  today: string,
): SettingsProblem | undefined {
  if (REMOVED_RULES.includes(id)) return undefined;
  const path = `allowUnsafe[${index}]`;
  const rule = rules.find((candidate) => candidate.id === id);
  if (!rule) {
    const guess = overridable.findClosest(id);
    return {
      rule: "allow-unsafe-unknown",
      severity: "error",
      // Some checks of a deployment have a name too, but are not in `rules`.
      message: `There is no rule named ${JSON.stringify(id)} that can be overridden.`,
      path: `${path}.rule`,
      found: JSON.stringify(id),
      expected: "the name of a rule that can be overridden",
      remedy:
        guess === undefined
          ? "remove the entry, or see in docs/rules.md which rules can be overridden"
          : `did you mean ${guess}?`,
    };
  }
  if (!rule.overridable) {
    return {
      rule: "allow-unsafe-refused",
      severity: "error",
      message: `The rule ${id} cannot be overridden, because a stack that breaks it cannot work.`,
      path: `${path}.rule`,
      found: id,
      expected: "a rule that can be overridden",
      remedy: "remove the entry, and fix the setting that breaks the rule",
    };
  }
  if (until === undefined && rule.expires === true) {
    return {
      rule: "allow-unsafe-open-ended",
      severity: "error",
      message: `The override of ${id} must expire, so that it does not also allow later changes.`,
      path: `${path}.until`,
      found: "nothing",
      expected: "a date",
      remedy: `set ${path}.until=${today}`,
    };
  }
  if (until === undefined || until >= today) return undefined;
  return {
    rule: "allow-unsafe-expired",
    // A date must not stop an unattended stack. If the stack still breaks the rule, that rule refuses the deployment.
    severity: "warning",
    message: `The override of ${id} expired on ${until}, so the rule applies again.`,
    path: `${path}.until`,
    found: until,
    expected: `${today} or later`,
    remedy: `remove the entry, or set ${path}.until=${today} if you still need it`,
  };
}
