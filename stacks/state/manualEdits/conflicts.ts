/** Decides which differences between a running object and its description are manual changes. */
import { isDeepStrictEqual } from "node:util";
import { DeferredValue } from "../../../components/shared/deferred.ts";
import {
  type FieldConflict,
  findCopiedFields,
  findFieldConflicts,
  isInPodTemplate,
  isProvider,
} from "../../apiServer/fieldConflicts.ts";
import { findFieldsWithoutOwner, type UnownedValue } from "../../apiServer/fieldsWithoutOwner.ts";
import { containsValue, isOmittable } from "../../apiServer/fieldValues.ts";
import type { DesiredObject, LiveKubernetesObject } from "./objects.ts";

export interface ComparedObject {
  readonly desired: DesiredObject;
  readonly live: LiveKubernetesObject;
  /** Undefined if the state does not contain the object. */
  readonly stored: LiveKubernetesObject | undefined;
}

/** What is known about the deployments that came before. */
export interface DeploymentHistory {
  /** Whether the desired pod template has been applied, so that every difference from that template is a manual change. */
  readonly isTemplateApplied: boolean;
  /** Whether the last deployment did not finish, so that it may have changed the object without storing it. */
  readonly isInterrupted: boolean;
}

export function findConflicts(object: ComparedObject, history: DeploymentHistory): FieldConflict[] {
  const { live, desired } = object;
  const { manifest, ignoredPaths } = desired;
  const copied = history.isTemplateApplied ? findCopiedFields(live, manifest) : [];
  const owned = [...findFieldConflicts(live, manifest).filter((conflict) => !addsPullSecret(conflict)), ...copied];
  const unowned = findUnownedChanges(object, history).filter(
    ({ path }) => !owned.some((conflict) => isAtOrBelow(path, conflict.path)),
  );
  return [...owned, ...unowned].filter(({ path }) => !ignoredPaths.some((ignored) => isAtOrBelow(path, ignored)));
}

/** OpenShift adds a pull Secret to each ServiceAccount, and adds it again after an update. */
const addsPullSecret = ({ path, manager = "", found, wanted }: FieldConflict): boolean =>
  path === "imagePullSecrets" && !manager.startsWith("kubectl") && containsValue(found, wanted);

/**
 * A deployment with a refresh must find no change that its preview missed, although only the deployment reads the
 * refreshed state. A refresh deletes a removed field from the stored inputs, and replaces their values with the live ones.
 */
function findUnownedChanges(
  { desired, live, stored }: ComparedObject,
  { isTemplateApplied, isInterrupted }: DeploymentHistory,
): FieldConflict[] {
  if (stored === undefined) return [];
  const isStoredCurrent = !isInterrupted || isDeepStrictEqual(listApplyTimes(live), listApplyTimes(stored));
  function wasApplied(value: UnownedValue): boolean {
    const { path, found, wanted, sent, seen } = value;
    // An interrupted deployment may have left a field to its default, but each deployment specifies `spec.replicas`.
    if (found !== undefined) return sent !== undefined && (!isInterrupted || path === "spec.replicas");
    const isInAppliedTemplate = isTemplateApplied && isInPodTemplate(value);
    if (sent === undefined) return isInAppliedTemplate && !isOmittable(wanted);
    // If the deployment changes a value to zero, the API server may omit the field anyway.
    const isRestored = wanted instanceof DeferredValue || !isOmittable(wanted) || wanted === seen;
    return seen !== undefined && isRestored && (isStoredCurrent || isInAppliedTemplate);
  }
  return findFieldsWithoutOwner(live, desired.manifest, stored, wasApplied);
}

/** Returns when the provider last changed the object. The changes of other managers leave these times as they are. */
const listApplyTimes = ({ metadata }: LiveKubernetesObject): number[] =>
  (metadata?.managedFields ?? []).filter(isProvider).map(({ time }) => new Date(time ?? 0).getTime());

const isAtOrBelow = (path: string, parent: string): boolean =>
  path === parent || path.startsWith(`${parent}.`) || path.startsWith(`${parent}[`);
