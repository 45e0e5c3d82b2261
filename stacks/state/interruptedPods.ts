/** Corrects the restart plan for what interrupted deployments and manual changes may have done to the pods. */

import type { Settings } from "../../components/settings.ts";
import { DeferredValue } from "../../components/shared/deferred.ts";
import { containsValue, hasExtraValue, isNested } from "../apiServer/fieldValues.ts";
import {
  type AppliedSettings,
  type AppliedSettingsByPath,
  addSettingsMissingFromState,
  flattenAppliedSettings,
  toAppliedSettings,
} from "./appliedSettings.ts";
import { previousSettings } from "./foreignObjects.ts";
import { interruptedDeploymentSettings } from "./history.ts";
import type { RolledOutTemplate, RolledOutTemplates } from "./livePods/sets.ts";
import { findPodSet, type LabelledPodSet } from "./pools/podSetLabels.ts";
import type { PreviousUpdate } from "./read.ts";
import { findRestartCauses, tryFindPodSet } from "./restartCauses.ts";
import { type PodSetChange, planPodChanges } from "./restartPlan.ts";

const withoutRegistry = (image: unknown): string => String(image).replace(/^.*\//, "");

/** Whether an admission policy has made `found` from the image `after`, by changing its registry or adding a digest. */
function isRewrittenImage(found: unknown, before: unknown, after: unknown): boolean {
  const names = [withoutRegistry(found), withoutRegistry(found).replace(/(:.+)@.*/, "$1")];
  return names.includes(withoutRegistry(after)) && !names.includes(withoutRegistry(before));
}

/**
 * Whether `found` already contains the change from `before` to `after`. Only the fields that change are compared,
 * because the API server adds defaults to `found`.
 */
export function hasTemplateChange(found: unknown, before: unknown, after: unknown, name = ""): boolean {
  if (after instanceof DeferredValue) return true;
  if (name === "image" && typeof after === "string" && isRewrittenImage(found, before, after)) return true;
  // The API server rewrites quantities, for example 1024Mi as 1Gi.
  if (!isNested(after))
    return before === after || found === after || (Boolean(after) && containsValue(found, after, name));
  const [foundChildren, beforeChildren] = [isNested(found) ? found : {}, isNested(before) ? before : {}];
  return Object.keys({ ...beforeChildren, ...after }).every((key) =>
    hasTemplateChange(foundChildren[key], beforeChildren[key], after[key], key),
  );
}

const listTemplates = (running: RolledOutTemplate | undefined): unknown[] =>
  running === undefined ? [] : [{ metadata: running.metadata, spec: running.spec }, ...(running.others ?? [])];

/**
 * Whether the pods are known to run `wanted`.
 * @param alternatives the other templates that they may run. An item is undefined if only its digest is known.
 */
function runsTemplate(
  running: RolledOutTemplate | undefined,
  wanted: unknown,
  alternatives: readonly unknown[],
): boolean {
  if (running === undefined) return false;
  return listTemplates(running).every((found) =>
    alternatives.every((other) =>
      other === undefined
        ? containsValue(found, wanted) && !hasExtraValue(found, wanted)
        : hasTemplateChange(found, other, wanted),
    ),
  );
}

/**
 * A pod set that an interrupted deployment was rolling out. `values` contains the settings of that deployment. The
 * settings and the template are missing if an earlier release wrote the record, because it stored only a digest.
 */
interface RolloutAttempt {
  readonly digest: string;
  readonly replicas: number;
  readonly template?: unknown;
  readonly values?: AppliedSettingsByPath;
}

function interruptedAttempts(
  { label, name }: LabelledPodSet,
  previous: PreviousUpdate,
  interrupted: readonly AppliedSettingsByPath[],
): RolloutAttempt[] {
  const { record, stepsFinished } = previous;
  if (record === undefined || record.number === stepsFinished) return [];
  const known = interrupted.flatMap((values): RolloutAttempt[] => {
    const set = tryFindPodSet(values, label);
    return set === undefined ? [] : [{ ...set, values }];
  });
  const line = record.pods?.find((each) => each.startsWith(`${name} × `));
  const [, replicas, digest] = / × (\d+): (.+)$/.exec(line ?? "") ?? [];
  return digest === undefined || known.some((attempt) => attempt.digest === digest)
    ? known
    : [...known, { digest, replicas: Number(replicas) }];
}

/**
 * Like {@link planPodChanges}, but also takes into account the deployments that were interrupted since the settings
 * were last applied.
 * @param rolledOut what the pods run. Without it, every restart that may be needed is announced.
 */
export function planPodChangesWithHistory(
  previous: PreviousUpdate,
  applied: AppliedSettingsByPath,
  next: AppliedSettings,
  rolledOut: RolledOutTemplates = {},
): PodSetChange[] {
  const before = toAppliedSettings(addSettingsMissingFromState(applied, next));
  const interrupted = interruptedDeploymentSettings(previous).map((values) =>
    addSettingsMissingFromState(values, next),
  );
  return planPodChanges(applied, next, previous.podTemplates, interrupted).map((planned): PodSetChange => {
    const { label, name } = planned;
    const [existing, wanted] = planned.replicas;
    const [oldSet, newSet] = [findPodSet(before, label), findPodSet(next, label)];
    const size = rolledOut[name]?.manualSize;
    const scaleUp = size !== undefined && size > existing && { scaledUpTo: size };
    if (!newSet || wanted === 0) return { ...planned, ...scaleUp };
    const all = interruptedAttempts(newSet, previous, interrupted).filter(({ replicas }) => replicas > 0);
    const started = Math.min(wanted, Math.max(0, ...all.map(({ replicas }) => replicas)));
    const running = existing === 0 ? undefined : (previous.podTemplates?.[name] ?? oldSet?.digest);
    const change = {
      ...planned,
      ...(started > existing && { started }),
      ...(size !== undefined && size < Math.min(existing, wanted) && { left: size }),
      ...scaleUp,
    };
    const attempts = all.filter(({ digest }) => digest !== running);
    const others = attempts.filter(({ digest }) => digest !== newSet.digest);
    const alternatives = others.map(({ template }) => template);
    if (change.restart) {
      const original = [oldSet, ...all].find((set) => set?.digest === running)?.template;
      if (others.length === attempts.length) {
        const found = listTemplates(rolledOut[name]);
        const isFixed =
          original !== undefined && found.some((each) => hasTemplateChange(each, original, newSet.template));
        return isFixed ? { ...change, hasManualFix: true } : change;
      }
      // While a pod is not Ready the restart is not done, because the deployment must still fail if the pod stays down.
      const isDone =
        rolledOut[name]?.hasUnreadyPods !== true &&
        runsTemplate(rolledOut[name], newSet.template, [original, ...alternatives]);
      return isDone ? { ...change, restart: false, interruption: "done" } : { ...change, interruption: "continued" };
    }
    if (others.length === 0 || runsTemplate(rolledOut[name], newSet.template, alternatives)) return change;
    const because = others.flatMap(({ digest, values }) =>
      values
        ? findRestartCauses(values, flattenAppliedSettings(next), label)
        : [`the interrupted deployment had another pod template (${digest} → ${newSet.digest})`],
    );
    return { ...change, restart: true, reasons: [...new Set(because)], interruption: "undone" };
  });
}

/** Like {@link planPodChangesWithHistory}, but returns undefined if no deployment has finished or its settings are unreadable. */
export const planPodChangesIfKnown = (
  previous: PreviousUpdate,
  settings: Settings,
  rolledOut?: RolledOutTemplates,
): PodSetChange[] | undefined =>
  previous.applied && previousSettings(previous, settings)
    ? planPodChangesWithHistory(previous, previous.applied, settings, rolledOut)
    : undefined;
