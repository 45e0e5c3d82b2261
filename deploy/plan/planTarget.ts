/**
 * Identifies the state backend and the cluster that a plan applies to, independently of the cluster's name in a
 * kubeconfig.
 */
import { basename } from "node:path";
import type { Workspace } from "@pulumi/pulumi/automation/index.js";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import { defaultKubeconfigPath } from "../../stacks/apiServer/kubeconfig.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { readStackFile } from "../../stacks/settings/files/stackFile.ts";
import { type EngineOptions, stackFilePath } from "../engine/engine.ts";
import { readEscDefinition } from "../engine/esc.ts";

/** This namespace exists for the cluster's whole lifetime, so its UID identifies the cluster. */
const IDENTITY_NAMESPACE = "kube-system";

/**
 * A part that cannot be determined is recorded as "unknown", so an approval does not carry over between a known and an
 * unknown target.
 */
export async function identifyPlanTarget(
  stack: string,
  options: EngineOptions,
  workspace: Workspace,
): Promise<unknown> {
  const backend = { ...process.env, ...options.env }["PULUMI_BACKEND_URL"] || workspace.whoAmI().then(({ url }) => url);
  const environments = Promise.resolve().then(() => readEscDefinition(stack, options));
  const parts = [backend, readClusterUid(stack, options), environments];
  return Promise.all(parts.map((part) => Promise.resolve(part).catch(() => "unknown")));
}

/**
 * Reads only the `kubernetes` key, because other settings may refer to files that only the program can find, and such a
 * failure must not make the cluster unknown.
 */
async function readClusterUid(stack: string, options: EngineOptions): Promise<string | undefined> {
  const { input } = readStackFile(
    options.workDir ?? PROJECT_ROOT,
    basename(stack),
    stackFilePath(stack, options),
    true,
  );
  const [stated, context] = ["kubeconfig", "context"].map((key) => getAtPath(input, ["kubernetes", key]));
  const kubeconfig = typeof stated === "string" ? stated : defaultKubeconfigPath({ ...process.env, ...options.env });
  const access = typeof context === "string" ? { kubeconfig, context } : { kubeconfig };
  const { metadata } = await createKubernetesClient(access).core.readNamespace({ name: IDENTITY_NAMESPACE });
  return metadata?.uid;
}
