/** What tests need to know of a rule, and of an optional component. */
import type { SettingsInput } from "../../../components/schema.ts";
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import type { PromtoolSeries } from "../monitoring/series.ts";

/** The rule refuses `bad`, and no other rule does that passes `good`. */
export interface RuleCase {
  /** What is wrong, as the end of "refuses …". */
  readonly what: string;
  readonly bad: SettingsInput | JsonObject;
  readonly good: SettingsInput | JsonObject;
  /** Path that the problem names. */
  readonly at: string;
  /** A word that its text must hold. */
  readonly says: string;
  /** Rows of the requirements that the case proves. */
  readonly rows?: string;
}

/** Rule → its cases. */
export type CasesByRule = Readonly<Record<string, readonly RuleCase[]>>;

/** What a file in test/cases/ exports as `cases`. */
export interface ComponentCases {
  /** Settings beside `enabled` without which it lacks some of its pods. */
  readonly needs?: SettingsInput;
  readonly rules?: CasesByRule;
  /** What Prometheus sees of it while all is well. */
  readonly well?: PromtoolSeries;
  /** Alert → the series that differ from `well` when it has to fire. */
  readonly alerts?: Readonly<Record<string, PromtoolSeries>>;
  /** Metrics that its alerts read and other software exposes → that software. */
  readonly metrics?: Readonly<Record<string, string>>;
}
