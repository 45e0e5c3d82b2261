/** Runs a command of the agent against Connect's REST API, because the network policies admit only pods to that API. */
import type { V1PodSpec } from "@kubernetes/client-node";
import { restLoginFolder, restLoginSecretName } from "../../../components/connect/config/restLogin.ts";
import { printable, summarizeList } from "../../../kafka/values/messageText.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { UsageError } from "../../usageError.ts";
import { buildAdminPodSpec, type DeployedStack, FULL_LOG_LINES, parseJobReport } from "../adminPod.ts";
import { runOneOffJob } from "../cluster.ts";

export const WORKERS_JOB_TIMEOUT_MS = 120_000;
/** A request that starts at the end of the agent's timeout may take another 90 s. */
const JOB_DEADLINE_SECONDS = 240;
const LISTED_CONNECTORS = 12;

/** The Secrets are optional, so that the pod has a login exactly if the deployed workers do, whatever the stack file says. */
function mountRestLogins(pod: V1PodSpec, groups: readonly string[]): void {
  for (const workers of groups) {
    const name = restLoginSecretName(workers);
    const mount = { name, mountPath: restLoginFolder(workers), readOnly: true };
    for (const container of pod.containers)
      Object.assign(container, { volumeMounts: [...(container.volumeMounts ?? []), mount] });
    const volume = { name, secret: { secretName: name, optional: true } };
    Object.assign(pod, { volumes: [...(pod.volumes ?? []), volume] });
  }
}

/**
 * Returns the command's report.
 * @param workers the names of the Deployments whose logins the command may need
 */
export async function runWorkersJob(
  stack: DeployedStack,
  command: { readonly role: string; readonly args: string[] },
  workers: readonly string[],
): Promise<unknown> {
  const pod = await buildAdminPodSpec(stack, command);
  mountRestLogins(pod, workers);
  const run = {
    namespace: stack.settings.namespace.name,
    name: `kafka-${command.role}`,
    pod,
    seconds: JOB_DEADLINE_SECONDS,
  };
  return parseJobReport(await runOneOffJob(stack.access, { ...run, tailLines: FULL_LOG_LINES, remove: true }));
}

export function unknownConnectorError(connector: string, names: readonly string[]): UsageError {
  const known = names.map(printable);
  const [similar] = suggestSimilarWords(connector, known);
  return new UsageError(
    `found the connector '${connector}', expected a connector that the workers have: ${summarizeList(known, LISTED_CONNECTORS) || "none"}.` +
      (similar === undefined ? "" : ` Did you mean ${similar}?`),
  );
}
