/** The types of the test cases for rules and for optional components. */
import type { SettingsInput } from "../../../components/schema.ts";
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import type { PromtoolSeries } from "../monitoring/series.ts";

/** The rule must report `bad` and accept `good`. Every other rule must report either both or neither. */
export interface RuleCase {
  /** A description of the mistake, which completes the test title "reports …". */
  readonly what: string;
  readonly bad: SettingsInput | JsonObject;
  readonly good: SettingsInput | JsonObject;
  /** The path at which the problem must be reported. */
  readonly at: string;
  /** A text that the problem's message must contain. */
  readonly says: string;
  /** The ids of the requirements that the case proves. */
  readonly rows?: string;
}

/** The cases of each rule, by the rule's id. */
export type CasesByRule = Readonly<Record<string, readonly RuleCase[]>>;

/** The value that a file in test/cases/ exports as `cases`. */
export interface ComponentCases {
  /** The settings besides `enabled` that the component needs to create all its pods. */
  readonly needs?: SettingsInput;
  readonly rules?: CasesByRule;
  /** The component's series while it is healthy. */
  readonly well?: PromtoolSeries;
  /** For each alert, the series that must differ from `well` for the alert to fire. */
  readonly alerts?: Readonly<Record<string, PromtoolSeries>>;
  /** The metrics that the component's alerts read from other software, each with the name of that software. */
  readonly metrics?: Readonly<Record<string, string>>;
}
