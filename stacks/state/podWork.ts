/** Tells the restart Jobs what the plan has announced, so that they restart no other pods. */
import type { PodWork } from "../../components/context.ts";
import type { PodSetWork } from "../../components/rollout/job/restart/outdated.ts";
import type { Settings } from "../../components/settings.ts";
import { previousSettings } from "./foreignObjects.ts";
import { isUnfinished } from "./interrupted.ts";
import { planPodChangesWithHistory } from "./interruptedPods.ts";
import type { PreviousUpdate } from "./read.ts";
import type { PodSetChange } from "./restartPlan.ts";

/** An interrupted deployment may have created the pods of a new StatefulSet from another template. */
function toPodSetWork({ replicas: [existing, wanted], restart, interruption }: PodSetChange): PodSetWork {
  if (interruption === "undone") return { existing, restart: "reverted" };
  return { existing, restart: restart || (existing === 0 && wanted > 0) ? "changed" : "none" };
}

/** Returns undefined if no deployment has finished, or if its settings are unreadable. */
export function planPodWork(previous: PreviousUpdate, settings: Settings): PodWork | undefined {
  if (previous.applied === undefined || !previousSettings(previous, settings)) return undefined;
  const changes = planPodChangesWithHistory(previous, previous.applied, settings);
  const sets = Object.fromEntries(changes.map((change) => [change.name, toPodSetWork(change)]));
  return { isResumed: isUnfinished(previous), sets };
}
