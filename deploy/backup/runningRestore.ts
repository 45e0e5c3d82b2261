/** One restore of records into a topic at a time: who asks for the same again watches the one that runs. */
import { isDeepStrictEqual } from "node:util";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { activeRuns } from "../cluster/cluster.ts";

const targetOf = (command: readonly string[]): string | undefined =>
  command.includes("--yes") ? command[command.indexOf("--to") + 1] : undefined;

/**
 * The Job that does already what a command would do; undefined where none does.
 *
 * @param name - of such Jobs, without their suffix
 * @throws Error where a Job restores something else into the same topic
 */
export async function runningRestore(
  access: ClusterAccess,
  namespace: string,
  name: string,
  command: readonly string[],
): Promise<string | undefined> {
  const topic = targetOf(command);
  if (topic === undefined) return undefined;
  for (const { metadata, spec } of await activeRuns(access, namespace, name)) {
    const job = metadata?.name ?? "";
    const other = spec?.template.spec?.containers[0]?.command ?? [];
    if (targetOf(other) !== topic) continue;
    if (isDeepStrictEqual(other, command)) return job;
    throw new Error(
      `Job ${job} restores other records into ${topic}. Wait for its end, or stop it: kubectl delete job ${job} --namespace ${namespace}`,
    );
  }
  return undefined;
}
