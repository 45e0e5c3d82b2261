/** Implements `destroy`. */
import { colorsFor } from "../../../deploy/colors.ts";
import type { ClusterGuardOptions } from "../../../deploy/engine/clusterGuard.ts";
import { assertStackUnlocked } from "../../../deploy/engine/killed/stackLock.ts";
import * as operations from "../../../deploy/engine/operations.ts";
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
  if (!input.dryRun) await assertStackUnlocked(stack, options);
  const plan = await operations.previewDestroy(stack, options);
  assertNotStopped(stack, options.signal);
  if (input.dryRun) {
    printResult({ ...plan, lostData: destroyedData(plan.steps) }, formatPlanFor(process.stdout, plan, input), input);
    throw new DryRunEnd();
  }
  printStderr(formatPlanFor(process.stderr, plan, input));
  const warning = colorsFor(process.stderr).danger(`This deletes all of stack "${stack}" in context ${context}.`);
  await confirmDataLoss(stack, `\n${warning}`, input);
  const result = await withLiveProgress(input, (display) => operations.destroy(stack, { ...options, ...display }));
  const closing = formatDestroyClosing({ ...result, seconds: commandSeconds() }, colorsFor(process.stdout));
  printResult(result, input.operationReport === "summary" ? formatOperationSummary(result) : closing, input);
}
