/**
 * Holds the restarts of a deployment until a maintenance window opens. The deployment applies what it can and succeeds,
 * because an operator gives up on a failing stack long before the window.
 */
import { formatWindowTime, isWindowOpen, nextWindowStart } from "../../components/maintenance/windows.ts";
import type { Settings } from "../../components/settings.ts";
import { SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { planLosses } from "../approvals/plannedLosses.ts";
import type { LoadedSettings } from "../settings/load.ts";
import { PREFLIGHT_RULE } from "../settings/rules/inCluster.ts";
import { flattenAppliedSettings } from "../state/appliedSettings.ts";
import { isUnfinished, unfinishedNodeSettings } from "../state/interrupted.ts";
import { planPodChangesIfKnown } from "../state/interruptedPods.ts";
import { readRolledOutTemplates } from "../state/livePods/sets.ts";
import type { LiveKubernetesObject } from "../state/manualEdits/objects.ts";
import type { PreviousUpdate } from "../state/read.ts";
import { findRemovals } from "../state/removals.ts";
import { planPodChanges } from "../state/restartPlan.ts";
import { enforceChangeRules } from "../state/rules/check.ts";
import type { UsedIdentities } from "../state/usedIdentities/format.ts";
import { hasRestartBegun, hasSettled } from "./begunRestart.ts";
import { withoutHeldApprovals } from "./heldApprovals.ts";
import { holdEverything, takeSafeSections } from "./mixedSettings.ts";
import { formatPending } from "./pending.ts";
import { isSwitchedOn, NOW_ENV } from "./switches.ts";

export interface HeldDeployment {
  /** The settings to deploy instead of those of the stack file. */
  readonly settings: Settings;
  /** The lines of the output `pending`. */
  readonly pending: readonly string[];
  /** The warnings of the change rules about the whole change. */
  readonly warnings: readonly SettingsProblem[];
  /** The day on which the next window opens, as YYYY-MM-DD. */
  readonly startDay: string;
}

export interface HoldContext {
  readonly now: Date;
  /** Holds the restarts although a window is open, because the confirmed plan was made before it opened. */
  readonly keepsWaiting?: boolean;
  /** The identities that earlier deployments have used. */
  readonly used: UsedIdentities | undefined;
  /** Lists the running objects. It is called only after an unfinished deployment. */
  readonly listLiveObjects: () => Promise<readonly LiveKubernetesObject[]>;
}

type WantedSettings = Pick<LoadedSettings, "settings" | "warnings" | "checkVariant">;

const isError = ({ severity }: SettingsProblem): boolean => severity === "error";

/** Sections that were never meant to be combined can also make a component throw, which is no different from a refusal. */
function holds(condition: () => boolean): boolean {
  try {
    return condition();
  } catch {
    return false;
  }
}

/**
 * @returns undefined if the stack file is deployed as it is
 * @throws SettingsError if the change would be refused in the window, or if its restart cannot be held
 */
export async function holdRestarts(
  previous: PreviousUpdate,
  loaded: WantedSettings,
  { now, keepsWaiting = false, used, listLiveObjects }: HoldContext,
): Promise<HeldDeployment | undefined> {
  const { applied } = previous;
  const wanted = loaded.settings;
  const { maintenance } = wanted;
  if (applied === undefined || isSwitchedOn(NOW_ENV)) return undefined;
  const isOpen = isWindowOpen(maintenance, now);
  if (isOpen && !keepsWaiting) return undefined;

  const live = isUnfinished(previous) ? await listLiveObjects().catch(() => []) : [];
  const rolledOut = readRolledOutTemplates(live);
  const listRestarts = (settings: Settings) =>
    (planPodChangesIfKnown(previous, settings, rolledOut) ?? []).filter(({ restart }) => restart);
  const held = holdEverything(applied, wanted);
  if (held !== undefined && listRestarts(wanted).length === 0) return undefined;
  const hasBegun = held !== undefined && hasRestartBegun(previous, held, wanted, live);
  const isContinued = listRestarts(wanted).some(({ interruption }) => interruption === "continued");
  if (hasBegun && (isContinued || !hasSettled(live))) return undefined;

  const start = (isOpen ? undefined : nextWindowStart(maintenance, now)) ?? now;
  const until = isOpen
    ? "the next deployment in a maintenance window"
    : `the maintenance window on ${formatWindowTime(maintenance, start)}`;
  const startDay = start.toISOString().slice(0, 10);
  const checkChange = (next: Settings, today?: string) =>
    enforceChangeRules(applied, next, unfinishedNodeSettings(previous), today, previous.deployed, used);
  const warnings = checkChange(wanted, startDay);
  const errors = [
    ...planLosses(previous, wanted, false).problems.filter(isError),
    ...findExpiringOverrides(wanted, [...loaded.warnings, ...warnings], startDay),
  ];
  if (errors.length > 0) throw new SettingsError(errors, "with the change");

  const refusal = (cause: string): SettingsError => new SettingsError([cannotWait(cause, until)], "with the change");
  if (held === undefined) throw refusal("the settings of the previous deployment are unreadable");
  if (hasBegun) throw refusal("the previous deployment restarted the pods with other settings, and did not finish");
  const [unavoidable] = listRestarts(held);
  if (unavoidable !== undefined)
    throw refusal(
      unavoidable.interruption === "undone"
        ? `the previous deployment did not finish, and the pods of ${unavoidable.name} could not be listed`
        : `this release of kafka-platform changes the pod template of ${unavoidable.name}`,
    );

  const lossesOf = (from: PreviousUpdate, to: Settings) => findRemovals(from, to).losses.map(({ line }) => line);
  const wantedLosses = new Set(lossesOf(previous, wanted));
  const listErrors = (settings: Settings): string[] =>
    loaded
      .checkVariant(settings)
      .flatMap((problem) => (isError(problem) ? [[problem.rule, problem.path, problem.found].join()] : []));
  // The running settings may break a newer rule, or one whose override this commit removes.
  const existingErrors = new Set(listErrors(held));
  const isSafe = (candidate: Settings): boolean => {
    const values = flattenAppliedSettings(candidate);
    checkChange(candidate);
    enforceChangeRules(values, wanted);
    // A detour must not delete anything, or turn an approved loss into two losses that nobody has approved.
    const losses = [...lossesOf(previous, candidate), ...lossesOf({ applied: values }, wanted)];
    return (
      losses.every((line) => wantedLosses.has(line)) &&
      listErrors(candidate).every((error) => existingErrors.has(error))
    );
  };
  const keepsPods = (candidate: Settings): boolean =>
    !planPodChanges(applied, candidate, previous.podTemplates).some(({ restart }) => restart);
  const mixed = takeSafeSections(
    held,
    wanted,
    (candidate) => !holds(() => keepsPods(candidate) && listRestarts(candidate).length === 0),
    (candidate) => holds(() => isSafe(candidate)),
  );
  if (!holds(() => !checkChange(mixed).some(isError)))
    throw refusal(
      "the previous deployment did not finish, and the rules do not allow going back to the applied settings",
    );
  const settings = withoutHeldApprovals(previous, mixed, wanted);
  return { settings, pending: formatPending(until, settings, wanted), warnings, startDay };
}

const cannotWait = (cause: string, until: string): SettingsProblem => ({
  rule: "restart-outside-window",
  severity: "error",
  message: `This deployment restarts pods outside the maintenance windows, and the restart cannot be held, because ${cause}.`,
  path: "maintenance.windows",
  found: "no open window",
  expected: `a deployment that waits for ${until}`,
  remedy: `deploy in the window; to restart the pods at once, add --now, or set ${NOW_ENV}=true for \`pulumi up\``,
});

/** @param warnings include the errors that an override has turned into warnings */
export function findExpiringOverrides(
  { allowUnsafe }: Settings,
  warnings: readonly SettingsProblem[],
  day: string,
): SettingsProblem[] {
  return allowUnsafe.flatMap(({ rule, until }): SettingsProblem[] => {
    // Only the Jobs in the window can tell whether they need the override of their checks.
    const isNeeded = rule === PREFLIGHT_RULE.id || warnings.some((warning) => warning.rule === rule);
    const lasts = allowUnsafe.some((entry) => entry.rule === rule && (entry.until ?? day) >= day);
    if (lasts || !isNeeded) return [];
    return [
      {
        rule: "allow-unsafe-ends-before-window",
        severity: "error",
        message: `The override of ${rule} expires before the next maintenance window, in which the deployment would be refused.`,
        path: "allowUnsafe",
        found: String(until),
        expected: `${day} or later`,
        remedy: `change the date to "${day}", or add --now`,
      },
    ];
  });
}
