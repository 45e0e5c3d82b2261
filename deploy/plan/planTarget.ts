/** Where a plan would be carried out: the state that it belongs to, and the cluster, whichever name a kubeconfig has for it. */
import { CoreV1Api } from "@kubernetes/client-node";
import type { Workspace } from "@pulumi/pulumi/automation/index.js";
import { loadKubeconfig } from "../../stacks/apiServer/kubeconfig.ts";
import { ask } from "../cluster/ask.ts";
import { stackAccess } from "../cluster/stackAccess.ts";
import type { EngineOptions } from "../engine/engine.ts";

/** Lives as long as its cluster does. */
const OLDEST = "kube-system";

/** What can't be found out is told apart from what can: an approval does not pass from one to the other. */
export async function planTarget(stack: string, options: EngineOptions, workspace: Workspace): Promise<unknown> {
  const backend = { ...process.env, ...options.env }["PULUMI_BACKEND_URL"] || workspace.whoAmI().then(({ url }) => url);
  return Promise.all([backend, clusterOf(stack, options)].map((one) => Promise.resolve(one).catch(() => "unknown")));
}

async function clusterOf(stack: string, options: EngineOptions): Promise<string | undefined> {
  const core = loadKubeconfig(stackAccess(stack, options).access).makeApiClient(CoreV1Api);
  const { metadata } = await ask(() => core.readNamespace({ name: OLDEST }));
  return metadata?.uid;
}
