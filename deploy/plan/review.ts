/**
 * Previews a stack for an approver, on a web page or in a pull request. A refusal by rules is returned as a result
 * instead of being thrown.
 */
import type { Affected } from "../affected/result.ts";
import { RefusedByRuleError } from "../engine/errors.ts";
import { type DeployOptions, preview } from "../engine/operations.ts";
import { listUnconfirmedLosses, losses } from "./notices.ts";
import { type PlanPart, planParts, problemParts } from "./planParts.ts";
import { isComponentStep } from "./progress.ts";

export interface Review {
  readonly stack: string;
  readonly outcome: "refused" | "unchanged" | "changes";
  /** The plan's sections, with the most dangerous first. */
  readonly parts: readonly PlanPart[];
  /** The clients that the plan affects. `parts` does not include them. Absent if no change can affect a client. */
  readonly affected?: Affected | undefined;
  /** The value to pass to `up({ approved })`. It is absent if the settings were refused. */
  readonly fingerprint?: string | undefined;
  /**
   * Whether the plan deletes records or resources that hold data, at once or in a maintenance window. For such resources,
   * `up` needs `dataLoss: "allow"`.
   */
  readonly losesData: boolean;
  /** The total number of steps, which `Progress.done` counts towards. */
  readonly steps: number;
  /**
   * The change that waits for a maintenance window, even if the outcome is `unchanged`. The first line says until when. The
   * fingerprint also approves its deployment in the window. Absent if nothing waits.
   */
  readonly pending?: readonly string[];
  /** When the next window opens, as an ISO timestamp. Absent if nothing waits. */
  readonly opensAt?: string;
}

/** Previews a stack for approval, without changing anything. */
export async function review(stack: string, options: DeployOptions = {}): Promise<Review> {
  try {
    const plan = await preview(stack, options);
    const [opensAt] = (plan.platformPlans ?? []).flatMap(({ held }) => held?.opensAt ?? []).sort();
    return {
      stack,
      outcome: plan.isUpToDate ? "unchanged" : "changes",
      parts: planParts(plan),
      ...(plan.affected ? { affected: plan.affected } : {}),
      fingerprint: plan.fingerprint,
      losesData: losses(plan).losesData || listUnconfirmedLosses(plan).length > 0,
      steps: plan.steps.filter((step) => !isComponentStep(step)).length,
      ...(plan.pending && { pending: plan.pending }),
      ...(opensAt !== undefined && { opensAt }),
    };
  } catch (error) {
    if (!(error instanceof RefusedByRuleError)) throw error;
    return { stack, outcome: "refused", parts: problemParts(error.problems), losesData: false, steps: 0 };
  }
}
