/** Implements `destroy`. */

import { colorsFor } from "../../../deploy/colors.ts";
import type { ClusterGuardOptions } from "../../../deploy/engine/clusterGuard.ts";
import { NotApprovedError } from "../../../deploy/engine/errors.ts";
import { assertStackUnlocked } from "../../../deploy/engine/killed/stackLock.ts";
import * as operations from "../../../deploy/engine/operations.ts";
import type { OperationResult } from "../../../deploy/engine/results.ts";
import { watchState } from "../../../deploy/engine/stateWatch.ts";
import { destroyedData } from "../../../deploy/plan/dataLoss.ts";
import { formatOperationSummary } from "../../../deploy/plan/progress.ts";
import { formatDestroyClosing } from "../../../deploy/progress/closing.ts";
import { commandSeconds } from "../../../deploy/progress/commandTime.ts";
import { confirmDataLoss, DryRunEnd } from "../confirm.ts";
import { printResult, printStderr } from "../output.ts";
import { formatPlanFor, type OperationInput, prepareOperation, withLiveProgress } from "./operation.ts";
import { assertNotStopped } from "./stopSignal.ts";

export async function runDestroy(input: OperationInput & Pick<ClusterGuardOptions, "clusterIsGone">): Promise<void> {
  const { stack } = input;
  const { context, ...prepared } = await prepareOperation({ ...input, usesStoredProvider: true });
  const options = { ...prepared.options, clusterIsGone: input.clusterIsGone };
  const preview = async (): Promise<OperationResult> => {
    const result = await operations.previewDestroy(stack, options);
    assertNotStopped(stack, options.signal);
    return result;
  };
  if (input.dryRun) {
    const plan = await preview();
    printResult({ ...plan, lostData: destroyedData(plan.steps) }, formatPlanFor(process.stdout, plan, input), input);
    throw new DryRunEnd();
  }
  await assertStackUnlocked(stack, options);
  const hasStateChanged = await watchState(stack, options);
  const plan = await preview();
  printStderr(formatPlanFor(process.stderr, plan, input));
  const warning = colorsFor(process.stderr).danger(`This deletes all of stack "${stack}" in context ${context}.`);
  await confirmDataLoss(stack, `\n${warning}`, input);
  // The lock is checked first, because a running deployment may change the state just after it was compared.
  await assertStackUnlocked(stack, options);
  if (await hasStateChanged()) throw new NotApprovedError(stack, ["state"], plan);
  const result = await withLiveProgress(input, (display) => operations.destroy(stack, { ...options, ...display }));
  const closing = formatDestroyClosing({ ...result, seconds: commandSeconds() }, colorsFor(process.stdout));
  printResult(result, input.operationReport === "summary" ? formatOperationSummary(result) : closing, input);
}
