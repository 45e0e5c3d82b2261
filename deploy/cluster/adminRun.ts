/** A role of the agent, run for a command with the admin's login, in a pod like that of the stack's reconcile Job. */

import type { V1PodSpec } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { EXIT } from "../../components/shared/runtime/exit.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { agentPodOf, type PodRun } from "./cluster.ts";
import { splitJobLog } from "./jobReport.ts";
import { commandOf } from "./roleCommand.ts";

export interface StackPlace {
  readonly access: ClusterAccess;
  readonly settings: Pick<Settings, "namespace" | "names">;
}

/** `tailLines` for a report, which is read whole. */
export const WHOLE_LOG = 1_000_000;

/** @param order as a role's `order()` gives it */
export async function adminPod(
  { access, settings }: StackPlace,
  order: { readonly role: string; readonly args: readonly string[] },
): Promise<V1PodSpec> {
  const pod = await agentPodOf(access, settings.namespace.name, settings.names.topicsJob);
  for (const container of pod.containers) {
    container.name = order.role;
    container.command = commandOf(container.command ?? [], order.role, [...order.args, "--json"]);
  }
  return pod;
}

/**
 * The JSON document of a run, which its log has among the lines for people.
 * @throws Error with the pod's words where it has failed
 */
export function reportOf({ log, exitCode }: PodRun): unknown {
  if (exitCode === EXIT.usage && log.includes("unknown command"))
    throw new Error("The stack runs the agent of an earlier release, which lacks this command: run `up` first.");
  const report = (splitJobLog(log).report ?? {}) as { outcome?: string; message?: string };
  if (report.outcome === undefined || report.outcome === "failed")
    throw new Error(`The Job has failed: ${report.message ?? log.split("\n").slice(-10).join("\n")}`);
  return report;
}
