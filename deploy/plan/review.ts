/** A preview for whoever has to approve it, on a page or in a pull request. A refusal by rules is a result here, not an error. */
import { connections } from "../cluster/connections.ts";
import { RefusedByRuleError } from "../engine/errors.ts";
import { type DeployOptions, preview } from "../engine/operations.ts";
import { losses } from "./notices.ts";
import { isComponent } from "./progress.ts";
import { cutsClientsOff, type PlanPart, planParts, problemParts } from "./reading.ts";

export interface Review {
  readonly stack: string;
  readonly outcome: "refused" | "unchanged" | "changes";
  /** The most dangerous first. */
  readonly parts: readonly PlanPart[];
  /** For `up({ approved })`; absent where the settings are refused. */
  readonly fingerprint?: string | undefined;
  /** Whether the plan deletes records or resources that hold data. For such resources, `up` needs `dataLoss: "allow"`. */
  readonly losesData: boolean;
  /** What `Progress.done` counts up to. */
  readonly steps: number;
}

/** Touches nothing. */
export async function review(stack: string, options: DeployOptions = {}): Promise<Review> {
  try {
    const plan = await preview(stack, options);
    // An account that may only read cannot look into the brokers' pods; the plan holds without the list.
    const found = cutsClientsOff(plan) ? await connections(stack, options).catch(() => undefined) : [];
    return {
      stack,
      outcome: plan.isUpToDate ? "unchanged" : "changes",
      parts: planParts(plan, found?.filter(({ closes }) => closes) ?? "unknown"),
      fingerprint: plan.fingerprint,
      losesData: losses(plan).losesData,
      steps: plan.steps.filter((step) => !isComponent(step)).length,
    };
  } catch (error) {
    if (!(error instanceof RefusedByRuleError)) throw error;
    return { stack, outcome: "refused", parts: problemParts(error.problems), losesData: false, steps: 0 };
  }
}
