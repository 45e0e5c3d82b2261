/** What the commands that run the engine share: their options, the plan's text and the live progress. */

import { colorsFor } from "../../../deploy/colors.ts";
import type { UpOptions } from "../../../deploy/engine/operations.ts";
import type { Message, OperationResult } from "../../../deploy/engine/results.ts";
import { openStepDurationCache } from "../../../deploy/engine/stepTimes.ts";
import { formatDeployPlan } from "../../../deploy/plan/progress.ts";
import { startProgressDisplay } from "../../../deploy/progress/liveProgress.ts";
import { wrapLines } from "../../../deploy/progress/wrapLines.ts";
import type { OutputBehavior } from "../../parser/behavior.ts";
import type { ConfirmationFlags } from "../confirm.ts";
import type { OutputFlags } from "../output.ts";
import type { StackInput } from "../target/cluster.ts";
import { type EngineTargetFlags, resolveEngineTarget } from "../target/engine.ts";
import { createStopSignal } from "./stopSignal.ts";

export interface OperationInput extends StackInput, ConfirmationFlags, OutputFlags, OutputBehavior {
  readonly expectNoChanges?: boolean;
  readonly refresh?: boolean;
  readonly now?: boolean;
  readonly whilePaused?: boolean;
  readonly parallel?: number;
  readonly lookupSeconds?: number;
}

export interface PreparedOperation {
  readonly options: UpOptions;
  /** The context's name, for questions to the user. */
  readonly context: string;
}

/** Prints the target, and returns the options for one of the engine's operations. */
export async function prepareOperation(
  input: OperationInput & EngineTargetFlags,
  isAnnounced = false,
): Promise<PreparedOperation> {
  const { stack, expectNoChanges, refresh, now, whilePaused, parallel, lookupSeconds } = input;
  const { engine, context } = await resolveEngineTarget(stack, input, isAnnounced);
  const options = {
    ...engine,
    ...(expectNoChanges ? { expectNoChanges } : {}),
    ...(refresh ? { refresh } : {}),
    ...(now ? { now } : {}),
    ...(whilePaused ? { whilePaused } : {}),
    ...(parallel === undefined ? {} : { parallel }),
    lookupSeconds,
    signal: createStopSignal(),
  };
  return { options, context };
}

export const formatPlanFor = (stream: NodeJS.WriteStream, plan: OperationResult, { verbose }: OutputFlags): string =>
  wrapLines(formatDeployPlan(plan, { verbose: verbose ?? false, colors: colorsFor(stream) }), stream);

/**
 * Runs one operation and shows its progress on standard error.
 * @param shownWarnings the warnings that the user has already seen in the plan
 */
export async function withLiveProgress<T>(
  { stack, verbose }: OperationInput,
  operation: (display: Pick<UpOptions, "onEvent">) => Promise<T>,
  shownWarnings?: readonly Message[],
): Promise<T> {
  const format = { verbose, colors: colorsFor(process.stderr), shownWarnings };
  const { onEvent, stop } = startProgressDisplay(process.stderr, openStepDurationCache(stack), format);
  try {
    return await operation({ onEvent });
  } finally {
    stop();
  }
}
