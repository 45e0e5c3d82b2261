/** Tells the restart Jobs what the plan has announced, so that they restart no other pods. */

import type { PodWork } from "../../components/context.ts";
import type { PodSetWork } from "../../components/rollout/job/restart/outdated.ts";
import type { Settings } from "../../components/settings.ts";
import { statefulSetOfPod } from "../../kafka/values/podNames.ts";
import { isUnfinished } from "./interrupted.ts";
import { planPodChangesIfKnown } from "./interruptedPods.ts";
import type { RolledOutTemplates } from "./livePods/sets.ts";
import type { LiveKubernetesObject } from "./manualEdits/objects.ts";
import type { PreviousUpdate } from "./read.ts";
import type { PodSetChange } from "./restartPlan.ts";

function toPodSetWork({ replicas: [existing], restart, interruption }: PodSetChange): PodSetWork {
  if (!restart) return { existing, restart: "none" };
  return { existing, restart: interruption === "undone" ? "reverted" : "changed" };
}

/** What the deployment has found in the cluster. */
interface LiveNodeSets {
  readonly rolledOut?: RolledOutTemplates | undefined;
  /** Whether nodes were added or deleted by hand, so that every Job must run. */
  readonly mustRunJobs?: boolean;
  /** The StatefulSets whose pods are all created again. */
  readonly deletedSets?: readonly string[];
}

/**
 * `previous`, `settings` and `rolledOut` must be those from which the restart plan is built.
 * @returns undefined if no deployment has finished, or if its settings are unreadable
 */
export function planPodWork(
  previous: PreviousUpdate,
  settings: Settings,
  { rolledOut = {}, mustRunJobs = false, deletedSets = [] }: LiveNodeSets = {},
): PodWork | undefined {
  const changes = planPodChangesIfKnown(previous, settings, rolledOut);
  if (changes === undefined) return undefined;
  const sets = Object.fromEntries(
    changes.map((change) => [
      change.name,
      { ...toPodSetWork(change), ...(deletedSets.includes(change.name) && { existing: 0 }) },
    ]),
  );
  return { isResumed: mustRunJobs || isUnfinished(previous), sets };
}

/**
 * Returns the StatefulSets of nodes that somebody has deleted together with their pods. Pulumi does not wait for the pods
 * when it creates a StatefulSet again, so the restart Job has to. If the Services are gone too, so are the Jobs.
 */
export function listDeletedNodeSets(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
): string[] {
  const namesOf = (wanted: string): string[] =>
    live.flatMap(({ kind, metadata }) =>
      kind === wanted && !metadata?.deletionTimestamp ? (metadata?.name ?? []) : [],
    );
  if (namesOf("Service").length === 0) return [];
  const found = new Set([...namesOf("StatefulSet"), ...namesOf("Pod").map(statefulSetOfPod)]);
  const changes = planPodChangesIfKnown(previous, settings) ?? [];
  return changes.flatMap(({ name, replicas: [before, after] }) =>
    before > 0 && after > 0 && !found.has(name) ? name : [],
  );
}
