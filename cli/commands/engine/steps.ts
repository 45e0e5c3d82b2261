/** Implements `upgrade`, `rotate` and `migrate`, which take the next step of a change that needs several deployments. */

import { colorsFor } from "../../../deploy/colors.ts";
import { type EngineOptions, requireStackFile, stackFilePath } from "../../../deploy/engine/engine.ts";
import { assertStackUnlocked } from "../../../deploy/engine/killed/stackLock.ts";
import * as operations from "../../../deploy/engine/operations.ts";
import { readPreviousRecords } from "../../../deploy/status/deploymentProgress.ts";
import { exportState, stackOutputsOf } from "../../../deploy/status/pulumiState.ts";
import { applyProcedureStep } from "../../../deploy/steps/applyStep.ts";
import { withEditedCopy } from "../../../deploy/steps/stackFileCopy.ts";
import {
  describeThisStep,
  describeWaitingStep,
  formatProcedureStatuses,
  formatSettingChanges,
  readProcedureStatuses,
  selectNextStep,
} from "../../../deploy/steps/statuses.ts";
import type { ProcedureStatus } from "../../../deploy/steps/unapplied.ts";
import { replaceStackVolumes, type UserPrompts } from "../../../deploy/steps/volumes.ts";
import { UsageError } from "../../../deploy/usageError.ts";
import type { SecurityMode } from "../../../kafka/security/modes.ts";
import { formatClusterFlags } from "../../parser/formatClusterFlags.ts";
import { requireConfirmation } from "../confirm.ts";
import { printResult, printStderr } from "../output.ts";
import { resolveEngineTarget } from "../target/engine.ts";
import { prepareOperation, withLiveProgress } from "./operation.ts";
import { assertNotStopped, createStopSignal, wasInterrupted } from "./stopSignal.ts";
import { deployStack, type UpInput } from "./up.ts";

interface StepInput extends UpInput {
  readonly back?: boolean;
  readonly to?: SecurityMode;
}

/** A dry run ends at the question, so its JSON document is printed there, with the lines of the plan. */
export function createVolumePrompts(input: StepInput, context: string): UserPrompts {
  const lines: string[] = [];
  return {
    say: (text) => {
      lines.push(...text.split("\n"));
      printStderr(text);
    },
    confirm: () => {
      if (input.dryRun && input.json) printResult({ stack: input.stack, replaced: [], lines }, "", input);
      return requireConfirmation(`Replace the brokers' volumes in context ${context}?`, input);
    },
  };
}

async function replaceVolumes(input: StepInput): Promise<void> {
  const { stack } = input;
  if (input.back)
    throw new Error(
      "A volume migration has no step back. To return, restore the previous kafka.storage in the stack file, and migrate again.",
    );
  const { engine, context } = await resolveEngineTarget(stack, input);
  // The migration deletes the StatefulSet before it deploys, so a lock must not be found only then.
  if (!input.dryRun) await assertStackUnlocked(stack, engine);
  // Only the engine is stopped gracefully. Before and after it runs, a signal exits this process and any Job keeps
  // running.
  const up = async (options: operations.UpOptions): Promise<void> => {
    const signal = createStopSignal();
    await withLiveProgress(input, (display) => operations.up(stack, { ...options, ...display, signal }));
    process.removeAllListeners("SIGINT").removeAllListeners("SIGTERM");
    if (wasInterrupted()) throw new Error("The migration was stopped. Run the same command again to continue.");
  };
  const replaced = await replaceStackVolumes(stack, engine, createVolumePrompts(input, context), up);
  printResult({ stack, replaced }, "The brokers use the volumes that the stack file describes.", input);
}

const STATE_TIMEOUT_MS = 60_000;

async function readStatuses({ stack, to }: StepInput, engine: EngineOptions): Promise<readonly ProcedureStatus[]> {
  const state = await exportState(stack, { ...engine, timeoutMs: STATE_TIMEOUT_MS });
  const { appliedShape } = stackOutputsOf(state);
  return readProcedureStatuses(stack, appliedShape, to, requireStackFile(stack), readPreviousRecords(state));
}

/** Takes the next step of the named change. Without a name, it lists all changes and their steps. */
export async function runNext(input: StepInput & { readonly name?: string }): Promise<void> {
  const { stack, name, back, to } = input;
  if (name === "volumes") return replaceVolumes(input);
  const { engine } = await resolveEngineTarget(stack, input);
  const outputs = await operations.outputs(stack, engine);
  const ofOutputs = readProcedureStatuses(stack, outputs["appliedShape"], to);
  // Only the state tells whether a deployment has begun a step.
  const statuses = ofOutputs.some(({ isAhead }) => isAhead) ? await readStatuses(input, engine) : ofOutputs;
  if (name === undefined) {
    printResult(statuses, formatProcedureStatuses(stack, statuses), input);
    return;
  }
  const step = selectNextStep(statuses, { name, back, stack });
  printStderr(`${describeThisStep(step)}\n${formatSettingChanges(step.changes)}`);
  await applyProcedureStep(stack, step, async (writeStep) => {
    const { options, context } = await prepareOperation(input, true);
    const onStart = async (): Promise<void> => {
      writeStep();
      // The local cluster may have to build the images that the step introduces.
      if (input.local) await resolveEngineTarget(stack, input, true);
      assertNotStopped(stack, options.signal);
    };
    await withEditedCopy(stackFilePath(stack, options), step.changes, (configFile) =>
      deployStack(input, { options: { ...options, configFile }, context }, onStart),
    );
  });
  // The deployment has succeeded and has listed what waits, so a failure to read the state must not fail the command.
  const after = await readStatuses(input, engine).catch(() => []);
  const waiting = describeWaitingStep(after, { name, stack }, formatClusterFlags(input));
  if (waiting !== undefined) printStderr(colorsFor(process.stderr).warning(waiting));
}

export const runUpgrade = (input: StepInput): Promise<void> => runNext({ ...input, name: "upgrade" });

export const runRotate = (input: StepInput & { readonly credentials: string }): Promise<void> =>
  runNext({ ...input, name: input.credentials });

export function runMigrate(input: StepInput & { readonly migration: string }): Promise<void> {
  const { migration, to } = input;
  if (to !== undefined && migration !== "security")
    throw new UsageError(`--to applies to security, not to ${migration}.`);
  return runNext({ ...input, name: migration });
}
