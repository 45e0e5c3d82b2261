/** The kubeconfig by which commands reach a cluster: one file, or those of $KUBECONFIG as kubectl merges them. */
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import { KubeConfig } from "@kubernetes/client-node";

export interface ClusterAccess {
  /** Its path, several as $KUBECONFIG has them, or its text, which the Kubernetes provider takes too. */
  readonly kubeconfig: string;
  /** kubeconfig context; the current one where it is absent. */
  readonly context?: string;
}

/** Paths as $KUBECONFIG has them, with `;` between them on Windows; default kubectl's own file. */
export const defaultKubeconfig = (env: Readonly<Record<string, string | undefined>> = process.env): string =>
  env["KUBECONFIG"] || join(homedir(), ".kube", "config");

/** The cluster that settings or flags name; for what they leave out, the one of kubectl. */
export const clusterAccess = (
  { kubeconfig, context }: { readonly kubeconfig?: string | null; readonly context?: string | null },
  env = process.env,
): ClusterAccess => ({ kubeconfig: kubeconfig || defaultKubeconfig(env), ...(context ? { context } : {}) });

const isText = (kubeconfig: string): boolean => /[\n{]/.test(kubeconfig);

/** A pod without a kubeconfig uses its ServiceAccount, as kubectl and the provider do. */
function filesOf(kubeconfig: string): KubeConfig[] {
  const own = new KubeConfig();
  if (isText(kubeconfig)) {
    try {
      own.loadFromString(kubeconfig);
    } catch {
      // The parser's message quotes the text, which has credentials.
      throw new Error("The text given as kubeconfig can't be read: check it by `kubectl config view`.");
    }
    return [own];
  }
  const all = kubeconfig.replace(/^~(?=[/\\])/, homedir());
  const paths = (existsSync(all) ? [all] : all.split(delimiter)).filter((path) => existsSync(path));
  if (paths.length === 0 && kubeconfig === defaultKubeconfig({}) && process.env["KUBERNETES_SERVICE_HOST"]) {
    own.loadFromCluster();
    return [own];
  }
  return paths.map((path) => {
    const file = new KubeConfig();
    file.loadFromFile(path);
    return file;
  });
}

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
  const files = filesOf(kubeconfig);
  if (files.length === 0) throw new Error(`No kubeconfig at ${kubeconfig}: name one by --kubeconfig or $KUBECONFIG.`);
  const contexts = named(files.map((file) => file.contexts));
  if (context !== undefined && !contexts.some(({ name }) => name === context)) {
    const found = contexts.map(({ name }) => name).join(", ") || "none";
    // The text has credentials.
    throw new Error(`No context ${context} in ${isText(kubeconfig) ? "the kubeconfig" : kubeconfig}: found ${found}.`);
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
