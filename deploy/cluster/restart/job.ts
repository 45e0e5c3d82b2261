/** Runs the agent's `restart` command as a Job, which continues after the command line has exited. */
import { ApiException } from "@kubernetes/client-node";
import { restartRequestedCommand } from "../../../components/rollout/job/index.ts";
import type { RestartRequestedInput } from "../../../components/rollout/job/inputs.ts";
import type { RequestedPod } from "../../../components/rollout/job/restart/requested.ts";
import type { RestartReport } from "../../../components/rollout/job/restart/restart.ts";
import { ROLLOUT_ACCOUNT } from "../../../components/rollout/names.ts";
import { nodeGroupTimeout } from "../../../components/rollout/nodeGroups.ts";
import { toSecondsRoundedUp } from "../../../components/shared/availability.ts";
import { JOB_OVERHEAD_MS } from "../../../components/shared/jobs/rebalance.ts";
import { sum } from "../../../kafka/values/lists.ts";
import { assertAgentHasCommand, buildAdminPodSpec, FULL_LOG_LINES } from "../adminPod.ts";
import { findWorkingJob, type JobWatchOptions, type PodRunResult, runOneOffJob, waitForJobResult } from "../cluster.ts";
import { createLineForwarder, splitJobLog } from "../jobReport.ts";
import type { DeployedNodes } from "./deployedNodes.ts";
import { type ObservedPod, readNodePods } from "./nodePods.ts";

export const RESTART_JOB_NAME = "kafka-manual-restart";

export interface RunningRestart {
  readonly job: string;
  readonly pods: readonly RequestedPod[];
  /** The deadline of the Job's pod. */
  readonly seconds: number;
}

export type RestartJobResult = Omit<RestartReport, "ignored" | "rollback">;

/** Returns the restart that an earlier command has started, if it is still running. */
export async function findRunningRestart({ access, settings }: DeployedNodes): Promise<RunningRestart | undefined> {
  const job = await findWorkingJob(access, settings.namespace.name, RESTART_JOB_NAME);
  const pod = job?.spec?.template.spec;
  const input = pod?.containers[0]?.command?.find((word) => word.startsWith("{"));
  if (input === undefined) return undefined;
  const { pods } = JSON.parse(input) as RestartRequestedInput;
  return { job: job?.metadata?.name ?? "", pods, seconds: pod?.activeDeadlineSeconds ?? 0 };
}

export async function runRestartJob(
  nodes: DeployedNodes,
  selected: readonly ObservedPod[],
  say: (line: string) => void,
): Promise<RestartJobResult> {
  const { access, settings, groups, checks } = nodes;
  const pods = selected.map(({ name, uid }) => ({ name, uid }));
  const roles = new Set(selected.map(({ role }) => role));
  const timeout = sum([...roles].map((role) => nodeGroupTimeout(settings, role, "update")));
  const invocation = restartRequestedCommand.withInput({ groups, pods, checks }, timeout);
  const pod = await buildAdminPodSpec(nodes, invocation, { account: ROLLOUT_ACCOUNT, usesLease: true });
  const seconds = toSecondsRoundedUp(timeout + JOB_OVERHEAD_MS);
  return watchRestart(nodes, pods, say, (watch) =>
    runOneOffJob(access, { ...watch, name: RESTART_JOB_NAME, pod, seconds }),
  );
}

export const followRestartJob = (
  nodes: DeployedNodes,
  { job, pods, seconds }: RunningRestart,
  say: (line: string) => void,
): Promise<RestartJobResult> =>
  watchRestart(nodes, pods, say, (watch) => waitForJobResult(nodes.access, { ...watch, job, seconds }));

/** The command reports a failure itself, because only the command knows how to continue. */
const isProgressLine = (line: string): boolean => !/^(?:x|failed:) /.test(line);

async function watchRestart(
  nodes: DeployedNodes,
  requested: readonly RequestedPod[],
  say: (line: string) => void,
  wait: (watch: Omit<JobWatchOptions, "job" | "seconds">) => Promise<PodRunResult>,
): Promise<RestartJobResult> {
  const onLog = createLineForwarder(say, isProgressLine);
  const onUnscheduled = (reason: string): void => {
    say(`waiting: the Job's pod cannot be scheduled: ${reason}`);
  };
  const namespace = nodes.settings.namespace.name;
  const result = await wait({ namespace, say, onLog, onUnscheduled, tailLines: FULL_LOG_LINES }).catch(
    (error: unknown): PodRunResult => {
      const { cause } = error as Error;
      if (cause instanceof ApiException && cause.code === 404) return { succeeded: false, log: "its Job was deleted" };
      throw error;
    },
  );
  assertAgentHasCommand(result);
  const { report: document, lines } = splitJobLog(result.log);
  if (document !== undefined) onLog(result.log);
  const {
    outcome,
    restarted = [],
    problems,
    message,
  } = (document ?? {}) as Partial<RestartReport> & { readonly message?: string };
  if (outcome !== undefined && outcome !== "failed") return { outcome, restarted, pending: [], problems: [] };
  // A Job that was stopped writes no report, so the pods show how far it got.
  const current = new Set((await readNodePods(nodes)).map(({ uid }) => uid));
  const existed = requested.filter(({ uid }) => uid !== "");
  return {
    outcome: "failed",
    restarted: existed.filter(({ uid }) => !current.has(uid)).map(({ name }) => name),
    pending: existed.filter(({ uid }) => current.has(uid)).map(({ name }) => name),
    problems: problems ?? (message === undefined ? lines.slice(-3) : [message]),
  };
}
