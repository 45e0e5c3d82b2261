/** Tracks changes that take several deployments, and selects their next step. */

import type { Settings } from "../../components/settings.ts";
import type { SecurityMode } from "../../kafka/security/modes.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { alignTableRows } from "../../kafka/values/messageText.ts";
import { type AppliedSettingsByPath, restoreAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { parseAppliedOutput } from "../../stacks/state/formats.ts";
import { interruptedDeploymentSettings } from "../../stacks/state/history.ts";
import { unfinishedNodeSettings } from "../../stacks/state/interrupted.ts";
import type { PreviousUpdate } from "../../stacks/state/read.ts";
import { requireStackFile } from "../engine/engine.ts";
import { loadRunningStackSettings } from "../stackSettings.ts";
import type { ProcedureStep, SettingChange } from "./procedure.ts";
import { listProcedureStatuses, type ProcedureStatus } from "./unapplied.ts";

export interface NextStepSelection {
  /** The procedure's name, such as `security` or `user/billing`. */
  readonly name: string;
  /** Selects the rollback step instead of the next step. */
  readonly back?: boolean | undefined;
  /** The stack's name, for suggested commands. */
  readonly stack?: string;
}

/**
 * Returns a stack's progress in each change that takes several deployments.
 * @param applied the stack's `appliedShape` output
 * @param previous the records in the stack's state, which tell whether a later deployment has begun
 * @throws Error if the stack has never been deployed
 */
export function readProcedureStatuses(
  stack: string,
  applied: unknown,
  towards?: SecurityMode,
  file = requireStackFile(stack),
  previous: PreviousUpdate = {},
): readonly ProcedureStatus[] {
  const values = parseAppliedOutput(applied);
  if (values === undefined)
    throw new Error(
      `Stack "${stack}" has never been deployed. Its first deployment can use any settings, without steps.`,
    );
  const wanted = loadRunningStackSettings(stack, values, { file });
  const restore = (stored: AppliedSettingsByPath): Settings => {
    const restored = restoreAppliedSettings(stored, wanted);
    if (restored instanceof Error) throw restored;
    return { ...restored, kubernetes: wanted.kubernetes };
  };
  // If a deployment fails after Kafka has got its settings, the record of the applied settings is newer than the output.
  const begun = [
    previous.applied ?? values,
    ...interruptedDeploymentSettings(previous),
    ...unfinishedNodeSettings(previous),
  ];
  return listProcedureStatuses({ wanted, applied: restore(values), begun: begun.map(restore) }, towards);
}

/** Returns the command that takes the next step of a procedure, and its argument after the stack. */
export function stepCommandOf(name: string): readonly [command: "upgrade" | "rotate" | "migrate", argument?: string] {
  if (name === "upgrade") return ["upgrade"];
  const isRotation = ["ca", "client-ca", "passwords"].includes(name) || name.startsWith("user/");
  return [isRotation ? "rotate" : "migrate", name];
}

/** Formats the statuses for the terminal, with changes in progress first. */
export function formatProcedureStatuses(stack: string, statuses: readonly ProcedureStatus[]): string {
  const sorted = [...statuses].sort((status, other) => Number(other.isUnderWay) - Number(status.isUnderWay));
  const rows = sorted.flatMap(({ name, now, isUnderWay, forward, back }) => [
    [name, `${isUnderWay ? "under way: " : ""}${now}`],
    ...(forward ? [["", `  next: ${describeStep(forward)}`]] : []),
    ...(back ? [["", `  back: ${describeStep(back)}`]] : []),
  ]);
  return [
    ...alignTableRows(rows),
    "",
    "To take a step, run one of these commands. To go back, add --back.",
    ...[`upgrade ${stack}`, `rotate ${stack} <credentials>`, `migrate ${stack} <migration>`].map(
      (command) => `  ${commandLine(command)}`,
    ),
  ].join("\n");
}

const describeStep = ({ does, preparation, forGood }: ProcedureStep): string =>
  `${does}${forGood ? " (this cannot be undone)" : ""}${preparation ? `; first ${preparation}` : ""}`;

/** Describes the step that the user is about to confirm. */
export const describeThisStep = ({ does, preparation, forGood }: ProcedureStep): string =>
  `This step ${does}.${forGood ? " It cannot be undone." : ""}${preparation ? `\nBefore you confirm it, ${preparation}.` : ""}`;

export const describeNextStep = ({ does, preparation }: ProcedureStep): string =>
  `The next step ${does}.${preparation ? ` Before you take it, ${preparation}.` : ""}`;

/**
 * Returns the step that the user selected.
 * @throws Error that lists the valid choices
 */
export function selectNextStep(
  statuses: readonly ProcedureStatus[],
  { name, back, stack = "<stack>" }: NextStepSelection,
): ProcedureStep {
  const found = statuses.find((status) => status.name === name);
  if (found === undefined) {
    const names = statuses.map((status) => status.name).join(", ");
    throw new Error(`${JSON.stringify(name)} does not apply to this stack. Choose one of these: ${names}.`);
  }
  // Every deployment of the stack file would first have to get past the step that has failed.
  const failed = found.isAhead ? undefined : statuses.find(({ hasBegun }) => hasBegun);
  if (failed) throw new Error(describeFailedStep(failed, stack));
  const step = back ? found.back : found.forward;
  if (step !== undefined) return step;
  if (found.hasBegun)
    throw new Error(
      `${name}: ${found.now}. A deployment has begun this step, so it may have taken effect, and it has no step back. ` +
        `To see how far that deployment got, run: ${commandLine(`status ${stack}`)}`,
    );
  const problem = `There is no step ${back ? "back" : "to take"} for ${name}. Its state is: ${found.now}.`;
  throw new Error(back && name === "upgrade" ? `${problem}\n${describeManualRollback(stack)}` : problem);
}

function describeFailedStep({ name, now, back, isGoingBack }: ProcedureStatus, stack: string): string {
  const command = commandLine(stepCommandOf(name).toSpliced(1, 0, stack).join(" "));
  return [
    `${name}: ${now}. The deployment of that step has not finished, so no other step can follow it.`,
    `To finish it, run: ${command}${isGoingBack ? " --back" : ""}`,
    ...(back && !isGoingBack ? [`To abandon it, run: ${command} --back`] : []),
  ].join("\n");
}

/**
 * Warns that the step of a command that has succeeded is not deployed. Returns undefined if it is deployed.
 * @param statuses the statuses after the deployment
 * @param flags the flags that select the stack's cluster, such as `--local`
 */
export function describeWaitingStep(
  statuses: readonly ProcedureStatus[],
  { name, stack = "<stack>" }: NextStepSelection,
  flags = "",
): string | undefined {
  const found = statuses.find((status) => status.name === name);
  if (!found?.isAhead) return undefined;
  const up = commandLine(`up ${stack} ${flags}`.trimEnd());
  return [
    "The step was not deployed. It is in the stack file, and waits for the maintenance window.",
    "Whatever follows this step must wait too, such as restarting clients or deleting Secrets.",
    `To deploy the step, run this command in the window, or with --now: ${up}`,
    ...(found.isGoingBack ? [] : ["To remove the step from the stack file, repeat your command with --back."]),
  ].join("\n");
}

/** The state does not record the release that ran before a completed upgrade, so only the user can choose it. */
const describeManualRollback = (stack: string): string =>
  [
    "--back undoes only an upgrade step whose deployment has not succeeded.",
    `To return to an earlier release, set kafka.version in the stack file and run \`${commandLine(`up ${stack}`)}\`.`,
    "On KRaft, this works only until you have raised the metadata version.",
  ].join("\n");

/** Formats changes as the lines that a user would write in the stack file. */
export const formatSettingChanges = (changes: readonly SettingChange[]): string =>
  changes
    .map(([path, value]) => `  ${path.join(".")}: ${value === undefined ? "(removed)" : JSON.stringify(value)}`)
    .join("\n");
