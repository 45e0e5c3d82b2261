/** What a rule is: data with one pure check. The summary is its documentation. */
import type { Finding, Severity } from "./settings/problem.ts";

export interface RuleOn<Stack, Context> {
  /** In kebab case; `allowUnsafe` names it. */
  readonly id: string;
  /** By profile; `off` where the rule does not apply. */
  readonly severity: Readonly<Record<"development" | "production", Severity | "off">>;
  /** Whether `allowUnsafe` may override it; false where the stack could not work. */
  readonly overridable: boolean;
  /** What the rule demands and why, in one sentence. */
  readonly summary: string;
  check(stack: Stack, context: Context): readonly Finding[];
}

export const ERROR = { development: "error", production: "error" } as const;
export const WARNING = { development: "warning", production: "warning" } as const;
/** A warning that production does not accept. */
export const STRICT = { development: "warning", production: "error" } as const;
export const PRODUCTION_ERROR = { development: "off", production: "error" } as const;
export const PRODUCTION_WARNING = { development: "off", production: "warning" } as const;
