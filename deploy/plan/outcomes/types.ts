/** What became of a planned loss or revocation in a deployment that failed or was stopped. */
import type { Loss, Revocation } from "../../../stacks/plan/types.ts";

export type Effect = Loss | Revocation;

export interface Mark {
  /** A revocation is done only if all of it is. A lower limit is done once it applies, even if records are deleted later. */
  readonly outcome: "done" | "not done" | "unknown";
  /** Full sentences that explain the outcome. An unknown outcome always has them, and they say how to find out. */
  readonly note?: string;
}

export interface PlannedOutcome extends Mark {
  readonly kind: "loss" | "revocation";
  /** The line of the plan. */
  readonly line: string;
  /** The name of the platform, if it has one. */
  readonly platform?: string;
}
