/**
 * Decides about a change that restarts pods although its restart-only settings wait, such as a new listener. None of such a
 * change is deployed. It may wait as a whole only if nobody can expect a part of it to take effect at once.
 */
import type { Settings } from "../../components/settings.ts";
import { shortDigest } from "../../components/shared/digest.ts";
import { listKubernetesObjects } from "../../components/shared/objects.ts";
import { formatSettingPath } from "../../components/shared/settings/path.ts";
import { addTieredStorageProperties } from "../../components/tieredStorage/properties.ts";
import { componentSpecsForSettings } from "../contents.ts";
import { flattenAppliedSettings } from "../state/appliedSettings.ts";
import { findRemovals } from "../state/removals.ts";
import { planPodChanges } from "../state/restartPlan.ts";
import { enforceChangeRules } from "../state/rules/check.ts";
import { copySettings, listChangedSettings, type SettingPath } from "./changedSettings.ts";

/** These sections control the deployment itself, so they always come from the stack file. */
const CONTROL_SECTIONS: readonly string[] = ["kubernetes", "maintenance", "allowUnsafe"];

/** Each setting that waits costs one generation of all objects. */
const MAX_WAITING_SETTINGS = 50;

const listWaitingSettings = (running: Settings, wanted: Settings): SettingPath[] =>
  listChangedSettings(running, wanted).filter(([section = ""]) => !CONTROL_SECTIONS.includes(section));

/**
 * Returns the settings with which the whole change waits. They start from the stack file, because the state does not keep
 * the order of keys, and unchanged objects must stay the same.
 */
export const withoutChange = (running: Settings, wanted: Settings): Settings =>
  copySettings(wanted, running, listWaitingSettings(running, wanted));

/** Whether a setting changes only as a part of another change, although it would restart no pod by itself. */
function followsOtherChange([section, key, name = ""]: SettingPath, running: Settings, ahead: Settings): boolean {
  // A security step also moves the controllers' port, which changes no pod while the cluster uses ZooKeeper.
  if (section === "listeners") return name === "port";
  const [before, after] = [running, ahead].map((settings) => name in addTieredStorageProperties({}, settings));
  return section === "kafka" && key === "config" && before !== after;
}

const digestObjects = (settings: Settings): string =>
  shortDigest(listKubernetesObjects(componentSpecsForSettings(settings)));

/** Whether a deployment of `next` would be allowed, restart no pod and change an object. */
function takesEffectWithoutRestart(unchanged: Settings, next: Settings): boolean {
  const values = flattenAppliedSettings(unchanged);
  try {
    if (planPodChanges(values, next).some(({ restart }) => restart)) return false;
    enforceChangeRules(values, next);
    return digestObjects(next) !== digestObjects(unchanged);
  } catch {
    // A rule or a component rejects the setting without the rest of the change.
    return false;
  }
}

/**
 * Describes a part of the change that must not wait unnoticed, or returns undefined if there is none.
 * @param ahead the stack file without its restart-only changes
 */
export function findUrgentPart(running: Settings, ahead: Settings): string | undefined {
  // A failover relies on a closed listener, although closing it restarts the brokers.
  if (running.externalAccess.closed !== ahead.externalAccess.closed)
    return "a change of externalAccess.closed must not wait";
  const [revocation] = findRemovals({ applied: flattenAppliedSettings(running) }, ahead).revocations;
  if (revocation !== undefined) return `a revocation must not wait (${revocation.line})`;
  const unchanged = withoutChange(running, ahead);
  const paths = listWaitingSettings(running, ahead);
  const path = paths
    .slice(0, MAX_WAITING_SETTINGS)
    .filter((candidate) => !followsOtherChange(candidate, running, ahead))
    .find((candidate) => takesEffectWithoutRestart(unchanged, copySettings(unchanged, ahead, [candidate])));
  if (path !== undefined) return `the change of ${formatSettingPath(path)}, which needs no restart, would wait with it`;
  return paths.length > MAX_WAITING_SETTINGS
    ? `more than ${MAX_WAITING_SETTINGS} settings would wait with it`
    : undefined;
}
