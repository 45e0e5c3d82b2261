/** What tests need to know of a rule, and of an optional component. */
import type { SettingsInput } from "../../components/schema.ts";
import type { Tree } from "../../components/shared/settings/path.ts";
import type { Series } from "./series.ts";

/** The rule refuses `bad`, and no other rule does that passes `good`. */
export interface Case {
  /** What is wrong, as the end of "refuses …". */
  readonly what: string;
  readonly bad: SettingsInput | Tree;
  readonly good: SettingsInput | Tree;
  /** Path that the problem names. */
  readonly at: string;
  /** A word that its text must hold. */
  readonly says: string;
  /** Rows of the requirements that the case proves. */
  readonly rows?: string;
}

/** Rule → its cases. */
export type Cases = Readonly<Record<string, readonly Case[]>>;

/** What a file in test/parts/ exports as `cases`. */
export interface PartCases {
  /** Settings beside `enabled` without which it lacks some of its pods. */
  readonly needs?: SettingsInput;
  readonly rules?: Cases;
  /** What Prometheus sees of it while all is well. */
  readonly well?: Series;
  /** Alert → the series that differ from `well` when it has to fire. */
  readonly alerts?: Readonly<Record<string, Series>>;
  /** Metrics that its alerts read and other software exposes → that software. */
  readonly metrics?: Readonly<Record<string, string>>;
}
