/** Runs the engine's deployment, bound to the plan that preceded it. */
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { CHANGED_SINCE_PREVIEW_RULE_ID } from "../../../stacks/plan/confirmed.ts";
import type { PlatformPlan } from "../../../stacks/plan/types.ts";
import { diffPlanContext, type FingerprintPart, toFingerprintPart } from "../../plan/fingerprint.ts";
import { leavesRepairWaiting, WAITING_REPAIR_NOTICE } from "../../plan/outcomes/waitingRepair.ts";
import { isComponentStep } from "../../progress/eventText.ts";
import { DeployError, NotApprovedError, RefusedByRuleError } from "../errors.ts";
import type { PreparedStack } from "../killed/cleanup.ts";
import type { DeployEvent, OperationResult, Outputs, Step } from "../results.ts";
import {
  type DeployOptions,
  type EngineCall,
  findCachedPreview,
  type RunOptions,
  runOperation,
} from "../runOperation.ts";
import { hasMissingObjects } from "./previews.ts";

/**
 * Stops the Automation API from reading outputs and history after a deployment, because the engine's events already
 * contain that data.
 */
const skipReadAfterUp = (stack: Stack): Stack =>
  Object.assign(Object.create(stack) as Stack, {
    outputs: () => Promise.resolve({}),
    info: () => Promise.resolve(undefined),
  });

/** The program cannot notice another cluster for a new stack, because both clusters are empty. */
async function assertSameContext(plan: OperationResult, { workspace }: Stack, options: DeployOptions): Promise<void> {
  const { identifyPlanTarget } = await import("../../plan/planTarget.ts");
  const target = await identifyPlanTarget(plan.stack, options, workspace);
  const differs = diffPlanContext(plan.fingerprint ?? "", target, workspace.pulumiVersion);
  if (differs.length > 0) throw new NotApprovedError(plan.stack, differs, plan);
  options.signal?.throwIfAborted();
}

function toNotApprovedError(error: unknown, plan: OperationResult): NotApprovedError | undefined {
  const problems = error instanceof RefusedByRuleError ? error.problems : [];
  const changes = problems.filter(({ rule }) => rule === CHANGED_SINCE_PREVIEW_RULE_ID);
  if (changes.length === 0) return undefined;
  const differs = new Set<FingerprintPart>(changes.map(({ path }) => toFingerprintPart(path)));
  const added = changes.flatMap(({ path, found }) => (toFingerprintPart(path) === "steps" ? found : []));
  return new NotApprovedError(plan.stack, [...differs], plan, added);
}

/**
 * @param plan the plan that the deployment must keep to. It is undefined only if no preview has run.
 * @returns the outputs too, if the engine has reported them
 */
export async function runDeployment(
  stack: string,
  plan: OperationResult | undefined,
  options: RunOptions,
  prepared: PreparedStack,
): Promise<{ readonly result: OperationResult; readonly outputs: Outputs | undefined }> {
  const cached = plan && findCachedPreview(plan);
  const [started, finished]: [Step[], Step[]] = [[], []];
  const begun: PlatformPlan[] = [];
  const runOptions: RunOptions = {
    ...options,
    ...(plan && { request: { ...options.request, confirmed: plan.platformPlans ?? [] } }),
    recreatesObjects: hasMissingObjects(plan?.platformPlans),
    onPlan: (platformPlan) => {
      begun.push(platformPlan);
      options.onPlan?.(platformPlan);
    },
    onEvent: (event: DeployEvent) => {
      if (event.kind === "started") started.push(event.step);
      if (event.kind === "done") finished.push(event.step);
      options.onEvent?.(event);
    },
    watchesActivity: options.onEvent !== undefined,
  };
  const call = async (opened: Stack, engine: EngineCall): Promise<unknown> => {
    if (plan) await assertSameContext(plan, opened, options);
    return skipReadAfterUp(opened).up(engine);
  };
  try {
    return await runOperation(stack, "up", runOptions, call, cached?.opened ?? prepared.opened);
  } catch (cause) {
    const error = (plan && toNotApprovedError(cause, plan)) ?? cause;
    if (!(error instanceof DeployError)) throw error;
    if (cause instanceof RefusedByRuleError) {
      // A platform that uses the outputs of other resources is checked only after those have been deployed.
      if (!started.some((step) => !isComponentStep(step))) throw error;
      error.markAsPartlyApplied();
    }
    if (begun.length > 0) {
      const { findPlannedOutcomes } = await import("../../plan/outcomes/find.ts");
      const progress = { started, finished, plannedSteps: plan?.steps ?? [], settings: cached?.settings };
      if (leavesRepairWaiting(progress)) error.message += `\n\n${WAITING_REPAIR_NOTICE}`;
      error.addOutcomes(await findPlannedOutcomes({ stack, plans: begun, ...progress }, options));
    }
    throw error;
  }
}
