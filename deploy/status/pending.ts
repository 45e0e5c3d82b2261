/** Lists the changes that wait for a maintenance window, and tells whether they are due. Only another deployment applies them. */
import {
  formatWindowTime,
  isWindowOpen,
  type Maintenance,
  nextWindowStart,
} from "../../components/maintenance/windows.ts";
import type { Settings } from "../../components/settings.ts";
import { copySettings, listRestartOnlyChanges } from "../../stacks/maintenance/changedSettings.ts";
import { describeHeldChange } from "../../stacks/maintenance/pending.ts";
import { listDeployedSettings } from "../../stacks/maintenance/runningSettings.ts";
import { flattenAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import type { PreviousUpdate } from "../../stacks/state/read.ts";
import { planPodChanges } from "../../stacks/state/restartPlan.ts";
import type { StatusContext } from "./context.ts";
import { formatInterval } from "./format.ts";
import type { PendingStatus, PlatformStatus, StatusFinding } from "./report.ts";

/** The changes that the last deployment has held back for a maintenance window, and that the stack file still asks for. */
export interface HeldChanges {
  readonly lines: readonly string[];
  /** The names of the StatefulSets whose pods restart in the window. */
  readonly nodeSets: readonly string[];
  /** The time of that deployment, as an ISO timestamp. */
  readonly heldAt: string | undefined;
}

/**
 * Compares the stack file with the applied settings. The lines that the last deployment stored are not used, because they
 * outlive an edit of the stack file, a failed deployment and the window that they name.
 */
export function findHeldChanges(
  previous: PreviousUpdate,
  wanted: Settings,
  heldAt: string | undefined,
  now: Date,
): HeldChanges | undefined {
  const [applied] = listDeployedSettings(previous, wanted);
  if (applied === undefined) return undefined;
  const { maintenance } = wanted;
  const start = isWindowOpen(maintenance, now) ? undefined : nextWindowStart(maintenance, now);
  const until = start ? `the maintenance window on ${formatWindowTime(maintenance, start)}` : "the next deployment";
  // If only restart-only settings wait, the other edits of the stack file do not, because any deployment applies them.
  const ahead = copySettings(wanted, applied, listRestartOnlyChanges(applied, wanted));
  const waitsWhole = planPodChanges(flattenAppliedSettings(applied), ahead).some(({ restart }) => restart);
  const nextWindow = { until, opensAt: (start ?? now).toISOString() };
  const { lines, nodeSets } = describeHeldChange(waitsWhole ? applied : ahead, wanted, nextWindow);
  return nodeSets.length > 0 ? { lines, nodeSets, heldAt } : undefined;
}

/** @param maintenance the windows of the stack file, because the next deployment uses those */
export function summarizePending(
  held: HeldChanges | undefined,
  maintenance: Maintenance,
  now: Date,
): PendingStatus | undefined {
  if (held === undefined) return undefined;
  const { lines, heldAt } = held;
  if (maintenance.windows.length === 0) return { lines, window: "none" };
  if (isWindowOpen(maintenance, now)) return { lines, window: "open" };
  const expected = heldAt === undefined ? undefined : nextWindowStart(maintenance, new Date(heldAt));
  const window = expected !== undefined && expected < now ? "missed" : "ahead";
  return { lines, window, nextWindowAt: nextWindowStart(maintenance, now)?.toISOString() };
}

export function findDueDeployment(
  { pending, deployment, checkedAt }: Pick<PlatformStatus, "pending" | "deployment" | "checkedAt">,
  { command }: Pick<StatusContext, "command">,
): StatusFinding[] {
  // A deployment that has begun since then has its own finding.
  if (pending === undefined || pending.window === "ahead" || deployment !== "finished") return [];
  if (pending.window === "missed")
    return [
      {
        message: "A maintenance window has passed without a deployment, so the changes are still pending.",
        detail: `Deploy in the next window, which opens in ${formatInterval(checkedAt, pending.nextWindowAt ?? checkedAt)}. To restart the pods now instead, run:`,
        command: command("up", "--now"),
      },
    ];
  const state =
    pending.window === "open" ? "The maintenance window is open" : "The stack file has no maintenance windows";
  return [
    { message: `${state}, so the pending changes are due.`, detail: "To apply them, run:", command: command("up") },
  ];
}
