/** Implements `refresh`, `outputs` and `cancel`, which work on Pulumi's state. */

import type { ClusterGuardOptions } from "../../../deploy/engine/clusterGuard.ts";
import type { EngineOptions } from "../../../deploy/engine/engine.ts";
import { StackLockedError } from "../../../deploy/engine/errors.ts";
import { findLockHoldersToCancel } from "../../../deploy/engine/killed/stackLock.ts";
import * as operations from "../../../deploy/engine/operations.ts";
import { formatStackOutputs } from "../../../deploy/plan/progress.ts";
import { requireConfirmation } from "../confirm.ts";
import { printResult, printResultVerbatim, printStderr } from "../output.ts";
import { printMessageEvent } from "./messages.ts";
import { formatPlanFor, type OperationInput, prepareOperation, withLiveProgress } from "./operation.ts";

export async function runRefresh(input: OperationInput & Pick<ClusterGuardOptions, "clusterIsGone">): Promise<void> {
  const prepared = await prepareOperation({ ...input, usesStoredProvider: true });
  const options = { ...prepared.options, clusterIsGone: input.clusterIsGone };
  const result = await withLiveProgress(input, (display) =>
    operations.refresh(input.stack, { ...options, ...display }),
  );
  printResult(result, formatPlanFor(process.stdout, result, input), input);
}

export async function runOutputs(input: OperationInput): Promise<void> {
  const outputs = await operations.outputs(input.stack, (await prepareOperation(input)).options);
  printResultVerbatim(outputs, formatStackOutputs(outputs), input);
}

/** @throws StackLockedError if another operation took the lock while the question was open */
async function confirmLockRelease(input: OperationInput, options: EngineOptions): Promise<void> {
  const { stack } = input;
  const shown = await findLockHoldersToCancel(stack, options);
  for (const holder of shown) printStderr(`Lock: ${holder}`);
  const question = `Release the lock of stack "${stack}"? Do this only if its operation is no longer running.`;
  await requireConfirmation(question, input);
  const others = (await findLockHoldersToCancel(stack, options)).filter((holder) => !shown.includes(holder));
  if (others.length > 0) throw new StackLockedError(stack, others, options.target);
}

export async function runCancel(input: OperationInput): Promise<void> {
  const { stack } = input;
  const { options } = await prepareOperation(input);
  if (!input.yes || input.dryRun) await confirmLockRelease(input, options);
  await operations.cancel(stack, { ...options, onEvent: printMessageEvent });
  printResult({ stack, cancelled: true }, `The lock of stack "${stack}" is released.`, input);
}
