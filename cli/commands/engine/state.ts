/** Implements `refresh`, `outputs` and `cancel`, which work on Pulumi's state. */
import type { ClusterGuardOptions } from "../../../deploy/engine/clusterGuard.ts";
import * as operations from "../../../deploy/engine/operations.ts";
import { formatStackOutputs } from "../../../deploy/plan/progress.ts";
import { requireConfirmation } from "../confirm.ts";
import { printResult } from "../output.ts";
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
  printResult(outputs, formatStackOutputs(outputs), input);
}

export async function runCancel(input: OperationInput): Promise<void> {
  const { stack } = input;
  const { options } = await prepareOperation(input);
  await requireConfirmation(
    `Release the lock of stack "${stack}"? Do this only if its operation is no longer running.`,
    input,
  );
  await operations.cancel(stack, { ...options, onEvent: printMessageEvent });
  printResult({ stack, cancelled: true }, `The lock of stack "${stack}" is released.`, input);
}
