/**
 * Points the engine to the cluster that `--kubeconfig` and `--context` select. The choice must not enter the provider's
 * settings, because Pulumi stores those, and replaces every resource when they change. So it travels in $KUBECONFIG,
 * where the first file that sets a value wins.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { type KubeconfigSource, loadKubeconfig } from "../../../stacks/apiServer/kubeconfig.ts";

/**
 * Returns a value for $KUBECONFIG that selects the context. The added file contains only names, and no credentials.
 * @param pinnedContext the context in the stack file, which is redefined to mean the selected context
 */
export function overrideContext(access: KubeconfigSource, pinnedContext: string | null): string {
  const kubeconfig = loadKubeconfig(access);
  const selected = kubeconfig.getContextObject(kubeconfig.getCurrentContext());
  if (selected === null)
    throw new Error(`The kubeconfig ${access.kubeconfig} has no current context. Choose one with --context.`);
  const { name, cluster, user, namespace } = selected;
  const contexts = pinnedContext === null ? [] : [{ name: pinnedContext, context: { cluster, user, namespace } }];
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-context-"));
  process.once("exit", () => {
    rmSync(folder, { recursive: true, force: true });
  });
  const file = join(folder, "kubeconfig");
  const content = { apiVersion: "v1", kind: "Config", "current-context": name, clusters: [], users: [], contexts };
  writeFileSync(file, JSON.stringify(content));
  return [file, access.kubeconfig.replace(/^~(?=[/\\])/, homedir())].join(delimiter);
}
