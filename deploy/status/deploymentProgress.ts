/** Determines how far a stack's last deployment got, for `status` and `preview`. */
import { formatAppliedValues } from "../../stacks/state/appliedSettings.ts";
import {
  FINISHED_UPDATE_STASH_NAME,
  parseAppliedOutput,
  parseFinishedUpdateRecord,
  parseRolloutRecord,
  ROLLOUT_STASH_NAME,
  type RolloutProgress,
  resolveProgress,
  type StoredRolloutRecord,
} from "../../stacks/state/formats.ts";
import { isInterrupted } from "../../stacks/state/history.ts";
import type { PreviousUpdate } from "../../stacks/state/read.ts";
import type { EngineOptions } from "../engine/engine.ts";
import type { Message } from "../engine/results.ts";
import { type ExportedState, exportState, type HistoryEntry, readHistory, stackOutputsOf } from "./pulumiState.ts";
import type { DeploymentProgress } from "./report.ts";

/** The history records whole seconds. */
const HISTORY_PRECISION_MS = 1_000;
const PREVIEW_TIMEOUT_MS = 20_000;
const CHANGING_OPERATIONS = ["create", "update", "replace", "delete"];

/** @param history undefined if it could not be read */
export function determineProgress(
  state: ExportedState,
  history: readonly HistoryEntry[] | undefined,
): DeploymentProgress {
  if (history && isRunning(state, history)) return "running";
  const recorded = readRecordedProgress(state);
  return recorded === "finished" && history && hasFailedPartway(state, history) ? "unfinished" : recorded;
}

/** Returns a warning if another deployment is running. If the state cannot be read, the preview itself reports that. */
export async function findRunningDeploymentWarnings(stack: string, options: EngineOptions): Promise<Message[]> {
  const query = { ...options, timeoutMs: PREVIEW_TIMEOUT_MS };
  try {
    const state = await exportState(stack, query);
    if (!hasOpenSteps(state) || !isRunning(state, await readHistory(stack, query))) return [];
  } catch {
    return [];
  }
  const text =
    `Another deployment of stack "${stack}" is running, or was killed.\n` +
    "This plan includes its remaining steps. If it is still running, preview again when it has finished.";
  return [{ severity: "warning", text }];
}

const readStash = ({ resources }: ExportedState, name: string): unknown =>
  resources?.find(({ urn }) => urn.endsWith(`::pulumi:index:Stash::${name}`))?.outputs?.["input"];

/** Reads the records that the program writes at the start of a deployment and once Kafka has its new settings. */
export function readPreviousRecords(state: ExportedState): PreviousUpdate {
  const { appliedShape, stepsFinished } = stackOutputsOf(state);
  const begun = parseRolloutRecord(readStash(state, ROLLOUT_STASH_NAME) as StoredRolloutRecord | undefined);
  const finished = parseFinishedUpdateRecord(readStash(state, FINISHED_UPDATE_STASH_NAME));
  const applied = finished?.settings ?? parseAppliedOutput(appliedShape);
  if (applied === undefined) return { record: begun };
  return { applied, ...resolveProgress(begun, finished?.number, stepsFinished as RolloutProgress | undefined) };
}

function readRecordedProgress(state: ExportedState): DeploymentProgress {
  const previous = readPreviousRecords(state);
  if (previous.applied === undefined) return previous.record === undefined ? "none" : "unfinished";
  return isInterrupted(previous) || hasOutdatedOutputs(state) ? "unfinished" : "finished";
}

/**
 * The program records its settings as applied before the health checks and the repair's list, whereas Pulumi stores the
 * outputs only after the last step. A deployment that is killed in between leaves no entry in the history.
 */
function hasOutdatedOutputs(state: ExportedState): boolean {
  const { appliedShape, stepsFinished } = stackOutputsOf(state);
  const exported = parseAppliedOutput(appliedShape);
  const finished = parseFinishedUpdateRecord(readStash(state, FINISHED_UPDATE_STASH_NAME));
  // A custom program need not export these outputs.
  if (exported === undefined || finished === undefined) return false;
  const hasOtherNumber = typeof stepsFinished === "number" && stepsFinished !== finished.number;
  return hasOtherNumber || formatAppliedValues(exported) !== formatAppliedValues(finished.settings);
}

const hasOpenSteps = (state: ExportedState): boolean =>
  (state.pending_operations ?? []).length > 0 || readRecordedProgress(state) === "unfinished";

const deploymentsIn = (history: readonly HistoryEntry[]): HistoryEntry[] =>
  history.filter(({ kind }) => kind === "update" || kind === "destroy");

/**
 * The CLI cannot show a stack's lock, and only Pulumi Cloud lists an operation before it has ended. With other backends, a
 * running deployment has written the state after the last entry of the history. Pending operations alone prove nothing,
 * because a pending creation stays in the state through all later deployments.
 */
function isRunning(state: ExportedState, history: readonly HistoryEntry[]): boolean {
  if (deploymentsIn(history)[0]?.result === "in-progress") return true;
  const lastEnd = history.find(({ endTime }) => endTime !== undefined)?.endTime;
  const isNewer =
    lastEnd === undefined || Date.parse(state.manifest?.time ?? "") > Date.parse(lastEnd) + HISTORY_PRECISION_MS;
  return isNewer && hasOpenSteps(state);
}

/**
 * The program's records do not cover optional components or the health checks. A deployment that failed without changing
 * anything, for example because a rule refused it, does not count.
 */
function hasFailedPartway({ resources = [] }: ExportedState, history: readonly HistoryEntry[]): boolean {
  const hasUnreadyResource = resources.some(({ initErrors = [] }) => initErrors.length > 0);
  for (const { result, resourceChanges } of deploymentsIn(history)) {
    if (result === "succeeded") break;
    if (hasUnreadyResource || CHANGING_OPERATIONS.some((operation) => resourceChanges?.[operation])) return true;
  }
  return false;
}
