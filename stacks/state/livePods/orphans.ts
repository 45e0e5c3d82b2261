/** Finds the pods that a deleted StatefulSet has left running. */
import type { V1Pod } from "@kubernetes/client-node";
import type { Settings } from "../../../components/settings.ts";
import { ordinalOfPod } from "../../../kafka/values/podNames.ts";
import { planPodChangesIfKnown } from "../interruptedPods.ts";
import type { LiveKubernetesObject, LiveObjects } from "../manualEdits/objects.ts";
import type { PreviousUpdate } from "../read.ts";
import type { PodSetChange } from "../restartPlan.ts";
import { listPodsOfSet, type RolledOutTemplates } from "./sets.ts";

/** Returns undefined if the StatefulSet exists. */
const listOrphans = (live: readonly LiveKubernetesObject[], set: string): V1Pod[] | undefined =>
  live.some(({ kind, metadata }) => kind === "StatefulSet" && metadata?.name === set)
    ? undefined
    : listPodsOfSet(live, set).filter(({ metadata }) => !metadata?.deletionTimestamp);

const ordinalOf = ({ metadata }: V1Pod): number => ordinalOfPod(metadata?.name ?? "");

/** Adds the pods that are left to each restart of a deleted StatefulSet. */
export function withOrphans(changes: readonly PodSetChange[], live: LiveObjects): PodSetChange[] {
  // Without a Service, the listing has failed, or the whole platform is gone.
  const isComplete = live.lacksPods !== true && live.some(({ kind }) => kind === "Service");
  return changes.map((change) => {
    const orphans = isComplete && change.restart && change.replicas[0] > 0 && listOrphans(live, change.name);
    return orphans ? { ...change, orphans: orphans.map(ordinalOf) } : change;
  });
}

/**
 * Returns the deleted StatefulSets of nodes that have left more pods than the last deployment created. A deployment treats
 * each of them like a StatefulSet that was scaled up by hand.
 */
export function readOversizedOrphans(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
): RolledOutTemplates {
  return Object.fromEntries(
    (planPodChangesIfKnown(previous, settings) ?? []).flatMap(({ name, replicas: [deployed] }) => {
      const pods = listOrphans(live, name) ?? [];
      const manualSize = Math.max(0, ...pods.map((pod) => ordinalOf(pod) + 1));
      const [first, ...others] = pods.map(({ metadata, spec }) => ({ metadata, spec }));
      // Nothing replaces a lost pod of a deleted StatefulSet, so an interrupted restart must not count as finished.
      return manualSize > deployed ? [[name, { ...first, others, hasUnreadyPods: true, manualSize }]] : [];
    }),
  );
}
