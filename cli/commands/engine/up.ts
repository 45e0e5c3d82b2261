/** Implements `up`, which shows the plan, asks for confirmation and deploys. */

import { formatAffected } from "../../../deploy/affected/format.ts";
import {
  findFailingComponents,
  formatComponentProblems,
  selectBlockedComponentWarnings,
} from "../../../deploy/cluster/blockedComponents.ts";
import { describePodsOfFailure } from "../../../deploy/cluster/logs/unreadyPods.ts";
import { findNetworkWarnings } from "../../../deploy/cluster/network/warnings.ts";
import { resolveStackAccess } from "../../../deploy/cluster/stackAccess.ts";
import { colorsFor } from "../../../deploy/colors.ts";
import { DataLossError, ResourceFailedError } from "../../../deploy/engine/errors.ts";
import { prepareStackForDeployment } from "../../../deploy/engine/killed/cleanup.ts";
import type { UpOptions } from "../../../deploy/engine/operations.ts";
import * as operations from "../../../deploy/engine/operations.ts";
import { withProgramProcess } from "../../../deploy/engine/programProcess.ts";
import { readReconcileWarnings } from "../../../deploy/engine/reports/jobLogs.ts";
import type { OperationResult, UpResult } from "../../../deploy/engine/results.ts";
import { losesData } from "../../../deploy/plan/dataLoss.ts";
import { formatPlanDataLosses, listUnconfirmedLosses, losses } from "../../../deploy/plan/notices.ts";
import { formatOperationSummary, formatStackOutputs } from "../../../deploy/plan/progress.ts";
import { formatDeployClosing } from "../../../deploy/progress/closing.ts";
import { commandSeconds } from "../../../deploy/progress/commandTime.ts";
import { fitsOnScreen, wrapLines, wrapProse } from "../../../deploy/progress/wrapLines.ts";
import { formatClusterFlags } from "../../parser/formatClusterFlags.ts";
import { confirmDataLoss, DataLossNotAllowedError, DryRunEnd, requireConfirmation } from "../confirm.ts";
import { printResult, printStderr } from "../output.ts";
import { printMessageEvent } from "./messages.ts";
import {
  formatPlanFor,
  type OperationInput,
  type PreparedOperation,
  prepareOperation,
  withLiveProgress,
} from "./operation.ts";
import { assertNotStopped } from "./stopSignal.ts";

export interface UpInput extends OperationInput {
  readonly confirmReplace?: boolean;
  readonly approved?: string;
}

const allowsReplacement = ({ confirmReplace, allowDataLoss }: UpInput): boolean =>
  confirmReplace === true || allowDataLoss === true;

/** Prints the plan and asks the user to confirm it. */
async function previewAndConfirm(input: UpInput, { options, context }: PreparedOperation): Promise<OperationResult> {
  const { stack, dryRun } = input;
  const prepared = dryRun ? {} : await prepareStackForDeployment(stack, { ...options, onEvent: printMessageEvent });
  assertNotStopped(stack, options.signal);
  const plan = await operations.preview(stack, options, prepared);
  assertNotStopped(stack, options.signal);
  const stream = dryRun ? process.stdout : process.stderr;
  const text = formatPlanFor(stream, plan, input);
  if (dryRun) {
    printResult({ ...losses(plan), ...plan }, text, input);
    throw new DryRunEnd();
  }
  printStderr(text);
  const dangerous = losesData(plan.steps);
  if (dangerous.length > 0 && !allowsReplacement(input)) throw new DataLossError(stack, dangerous);
  if (listUnconfirmedLosses(plan).length > 0) {
    const colors = colorsFor(stream);
    const question = `\nThis deletes data in context ${context}.`;
    // The losses are at the beginning of the plan, so they are repeated if that may have scrolled out of sight.
    const repeated = fitsOnScreen(`${text}\n${question}\n`, stream)
      ? []
      : [...formatPlanDataLosses(plan, colors), ...formatAffected(plan.affected, colors)];
    const warning = [question, ...repeated].join("\n");
    await confirmDataLoss(stack, wrapLines(warning, stream), input);
  } else if (plan.steps.length > 0) {
    await requireConfirmation(`\nApply this plan to stack "${stack}" in context ${context}?`, input);
  }
  assertNotStopped(stack, options.signal);
  return plan;
}

/** Throws if a plan that nobody is asked about deletes records without `--allow-data-loss`. */
export function assertDataLossAllowed(plan: OperationResult, input: Omit<UpInput, "stack">): void {
  if (input.allowDataLoss || input.allowsUnattendedRecordLoss || listUnconfirmedLosses(plan).length === 0) return;
  throw new DataLossNotAllowedError(formatPlanDataLosses(plan, colorsFor(process.stderr)));
}

async function printDeployment(input: UpInput, options: UpOptions, result: UpResult): Promise<void> {
  const { stack } = input;
  const [failing, networkWarnings, jobWarnings] = await Promise.all([
    findFailingComponents(stack, options),
    findNetworkWarnings(stack, options, result, printStderr),
    readReconcileWarnings(stack, options, result.steps),
  ]);
  // The warnings are printed last, because the start of a long run has scrolled out of sight.
  const warnings = [
    ...selectBlockedComponentWarnings(result.warnings.map(({ text }) => text)),
    ...failing,
    ...networkWarnings,
  ];
  for (const { text } of jobWarnings)
    printStderr(wrapProse(colorsFor(process.stderr).warning(`Warning: ${text}`), process.stderr));
  const colors = colorsFor(process.stdout);
  const closing = formatDeployClosing({ ...result, seconds: commandSeconds() }, colors, formatClusterFlags(input));
  const isSummary = input.operationReport === "summary";
  const lines = [
    ...(isSummary || input.verbose ? [formatOperationSummary(result), formatStackOutputs(result.outputs)] : []),
    // Somebody who was asked has just read the losses.
    ...(isSummary || input.yes || input.approved ? formatPlanDataLosses(result, colors) : []),
    ...(isSummary ? [] : [closing]),
  ];
  printResult(
    { ...losses(result), ...result, warnings: [...result.warnings, ...jobWarnings], waiting: warnings },
    lines.join("\n") + formatComponentProblems(warnings),
    input,
  );
}

async function printUnreadyPods(stack: string, options: UpOptions, error: ResourceFailedError): Promise<void> {
  for (const pod of await describePodsOfFailure(resolveStackAccess(stack, options).access, error)) printStderr(pod);
}

async function deployAndReport(
  input: UpInput,
  options: UpOptions,
  deploy: (display: UpOptions) => Promise<UpResult>,
  plan: OperationResult | undefined,
): Promise<void> {
  const result = await withLiveProgress(input, deploy, plan?.warnings).catch(async (error: unknown) => {
    // The stack file may have become invalid during the deployment, and that must not hide the deployment's error.
    if (error instanceof ResourceFailedError)
      await printUnreadyPods(input.stack, options, error).catch(() => undefined);
    throw error;
  });
  await printDeployment(input, options, result);
}

async function confirmAndDeploy(
  input: UpInput,
  prepared: PreparedOperation,
  onStart?: () => Promise<void>,
): Promise<void> {
  const { stack, approved } = input;
  // An approved plan needs no question, because the approver has already seen and confirmed it.
  const approval: UpOptions =
    approved === undefined || input.dryRun
      ? { plan: await previewAndConfirm(input, prepared), dataLoss: "allow" }
      : {
          approved,
          dataLoss: allowsReplacement(input) ? "allow" : "refuse",
          checkPlan: (plan) => {
            assertNotStopped(stack, prepared.options.signal);
            assertDataLossAllowed(plan, input);
          },
        };
  await onStart?.();
  const deploy = (display: UpOptions) => operations.up(stack, { ...prepared.options, ...display, ...approval });
  await deployAndReport(input, prepared.options, deploy, approval.plan);
}

/**
 * Previews and deploys a stack.
 * @param onStart is called before anything changes
 */
export async function deployStack(
  input: UpInput,
  prepared: PreparedOperation,
  onStart?: () => Promise<void>,
): Promise<void> {
  await withProgramProcess(prepared.options, (options) => confirmAndDeploy(input, { ...prepared, options }, onStart));
}

export const runUp = async (input: UpInput): Promise<void> => deployStack(input, await prepareOperation(input));
