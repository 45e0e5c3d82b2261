/** Compares the previews of a deployment with the fingerprint that somebody has approved. */
import type { OpMap } from "@pulumi/pulumi/automation/stack.js";
import type { PlanRequest } from "../../../stacks/plan/handover.ts";
import { formatRemovalWarnings, toRemovalLines } from "../../../stacks/plan/text.ts";
import { diffFingerprints, hasHeldChange, isContextPart } from "../../plan/fingerprint.ts";
import { type ApprovalContext, listUnapprovedEffects, predictUnapprovedEffects } from "../../plan/heldApproval.ts";
import { NotApprovedError, RefusedByRuleError } from "../errors.ts";
import type { PreparedStack } from "../killed/cleanup.ts";
import type { Message, OperationResult, UpResult } from "../results.ts";
import { type PreviewOptions, runPreviewWithKafka } from "./previews.ts";

export const KEEP_WAITING: PlanRequest = { keepsWaiting: true };

const toApprovalContext = ({ program, whilePaused }: PreviewOptions): ApprovalContext => ({
  hasOwnProgram: program === undefined,
  whilePaused,
});

/** Returns undefined if the approval covers the plan, or if no approval is required. */
export function findApprovalError(plan: OperationResult, options: PreviewOptions): NotApprovedError | undefined {
  const { approved } = options;
  if (approved === undefined) return undefined;
  const differs = diffFingerprints(approved, plan.fingerprint ?? "");
  if (differs.length === 0) return undefined;
  const context = toApprovalContext(options);
  const added = differs.some(isContextPart) ? undefined : listUnapprovedEffects(approved, plan, context);
  if (added === undefined) return new NotApprovedError(plan.stack, differs, plan);
  return added.length === 0 ? undefined : new NotApprovedError(plan.stack, ["steps"], plan, added);
}

/**
 * Returns the approved plan, if the present plan differs from it only because a maintenance window has opened since.
 * @param refusal the error about the present plan
 * @throws NotApprovedError if there is another difference, or if the approved plan has nothing to deploy before the window
 */
export async function previewAsApproved(
  refusal: NotApprovedError,
  options: PreviewOptions,
  prepared: PreparedStack,
): Promise<OperationResult> {
  const { approved = "" } = options;
  const { plan, differs } = refusal;
  const stillWaits = plan.platformPlans?.every(({ held }) => held !== undefined);
  if (!hasHeldChange(approved) || stillWaits || differs.some(isContextPart)) throw refusal;
  const held = await runPreviewWithKafka(plan.stack, { ...options, request: KEEP_WAITING }, prepared).catch(
    (error: unknown) => {
      // The approved plan could hold its restarts, so a plan that cannot is another plan.
      throw error instanceof RefusedByRuleError ? refusal : error;
    },
  );
  if (held.fingerprint !== approved || held.steps.length === 0) throw refusal;
  // The change that waits is deployed next, and refusing it only then would leave the stack file half applied.
  const added = predictUnapprovedEffects(held, plan, toApprovalContext(options));
  if (added.length > 0) throw new NotApprovedError(plan.stack, ["steps"], plan, added);
  return held;
}

/** Returns one result for the deployment of an approved plan and the deployment of the change that waited in it. */
export function combineDeployments(first: UpResult, second: UpResult): UpResult {
  const firstPlans = (first.platformPlans ?? []).map(({ held: _held, ...deployed }) => deployed);
  // The other warnings of the first deployment are either repeated or outdated.
  const removals = firstPlans
    .flatMap((plan) => formatRemovalWarnings(toRemovalLines(plan)))
    .map((text): Message => ({ severity: "warning", text }));
  const changes: OpMap = { ...second.changes };
  for (const { op } of first.steps) if (op in first.changes) changes[op] = (changes[op] ?? 0) + 1;
  return {
    ...second,
    changes,
    steps: [...first.steps, ...second.steps],
    platformPlans: [...firstPlans, ...(second.platformPlans ?? [])],
    warnings: [...removals, ...second.warnings],
    isUpToDate: false,
    seconds: Math.round((first.seconds + second.seconds) * 10) / 10,
  };
}
