/** Runs an agent command with the admin's credentials, in a pod that is copied from the stack's reconcile Job. */

import type { V1PodSpec } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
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

/**
 * Returns a pod spec that runs an agent command as the admin.
 * @param invocation the command and its arguments, as returned by the command's `withInput()` method
 */
export async function buildAdminPodSpec(
  { access, settings }: DeployedStack,
  invocation: { readonly role: string; readonly args: readonly string[] },
): Promise<V1PodSpec> {
  const pod = await readJobPodSpec(access, settings.namespace.name, settings.names.topicsJob);
  for (const container of pod.containers) {
    container.name = invocation.role;
    container.command = replaceAgentCommand(container.command ?? [], invocation.role, [...invocation.args, "--json"]);
  }
  return pod;
}

/**
 * Extracts the JSON report from a pod's log, which also contains human-readable lines.
 * @throws Error with the pod's message if the command failed
 */
export function parseJobReport({ log, exitCode }: PodRunResult): unknown {
  if (exitCode === AGENT_EXIT_CODES.usage && log.includes("unknown command"))
    throw new Error("The stack runs the agent of an earlier release, which lacks this command. Run `up` first.");
  const report = (splitJobLog(log).report ?? {}) as { outcome?: string; message?: string };
  if (report.outcome === undefined || report.outcome === "failed")
    throw new Error(`The Job has failed: ${report.message ?? log.split("\n").slice(-10).join("\n")}`);
  return report;
}
