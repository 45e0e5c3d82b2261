/**
 * Points the engine to another cluster than the provider's settings select, for example to that of `--context`. The choice
 * must not enter those settings, because Pulumi stores them. So it travels in $KUBECONFIG, where the first file that sets
 * a value wins.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { type KubeconfigSource, loadKubeconfig } from "../../../stacks/apiServer/kubeconfig.ts";

const temporaryFolders: string[] = [];

function removeTemporaryFolders(): void {
  for (const folder of temporaryFolders) rmSync(folder, { recursive: true, force: true });
}

/**
 * Returns a value for $KUBECONFIG that selects the context. The added file contains only names, and no credentials.
 * @param pinnedContext the context in the stack file or in the state, which is redefined to mean the selected context
 */
export function overrideContext(access: KubeconfigSource, pinnedContext: string | null): string {
  const kubeconfig = loadKubeconfig(access);
  const selected = kubeconfig.getContextObject(kubeconfig.getCurrentContext());
  if (selected === null)
    throw new Error(`The kubeconfig ${access.kubeconfig} has no current context. Choose one with --context.`);
  const { name, cluster, user, namespace } = selected;
  const contexts = pinnedContext === null ? [] : [{ name: pinnedContext, context: { cluster, user, namespace } }];
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-context-"));
  if (temporaryFolders.push(folder) === 1) process.once("exit", removeTemporaryFolders);
  const file = join(folder, "kubeconfig");
  const content = { apiVersion: "v1", kind: "Config", "current-context": name, clusters: [], users: [], contexts };
  writeFileSync(file, JSON.stringify(content));
  return [file, access.kubeconfig.replace(/^~(?=[/\\])/, homedir())].join(delimiter);
}
