/** Tells the restart Jobs what the plan has announced, so that they restart no other pods. */

import type { PodWork } from "../../components/context.ts";
import type { PodSetWork } from "../../components/rollout/job/restart/outdated.ts";
import type { Settings } from "../../components/settings.ts";
import { statefulSetOfPod } from "../../kafka/values/podNames.ts";
import { isUnfinished } from "./interrupted.ts";
import { planPodChangesIfKnown } from "./interruptedPods.ts";
import { withOrphans } from "./livePods/orphans.ts";
import { listLiveStatefulSets, type RolledOutTemplates } from "./livePods/sets.ts";
import type { LiveKubernetesObject, LiveObjects } from "./manualEdits/objects.ts";
import type { PreviousUpdate } from "./read.ts";
import type { PodSetChange } from "./restartPlan.ts";
import { planRollback } from "./rollback/obstacles.ts";

function toPodSetWork({ replicas: [existing], restart, interruption }: PodSetChange): PodSetWork {
  if (!restart) return { existing, restart: "none" };
  return { existing, restart: interruption === "undone" ? "reverted" : "changed" };
}

/** A StatefulSet of nodes that somebody has deleted or scaled down. */
export interface StoppedNodeSet {
  readonly name: string;
  /** The number of pods that are left. The deployment creates the others again. */
  readonly existing: number;
  /** The number of pods that both the previous and the new settings specify. */
  readonly expected: number;
}

/** What the checks before the deployment have found. */
interface DeploymentFindings extends Pick<PodWork, "needsWindow"> {
  readonly rolledOut?: RolledOutTemplates | undefined;
  readonly live?: LiveObjects;
  /** Whether every Job must run, for example because nodes were added or stopped by hand. */
  readonly mustRunJobs?: boolean;
  readonly stoppedSets?: readonly StoppedNodeSet[];
}

/**
 * `previous`, `settings`, `rolledOut` and `live` must be those from which the restart plan is built.
 * @returns undefined if no deployment has finished, or if its settings are unreadable
 */
export function planPodWork(
  previous: PreviousUpdate,
  settings: Settings,
  { rolledOut = {}, live = [], mustRunJobs = false, stoppedSets = [], needsWindow = false }: DeploymentFindings = {},
): PodWork | undefined {
  const changes = planPodChangesIfKnown(previous, settings, rolledOut);
  if (changes === undefined) return undefined;
  const sets = Object.fromEntries(
    changes.map((change) => {
      const work = toPodSetWork(change);
      const { existing } = stoppedSets.find(({ name }) => name === change.name) ?? work;
      return [change.name, { ...work, existing }];
    }),
  );
  const rollbackObstacle = planRollback(previous, settings, withOrphans(changes, live))?.obstacle;
  return {
    isResumed: mustRunJobs || isUnfinished(previous),
    needsWindow,
    ...(rollbackObstacle !== undefined && { rollbackObstacle }),
    sets,
  };
}

/**
 * Returns the StatefulSets of nodes that somebody has scaled down, or deleted together with their pods. Pulumi does not
 * wait for the pods that return, so the restart Job has to. If the Services are gone too, so are the Jobs.
 */
export function listStoppedNodeSets(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
): StoppedNodeSet[] {
  const namesOf = (wanted: string): string[] =>
    live.flatMap(({ kind, metadata }) =>
      kind === wanted && !metadata?.deletionTimestamp ? (metadata?.name ?? []) : [],
    );
  const hasServices = namesOf("Service").length > 0;
  const found = new Set([...namesOf("StatefulSet"), ...namesOf("Pod").map(statefulSetOfPod)]);
  const sets = listLiveStatefulSets(live);
  return (planPodChangesIfKnown(previous, settings) ?? []).flatMap(({ name, replicas }) => {
    const manualSize = sets.find((set) => set.name === name)?.manualSize;
    const existing = hasServices && !found.has(name) ? 0 : manualSize;
    const expected = Math.min(...replicas);
    return existing !== undefined && existing < expected ? [{ name, existing, expected }] : [];
  });
}
