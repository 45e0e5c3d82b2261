/** Tells the restart Jobs what the plan has announced, so that they restart no other pods. */
import type { PodWork } from "../../components/context.ts";
import type { PodSetWork } from "../../components/rollout/job/restart/outdated.ts";
import type { Settings } from "../../components/settings.ts";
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

/**
 * The first three arguments must be those from which the restart plan is built.
 * @param mustRunJobs whether nodes were added or deleted by hand, so that every Job must run
 * @returns undefined if no deployment has finished, or if its settings are unreadable
 */
export function planPodWork(
  previous: PreviousUpdate,
  settings: Settings,
  rolledOut: RolledOutTemplates = {},
  mustRunJobs = false,
): PodWork | undefined {
  const changes = planPodChangesIfKnown(previous, settings, rolledOut);
  if (changes === undefined) return undefined;
  const sets = Object.fromEntries(changes.map((change) => [change.name, toPodSetWork(change)]));
  return { isResumed: mustRunJobs || isUnfinished(previous), sets };
}

/**
 * Returns whether somebody has deleted a StatefulSet of nodes together with its pods. Pulumi does not wait for the pods
 * when it creates the StatefulSet again, so the restart Job has to. If the Services are gone too, so are the Jobs.
 */
export function hasDeletedNodeSet(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
): boolean {
  const namesOf = (wanted: string): string[] =>
    live.flatMap(({ kind, metadata }) => (kind === wanted ? (metadata?.name ?? []) : []));
  if (namesOf("Service").length === 0) return false;
  const found = new Set([...namesOf("StatefulSet"), ...namesOf("Pod").map((name) => name.replace(/-\d+$/, ""))]);
  const changes = planPodChangesIfKnown(previous, settings) ?? [];
  return changes.some(({ name, replicas: [before, after] }) => before > 0 && after > 0 && !found.has(name));
}
