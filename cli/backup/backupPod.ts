/** Runs one of the agent's backup commands in a pod, with the credentials and environment of the matching CronJob. */

import type { V1PodSpec } from "@kubernetes/client-node";
import { replaceAgentCommand } from "../../deploy/cluster/agentCommand.ts";
import {
  findIdenticalRunningJob,
  type PodRunResult,
  requireCronJobPodSpec,
  runOneOffJob,
  waitForJobResult,
} from "../../deploy/cluster/cluster.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";

/**
 * This is enough for a cluster with thousands of consumer groups. The pod normally times out by itself before this
 * deadline.
 */
const DEFAULT_DEADLINE_SECONDS = 600;
/**
 * Commands that copy records get longer deadlines. A pod that gets no response from a server exits long before them.
 */
const DEADLINE_SECONDS_BY_COMMAND: Readonly<Record<string, number>> = {
  archive: 6 * 3600,
  drill: 3600,
  "restore-records": 7 * 24 * 3600,
};
const FULL_LOG_LINES = 1_000_000;
/**
 * Limits how long a read-only command retries an unresponsive server, because a user is waiting. Commands that change
 * the cluster keep their own timeout.
 */
const READ_TIMEOUT_ARGS = ["--timeout", "60s"];

/** Maps each agent command to the CronJob whose pod has the configuration that the command needs. */
const CRON_JOB_BY_COMMAND: Readonly<Record<string, string>> = {
  archive: "archive",
  drill: "drill",
  restore: "restore",
  "restore-records": "restore",
};

export interface BackupCommandRequest {
  readonly namespace: string;
  readonly role: string;
  readonly args: readonly string[];
  /** Whether the command changes the cluster. */
  readonly changes: boolean;
  readonly say: (text: string) => void;
  /** Is called repeatedly with the pod's log so far. */
  readonly onLog?: ((log: string) => void) | undefined;
}

/** Returns the topic that a command writes records to, or undefined for a dry run. */
const findTargetTopic = (command: readonly string[]): string | undefined =>
  command.includes("--yes") ? command[command.indexOf("--to") + 1] : undefined;

/** Returns the Job's name and pod, and the Job that is already restoring the same records, if there is one. */
async function prepareJob(
  access: KubeconfigSource,
  request: BackupCommandRequest,
): Promise<{ readonly name: string; readonly pod: V1PodSpec; readonly running: string | undefined }> {
  const { namespace, role, changes } = request;
  const templateName = CRON_JOB_BY_COMMAND[role] ?? "backup";
  const pod = await requireCronJobPodSpec(access, namespace, templateName);
  const [container] = pod.containers;
  const command = container?.command ?? [];
  const args = [...request.args, ...(changes ? [] : READ_TIMEOUT_ARGS)];
  // The CronJob's arguments are only kept for its own command, because other commands do not accept them.
  const fullCommand =
    role === templateName && role !== "backup" ? [...command, ...args] : replaceAgentCommand(command, role, args);
  if (container) container.command = fullCommand;
  const name = `kafka-${role}`;
  const topic = role === "restore-records" ? findTargetTopic(fullCommand) : undefined;
  const conflict = (other: readonly string[]) =>
    findTargetTopic(other) === topic ? `is restoring other records into ${topic}` : undefined;
  const running =
    topic === undefined
      ? undefined
      : await findIdenticalRunningJob(access, { namespace, name, command: fullCommand }, conflict);
  return { name, pod, running };
}

/** @throws Error if a Job is restoring other records into the same topic */
export async function isBackupCommandRunning(
  access: KubeconfigSource,
  request: BackupCommandRequest,
): Promise<boolean> {
  return (await prepareJob(access, request)).running !== undefined;
}

export async function runBackupCommandInPod(
  access: KubeconfigSource,
  request: BackupCommandRequest,
): Promise<PodRunResult> {
  const { namespace, role, say, onLog } = request;
  const { name, pod, running: job } = await prepareJob(access, request);
  const run = {
    namespace,
    seconds: DEADLINE_SECONDS_BY_COMMAND[role] ?? DEFAULT_DEADLINE_SECONDS,
    tailLines: FULL_LOG_LINES,
    say,
    onLog,
  };
  if (job === undefined) return await runOneOffJob(access, { ...run, name, pod });
  say(`Job ${job} is already restoring these records. Waiting for it to finish.`);
  return await waitForJobResult(access, { ...run, job });
}
