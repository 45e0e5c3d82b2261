/** Runs one of the agent's `dr-*` commands in a copy of a CronJob's pod, which has the logins of both clusters. */
import type { V1PodSpec } from "@kubernetes/client-node";
import { FAILOVER_USERS_CONFIG_MAP } from "../../components/mirrorMaker/failoverUsers.ts";
import {
  findIdenticalRunningJob,
  type JobWatchOptions,
  listCronJobPodSpecs,
  type PodRunResult,
  runOneOffJob,
  waitForJobResult,
} from "../../deploy/cluster/cluster.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";
import { withStandbyPasswords } from "./passwordsMount.ts";

/** A switch has a long deadline, because a failback may first have to mirror several days of records. */
const DEADLINE_SECONDS = { "dr-status": 600, "dr-rehearse": 6 * 3600, "dr-switch": 7 * 24 * 3600 } as const;
const FULL_LOG_LINES = 100_000;

export type DrAgentCommand = keyof typeof DEADLINE_SECONDS;

export interface DrJobRequest {
  readonly access: KubeconfigSource;
  readonly namespace: string;
  readonly agentCommand: DrAgentCommand;
  readonly args: readonly string[];
}

async function readPodSpec({ access, namespace, agentCommand }: DrJobRequest): Promise<V1PodSpec> {
  const [pod, another] = await listCronJobPodSpecs(
    access,
    namespace,
    agentCommand === "dr-switch" ? agentCommand : "dr-status",
  );
  if (!pod)
    throw new Error(
      `Namespace ${namespace} has no stack that replicates another cluster. Run this command on the standby stack, which must have mirrorMaker.enabled and an entry in mirrorMaker.clusters.`,
    );
  if (another) throw new Error(`Namespace ${namespace} has several stacks with MirrorMaker 2, expected one.`);
  if (!pod.containers[0]?.command?.includes("--passwords")) return pod;
  const { core } = createKubernetesClient(access);
  // Without the list, the Job still shows the lag, and reports the passwords as not checked.
  const users = await core
    .readNamespacedConfigMap({ namespace, name: FAILOVER_USERS_CONFIG_MAP })
    .catch(ignoreStatus(404))
    .catch(ignoreStatus(403));
  return withStandbyPasswords(pod, users?.data ?? {});
}

/** A pod's command line is `node <program> <agent command> <arguments>`. */
const AGENT_COMMAND_INDEX = 2;

/** Returns the CronJob's command line with another agent command, and without `--note`, which only a scheduled run uses. */
const withAgentCommand = (commandLine: readonly string[], agentCommand: DrAgentCommand): string[] =>
  commandLine.with(AGENT_COMMAND_INDEX, agentCommand).filter((word) => word !== "--note");

/** Returns the Job's name and pod, and the Job that is already doing the same, if there is one. */
async function prepareJob(
  request: DrJobRequest,
): Promise<{ readonly name: string; readonly pod: V1PodSpec; readonly running: string | undefined }> {
  const { access, namespace, agentCommand, args } = request;
  const pod = await readPodSpec(request);
  const [container] = pod.containers;
  const command = [...withAgentCommand(container?.command ?? [], agentCommand), ...args];
  if (container) container.command = command;
  const name = `kafka-${agentCommand}`;
  // Only one switch may run at a time, because one Job would remove the DENY ACLs that the other relies on. A plan is no
  // conflict, and its Job counts as running for some seconds after the user has seen the plan.
  const conflict = (other: readonly string[]) => (other.includes("--yes") ? "is moving clients" : undefined);
  const running =
    agentCommand === "dr-switch"
      ? await findIdenticalRunningJob(access, { namespace, name, command }, conflict)
      : undefined;
  return { name, pod, running };
}

/** @throws Error if a Job is moving clients with other arguments */
export async function isDrJobRunning(request: DrJobRequest): Promise<boolean> {
  return (await prepareJob(request)).running !== undefined;
}

export async function runDrJob(
  request: DrJobRequest,
  listeners: Pick<JobWatchOptions, "say" | "onLog">,
): Promise<PodRunResult> {
  const { access, namespace, agentCommand } = request;
  const { name, pod, running: job } = await prepareJob(request);
  const watch = { namespace, seconds: DEADLINE_SECONDS[agentCommand], tailLines: FULL_LOG_LINES, ...listeners };
  if (job === undefined) return runOneOffJob(access, { ...watch, name, pod });
  listeners.say?.(`Job ${job} is already doing this. Waiting for it to finish.`);
  return waitForJobResult(access, { ...watch, job });
}
