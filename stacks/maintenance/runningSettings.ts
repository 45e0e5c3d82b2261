/** Works out the settings that the pods run. They can differ from the applied settings after a failure or a manual fix. */
import { describePodSets } from "../../components/podTemplates.ts";
import type { Settings } from "../../components/settings.ts";
import { parseSettingPath } from "../../components/shared/settings/path.ts";
import { type AppliedSettingsByPath, restoreAppliedSettings } from "../state/appliedSettings.ts";
import { interruptedDeploymentSettings } from "../state/history.ts";
import { isUnfinished } from "../state/interrupted.ts";
import { hasTemplateChange } from "../state/interruptedPods.ts";
import { listLiveStatefulSets, readRolledOutTemplates } from "../state/livePods/sets.ts";
import type { LiveKubernetesObject } from "../state/manualEdits/objects.ts";
import type { PreviousUpdate } from "../state/read.ts";
import { copySettings, listRestartOnlyChanges } from "./changedSettings.ts";

/** Returns undefined if the values are unreadable. */
function restoreSettings(values: AppliedSettingsByPath, wanted: Settings): Settings | undefined {
  const restored = restoreAppliedSettings(values, wanted);
  if (restored instanceof Error) return undefined;
  // A stack without teams stores no such section, which must not be mistaken for a setting of a newer release.
  const { teams: _, ...withoutTeams } = restored;
  const hadTeams = Object.keys(values).some((path) => parseSettingPath(path)[0] === "teams");
  return { ...(hadTeams ? restored : withoutTeams), kubernetes: wanted.kubernetes };
}

/**
 * Returns the applied settings, followed by those of the unfinished deployments, the latest first. The list is empty if the
 * applied settings are unreadable.
 */
export function listDeployedSettings(previous: PreviousUpdate, wanted: Settings): Settings[] {
  const applied = previous.applied && restoreSettings(previous.applied, wanted);
  if (applied === undefined) return [];
  const unfinished = interruptedDeploymentSettings(previous).toReversed();
  return [applied, ...unfinished.flatMap((values) => restoreSettings(values, wanted) ?? [])];
}

/**
 * Returns the templates that can contain a manual fix, by StatefulSet. One restarted pod is enough, because an emergency
 * often concerns one broker. After an unfinished deployment, the StatefulSet may have that deployment's template instead,
 * so only a template that all pods have counts.
 */
function readFixedTemplates(
  previous: PreviousUpdate,
  live: readonly LiveKubernetesObject[],
): Readonly<Partial<Record<string, object>>> {
  if (isUnfinished(previous))
    return Object.fromEntries(Object.entries(readRolledOutTemplates(live)).filter(([, found]) => !found?.others));
  const inUse = listLiveStatefulSets(live).filter(({ isObserved, status }) => isObserved && status?.updatedReplicas);
  return Object.fromEntries(inUse.map(({ name, spec }) => [name, spec?.template]));
}

/** Returns the previous deployment with the manual fixes that an unfinished deployment has already found. */
export function withRecordedFixes(previous: PreviousUpdate): PreviousUpdate {
  const podTemplates = isUnfinished(previous) ? previous.record?.manualTemplates : undefined;
  return podTemplates ? { ...previous, podTemplates } : previous;
}

/** Adds the restart-only settings that somebody has already given to the pods by hand, for example with `kubectl set`. */
export function withManualFixes(
  previous: PreviousUpdate,
  deployed: Settings,
  wanted: Settings,
  live: readonly LiveKubernetesObject[],
): Settings {
  const templates = readFixedTemplates(previous, live);
  return listRestartOnlyChanges(deployed, wanted).reduce((running, path) => {
    const fixed = copySettings(running, wanted, [path]);
    const before = describePodSets(running);
    const isFixed = describePodSets(fixed).flatMap(({ name, replicas, digest, template }) => {
      const old = before.find((set) => set.name === name);
      if (replicas === 0 || old?.digest === digest) return [];
      const found = templates[name];
      return [found !== undefined && hasTemplateChange(found, old?.template, template)];
    });
    return isFixed.length > 0 && isFixed.every(Boolean) ? fixed : running;
  }, deployed);
}
