/** The kubeconfig by which commands reach a cluster: one file, or those of $KUBECONFIG as kubectl merges them. */
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import { KubeConfig } from "@kubernetes/client-node";

/** Paths as $KUBECONFIG has them, with `;` between them on Windows; default kubectl's own file. */
export const defaultKubeconfig = (env: Readonly<Record<string, string | undefined>> = process.env): string =>
  env["KUBECONFIG"] || join(homedir(), ".kube", "config");

const named = <T extends { readonly name: string }>(lists: readonly (readonly T[])[]): T[] => {
  const byName = new Map<string, T>();
  for (const one of lists.flat()) if (!byName.has(one.name)) byName.set(one.name, one);
  return [...byName.values()];
};

/**
 * Of each cluster, user and context the first file that has it counts, and so does the first current context. A file that is not
 * there is passed over, unless none is.
 *
 * @throws Error that names the files where none of them exists, and the contexts where the one that is asked for is none of them
 */
export function loadKubeconfig({ kubeconfig, context }: ClusterAccess): KubeConfig {
  const paths = existsSync(kubeconfig) ? [kubeconfig] : kubeconfig.split(delimiter).filter((path) => path !== "");
  const files = paths
    .filter((path) => existsSync(path))
    .map((path) => {
      const one = new KubeConfig();
      one.loadFromFile(path);
      return one;
    });
  if (files.length === 0)
    throw new Error(`No kubeconfig at ${paths.join(", ")}: name one by --kubeconfig or $KUBECONFIG.`);
  const contexts = named(files.map((file) => file.contexts));
  if (context !== undefined && !contexts.some(({ name }) => name === context)) {
    const found = contexts.map(({ name }) => name).join(", ") || "none";
    throw new Error(`No context ${context} in ${paths.join(", ")}: found ${found}.`);
  }
  const merged = new KubeConfig();
  merged.loadFromOptions({
    clusters: named(files.map((file) => file.clusters)),
    users: named(files.map((file) => file.users)),
    contexts,
    currentContext: context ?? files.map((file) => file.currentContext).find(Boolean) ?? "",
  });
  return merged;
}

export interface ClusterAccess {
  /** Its path, or several as $KUBECONFIG has them. */
  readonly kubeconfig: string;
  /** kubeconfig context; the current one where it is absent. */
  readonly context?: string;
}
