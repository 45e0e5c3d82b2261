/** Tells whether the changes that wait for a maintenance window are due. Only another deployment applies them. */
import { isWindowOpen, type Maintenance, nextWindowStart } from "../../components/maintenance/windows.ts";
import type { StatusContext } from "./context.ts";
import type { HeldChanges } from "./deployed.ts";
import { formatInterval } from "./format.ts";
import type { PendingStatus, PlatformStatus, StatusFinding } from "./report.ts";

/** @param maintenance the windows of the stack file, because the next deployment uses those */
export function summarizePending(
  held: HeldChanges | undefined,
  maintenance: Maintenance,
  now: Date,
): PendingStatus | undefined {
  if (!held?.lines.length) return undefined;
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
