/** Runs the engine's previews of a deployment, until the plan is complete. */
import type { PlatformPlan } from "../../../stacks/plan/types.ts";
import { completeWithKafka } from "../../plan/livePlan.ts";
import type { PreparedStack } from "../killed/cleanup.ts";
import { isRefreshConfigured } from "../refreshOption.ts";
import type { OperationResult } from "../results.ts";
import { type DeployOptions, type RunOptions, runOperation } from "../runOperation.ts";

export type PreviewOptions = DeployOptions & Pick<RunOptions, "request"> & { readonly approved?: string };

export const hasMissingObjects = (plans: readonly PlatformPlan[] = []): boolean =>
  plans.some(({ missingObjects }) => missingObjects.length > 0);

async function previewOnce(stack: string, options: RunOptions, { opened }: PreparedStack): Promise<OperationResult> {
  return (await runOperation(stack, "preview", options, (found, engine) => found.preview(engine), opened)).result;
}

/** The result must remain the same object, because it is the key of the cached preview. */
const withoutMissingObjects = (result: OperationResult): OperationResult =>
  Object.assign(result, { platformPlans: result.platformPlans?.map((plan) => ({ ...plan, missingObjects: [] })) });

/** Previews with a refresh if the cluster lacks an object, because the provider can recreate the object only then. */
export async function runPreview(
  stack: string,
  options: PreviewOptions,
  prepared: PreparedStack,
): Promise<OperationResult> {
  const attempt = { lacksRefresh: false };
  const onPlan = (plan: PlatformPlan): void => {
    attempt.lacksRefresh ||=
      hasMissingObjects([plan]) && options.refresh === undefined && !isRefreshConfigured(options);
  };
  try {
    const result = await previewOnce(stack, { ...options, onPlan }, prepared);
    if (!attempt.lacksRefresh) return result;
    // The approver's account may be unable to see the missing object, and the approval must not become unusable.
    if (result.fingerprint === options.approved) return withoutMissingObjects(result);
  } catch (error) {
    // The preview fails if it has to update the missing object.
    if (!attempt.lacksRefresh) throw error;
  }
  return previewOnce(stack, { ...options, recreatesObjects: true }, prepared);
}

/** Returns the plan that people see. Kafka's values can add losses to a plan, so they are read only for such a plan. */
export async function runPreviewWithKafka(
  stack: string,
  options: PreviewOptions,
  prepared: PreparedStack,
): Promise<OperationResult> {
  const first = await runPreview(stack, options, prepared);
  const recreatesObjects = hasMissingObjects(first.platformPlans);
  return completeWithKafka(first, options, (corrections) =>
    previewOnce(stack, { ...options, recreatesObjects, request: { ...options.request, corrections } }, prepared),
  );
}
