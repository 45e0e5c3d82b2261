/** Corrects the restart plan for what interrupted deployments may have done to the pods. */

import { getAtPath, isJsonObject } from "../../components/shared/settings/path.ts";
import {
  type AppliedSettings,
  type AppliedSettingsByPath,
  addSettingsMissingFromState,
  flattenAppliedSettings,
  toAppliedSettings,
} from "./appliedSettings.ts";
import { interruptedDeploymentSettings } from "./history.ts";
import { findPodSet, type LabelledPodSet } from "./pools/podSetLabels.ts";
import { type PlatformLocation, type PreviousUpdate, resourceNamePrefix, type StackState } from "./read.ts";
import { findRestartCauses, podTemplateDigest } from "./restartCauses.ts";
import { type PodSetChange, planPodChanges } from "./restartPlan.ts";

/**
 * The pod templates that were fully rolled out when Pulumi last saw their StatefulSets, by the name of the StatefulSet.
 */
export type RolledOutTemplates = Readonly<Record<string, unknown>>;

export function readRolledOutTemplates(
  { resources }: StackState,
  { name, urnStart }: PlatformLocation,
): RolledOutTemplates {
  const sets = Object.entries(resources)
    .filter(
      ([urn]) => urn.startsWith(`${urnStart}kafka:index:`) && urn.includes(`:StatefulSet::${resourceNamePrefix(name)}`),
    )
    .map(
      ([, { outputs = {} }]) =>
        (path: string) =>
          getAtPath(outputs, path.split(".")),
    );
  const rolledOut = sets.filter(
    (read) =>
      read("status.observedGeneration") === read("metadata.generation") &&
      read("status.updatedReplicas") === read("spec.replicas"),
  );
  return Object.fromEntries(rolledOut.map((read) => [String(read("metadata.name")), read("spec.template")]));
}

/**
 * Whether `found` already contains the change from `before` to `after`. Only the fields that change are compared,
 * because the API server adds defaults to `found`.
 */
function hasChange(found: unknown, before: unknown, after: unknown): boolean {
  const isNested = (value: unknown): value is Readonly<Record<string, unknown>> =>
    isJsonObject(value) || Array.isArray(value);
  if (!isNested(after)) return before === after || found === after;
  const [foundChildren, beforeChildren] = [isNested(found) ? found : {}, isNested(before) ? before : {}];
  return Object.keys({ ...beforeChildren, ...after }).every((key) =>
    hasChange(foundChildren[key], beforeChildren[key], after[key]),
  );
}

/**
 * A pod template that an interrupted deployment was rolling out. `values` contains the settings of that deployment. It
 * is missing if an earlier release wrote the record, because those releases stored only the template's digest.
 */
interface RolloutAttempt {
  readonly digest: string;
  readonly values?: AppliedSettingsByPath;
}

function interruptedAttempts(
  { label, name }: LabelledPodSet,
  previous: PreviousUpdate,
  next: AppliedSettings,
): RolloutAttempt[] {
  const { record, stepsFinished } = previous;
  if (record === undefined || record.number === stepsFinished) return [];
  const known = interruptedDeploymentSettings(previous).flatMap((storedValues) => {
    const values = addSettingsMissingFromState(storedValues, next);
    const digest = podTemplateDigest(values, label);
    return digest === undefined ? [] : [{ digest, values }];
  });
  const recorded = record.pods?.find((line) => line.startsWith(`${name} × `))?.split(": ")[1];
  return recorded === undefined || known.some(({ digest }) => digest === recorded)
    ? known
    : [...known, { digest: recorded }];
}

/**
 * Like {@link planPodChanges}, but also takes into account the deployments that were interrupted since the settings
 * were last applied.
 */
export function planPodChangesWithHistory(
  previous: PreviousUpdate,
  applied: AppliedSettingsByPath,
  next: AppliedSettings,
  rolledOut: RolledOutTemplates = {},
): PodSetChange[] {
  const before = toAppliedSettings(addSettingsMissingFromState(applied, next));
  return planPodChanges(applied, next, previous.podTemplates).map((change): PodSetChange => {
    const { label, name, replicas } = change;
    const [oldSet, newSet] = [findPodSet(before, label), findPodSet(next, label)];
    if (!oldSet || !newSet || replicas.includes(0)) return change;
    const running = previous.podTemplates?.[name] ?? oldSet.digest;
    const attempts = interruptedAttempts(newSet, previous, next).filter(({ digest }) => digest !== running);
    const others = attempts.filter(({ digest }) => digest !== newSet.digest);
    if (change.restart) {
      if (others.length === attempts.length) return change;
      const isDone =
        others.length === 0 &&
        running === oldSet.digest &&
        hasChange(rolledOut[name], oldSet.template, newSet.template);
      return isDone ? { ...change, restart: false, interruption: "done" } : { ...change, interruption: "continued" };
    }
    if (others.length === 0) return change;
    const because = others.flatMap(({ digest, values }) =>
      values
        ? findRestartCauses(values, flattenAppliedSettings(next), label)
        : [`the interrupted deployment had another pod template (${digest} → ${newSet.digest})`],
    );
    return { ...change, restart: true, reasons: [...new Set(because)], interruption: "undone" };
  });
}
