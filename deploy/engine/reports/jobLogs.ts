/** Reads the logs of a deployment's Jobs after the engine has finished. An unreadable log never fails the deployment. */

import { toTextLog } from "../../../components/shared/logs/textLog.ts";
import { completeCommands } from "../../../kafka/values/commandLine.ts";
import type { KubernetesClient } from "../../../stacks/apiServer/client.ts";
import { findAgentContainer } from "../../cluster/logs/agentContainer.ts";
import type { ContainerLog } from "../../cluster/logs/containerLog.ts";
import { isApplyingStep, isReconcileJob } from "../../progress/stepWords.ts";
import type { EngineOptions } from "../engine.ts";
import { redactEngineOutput } from "../redact.ts";
import type { Message, Step } from "../results.ts";
import { isShortened, parseJobFailure } from "./jobFailure.ts";

const WARNING_PREFIX = "warning: ";

/** The imports are lazy, because the Kubernetes client takes half a second to load. */
async function connect(stack: string, options: EngineOptions): Promise<KubernetesClient> {
  const [{ resolveStackAccess }, { createKubernetesClient }] = await Promise.all([
    import("../../cluster/stackAccess.ts"),
    import("../../../stacks/apiServer/client.ts"),
  ]);
  return createKubernetesClient(resolveStackAccess(stack, options).access, { timeoutMs: 10_000, retryMs: 0 });
}

/** Returns the log of each failed Job whose termination message is incomplete, by the name of its pod. */
export async function readFailedJobLogs(
  stack: string,
  options: EngineOptions,
  messages: readonly Message[],
): Promise<Map<string, ContainerLog>> {
  const shortened = messages.flatMap(({ text }) => parseJobFailure(text) ?? []).filter(isShortened);
  const logs = shortened.map(async ({ namespace, pod }) => {
    const log = connect(stack, options).then((client) => readFailedLog(client, namespace, pod));
    return [pod, await log.catch(() => ({ text: "" }))] as const;
  });
  return new Map(await Promise.all(logs));
}

async function readFailedLog({ core }: KubernetesClient, namespace: string, pod: string): Promise<ContainerLog> {
  const { findUnreadyContainer, readContainerLog } = await import("../../cluster/logs/containerLog.ts");
  const found = await core.readNamespacedPod({ namespace, name: pod }).catch(() => undefined);
  return readContainerLog(core, { namespace, pod, container: found && findUnreadyContainer(found)?.name });
}

async function readSuccessfulLog({ core }: KubernetesClient, namespace: string, job: string): Promise<string> {
  const { items } = await core.listNamespacedPod({ namespace, labelSelector: `job-name=${job}` });
  // A Job has several pods if one was evicted.
  const pod = items.find(({ status }) => status?.phase === "Succeeded");
  const [name, container] = [pod?.metadata?.name, pod && findAgentContainer(pod)];
  if (name === undefined) return "";
  return toTextLog(await core.readNamespacedPodLog({ namespace, name, ...(container ? { container } : {}) }));
}

/** Returns the warnings of the reconcile Job, if that Job is among the steps of a successful deployment. */
export async function readReconcileWarnings(
  stack: string,
  options: EngineOptions,
  steps: readonly Step[],
): Promise<Message[]> {
  const { urn, namespace, objectName: job } = steps.find((step) => isReconcileJob(step) && isApplyingStep(step)) ?? {};
  if (urn === undefined || namespace === undefined || job === undefined) return [];
  const toWarning = (line: string): Message => ({
    severity: "warning",
    text: completeCommands(redactEngineOutput(line, { ...process.env, ...options.env }), stack, options.target),
    urn,
  });
  try {
    const log = await readSuccessfulLog(await connect(stack, options), namespace, job);
    // The Job may repeat a warning when it retries.
    const lines = new Set(log.split("\n").filter((line) => line.startsWith(WARNING_PREFIX)));
    return [...lines].map((line) => toWarning(line.slice(WARNING_PREFIX.length)));
  } catch (error) {
    const { describeApiError } = await import("../../../stacks/apiServer/retry.ts");
    const problem = `The reconcile Job's log could not be checked for warnings (${describeApiError(error)}).`;
    return [toWarning(`${problem} To read it, run: kubectl -n ${namespace} logs job/${job}`)];
  }
}
