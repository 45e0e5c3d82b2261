/** Lists the manual changes that a plan undoes. The program reports the changes, and the steps show which objects are updated. */
import type { ManualChange, ObjectReference } from "../../stacks/state/manualEdits/types.ts";
import type { OperationResult, Step } from "../engine/results.ts";
import { kindOfStep } from "../progress/stepWords.ts";
import { changedResources } from "./objectChanges.ts";

const isStepOf = ({ kind, name, namespace }: ObjectReference, step: Step): boolean =>
  kindOfStep(step) === kind && name === step.objectName && (namespace ?? step.namespace) === step.namespace;

export function findUndoneChanges({ platformPlans = [] }: OperationResult, step: Step): ManualChange[] {
  if (step.op !== "update" && step.op !== "replace") return [];
  return platformPlans.flatMap(({ manualChanges }) => manualChanges).filter((change) => isStepOf(change, step));
}

export function formatUndoneChanges(plan: OperationResult): string[] {
  const changed = changedResources(plan.steps);
  const recreated = (plan.platformPlans ?? [])
    .flatMap(({ missingObjects }) => missingObjects)
    .filter((object) => changed.some((step) => step.op === "create" && isStepOf(object, step)));
  return [
    ...recreated.map(
      ({ kind, name, namespace }) =>
        `${kind} ${name}${namespace === undefined ? "" : ` in namespace ${namespace}`}: the deployment recreates this missing object`,
    ),
    ...changed
      .flatMap((step) => findUndoneChanges(plan, step))
      .map(({ title, effect, path }) => `${title}: the deployment ${effect} ${path}`),
  ];
}
