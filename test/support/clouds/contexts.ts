/** Combines the kubeconfigs of several test clusters into one. */
import { writeFileSync } from "node:fs";
import { KubeConfig } from "@kubernetes/client-node";

/**
 * Writes a kubeconfig with one context for each cluster. The first context is the current one.
 * @param kubeconfigs the path of each cluster's own kubeconfig, by the name that its context gets
 */
export function writeKubeconfig(path: string, kubeconfigs: Readonly<Record<string, string>>): void {
  const merged = new KubeConfig();
  for (const [name, file] of Object.entries(kubeconfigs)) {
    const source = new KubeConfig();
    source.loadFromFile(file);
    const [cluster, user] = [source.getCurrentCluster(), source.getCurrentUser()];
    if (!cluster || !user) throw new Error(`${file} has no current context.`);
    merged.addCluster({ ...cluster, name });
    merged.addUser({ ...user, name });
    merged.addContext({ name, cluster: name, user: name });
  }
  merged.setCurrentContext(Object.keys(kubeconfigs)[0] ?? "");
  writeFileSync(path, merged.exportConfig(), { mode: 0o600 });
}
