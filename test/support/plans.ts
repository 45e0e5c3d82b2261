/** Builds typed plans and the results that carry them, with the functions that the program and the library use. */
import type { SettingsInput } from "../../components/schema.ts";
import type { Settings } from "../../components/settings.ts";
import type { OperationResult } from "../../deploy/engine/results.ts";
import { toPlanFields } from "../../deploy/plan/resultFields.ts";
import { planLosses } from "../../stacks/approvals/plannedLosses.ts";
import { digestChange, digestPlanBasis, planChanges } from "../../stacks/plan/changes.ts";
import { formatPlanWarnings } from "../../stacks/plan/text.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import { flattenAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import type { PreviousUpdate } from "../../stacks/state/read.ts";
import { settings } from "./settings/deployments.ts";

/** @param stackFile the settings as the user wrote them */
export function planAfter(previous: PreviousUpdate, next: Settings, stackFile: object = {}): PlatformPlan {
  const { losses, revocations, safeguards } = planLosses(previous, next, false);
  return {
    basis: digestPlanBasis(previous, [next]),
    change: digestChange(
      previous,
      next,
      losses.map(({ line }) => line),
    ),
    losses,
    revocations,
    safeguards,
    ...planChanges(previous, next, { stackFile }),
    manualChanges: [],
    missingObjects: [],
    volumes: [],
    downPods: [],
    warnings: [],
  };
}

/** @param more the parts that the program reads from the cluster, such as `manualChanges` */
export const planOfChange = (
  before: SettingsInput,
  after: SettingsInput,
  more: Partial<PlatformPlan> = {},
): PlatformPlan => ({
  ...planAfter({ applied: flattenAppliedSettings(settings(before)) }, settings(after), after),
  ...more,
});

/** Returns a plan that changes nothing but the given parts. */
export const planWith = (parts: Partial<PlatformPlan> = {}): PlatformPlan => ({
  ...planAfter({}, settings({})),
  ...parts,
});

/** Returns the result of a preview in which the program has handed over this plan. */
export const previewOf = (plan: PlatformPlan, more: Partial<OperationResult> = {}): OperationResult => ({
  stack: "shop",
  operation: "preview",
  changes: {},
  steps: [],
  ...toPlanFields([plan], true),
  warnings: formatPlanWarnings(plan).map((text) => ({ severity: "warning", text })),
  isUpToDate: false,
  seconds: 1,
  ...more,
});
