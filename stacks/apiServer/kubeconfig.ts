/**
 * Loads the kubeconfig that commands use to connect to a cluster. If $KUBECONFIG lists several files, they are merged
 * in the same way as kubectl merges them.
 */
import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { basename, delimiter, dirname, join, resolve } from "node:path";
import { type Cluster, KubeConfig, type User } from "@kubernetes/client-node";
import { parseDocument } from "yaml";
import { shareConnections } from "./connections.ts";
import { shareCredentials } from "./credentials.ts";
import { proxyForServer } from "./proxy.ts";
import { SocksAwareKubeConfig } from "./socks.ts";

export interface KubeconfigSource {
  /**
   * A path, a list of paths as in $KUBECONFIG, or the text of a kubeconfig. The text is supported because Pulumi's
   * Kubernetes provider accepts it too.
   */
  readonly kubeconfig: string;
  /** The kubeconfig context. The default is the current context. */
  readonly context?: string;
  /** A cluster of the kubeconfig to use instead of the context's cluster, like the provider's option `cluster`. */
  readonly cluster?: string;
  /** The variables for the proxy and for credential plugins. The default is this process's environment. */
  readonly env?: NodeJS.ProcessEnv;
}

/** Returns `~/.kube/config` for a process that has these variables. */
export const homeKubeconfigPath = (env: NodeJS.ProcessEnv = {}): string =>
  join(env["HOME"] || homedir(), ".kube", "config");

/** Returns the value of $KUBECONFIG, which may list several paths, or `~/.kube/config` if the variable is not set. */
export const defaultKubeconfigPath = (env: Readonly<Record<string, string | undefined>> = process.env): string =>
  env["KUBECONFIG"] || homeKubeconfigPath();

/** Returns the kubeconfig and context from the settings or flags. Omitted values default to those that kubectl uses. */
export const resolveKubeconfigSource = (
  { kubeconfig, context }: { readonly kubeconfig?: string | null; readonly context?: string | null },
  env = process.env,
): KubeconfigSource => ({ kubeconfig: kubeconfig || defaultKubeconfigPath(env), ...(context ? { context } : {}) });

export const isInlineKubeconfig = (kubeconfig: string): boolean => /[\n{]/.test(kubeconfig);

interface KubeconfigText {
  readonly users?: readonly { readonly name: string; readonly user?: { readonly tokenFile?: string } }[];
}

/**
 * Adds two ways to log in that kubectl and the provider support, but the client does not: `tokenFile`, and a credential
 * plugin whose path is relative to the kubeconfig.
 */
function completeLogins(config: KubeConfig, text: string, folder: string): KubeConfig {
  const { users }: KubeconfigText = text.includes("tokenFile") ? (parseDocument(text).toJS() as KubeconfigText) : {};
  config.users = config.users.map((user) => {
    const tokenFile = users?.find(({ name }) => name === user.name)?.user?.tokenFile;
    if (tokenFile)
      return { ...user, authProvider: { name: "tokenFile", config: { tokenFile: resolve(folder, tokenFile) } } };
    const plugin = user.exec as { readonly command?: string } | undefined;
    if (!plugin?.command || basename(plugin.command) === plugin.command) return user;
    const command = resolve(folder, plugin.command);
    return existsSync(command) ? { ...user, exec: { ...plugin, command } } : user;
  });
  return config;
}

/** Loads each kubeconfig file. A pod without a kubeconfig uses its ServiceAccount, as kubectl and the provider do. */
function loadKubeconfigFiles(kubeconfig: string, env: NodeJS.ProcessEnv | undefined): KubeConfig[] {
  const config = new KubeConfig();
  if (isInlineKubeconfig(kubeconfig)) {
    try {
      config.loadFromString(kubeconfig);
    } catch {
      // Drop the parser's message, because it quotes the kubeconfig, which contains credentials.
      throw new Error("The text given as kubeconfig can't be read. Check it with `kubectl config view`.");
    }
    return [completeLogins(config, kubeconfig, ".")];
  }
  const expanded = kubeconfig.replace(/^~(?=[/\\])/, homedir());
  const paths = (existsSync(expanded) ? [expanded] : expanded.split(delimiter)).filter((path) => existsSync(path));
  if (paths.length === 0 && kubeconfig === homeKubeconfigPath(env) && process.env["KUBERNETES_SERVICE_HOST"]) {
    config.loadFromCluster();
    return [config];
  }
  return paths.map((path) => {
    const file = new KubeConfig();
    file.loadFromFile(path);
    return completeLogins(file, readFileSync(path, "utf8"), dirname(path));
  });
}

const mergeByName = <T extends { readonly name: string }>(lists: readonly (readonly T[])[]): T[] => {
  const byName = new Map<string, T>();
  for (const entry of lists.flat()) if (!byName.has(entry.name)) byName.set(entry.name, entry);
  return [...byName.values()];
};

/** The client applies `proxyUrl` to requests, watches, logs and exec alike. A kubeconfig's own `proxy-url` wins. */
function withProxyFromEnvironment(cluster: Cluster, env: NodeJS.ProcessEnv | undefined): Cluster {
  const proxyUrl = cluster.proxyUrl || proxyForServer(cluster.server, env);
  return proxyUrl ? { ...cluster, proxyUrl } : cluster;
}

/** Passes variables such as AWS_PROFILE to a user's credential plugin. The kubeconfig's own variables win. */
function withPluginEnvironment(user: User, env: NodeJS.ProcessEnv | undefined): User {
  const plugin = user.exec as { readonly env?: readonly object[] | null } | undefined;
  if (!plugin || env === undefined) return user;
  const variables = Object.entries(env).map(([name, value]) => ({ name, value }));
  return { ...user, exec: { ...plugin, env: [...variables, ...(plugin.env ?? [])] } };
}

/**
 * Loads and merges the kubeconfig files. The first file that defines a cluster, user, context or current context wins.
 * Missing files are skipped.
 * @throws Error that lists the paths if no file exists, or the available contexts if the requested context does not
 * exist
 */
export function loadKubeconfig({ kubeconfig, context, cluster, env }: KubeconfigSource): KubeConfig {
  const files = loadKubeconfigFiles(kubeconfig, env);
  if (files.length === 0)
    throw new Error(`No kubeconfig at ${kubeconfig}. Specify one with --kubeconfig or $KUBECONFIG.`);
  const contexts = mergeByName(files.map((file) => file.contexts));
  if (context !== undefined && !contexts.some(({ name }) => name === context)) {
    const found = contexts.map(({ name }) => name).join(", ") || "none";
    // Never print an inline kubeconfig, because it contains credentials.
    throw new Error(
      `No context ${context} in ${isInlineKubeconfig(kubeconfig) ? "the kubeconfig" : kubeconfig}: found ${found}.`,
    );
  }
  const merged = new SocksAwareKubeConfig();
  merged.loadFromOptions({
    clusters: mergeByName(files.map((file) => file.clusters)).map((entry) => withProxyFromEnvironment(entry, env)),
    users: mergeByName(files.map((file) => file.users)).map((user) => withPluginEnvironment(user, env)),
    contexts: cluster === undefined ? contexts : contexts.map((entry) => ({ ...entry, cluster })),
    currentContext: context ?? files.map((file) => file.currentContext).find(Boolean) ?? "",
  });
  shareConnections(merged);
  shareCredentials(merged);
  return merged;
}
