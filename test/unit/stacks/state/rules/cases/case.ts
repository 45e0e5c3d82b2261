/** Types and builders for the cases of the change rules. */

import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { MigrationPhase } from "../../../../../../kafka/coordination.ts";

export interface ChangeCase {
  /** The bad change, worded to complete the title "reports …". */
  readonly what: string;
  readonly from: SettingsInput;
  readonly bad: SettingsInput;
  readonly good: SettingsInput;
  /** The path of the setting that the problem refers to. */
  readonly at: string;
  /** A phrase that the problem's text must contain. */
  readonly says: string;
  /** The ids of the requirements that the case verifies. */
  readonly rows?: string;
}

/** The cases, by rule id. */
export type ChangeCases = Readonly<Record<string, readonly ChangeCase[]>>;

export const zookeeper = (replicas: number): SettingsInput => ({
  coordination: { mode: "zookeeper" },
  zookeeper: { replicas },
});
export const phase = (at: MigrationPhase): SettingsInput => ({ coordination: { mode: "zookeeper", phase: at } });
export const events = (topic: NonNullable<NonNullable<SettingsInput["topics"]>["items"]>[string]): SettingsInput => ({
  topics: { items: { "user.events": topic } },
});
