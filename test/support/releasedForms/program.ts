/** Stands in for the program behind the fake engine. It exchanges plans and compares them with the program's own functions. */
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import { findChangesSincePreview } from "../../../stacks/plan/confirmed.ts";
import { PLAN_FOLDER_ENV, readPlanRequest, writePlanReport } from "../../../stacks/plan/handover.ts";
import { formatPlanWarnings } from "../../../stacks/plan/text.ts";
import type { PlatformPlan } from "../../../stacks/plan/types.ts";
import { PLATFORM_RESOURCE_TYPE, ROLLOUT_STASH_NAME } from "../../../stacks/state/formats.ts";

/** Calls `work` with the folder in the environment, where the program finds it. */
export function inPlanFolder<T>(folder: string | undefined, work: () => T): T {
  if (folder !== undefined) process.env[PLAN_FOLDER_ENV] = folder;
  try {
    return work();
  } finally {
    Reflect.deleteProperty(process.env, PLAN_FOLDER_ENV);
  }
}

/** Returns the event with which the engine reports the first resource of a platform. */
export function rolloutStashEvent(stack: string, platform: string | undefined): object {
  const type = "pulumi:index:Stash";
  const resource =
    platform === undefined
      ? `${type}::${ROLLOUT_STASH_NAME}`
      : `${PLATFORM_RESOURCE_TYPE}$${type}::${platform}-${ROLLOUT_STASH_NAME}`;
  const urn = `urn:pulumi:${stack}::kafka-platform::${resource}`;
  return { resourcePreEvent: { metadata: { op: "same", type, urn } } };
}

/**
 * Hands over a platform's plan and logs its warnings.
 * @throws the engine's error, if the plan differs from the confirmed plan
 */
export function handOverPlan(plan: PlatformPlan, folder: string | undefined, emit: (event: object) => void): void {
  const { confirmed } = inPlanFolder(folder, readPlanRequest);
  const own = confirmed?.find(({ name }) => name === plan.name);
  const refusals = confirmed ? findChangesSincePreview(own, plan) : [];
  inPlanFolder(folder, () => {
    writePlanReport(plan.name, refusals.length > 0 ? { refusals } : { plan });
  });
  if (refusals.length > 0) throw new Error(`error: ${new SettingsError(refusals, "with the change").message}`);
  for (const message of formatPlanWarnings(plan)) emit({ diagnosticEvent: { severity: "warning", message } });
}
