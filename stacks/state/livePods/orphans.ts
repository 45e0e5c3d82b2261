/** Finds the pods that a deleted StatefulSet has left running, and that a new StatefulSet would stop. */
import type { Settings } from "../../../components/settings.ts";
import { ordinalOfPod } from "../../../kafka/values/podNames.ts";
import { planPodChangesIfKnown } from "../interruptedPods.ts";
import type { LiveKubernetesObject } from "../manualEdits/objects.ts";
import type { PreviousUpdate } from "../read.ts";
import { listPodsOfSet, type RolledOutTemplates } from "./sets.ts";

/**
 * Returns the deleted StatefulSets of nodes that have left more pods than the last deployment created. A deployment treats
 * each of them like a StatefulSet that was scaled up by hand.
 */
export function readOversizedOrphans(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
): RolledOutTemplates {
  const existing = new Set(live.flatMap(({ kind, metadata }) => (kind === "StatefulSet" ? [metadata?.name] : [])));
  return Object.fromEntries(
    (planPodChangesIfKnown(previous, settings) ?? []).flatMap(({ name, replicas: [deployed] }) => {
      const pods = existing.has(name)
        ? []
        : listPodsOfSet(live, name).filter((pod) => !pod.metadata?.deletionTimestamp);
      const manualSize = Math.max(0, ...pods.map((pod) => ordinalOfPod(pod.metadata?.name ?? "") + 1));
      const [first, ...others] = pods.map(({ metadata, spec }) => ({ metadata, spec }));
      // Nothing replaces a lost pod of a deleted StatefulSet, so an interrupted restart must not count as finished.
      return manualSize > deployed ? [[name, { ...first, others, hasUnreadyPods: true, manualSize }]] : [];
    }),
  );
}
