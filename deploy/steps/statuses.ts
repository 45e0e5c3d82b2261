/** Tracks changes that take several deployments, and selects their next step. */

import type { Settings } from "../../components/settings.ts";
import type { SecurityMode } from "../../kafka/security/modes.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { alignTableRows } from "../../kafka/values/messageText.ts";
import { restoreAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { parseAppliedOutput } from "../../stacks/state/read.ts";
import { requireStackFile } from "../engine/engine.ts";
import { loadRunningStackSettings } from "../stackSettings.ts";
import { listMultiStepProcedures, type MultiStepProcedure, type ProcedureStep, type SettingChange } from "./steps.ts";

export interface NextStepSelection {
  /** The procedure's name, such as `security` or `user/billing`. */
  readonly name: string;
  /** Selects the rollback step instead of the next step. */
  readonly back?: boolean | undefined;
  /** The stack's name, for suggested commands. */
  readonly stack?: string;
}

/** A stack's progress in a change that takes several deployments. */
export interface ProcedureStatus extends MultiStepProcedure {
  /** Set if the stack file is ahead of the applied settings, because the last deployment failed or has not run yet. */
  readonly isAhead?: true;
}

/**
 * Returns a stack's progress in each change that takes several deployments.
 * @param applied the stack's `appliedShape` output
 * @throws Error if the stack has never been deployed
 */
export function readProcedureStatuses(
  stack: string,
  applied: unknown,
  towards?: SecurityMode,
  file = requireStackFile(stack),
): readonly ProcedureStatus[] {
  const values = parseAppliedOutput(applied);
  if (values === undefined)
    throw new Error(
      `Stack "${stack}" has never been deployed. Its first deployment can use any settings, without steps.`,
    );
  const settings = loadRunningStackSettings(stack, values, { file });
  const previous = restoreAppliedSettings(values, settings);
  if (previous instanceof Error) throw previous;
  const appliedSettings = { ...previous, kubernetes: settings.kubernetes };
  const before = listMultiStepProcedures(appliedSettings, towards);
  return listMultiStepProcedures(settings, towards).map((procedure) => {
    const appliedState = before.find(({ name }) => name === procedure.name)?.now;
    return appliedState === undefined || appliedState === procedure.now
      ? procedure
      : unappliedStatus(procedure, appliedState, appliedSettings);
  });
}

/**
 * Returns the status of a step that is written but not applied, which the same command resumes. An upgrade can always
 * return to the applied values, because anything that was already upgraded stays upgraded.
 */
const unappliedStatus = (
  { name, now }: MultiStepProcedure,
  appliedState: string,
  { kafka }: Settings,
): ProcedureStatus => ({
  name,
  now: `the stack file has "${now}", but "${appliedState}" is deployed`,
  isUnderWay: true,
  isAhead: true,
  forward: { does: "deploys the current stack file", changes: [] },
  back:
    name !== "upgrade"
      ? undefined
      : {
          does: `keeps ${appliedState}`,
          changes: [
            [["kafka", "version"], kafka.version],
            [["kafka", "metadataVersion"], kafka.metadataVersion],
          ],
        },
});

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
  const step = back ? found.back : found.forward;
  const unapplied = found.isAhead && step !== undefined ? undefined : statuses.find(({ isAhead }) => isAhead);
  if (unapplied)
    throw new Error(
      `${unapplied.name}: ${unapplied.now}. Apply it first: ${commandLine(stepCommandOf(unapplied.name).toSpliced(1, 0, stack).join(" "))}`,
    );
  if (step !== undefined) return step;
  const problem = `There is no step ${back ? "back" : "to take"} for ${name}. Its state is: ${found.now}.`;
  throw new Error(back && name === "upgrade" ? `${problem}\n${describeManualRollback(stack)}` : problem);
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
