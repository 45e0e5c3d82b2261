/** Which Kubernetes cluster a command is about, by the flags that say so. */
import { type Command, Option } from "commander";
import { ensureOwnCluster } from "../../local/index.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { defaultKubeconfig } from "../../stacks/apiServer/kubeconfig.ts";

export interface ClusterFlags {
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly local?: true;
}

/** A platform runs there already. */
const NOTHING = { images: [], certManager: false };

export const withClusterFlags = (command: Command): Command =>
  command
    .option("--kubeconfig <path>", "default $KUBECONFIG, or ~/.kube/config")
    .option("--context <name>", "context of that kubeconfig; default its current one")
    .addOption(new Option("--local", "the cluster of `npm start` on this machine").conflicts("kubeconfig"));

export async function accessOf(
  { kubeconfig, context, local }: ClusterFlags,
  say: (text: string) => void,
): Promise<ClusterAccess> {
  if (local) return { kubeconfig: (await ensureOwnCluster(say, NOTHING)).kubeconfig };
  return { kubeconfig: kubeconfig ?? defaultKubeconfig(), ...(context === undefined ? {} : { context }) };
}
