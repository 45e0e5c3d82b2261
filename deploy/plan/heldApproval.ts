/**
 * Extends the approval of a plan to the change that waited in it for a maintenance window. The approver has seen the settings,
 * restarts and losses of that change, but not its steps, so the steps must do nothing that the settings do not explain.
 */
import { PAUSED_RULE_ID } from "../../stacks/maintenance/switches.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import type { OperationResult, Step } from "../engine/results.ts";
import { losesData } from "./dataLoss.ts";
import { coversHeldChange } from "./fingerprint.ts";
import { formatUndoneChanges } from "./manualChanges.ts";
import { describeLossStep } from "./notices.ts";
import { formatObjectLabel } from "./objectChanges.ts";
import { findPlatformOfStep } from "./stepPlatform.ts";

export interface ApprovalContext {
  /** Whether the program may have other resources than those of one platform. */
  readonly hasOwnProgram: boolean;
  readonly whilePaused?: boolean | undefined;
}

/** An approval ends when a deployment takes its change back, even if the applied settings are the same as before. */
const stillWaited = ({ held, change, lastHeld }: PlatformPlan): boolean =>
  lastHeld?.change === (held?.change ?? change);

/** @param covered the platforms of the plan whose change waited in the approved plan */
function listEffectsToApprove(
  plan: OperationResult,
  covered: readonly PlatformPlan[],
  { hasOwnProgram, whilePaused = false }: ApprovalContext,
): string[] {
  const { platformPlans: platforms = [], steps } = plan;
  const deploying = new Set<PlatformPlan | undefined>(covered.filter(({ held }) => held === undefined));
  const isForeign = (step: Step): boolean => hasOwnProgram && !deploying.has(findPlatformOfStep(step, platforms));
  // Nobody may be watching this deployment, so it must not act in a situation that needs a person.
  const isPaused = covered.some(({ warnings }) => warnings.some(({ rule }) => rule === PAUSED_RULE_ID));
  return [
    ...(isPaused && !whilePaused ? ["a deployment while the stack is paused"] : []),
    ...(covered.some((platform) => platform.restartsOutsideWindow)
      ? ["a restart outside the maintenance windows"]
      : []),
    ...formatUndoneChanges(plan),
    ...losesData(steps).map(describeLossStep),
    ...steps.filter(isForeign).map((step) => `${step.op} ${formatObjectLabel(step)}`),
  ];
}

/**
 * Lists what a later plan does in addition to deploying or holding the changes that waited in the approved plan.
 * @returns undefined if the later plan is not about those changes
 */
export function listUnapprovedEffects(
  approved: string,
  plan: OperationResult,
  context: ApprovalContext,
): string[] | undefined {
  const { platformPlans: platforms = [], steps } = plan;
  const covered = platforms.filter((platform) => coversHeldChange(approved, platform) && stillWaited(platform));
  const holdsOtherChange = platforms.some((platform) => platform.held && !covered.includes(platform));
  if (covered.length === 0 || holdsOtherChange) return undefined;
  if (covered.every(({ held }) => held !== undefined)) return steps.length === 0 ? [] : undefined;
  return listEffectsToApprove(plan, covered, context);
}

/**
 * Predicts the result of {@link listUnapprovedEffects} for the deployment that would directly follow the approved plan.
 * @param whole the present plan, which includes the changes that wait in the approved plan
 */
export function predictUnapprovedEffects(
  approvedPlan: OperationResult,
  whole: OperationResult,
  context: ApprovalContext,
): string[] {
  const keyOf = ({ op, urn }: Step): string => `${op} ${urn}`;
  const approvedSteps = new Set(approvedPlan.steps.map(keyOf));
  const waiting = new Set(approvedPlan.platformPlans?.filter(({ held }) => held).map(({ name }) => name));
  const covered = whole.platformPlans?.filter(({ name }) => waiting.has(name)) ?? [];
  const steps = whole.steps.filter((step) => !approvedSteps.has(keyOf(step)));
  const undoneFirst = new Set(formatUndoneChanges(approvedPlan));
  return listEffectsToApprove({ ...whole, steps }, covered, context).filter((effect) => !undoneFirst.has(effect));
}
