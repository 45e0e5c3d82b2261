/**
 * Decides what a deployment does outside the maintenance windows. It deploys the stack file, with the restart-only settings
 * at the values that the pods run. If that would still restart a pod, nothing of the change is deployed. A deployment that
 * waits succeeds, because an operator gives up on a failing stack long before the window.
 */
import { formatWindowTime, isWindowOpen, nextWindowStart } from "../../components/maintenance/windows.ts";
import type { Settings } from "../../components/settings.ts";
import { SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { planLosses } from "../approvals/plannedLosses.ts";
import type { HeldChange } from "../plan/types.ts";
import type { LoadedSettings } from "../settings/load.ts";
import { flattenAppliedSettings } from "../state/appliedSettings.ts";
import { isUnfinished, unfinishedNodeSettings } from "../state/interrupted.ts";
import { planPodChangesIfKnown } from "../state/interruptedPods.ts";
import { readRolledOutTemplates } from "../state/livePods/sets.ts";
import type { LiveKubernetesObject } from "../state/manualEdits/objects.ts";
import type { PreviousUpdate } from "../state/read.ts";
import { type PodSetChange, planPodChanges, podTemplateDigests } from "../state/restartPlan.ts";
import { enforceChangeRules } from "../state/rules/check.ts";
import type { UsedIdentities } from "../state/usedIdentities/format.ts";
import { hasRestartBegun, mustFinishRestart } from "./begunRestart.ts";
import { keepRunningValues } from "./changedSettings.ts";
import { findConflict } from "./conflicts.ts";
import { describeHeldChange } from "./pending.ts";
import { cannotWait, findEarlyChanges, findExpiringOverrides } from "./problems.ts";
import { listDeployedSettings, withManualFixes, withRecordedFixes } from "./runningSettings.ts";
import { isSwitchedOn, NOW_ENV } from "./switches.ts";
import { findUrgentPart, withoutChange } from "./wholeChange.ts";

export interface WindowDecision {
  /** The settings to deploy. They differ from the stack file only if a change waits. */
  readonly settings: Settings;
  /** The previous deployment, whose pod templates include the manual fixes that the stack file has too. */
  readonly previous: PreviousUpdate;
  readonly waiting?: WaitingChange;
  /** Whether pods may restart only because a window is open, so that the restart Jobs must check the window again. */
  readonly needsWindow?: boolean;
  /** Whether the deployment finishes an earlier restart although no window is open. */
  readonly restartsOutsideWindow?: boolean;
}

export interface WaitingChange {
  readonly change: HeldChange;
  /** The warnings about the whole change. */
  readonly warnings: readonly SettingsProblem[];
}

export interface HoldContext {
  readonly now: Date;
  /** Holds the restarts although a window is open, because the confirmed plan was made before it opened. */
  readonly keepsWaiting?: boolean;
  /** The identities that earlier deployments have used. */
  readonly used: UsedIdentities | undefined;
  /** Lists the running objects. It is called only if a restart may have to wait. */
  readonly listLiveObjects: () => Promise<readonly LiveKubernetesObject[]>;
}

export type WantedSettings = Pick<LoadedSettings, "settings" | "warnings" | "checkVariant" | "resolveVariant">;

/** Reports why the restart cannot be held. */
type Refuse = (cause: string, restarts?: readonly PodSetChange[]) => never;

const isError = ({ severity }: SettingsProblem): boolean => severity === "error";

const listRestarts = (
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[] = [],
): PodSetChange[] =>
  (planPodChangesIfKnown(previous, settings, readRolledOutTemplates(live)) ?? []).filter(({ restart }) => restart);

/** @throws SettingsError if the change would be refused in the window, or if its restart cannot be held */
export async function holdRestarts(
  stored: PreviousUpdate,
  loaded: WantedSettings,
  { now, keepsWaiting = false, used, listLiveObjects }: HoldContext,
): Promise<WindowDecision> {
  const [previous, wanted] = [withRecordedFixes(stored), loaded.settings];
  const asWritten = { settings: wanted, previous };
  const isOpen = isWindowOpen(wanted.maintenance, now);
  if (previous.applied === undefined || isSwitchedOn(NOW_ENV)) return asWritten;
  if (isOpen && !keepsWaiting) {
    if (wanted.maintenance.windows.length === 0) return asWritten;
    if (!isUnfinished(previous)) return { ...asWritten, needsWindow: true };
    const live = await listLiveObjects().catch(() => []);
    const needsWindow = !mustFinishRestart(previous, listDeployedSettings(previous, wanted), wanted, live);
    return { ...asWritten, needsWindow };
  }

  const start = (isOpen ? undefined : nextWindowStart(wanted.maintenance, now)) ?? now;
  const startDay = start.toISOString().slice(0, 10);
  const until = isOpen
    ? "the next deployment in a maintenance window"
    : `the maintenance window on ${formatWindowTime(wanted.maintenance, start)}`;
  const refuse: Refuse = (cause, restarts = []) => {
    const reasons = restarts.flatMap((restart) => restart.reasons);
    throw new SettingsError([cannotWait(cause, until, reasons)], "with the change");
  };

  const deployed = listDeployedSettings(previous, wanted);
  const [applied] = deployed;
  if (applied === undefined) {
    checkChangeForWindow(previous, loaded, startDay, used);
    refuse("the settings of the previous deployment are unreadable");
  }
  if (listRestarts(previous, wanted).length === 0) return asWritten;
  const live = await listLiveObjects().catch(() => []);
  if (listRestarts(previous, wanted, live).length === 0) return asWritten;
  if (mustFinishRestart(previous, deployed, wanted, live)) return { ...asWritten, restartsOutsideWindow: !isOpen };

  const warnings = checkChangeForWindow(previous, loaded, startDay, used);
  const lastRestarted =
    deployed.find((settings) => listRestarts(previous, settings, live).length === 0) ??
    refuse(explainUnknownPods(listRestarts(previous, applied, live), hasRestartBegun(previous, applied, wanted, live)));
  const running = withManualFixes(previous, lastRestarted, wanted, live);
  const fixed = running === lastRestarted ? previous : { ...previous, podTemplates: podTemplateDigests(running) };
  if (listRestarts(fixed, wanted, live).length === 0) return { settings: wanted, previous: fixed };

  const edit = keepRunningValues(running, wanted);
  const ahead = loaded.resolveVariant(edit);
  const remaining = listRestarts(fixed, ahead, live);
  const urgent = remaining.length > 0 ? findUrgentPart(running, ahead) : undefined;
  if (urgent !== undefined) refuse(urgent, planPodChanges(flattenAppliedSettings(running), ahead));
  const unchanged = withoutChange(running, wanted);
  const settings = remaining.length > 0 ? unchanged : ahead;
  const check = (variant: Settings) => loaded.checkVariant(variant, edit);
  const conflict = findConflict(previous, { unchanged, settings, wanted, check }, used);
  if (conflict !== undefined) refuse(conflict, planPodChanges(flattenAppliedSettings(running), wanted));
  const change = describeHeldChange(settings, wanted, { until, opensAt: start.toISOString() });
  return {
    settings,
    previous: fixed,
    waiting: { change, warnings: [...warnings, ...findEarlyChanges(previous, settings)] },
  };
}

/**
 * Refuses at once what the deployment in the window would refuse, when nobody may be watching.
 * @returns the warnings of the change rules
 */
function checkChangeForWindow(
  previous: PreviousUpdate,
  { settings, warnings }: WantedSettings,
  startDay: string,
  used: UsedIdentities | undefined,
): readonly SettingsProblem[] {
  const unfinished = unfinishedNodeSettings(previous);
  const changeWarnings = enforceChangeRules(previous.applied, settings, unfinished, startDay, previous.deployed, used);
  const errors = [
    ...planLosses(previous, settings, false).problems.filter(isError),
    ...findExpiringOverrides(settings, [...warnings, ...changeWarnings], startDay),
  ];
  if (errors.length > 0) throw new SettingsError(errors, "with the change");
  return changeWarnings;
}

/** @param restarts the restarts that even the applied settings would cause */
function explainUnknownPods([restart]: readonly PodSetChange[], hasBegun: boolean): string {
  if (hasBegun) return "the previous deployment restarted some pods with other settings, and did not finish";
  return restart?.interruption === "undone"
    ? `the previous deployment did not finish, and the pods of ${restart.name} could not be listed`
    : `this release of kafka-platform changes the pod template of ${restart?.name}`;
}
