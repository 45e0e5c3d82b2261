/**
 * Implements the `dr` commands, which switch clients from a source cluster to the stack that mirrors it, and back. A pod
 * in the cluster does the work, so this machine does not need access to the brokers or the MirrorMaker workers.
 */

import { JOB_RESULT_SHAPES } from "../../deploy/cluster/jobResults/shapes.ts";
import { pinContext } from "../../deploy/cluster/pinContext.ts";
import { UsageError } from "../../deploy/usageError.ts";
import { type DrAgentCommand, type DrJobRequest, isDrJobRunning, runDrJob } from "../disasterRecovery/drPod.ts";
import { confirmDataLoss, requireConfirmation } from "./confirm.ts";
import { type JobChange, type JobChangeOptions, runJobChange } from "./jobs/change.ts";
import { runAndPrintJob, runJobCommand } from "./jobs/output.ts";
import { printStderr } from "./output.ts";
import { type NamespaceTarget, type PlatformFlags, resolvePlatform } from "./target/cluster.ts";

interface DrInput extends PlatformFlags, JobChangeOptions {
  readonly cluster?: string;
  readonly topics?: string;
  readonly records?: number;
  readonly within?: string;
  readonly undo?: true;
  readonly sourceLost?: true;
  readonly sharedHost?: boolean;
}

function describeJob(
  { access, namespace }: NamespaceTarget,
  agentCommand: DrAgentCommand,
  { cluster, topics, sharedHost }: DrInput,
  ownArgs: readonly string[],
): Pick<Required<JobChange>, "run" | "shape" | "isRunning"> {
  const selection = [...valueArgs({ cluster, topics }), ...(sharedHost === false ? ["--no-shared-host"] : [])];
  const toRequest = (args: readonly string[]): DrJobRequest => ({
    access,
    namespace,
    agentCommand,
    args: [...selection, ...ownArgs, ...args],
  });
  return {
    run: (args, onLog) => runDrJob(toRequest(args), { say: printStderr, onLog }),
    shape: JOB_RESULT_SHAPES[agentCommand],
    isRunning: (args) => isDrJobRunning(toRequest(args)),
  };
}

const valueArgs = (values: Readonly<Record<string, string | number | undefined>>): string[] =>
  Object.entries(values).flatMap(([key, value]) => (value === undefined ? [] : [`--${key}`, String(value)]));

function runReport(agentCommand: DrAgentCommand, args: readonly string[], input: DrInput): Promise<void> {
  return runJobCommand(input, async () => {
    const { run, shape } = describeJob(await resolvePlatform(input), agentCommand, input, args);
    return runAndPrintJob(run, shape, input);
  });
}

function moveClients(
  args: readonly string[],
  input: DrInput,
  confirm: (platform: NamespaceTarget) => Promise<void>,
): Promise<void> {
  return runJobCommand(input, async () => {
    const platform = pinContext(await resolvePlatform(input));
    const job = describeJob(platform, "dr-switch", input, args);
    return runJobChange({ ...job, confirm: () => confirm(platform), losesRecords: input.sourceLost === true }, input);
  });
}

export const runDrStatus = (input: DrInput): Promise<void> => runReport("dr-status", [], input);

export const runDrCompare = (input: DrInput): Promise<void> =>
  runReport("dr-rehearse", valueArgs({ records: input.records }), input);

/** `--source-lost` exists only in the released `dr switch`. */
export function runDrSwitchover(input: DrInput): Promise<void> {
  const { undo, sourceLost, within } = input;
  if (undo && sourceLost)
    throw new UsageError("--undo cannot be used with --source-lost, because it needs the source cluster.");
  if (sourceLost && input.topics !== undefined) throw new UsageError("--source-lost applies to all topics.");
  if (sourceLost) return runDrFailover(input);
  return moveClients([...valueArgs({ within }), ...(undo ? ["--undo"] : [])], input, ({ context }) =>
    requireConfirmation(
      undo ? `Return the clients from context ${context} to the source cluster?` : `Switch over to context ${context}?`,
      input,
    ),
  );
}

export function runDrFailover(input: DrInput): Promise<void> {
  const { stack, within } = input;
  return moveClients(
    [...valueArgs({ within }), "--source-lost"],
    { ...input, sourceLost: true },
    ({ context, namespace }) =>
      confirmDataLoss(
        stack ?? namespace,
        `A failover to context ${context} gives up the records that were not replicated.`,
        input,
        stack === undefined ? "namespace" : "stack",
      ),
  );
}

export function runDrFailback(input: DrInput): Promise<void> {
  return moveClients(["--back", ...valueArgs({ within: input.within })], input, ({ context }) =>
    requireConfirmation(`Fail back from context ${context}?`, input),
  );
}
