/** Tells an interrupted restart from a deployment that failed before it stopped a pod. */
import type { Settings } from "../../components/settings.ts";
import { SHARED_SERVICES } from "../../components/shared/services.ts";
import { isUnfinished } from "../state/interrupted.ts";
import { planPodChangesIfKnown } from "../state/interruptedPods.ts";
import { listLiveStatefulSets, readRolledOutTemplates } from "../state/livePods/sets.ts";
import type { LiveKubernetesObject } from "../state/manualEdits/objects.ts";
import type { PreviousUpdate } from "../state/read.ts";

/**
 * Whether a pod has a template of an unfinished deployment, or is about to get one because it is gone or the restart Job
 * still runs. Pods that could not be listed prove nothing.
 * @param applied the settings of the last finished deployment
 */
export function hasRestartBegun(
  previous: PreviousUpdate,
  applied: Settings,
  wanted: Settings,
  live: readonly LiveKubernetesObject[],
): boolean {
  if (!isUnfinished(previous)) return false;
  const visible = listLiveStatefulSets(live).flatMap(({ name, pods }) => (pods.length > 0 ? name : []));
  // Only the templates matter here, not whether the pods are Ready.
  const templates = Object.fromEntries(
    Object.entries(readRolledOutTemplates(live)).map(([name, found]) => [name, { ...found, hasUnreadyPods: false }]),
  );
  const changesTo = (settings: Settings) =>
    (planPodChangesIfKnown(previous, settings, templates) ?? []).filter(({ name }) => visible.includes(name));
  const toApplied = changesTo(applied);
  // If a new release changes the template, the applied template cannot be built, so compare with the wanted one too.
  const mayHaveBegun = (name: string): boolean =>
    !(name in templates) ||
    (templates[name]?.others !== undefined && toApplied.some((change) => change.name === name && change.restart));
  return (
    toApplied.some(({ interruption }) => interruption === "undone") ||
    changesTo(wanted).some(
      ({ name, interruption }) => interruption === "done" || (interruption === "continued" && mayHaveBegun(name)),
    )
  );
}

/**
 * Whether this deployment must finish a restart, which it may do at any time. It need not if all pods are Ready and run the
 * settings of one deployment, because the restart to the wanted settings has then not begun.
 * @param deployed the applied settings, followed by those of the unfinished deployments
 */
export function mustFinishRestart(
  previous: PreviousUpdate,
  deployed: readonly Settings[],
  wanted: Settings,
  live: readonly LiveKubernetesObject[],
): boolean {
  const [applied] = deployed;
  if (applied === undefined || !hasRestartBegun(previous, applied, wanted, live)) return false;
  if (!hasSettled(live)) return true;
  const changesTo = (settings: Settings) =>
    planPodChangesIfKnown(previous, settings, readRolledOutTemplates(live)) ?? [];
  return (
    changesTo(wanted).some(({ interruption }) => interruption === "continued") &&
    deployed.every((settings) => changesTo(settings).some(({ restart }) => restart))
  );
}

/** Whether the pods of each StatefulSet of nodes are Ready and have the same template, so that no restart is left to finish. */
function hasSettled(live: readonly LiveKubernetesObject[]): boolean {
  const templates = readRolledOutTemplates(live);
  return listLiveStatefulSets(live)
    .filter(({ name }) => name !== SHARED_SERVICES.ksqldb.app)
    .every(({ name }) => name in templates && !templates[name]?.others && templates[name]?.hasUnreadyPods !== true);
}
