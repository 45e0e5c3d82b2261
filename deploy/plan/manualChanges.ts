/** Lists the manual changes that a plan undoes. The program reports the changes, and the steps show which objects are updated. */
import { parseManualChangeWarning, type ReportedManualChange } from "../../stacks/state/manualEdits/warnings.ts";
import type { OperationResult, Step } from "../engine/results.ts";
import { changedResources, formatObjectLabel } from "./objectChanges.ts";

export function findUndoneChanges({ warnings }: OperationResult, step: Step): ReportedManualChange[] {
  if (step.op !== "update" && step.op !== "replace") return [];
  return warnings
    .flatMap(({ text }) => parseManualChangeWarning(text) ?? [])
    .filter(
      ({ kind, name, namespace = step.namespace }) =>
        step.type.endsWith(`:${kind}`) && name === step.objectName && namespace === step.namespace,
    );
}

export const formatUndoneChanges = (plan: OperationResult): string[] =>
  changedResources(plan.steps).flatMap((step) =>
    findUndoneChanges(plan, step).map(
      ({ namespace, verb, path }) =>
        `${formatObjectLabel(step)}${namespace === undefined ? "" : ` in namespace ${namespace}`}: the deployment ${verb} ${path}`,
    ),
  );
