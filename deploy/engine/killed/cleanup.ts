/** Deals with the lock and the pending operations that a killed operation leaves behind. */

import { awaitLater } from "../../../kafka/values/awaitLater.ts";
import type { WatchOptions } from "../clusterWatchers.ts";
import { type OpenedPulumiStack, openPulumiStack } from "../engine.ts";
import { type DeployOptions, runOperation } from "../runOperation.ts";
import { clearPendingOperations } from "./pendingOperations.ts";
import { assertStackUnlocked, findLockHolders, isHolderRunningHere, tryExportState } from "./stackLock.ts";

/** What the operation that follows can reuse, instead of running the Pulumi CLI again. */
export interface PreparedStack {
  /** The operation reports a failure to open the stack. */
  readonly opened?: Promise<OpenedPulumiStack> | undefined;
}

/**
 * Reports a lock and clears pending operations. Call this before the preview of a deployment.
 * @throws StackLockedError
 */
export async function prepareStackForDeployment(
  stack: string,
  options: DeployOptions & { readonly approved?: string },
): Promise<PreparedStack> {
  // A check for changes ends with its preview, which needs no lock.
  if (options.expectNoChanges && !options.refresh) return {};
  const state = tryExportState(stack, options);
  // Opening the stack may create it, which an operation that was already stopped must not do.
  const opened = options.signal?.aborted ? undefined : awaitLater(openPulumiStack(stack, options));
  await assertStackUnlocked(stack, options, state);
  if (!(await state)?.pending_operations?.length) return { opened };
  const keepsPlan = options.approved !== undefined || options.expectNoChanges === true;
  await clearPendingOperations(stack, { ...options, keepsPlan });
  return { opened };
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
