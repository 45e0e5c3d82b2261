/** Where a plan would be carried out: the state that it belongs to, and the cluster, whichever name a kubeconfig has for it. */
import { basename } from "node:path";
import type { Workspace } from "@pulumi/pulumi/automation/index.js";
import { valueAt } from "../../components/shared/settings/path.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import { defaultKubeconfig } from "../../stacks/apiServer/kubeconfig.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { readStackFile } from "../../stacks/settings/files/stackFile.ts";
import { type EngineOptions, stackFileOf } from "../engine/engine.ts";
import { escDefinition } from "../engine/esc.ts";

/** Lives as long as its cluster does. */
const OLDEST = "kube-system";

/** What can't be found out is told apart from what can: an approval does not pass from one to the other. */
export async function planTarget(stack: string, options: EngineOptions, workspace: Workspace): Promise<unknown> {
  const backend = { ...process.env, ...options.env }["PULUMI_BACKEND_URL"] || workspace.whoAmI().then(({ url }) => url);
  const environments = Promise.resolve().then(() => escDefinition(stack, options));
  const parts = [backend, clusterOf(stack, options), environments];
  return Promise.all(parts.map((one) => Promise.resolve(one).catch(() => "unknown")));
}

/** By the key `kubernetes` alone: other settings may name files that only the program finds, and must not make the cluster unknown. */
async function clusterOf(stack: string, options: EngineOptions): Promise<string | undefined> {
  const { input } = readStackFile(options.workDir ?? PROJECT_ROOT, basename(stack), stackFileOf(stack, options), true);
  const [stated, context] = ["kubeconfig", "context"].map((key) => valueAt(input, ["kubernetes", key]));
  const kubeconfig = typeof stated === "string" ? stated : defaultKubeconfig({ ...process.env, ...options.env });
  const access = typeof context === "string" ? { kubeconfig, context } : { kubeconfig };
  const { metadata } = await apiServer(access).core.readNamespace({ name: OLDEST });
  return metadata?.uid;
}
