/**
 * Finds fields that somebody added, changed or removed outside the stack file, for example with `kubectl patch`. An
 * update undoes such changes (see stacks/apiServer/fieldConflicts.ts), so the plan has to report them first.
 */
import { describePodSets } from "../../components/podTemplates.ts";
import type { Settings } from "../../components/settings.ts";
import { formatSettingPath, getAtPath } from "../../components/shared/settings/path.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import { listBrokerSets } from "../../kafka/brokers/pools.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import {
  type FieldConflict,
  findCopiedFields,
  findFieldConflicts,
  findMissingTemplateFields,
} from "../apiServer/fieldConflicts.ts";
import { readAppliedValue } from "./appliedSettings.ts";
import { isUnfinished } from "./interrupted.ts";
import { planPodChangesIfKnown } from "./interruptedPods.ts";
import type { RolledOutTemplates } from "./livePods/sets.ts";
import {
  type DesiredObject,
  type LiveKubernetesObject,
  type LiveObjectLookup,
  listDesiredObjects,
} from "./manualEdits/objects.ts";
import type { ManualChange, ObjectReference } from "./manualEdits/types.ts";
import { describeManualChange, lookupFailedWarning, type ManualChangeOutcome } from "./manualEdits/warnings.ts";
import type { PreviousUpdate } from "./read.ts";

export { type LiveKubernetesObject, type LiveObjectLookup, listLiveObjectsInCluster } from "./manualEdits/objects.ts";

export interface ManualChanges {
  readonly changes: readonly ManualChange[];
  /** One warning for each change, or a single warning if the running objects could not be listed. */
  readonly warnings: readonly SettingsProblem[];
  /** The objects that the state contains and the settings describe, but that the cluster no longer has. */
  readonly missingObjects: readonly ObjectReference[];
  /** The warnings about the missing objects, for users of plain `pulumi`. */
  readonly missingObjectWarnings: readonly SettingsProblem[];
  /** Whether brokers or controllers were added by hand. They must be drained before their StatefulSet is scaled down again. */
  readonly hasExtraNodes: boolean;
}

/** What is known about the running objects apart from their fields. */
export interface EngineView {
  readonly stored?: readonly LiveKubernetesObject[];
  readonly rolledOut?: RolledOutTemplates;
}

interface ComparedObject {
  readonly desired: DesiredObject;
  readonly live: LiveKubernetesObject;
  /** Only StatefulSets and Deployments have a stored form. */
  readonly stored: LiveKubernetesObject | undefined;
}

const NO_MANUAL_CHANGES: ManualChanges = {
  changes: [],
  warnings: [],
  missingObjects: [],
  missingObjectWarnings: [],
  hasExtraNodes: false,
};

/**
 * Finds the fields that were changed by hand, by comparing the running objects with those that the settings describe. A
 * stack that was never deployed has no such fields.
 */
export async function findManualChanges(
  previous: PreviousUpdate,
  settings: Settings,
  list: LiveObjectLookup,
  { stored = [], rolledOut }: EngineView = {},
): Promise<ManualChanges> {
  if (previous.applied === undefined) return NO_MANUAL_CHANGES;
  let live: readonly LiveKubernetesObject[];
  try {
    live = await list(settings);
  } catch (error) {
    return { ...NO_MANUAL_CHANGES, warnings: [lookupFailedWarning(getErrorMessage(error))] };
  }
  const extra = setsWithExtraNodes(previous, settings, live);
  const nodeSets = planPodChangesIfKnown(previous, settings, rolledOut) ?? [];
  // A StatefulSet may have the template of an interrupted deployment although none of its pods has.
  const templateChanges = (isUnfinished(previous) && planPodChangesIfKnown(previous, settings)) || nodeSets;
  const desired = listDesiredObjects(settings);
  const found: ReturnType<typeof describeManualChange>[] = [];
  for (const object of pairObjects(desired, live, stored)) {
    const { kind, name } = object.desired;
    const nodeSet = nodeSets.find((set) => kind === "StatefulSet" && set.name === name);
    const isTemplateApplied = templateChanges.some((set) => set.name === nodeSet?.name && !set.restart);
    const conflicts = findConflicts(object, isTemplateApplied, isUnfinished(previous));
    const outcome: ManualChangeOutcome = nodeSet === undefined ? "unknown" : nodeSet.restart ? "restarted" : "deferred";
    for (const conflict of conflicts) {
      const isDrained = kind === "StatefulSet" && extra.has(name) && conflict.path === "spec.replicas";
      const subject = { ...toReference(object.desired), title: formatTitle(object.desired, desired, settings) };
      found.push(describeManualChange(subject, conflict, isDrained ? "drained" : outcome));
    }
  }
  return {
    ...NO_MANUAL_CHANGES,
    changes: found.map(({ change }) => change),
    warnings: found.map(({ warning }) => warning),
    hasExtraNodes: extra.size > 0,
  };
}

const toReference = ({ kind, name, namespace }: DesiredObject): ObjectReference =>
  namespace === undefined ? { kind, name } : { kind, name, namespace };

function pairObjects(
  objects: readonly DesiredObject[],
  ...forms: [live: readonly LiveKubernetesObject[], stored: readonly LiveKubernetesObject[]]
): ComparedObject[] {
  const [liveByKey, storedByKey] = forms.map(
    (form) =>
      new Map(form.map((object) => [[object.kind, object.metadata?.namespace, object.metadata?.name].join(), object])),
  );
  return objects.flatMap((desired) => {
    const key = [desired.kind, desired.namespace, desired.name].join();
    const live = liveByKey?.get(key);
    return live ? [{ desired, live, stored: storedByKey?.get(key) }] : [];
  });
}

/** Includes the namespace, unless only the platform's namespace has an object of this kind and name. */
function formatTitle(
  { kind, name, namespace }: DesiredObject,
  all: readonly DesiredObject[],
  settings: Settings,
): string {
  const isElsewhere = all.some(
    (other) => other.kind === kind && other.name === name && other.namespace !== settings.namespace.name,
  );
  return namespace !== undefined && isElsewhere ? `${kind} ${name} in namespace ${namespace}` : `${kind} ${name}`;
}

/**
 * @param isTemplateApplied whether an earlier deployment is known to have applied the desired pod template, so that
 * every difference from that template is a manual change
 * @param isInterrupted whether an interrupted deployment may have changed the object without storing it
 */
function findConflicts(
  { desired, live, stored }: ComparedObject,
  isTemplateApplied: boolean,
  isInterrupted: boolean,
): FieldConflict[] {
  const { manifest, ignoredPaths } = desired;
  const owned = [...findFieldConflicts(live, manifest), ...(isTemplateApplied ? findCopiedFields(live, manifest) : [])];
  const has = (object: unknown, path: string): boolean =>
    !findMissingTemplateFields(object, manifest).some((missing) => isAtOrBelow(path, missing.path));
  // A field that Pulumi sent but never saw was dropped by the API server. A refresh, however, deletes a removed field
  // from the stored inputs too.
  const wasRemoved = ({ path }: FieldConflict): boolean =>
    isTemplateApplied
      ? has(stored, path) || !has(getAtPath(stored, ["__inputs"]), path)
      : has(stored, path) && !isInterrupted;
  const removed = (stored ? findMissingTemplateFields(live, manifest) : [])
    .filter(wasRemoved)
    .filter(({ path }) => !owned.some((conflict) => isAtOrBelow(path, conflict.path)));
  return [...owned, ...removed].filter(({ path }) => !ignoredPaths.some((ignored) => isAtOrBelow(path, ignored)));
}

const isAtOrBelow = (path: string, parent: string): boolean =>
  path === parent || path.startsWith(`${parent}.`) || path.startsWith(`${parent}[`);

/** Returns the Kafka StatefulSets that have more pods than both the previous and the new settings specify. */
function setsWithExtraNodes(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
): Set<string> {
  const extra = new Set<string>();
  const pools = listBrokerSets(settings);
  for (const { role, name, replicas } of describePodSets(settings)) {
    if (role === "zookeeper") continue;
    const set = live.find(({ kind, metadata }) => kind === "StatefulSet" && metadata?.name === name);
    const pool = pools.find(({ statefulSet }) => statefulSet === name)?.name;
    const section = role !== "brokers" ? ["controllers"] : pool === undefined ? ["kafka"] : ["kafka", "pools", pool];
    const applied = Number(readAppliedValue(previous.applied, formatSettingPath([...section, "replicas"])));
    const running = Number(getAtPath(set, ["spec", "replicas"]));
    if (running > Math.max(replicas, applied || 0)) extra.add(name);
  }
  return extra;
}
