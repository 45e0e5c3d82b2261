/**
 * Finds out which planned losses and revocations a failed or stopped deployment has carried out. The modules that
 * contact the cluster are loaded only if the steps leave a question open.
 */
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import type { Loss, PlatformPlan } from "../../../stacks/plan/types.ts";
import { lookupTimeoutMs, resolveAccess, restorePlannedSettings, withDeadline } from "../../affected/find.ts";
import { asSentence } from "../../affected/lookup.ts";
import type { PlannedSettings } from "../../affected/settingsRecorder.ts";
import type { DeployOptions } from "../../engine/runOperation.ts";
import { type DeploymentSteps, MARK_BY_CAUSE, markDataSteps } from "./stepMarks.ts";
import type { Effect, Mark, PlannedOutcome } from "./types.ts";

export interface FailedDeployment extends DeploymentSteps {
  readonly stack: string;
  readonly plans: readonly PlatformPlan[];
  /** The settings of the platform without a name. They are undefined in a first deployment. */
  readonly settings: PlannedSettings | undefined;
}

const causeOf = (effect: Effect): Loss["causedBy"] => ("causedBy" in effect ? effect.causedBy : "reconcile");

/** It never fails and changes nothing. Whatever it cannot find out is marked as unknown, with the reason. */
export async function findPlannedOutcomes(input: FailedDeployment, options: DeployOptions): Promise<PlannedOutcome[]> {
  const byPlatform = await Promise.all(input.plans.map((plan) => markPlatform(plan, input, options)));
  return [...byPlatform.flat(), ...markDataSteps(input)];
}

async function markPlatform(
  plan: PlatformPlan,
  input: FailedDeployment,
  options: DeployOptions,
): Promise<PlannedOutcome[]> {
  const { name, revocations, losses } = plan;
  const bySteps = {
    reconcile: MARK_BY_CAUSE.reconcile(input, name),
    restart: MARK_BY_CAUSE.restart(input, name),
    backup: MARK_BY_CAUSE.backup(input, name),
  };
  const effects: readonly Effect[] = [...revocations, ...losses];
  const open = (cause: Loss["causedBy"], outcomes: readonly Mark["outcome"][]): Effect[] =>
    outcomes.includes(bySteps[cause].outcome) ? effects.filter((effect) => causeOf(effect) === cause) : [];
  const lookUp = (asked: readonly Effect[], read: "readReconcileMarks" | "readBackupMarks") =>
    name === undefined && asked.length > 0 ? lookUpMarks(input, options, asked, read) : undefined;
  const [reconcile, backup] = await Promise.all([
    // Kafka is read even if the Job never started, because an earlier attempt or the drift check may have done its work.
    lookUp(open("reconcile", ["unknown", "not done"]), "readReconcileMarks"),
    lookUp(open("backup", ["unknown"]), "readBackupMarks"),
  ]);
  const lookups = { reconcile, backup, restart: undefined };
  return effects.map((effect) => {
    const [mark, found] = [bySteps[causeOf(effect)], lookups[causeOf(effect)]];
    return {
      kind: "causedBy" in effect ? "loss" : "revocation",
      line: effect.line,
      ...(name !== undefined && { platform: name }),
      ...(typeof found === "string" ? withReason(mark, found) : (found?.get(effect) ?? mark)),
    };
  });
}

const withReason = (mark: Mark, reason: string): Mark =>
  mark.outcome === "unknown" ? { ...mark, note: `${mark.note} ${reason}` } : mark;

/** Returns the marks that the cluster decides, or else a sentence that says why it was not read. */
async function lookUpMarks(
  input: FailedDeployment,
  options: DeployOptions,
  effects: readonly Effect[],
  read: "readReconcileMarks" | "readBackupMarks",
): Promise<ReadonlyMap<Effect, Mark> | string | undefined> {
  const timeoutMs = lookupTimeoutMs(options);
  // Somebody who has pressed Ctrl-C must not wait for a lookup whose answer the Job may overtake.
  if (options.signal?.aborted) return "The deployment was stopped, but its Job may still be running.";
  if (timeoutMs <= 0) return "The cluster was not checked, because lookups are switched off.";
  if (input.settings === undefined) return undefined;
  try {
    const settings = restorePlannedSettings(input.settings);
    const [lookups, access] = await Promise.all([
      import("./lookups.ts"),
      resolveAccess(input.stack, settings.running, options),
    ]);
    return await withDeadline(timeoutMs, options.signal, (signal) =>
      lookups[read](effects, { ...settings, steps: input, access, timeoutMs, signal }),
    );
  } catch (error) {
    return `The cluster could not be checked. ${asSentence(getErrorMessage(error))}`;
  }
}
