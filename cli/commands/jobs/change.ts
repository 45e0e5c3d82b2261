/**
 * Runs an agent command that changes the cluster. Without `--yes` the agent only prints its plan, so a command that asks
 * for confirmation starts one Job for the plan and another for the change, which may do no more than the plan listed.
 */

import { confirmedEffectsArgs, PLAN_CHANGED_MESSAGE } from "../../../components/shared/runtime/confirmedEffects.ts";
import {
  AGENT_JSON_FLAG,
  type JobResultDocument,
  type JobResultShape,
} from "../../../deploy/cluster/jobResults/document.ts";
import { asPlan } from "../../../deploy/cluster/jobResults/shapes.ts";
import { EXIT_CODES } from "../../parser/exitCodes.ts";
import type { ConfirmationFlags } from "../confirm.ts";
import { reportCommandFailure } from "../failure.ts";
import { printStderr } from "../output.ts";
import { withInterruptionNotice } from "./interruption.ts";
import { type JobOutcome, type JobOutputOptions, type JobRunner, type LineEditor, runAndPrintJob } from "./output.ts";
import { findAddedPlanLines } from "./releasedPlans.ts";

export const AGENT_YES_FLAG = "--yes";

export type JobChangeOptions = JobOutputOptions & ConfirmationFlags;

export interface JobChange {
  readonly run: JobRunner;
  readonly shape: JobResultShape;
  /** Throws in a dry run, and unless the user confirms the plan. */
  readonly confirm: () => Promise<void>;
  /** Whether the change gives up records, so that `--yes` alone does not confirm it. */
  readonly losesRecords?: boolean;
  /** Returns whether a Job with these arguments is already running. `run` then waits for that Job. */
  readonly isRunning?: (args: readonly string[]) => Promise<boolean>;
  /** Returns the arguments that keep the change from using other input than its plan did. */
  readonly pin?: (plan: JobResultDocument) => readonly string[];
}

/** Each release of the agent ends its plan with this advice, in slightly different words. */
const ADD_YES_ADVICE = /(?:^|; )nothing was changed\. .*--yes.*$/;

/** If a question follows the plan, the agent's references to `--yes` would mislead. */
const withoutYesAdvice: LineEditor = (line) =>
  line.replace(ADD_YES_ADVICE, "").replace(/^before --yes: /, "before you continue: ") || undefined;

/** Shows the plan, asks for confirmation and makes the change. */
export async function runJobChange(change: JobChange, options: JobChangeOptions): Promise<JobOutcome> {
  const { run, shape } = change;
  const { yes, dryRun, allowDataLoss, afterJobPlan } = options;
  const apply = (pinned: readonly string[] = [], edit?: LineEditor): Promise<JobOutcome> =>
    withInterruptionNotice([], () =>
      runAndPrintJob((args, onLog) => run([...pinned, AGENT_YES_FLAG, ...args], onLog), shape, options, edit),
    );
  if (afterJobPlan === "stop") return yes && !dryRun ? apply() : runAndPrintJob(run, asPlan(shape), options);
  // The agent prints its plan before it acts, so a change that needs no question needs only one Job.
  const isConfirmed = yes && (!change.losesRecords || allowDataLoss);
  if (!dryRun && isConfirmed) return apply();
  // If the running Job ends at this moment, a new Job starts, for which nobody has confirmed anything.
  if (!dryRun && (await change.isRunning?.([AGENT_YES_FLAG]))) return apply(confirmedEffectsArgs([]));

  // The report tells a plan with changes from a plan without any.
  const runPlan = (pinned: readonly string[], edit: LineEditor): Promise<JobOutcome> =>
    runAndPrintJob((_args, onLog) => run([...pinned, AGENT_JSON_FLAG], onLog), asPlan(shape), options, edit);
  const plan = await runPlan([], withoutYesAdvice);
  if (plan.document.outcome !== "planned") return plan;
  try {
    await change.confirm();
  } catch (error) {
    // After a dry run or a "no", the plan is the command's result.
    return { ...plan, exitCode: await reportCommandFailure(error) };
  }
  // The second Job prints the plan again. Only the lines that have changed since the question are news.
  const shown = new Set(plan.document.lines);
  const onlyNews: LineEditor = (line) => (shown.has(line) ? undefined : line);
  const pinned = change.pin?.(plan.document) ?? [];
  const effects = plan.document["effects"] as readonly string[] | undefined;
  if (effects !== undefined) return apply([...pinned, ...confirmedEffectsArgs(effects)], onlyNews);

  // The agent of an earlier release cannot compare plans, so plan again just before the change, and compare here.
  const current = await runPlan(pinned, (line) => onlyNews(line) && withoutYesAdvice(line));
  if (current.document.outcome !== "planned") return current;
  const added = findAddedPlanLines(plan.document, current.document);
  if (added.length > 0) return refuseChangedPlan(current.document, added);
  for (const line of current.document.lines) shown.add(line);
  return apply(pinned, onlyNews);
}

function refuseChangedPlan(plan: JobResultDocument, added: readonly string[]): JobOutcome {
  const problems = [...added.map((line) => `new in the plan: ${line}`), PLAN_CHANGED_MESSAGE];
  const lines = problems.map((problem) => `refused: ${problem}`);
  for (const line of lines) printStderr(line);
  return {
    document: { ...plan, outcome: "refused", problems, lines: [...plan.lines, ...lines] },
    exitCode: EXIT_CODES.refused,
  };
}
