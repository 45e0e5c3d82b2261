/** Tells the restart Jobs what the plan has announced, so that they restart no other pods. */
import type { PodWork } from "../../components/context.ts";
import type { PodSetWork } from "../../components/rollout/job/restart/outdated.ts";
import type { Settings } from "../../components/settings.ts";
import { isUnfinished } from "./interrupted.ts";
import { planPodChangesIfKnown } from "./interruptedPods.ts";
import type { RolledOutTemplates } from "./livePods/sets.ts";
import type { PreviousUpdate } from "./read.ts";
import type { PodSetChange } from "./restartPlan.ts";

function toPodSetWork({ replicas: [existing], restart, interruption }: PodSetChange): PodSetWork {
  if (!restart) return { existing, restart: "none" };
  return { existing, restart: interruption === "undone" ? "reverted" : "changed" };
}

/**
 * The first three arguments must be those from which the restart plan is built.
 * @param hasExtraNodes whether nodes were added by hand, so that every Job must run
 * @returns undefined if no deployment has finished, or if its settings are unreadable
 */
export function planPodWork(
  previous: PreviousUpdate,
  settings: Settings,
  rolledOut: RolledOutTemplates = {},
  hasExtraNodes = false,
): PodWork | undefined {
  const changes = planPodChangesIfKnown(previous, settings, rolledOut);
  if (changes === undefined) return undefined;
  const sets = Object.fromEntries(changes.map((change) => [change.name, toPodSetWork(change)]));
  return { isResumed: hasExtraNodes || isUnfinished(previous), sets };
}
