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
import { readAppliedValue } from "./appliedSettings.ts";
import { type DeploymentScaling, planDeploymentScaling, REPLICAS_PATH } from "./autoscaling.ts";
import { isInterrupted } from "./history.ts";
import { isUnfinished } from "./interrupted.ts";
import { planPodChangesIfKnown } from "./interruptedPods.ts";
import type { RolledOutTemplates } from "./livePods/sets.ts";
import { type ComparedObject, findConflicts } from "./manualEdits/conflicts.ts";
import { findMissingIdentitySecret, findUnlistedObjects } from "./manualEdits/missingObjects.ts";
import {
  type DesiredObject,
  indexObjects,
  keyOfObject,
  type LiveKubernetesObject,
  type LiveObjectLookup,
  listDesiredObjects,
  toReference,
} from "./manualEdits/objects.ts";
import type { ManualChange, ObjectReference } from "./manualEdits/types.ts";
import {
  describeManualChange,
  lookupFailedWarning,
  type ManualChangeOutcome,
  missingObjectWarning,
} from "./manualEdits/warnings.ts";
import { listStoppedNodeSets } from "./podWork.ts";
import type { PreviousUpdate } from "./read.ts";

export { type LiveKubernetesObject, type LiveObjectLookup, listLiveObjectsInCluster } from "./manualEdits/objects.ts";

export interface ManualChanges extends DeploymentScaling {
  readonly changes: readonly ManualChange[];
  /** One warning for each change, or a single warning if the running objects could not be listed. */
  readonly warnings: readonly SettingsProblem[];
  /** The objects that the state contains and the settings describe, but that the cluster no longer has. */
  readonly missingObjects: readonly ObjectReference[];
  /** One warning that lists the missing objects for users of plain `pulumi`, or none. */
  readonly missingObjectWarnings: readonly SettingsProblem[];
  /** Whether nodes were added by hand. Kafka's nodes must be drained before their StatefulSet is scaled down again. */
  readonly hasExtraNodes: boolean;
}

/** What is known about the running objects apart from their fields. */
export interface EngineView {
  /** The objects in Pulumi's state. */
  readonly stored?: readonly LiveKubernetesObject[];
  readonly rolledOut?: RolledOutTemplates;
  /** The StatefulSets whose new pod template waits for a maintenance window. */
  readonly waitingSets?: readonly string[] | undefined;
}

const NO_MANUAL_CHANGES: ManualChanges = {
  changes: [],
  warnings: [],
  missingObjects: [],
  missingObjectWarnings: [],
  hasExtraNodes: false,
  runningReplicas: {},
  hasStaleReplicas: false,
};

/**
 * Finds the fields that were changed and the objects that were deleted by hand, by comparing the running objects with
 * those that the settings describe. A stack that was never deployed has neither.
 */
export async function findManualChanges(
  previous: PreviousUpdate,
  settings: Settings,
  list: LiveObjectLookup,
  { stored = [], rolledOut, waitingSets = [] }: EngineView = {},
): Promise<ManualChanges> {
  if (previous.applied === undefined) return NO_MANUAL_CHANGES;
  const desired = listDesiredObjects(settings);
  let live: readonly LiveKubernetesObject[];
  let missing: readonly DesiredObject[];
  try {
    const labelled = await list(settings);
    const unlisted = await findUnlistedObjects(desired, labelled, stored);
    live = [...labelled, ...unlisted.unlabelled];
    missing = [...unlisted.missing, ...(await findMissingIdentitySecret(previous, settings, labelled))];
  } catch (error) {
    // An update would fail with a conflict if it sent the replicas of an autoscaler that the state knows.
    const storedScaling = planDeploymentScaling(previous, settings, stored, stored);
    return { ...NO_MANUAL_CHANGES, ...storedScaling, warnings: [lookupFailedWarning(getErrorMessage(error))] };
  }
  const stopped = listStoppedNodeSets(previous, settings, live);
  const extra = setsWithExtraNodes(previous, settings, live, rolledOut);
  const scaling = planDeploymentScaling(previous, settings, live, stored);
  const nodeSets = planPodChangesIfKnown(previous, settings, rolledOut) ?? [];
  // A StatefulSet may have the template of an interrupted deployment although none of its pods has.
  const templateChanges = (isUnfinished(previous) && planPodChangesIfKnown(previous, settings)) || nodeSets;
  const wasInterrupted = isInterrupted(previous);
  const found: ReturnType<typeof describeManualChange>[] = [];
  for (const object of pairObjects(desired, live, stored)) {
    const { kind, name } = object.desired;
    const nodeSet = nodeSets.find((set) => kind === "StatefulSet" && set.name === name);
    const isTemplateApplied = templateChanges.some((set) => set.name === nodeSet?.name && !set.restart);
    const conflicts = findConflicts(object, { isTemplateApplied, isInterrupted: wasInterrupted });
    const withoutRestart = waitingSets.includes(name) ? "waiting" : "deferred";
    const outcome: ManualChangeOutcome =
      nodeSet === undefined ? "unknown" : nodeSet.restart ? "restarted" : withoutRestart;
    const isDrained = extra.has(name) && nodeSet?.role !== "zookeeper";
    const sizeOutcome = isDrained ? "drained" : stopped.some((set) => set.name === name) ? "started" : outcome;
    for (const conflict of conflicts) {
      if (kind === "Deployment" && conflict.path === REPLICAS_PATH && scaling.runningReplicas[name]?.isKept) continue;
      const isNodeCount = kind === "StatefulSet" && conflict.path === REPLICAS_PATH;
      const subject = { ...toReference(object.desired), title: formatTitle(object.desired, desired, settings) };
      found.push(describeManualChange(subject, conflict, isNodeCount ? sizeOutcome : outcome));
    }
  }
  return {
    changes: found.map(({ change }) => change),
    warnings: found.map(({ warning }) => warning),
    missingObjects: missing.map(toReference),
    missingObjectWarnings: missing.length === 0 ? [] : [missingObjectWarning(missing.map(toReference))],
    hasExtraNodes: extra.size > 0,
    ...scaling,
  };
}

function pairObjects(
  objects: readonly DesiredObject[],
  liveObjects: readonly LiveKubernetesObject[],
  storedObjects: readonly LiveKubernetesObject[],
): ComparedObject[] {
  const [liveByKey, storedByKey] = [indexObjects(liveObjects), indexObjects(storedObjects)];
  return objects.flatMap((desired) => {
    const live = liveByKey.get(keyOfObject(desired));
    return live ? [{ desired, live, stored: storedByKey.get(keyOfObject(desired)) }] : [];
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

/** Returns the StatefulSets of nodes that have more pods than both the previous and the new settings specify. */
function setsWithExtraNodes(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
  rolledOut: RolledOutTemplates = {},
): Set<string> {
  const extra = new Set<string>();
  const pools = listBrokerSets(settings);
  for (const { role, name, replicas } of describePodSets(settings)) {
    const set = live.find(({ kind, metadata }) => kind === "StatefulSet" && metadata?.name === name);
    const pool = pools.find(({ statefulSet }) => statefulSet === name)?.name;
    const section = role !== "brokers" ? [role] : pool === undefined ? ["kafka"] : ["kafka", "pools", pool];
    const applied = Number(readAppliedValue(previous.applied, formatSettingPath([...section, "replicas"])));
    const running = Number(getAtPath(set, ["spec", "replicas"]) ?? rolledOut[name]?.manualSize);
    if (running > Math.max(replicas, applied || 0)) extra.add(name);
  }
  return extra;
}
