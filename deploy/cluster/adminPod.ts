/** Runs an agent command with the admin's credentials, in a pod that is copied from the stack's reconcile Job. */

import type { V1EnvVar, V1PodSpec, V1Volume, V1VolumeMount } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { API_TOKEN_MOUNT, API_TOKEN_VOLUME } from "../../components/shared/jobs/agentPod.ts";
import { LEASE_HOLDER_ENV } from "../../components/shared/jobs/operationsLease.ts";
import { AGENT_EXIT_CODES } from "../../components/shared/runtime/exit.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { replaceAgentCommand } from "./agentCommand.ts";
import { type PodRunResult, readJobPodSpec } from "./cluster.ts";
import { splitJobLog } from "./jobReport.ts";

export interface DeployedStack {
  readonly access: KubeconfigSource;
  readonly settings: Pick<Settings, "namespace" | "names">;
}

/** A `tailLines` value that is large enough to read a whole report. */
export const FULL_LOG_LINES = 1_000_000;

/** How a pod uses the API server. */
export interface PodApiAccess {
  /** The ServiceAccount whose token the pod gets. */
  readonly account: string;
  /** Whether the Job takes part in the Lease, for which the account needs `LEASE_RULES`. */
  readonly usesLease: boolean;
}

/**
 * Returns a pod spec that runs an agent command as the admin.
 * @param invocation the command and its arguments, as returned by the command's `withInput()` method
 * @param api by default the pod has no token and takes no part in the Lease, even if the reconcile Job does
 */
export async function buildAdminPodSpec(
  { access, settings }: DeployedStack,
  invocation: { readonly role: string; readonly args: readonly string[] },
  api?: PodApiAccess,
): Promise<V1PodSpec> {
  const pod = await readJobPodSpec(access, settings.namespace.name, settings.names.topicsJob);
  if (api) pod.serviceAccountName = api.account;
  pod.volumes = withEntries<V1Volume>(pod.volumes, [API_TOKEN_VOLUME], api !== undefined);
  for (const container of pod.containers) {
    container.name = invocation.role;
    container.command = replaceAgentCommand(container.command ?? [], invocation.role, [...invocation.args, "--json"]);
    container.volumeMounts = withEntries<V1VolumeMount>(container.volumeMounts, [API_TOKEN_MOUNT], api !== undefined);
    container.env = withEntries<V1EnvVar>(container.env, LEASE_HOLDER_ENV, api?.usesLease === true);
  }
  return pod;
}

/** Returns a list that contains each of the entries exactly once if they are wanted, and otherwise none of them. */
function withEntries<T extends { readonly name: string }>(
  list: readonly T[] | undefined,
  entries: readonly { readonly name: unknown }[],
  areWanted: boolean,
): T[] {
  const others = (list ?? []).filter(({ name }) => !entries.some((entry) => entry.name === name));
  const added: unknown = areWanted ? entries : [];
  return [...others, ...(added as T[])];
}

/** @throws Error if the Job has failed because its agent does not have the command */
export function assertAgentHasCommand({ log, exitCode }: PodRunResult): void {
  if (exitCode === AGENT_EXIT_CODES.usage && log.includes("unknown command"))
    throw new Error("The stack runs the agent of an earlier release, which lacks this command. Run `up` first.");
}

/**
 * Extracts the JSON report from a pod's log, which also contains human-readable lines.
 * @throws Error with the pod's message if the command failed
 */
export function parseJobReport(result: PodRunResult): unknown {
  assertAgentHasCommand(result);
  const { log } = result;
  const report = (splitJobLog(log).report ?? {}) as { outcome?: string; message?: string };
  if (report.outcome === undefined || report.outcome === "failed")
    throw new Error(`The Job has failed: ${report.message ?? log.split("\n").slice(-10).join("\n")}`);
  return report;
}
