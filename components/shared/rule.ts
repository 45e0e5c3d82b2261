/**
 * Defines the shape of a rule, which is plain data with one pure check function. The summary serves as its
 * documentation.
 */
import type { ProblemSeverity, RuleFinding } from "./settings/problem.ts";

export interface RuleDefinition<View, Context> {
  /** The rule's name in kebab case, as `allowUnsafe` refers to it. */
  readonly id: string;
  /** The severity in each profile, or `off` if the rule does not apply there. */
  readonly severity: Readonly<Record<"development" | "production", ProblemSeverity | "off">>;
  /** Whether `allowUnsafe` can override the rule. It is false if a stack that breaks the rule cannot work. */
  readonly overridable: boolean;
  /** Whether an override must have an expiry date. The default is false. */
  readonly expires?: boolean;
  /** States what the rule requires and why. Use "must" for an error, and "should" for a rule that only warns. */
  readonly summary: string;
  check(stack: View, context: Context): readonly RuleFinding[];
}

export const ALWAYS_ERROR = { development: "error", production: "error" } as const;
export const ALWAYS_WARNING = { development: "warning", production: "warning" } as const;
/** A warning in the development profile and an error in the production profile. */
export const WARN_IN_DEV_ERROR_IN_PROD = { development: "warning", production: "error" } as const;
export const PRODUCTION_ONLY_ERROR = { development: "off", production: "error" } as const;
export const PRODUCTION_ONLY_WARNING = { development: "off", production: "warning" } as const;
