/** Deals with the lock and the pending operations that a killed operation leaves behind. */
import type { WatchOptions } from "../clusterWatchers.ts";
import { type DeployOptions, runOperation } from "../runOperation.ts";
import { clearPendingOperations } from "./pendingOperations.ts";
import { assertStackUnlocked, findLockHolders, isHolderRunningHere, tryExportState } from "./stackLock.ts";

/**
 * Reports a lock and clears pending operations. Call this before the preview of a deployment.
 * @throws StackLockedError
 */
export async function prepareStackForDeployment(
  stack: string,
  options: DeployOptions & { readonly approved?: string },
): Promise<void> {
  // A check for changes ends with its preview, which needs no lock.
  if (options.expectNoChanges && !options.refresh) return;
  const state = tryExportState(stack, options);
  await assertStackUnlocked(stack, options, state);
  if (!(await state)?.pending_operations?.length) return;
  const keepsPlan = options.approved !== undefined || options.expectNoChanges === true;
  await clearPendingOperations(stack, { ...options, keepsPlan });
}

export async function cancelKilledOperation(stack: string, options: WatchOptions): Promise<void> {
  const running = (await findLockHolders(stack, options)).find(isHolderRunningHere);
  await runOperation(stack, "cancel", options, (opened) => opened.cancel());
  if (running !== undefined) {
    const text = `The process that held the lock is still running, so the state was not changed (${running}).`;
    options.onEvent?.({ kind: "message", message: { severity: "warning", text } });
  } else if ((await tryExportState(stack, options))?.pending_operations?.length) {
    await clearPendingOperations(stack, options);
  }
}
