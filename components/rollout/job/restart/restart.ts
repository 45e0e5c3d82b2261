/** Restarts the pods of several roles in order, and reports the result. */
import { commandLine } from "../../../../kafka/values/commandLine.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { formatWindowTime, type Maintenance, nextWindowStart } from "../../../maintenance/windows.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { type RestartResult, runRestartLoop } from "./loop.ts";
import { RESTART_RUNBOOK } from "./runbook.ts";
import { type NodeGroup, NodeGroupTarget, type NodeSetRef, type PodSelector, type RestartContext } from "./target.ts";

export interface RollbackOutcome {
  readonly isRolledBack: boolean;
  /** Sentences about the state in which the Job leaves the StatefulSets. */
  readonly lines: readonly string[];
}

export interface DeploymentRestartResult extends RestartResult {
  /** Set if the restart has failed. */
  readonly rollback?: RollbackOutcome;
}

/** The report that `--json` prints. */
export interface RestartReport extends DeploymentRestartResult {
  readonly outcome: "restarted" | "unchanged" | "failed";
}

/** A broker that hangs must not delay the loop for the minute that other Jobs allow a request. */
export const RESTART_REQUEST_TIMEOUT_MS = 10_000;

/** Runs the restart loop for each group, and stops at the first group that fails. */
export async function restartGroups<Set extends NodeSetRef>(
  context: RestartContext,
  groups: readonly NodeGroup<Set>[],
  selectorFor: (group: NodeGroup<Set>) => PodSelector<Set>,
  deadline: number,
): Promise<RestartResult> {
  const { checks, say, clock } = context;
  let total: RestartResult = { restarted: [], pending: [], problems: [], ignored: [] };
  for (const group of groups) {
    const target = new NodeGroupTarget(context, group, selectorFor(group));
    const result = await runRestartLoop(target, { deadline, startTimeout: group.startTimeout, checks, say, clock });
    const restarted = [...total.restarted, ...result.restarted];
    total = { ...result, restarted, ignored: [...total.ignored, ...result.ignored] };
    if (result.problems.length > 0) break;
  }
  return total;
}

/** Reports a run that has ended because no running pod may stop after the maintenance window. */
export function reportMissedWindow(
  result: DeploymentRestartResult,
  maintenance: Maintenance,
  out: Reporter,
): AgentExitCode {
  out.document({ outcome: "failed", ...result } satisfies RestartReport);
  const now = new Date(Date.now());
  const next = formatWindowTime(maintenance, nextWindowStart(maintenance, now) ?? now);
  out.error("x The maintenance window closed before the restart could begin, so no running pod was restarted.");
  for (const line of result.rollback?.lines ?? []) out.error(`x ${line}`);
  if (result.rollback?.isRolledBack !== true)
    out.error(
      "x Outside a window, `up` restores the old template, or finishes the restart if a pod already has the new template.",
    );
  out.error(
    `failed: the next window opens on ${next}. Deploy again then, or restart at once with \`${commandLine("up <stack> --now")}\``,
  );
  return AGENT_EXIT_CODES.failed;
}

/** @param failure what a failure means if no pod is left to restart */
export function reportRestart(
  result: DeploymentRestartResult,
  out: Reporter,
  failure = "not all pods are Ready",
): AgentExitCode {
  const { restarted, pending, problems, ignored, rollback } = result;
  const outcome = problems.length > 0 ? "failed" : restarted.length > 0 ? "restarted" : "unchanged";
  out.document({ outcome, ...result } satisfies RestartReport);
  if (outcome !== "failed") {
    for (const pod of ignored) out.line(`Warning: ${pod}`);
    out.line(restarted.length > 0 ? `Restarted ${pluralize(restarted.length, "pod")}.` : "No pod had to restart.");
    return AGENT_EXIT_CODES.ok;
  }
  for (const problem of [...problems, ...(rollback?.lines ?? [])]) out.error(`x ${problem}`);
  const stopped = pending.length > 0 ? `the restart has stopped before ${summarizeList(pending)}` : failure;
  const consequence = rollback?.isRolledBack ? "the restart was rolled back" : stopped;
  out.error(`failed: ${consequence}. Correct the cause and run the command again; see ${RESTART_RUNBOOK}`);
  return AGENT_EXIT_CODES.failed;
}
