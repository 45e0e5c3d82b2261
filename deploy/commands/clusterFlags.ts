/** The flags that select a cluster and namespace, for commands that do not need the Pulumi engine. */
import { type Command, Option } from "commander";
import type { Settings } from "../../components/settings.ts";
import { ensureLocalCluster } from "../../local/index.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import { type KubeconfigSource, loadKubeconfig, resolveKubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { listPodsByApp } from "../cluster/cluster.ts";
import { printStderr } from "./arguments.ts";
import { loadSettingsByNameOrPath } from "./settingsFlags.ts";

export interface ClusterFlags {
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly local?: true;
}

export interface PlatformFlags extends ClusterFlags {
  readonly stack?: string;
  readonly namespace: string;
}

/** The local cluster needs nothing new, because a platform is already running on it. */
const NO_REQUIREMENTS = { images: [], certManager: false };

export const addClusterFlags = (command: Command): Command =>
  command
    .option("--kubeconfig <path>", "default: the stack file's, else $KUBECONFIG, else ~/.kube/config")
    .option("--context <name>", "context of that kubeconfig; default: the stack file's, else the current one")
    .addOption(new Option("--local", "the cluster of `npm start` on this machine").conflicts("kubeconfig"));

export const addPlatformFlags = (command: Command): Command =>
  addClusterFlags(
    command
      .option("--stack <name>", "the stack to act on: namespace and cluster come from Pulumi.<name>.yaml")
      .addOption(
        new Option("--namespace <name>", "without --stack: namespace of the platform")
          .default("kafka")
          .conflicts("stack"),
      ),
  );

/**
 * Flags override the stack file. `--kubeconfig` also discards the stack file's context, because that belongs to a
 * different kubeconfig.
 */
async function resolveAccess(flags: ClusterFlags, configured?: Settings["kubernetes"]): Promise<KubeconfigSource> {
  if (flags.local) return { kubeconfig: (await ensureLocalCluster(printStderr, NO_REQUIREMENTS)).kubeconfig };
  const { kubeconfig = null, context = null } = flags.kubeconfig === undefined ? { ...configured, ...flags } : flags;
  return resolveKubeconfigSource({ kubeconfig, context });
}

/** Returns a stack's settings and the access to its cluster. */
export async function resolveStackCluster(
  stack: string,
  flags: ClusterFlags,
): Promise<{ readonly settings: Settings; readonly access: KubeconfigSource }> {
  const { settings } = loadSettingsByNameOrPath(stack);
  // An ESC environment may set the stack's $KUBECONFIG. Without it, the command would act on the wrong cluster.
  if (!flags.local && flags.kubeconfig === undefined)
    await (await import("../engine/esc.ts")).importEscVariables(stack);
  const access = await resolveAccess(flags, settings.kubernetes);
  if (flags.context === undefined) await assertSameEnvironment(stack, settings, access);
  return { settings, access };
}

/**
 * Guards against the wrong cluster, because stack files do not have to specify a context, and dev and prod may use the
 * same namespace.
 */
async function assertSameEnvironment(stack: string, settings: Settings, access: KubeconfigSource): Promise<void> {
  const { core, kubeconfig } = createKubernetesClient(access);
  const namespace = settings.namespace.name;
  const expected = settings.environment;
  const pods = await listPodsByApp(core, namespace, "kafka");
  const found = pods.flatMap(({ metadata }) => metadata?.labels?.["kafka-platform/environment"] ?? []);
  if (found.length === 0 || found.includes(expected)) return;
  throw new Error(
    `Found brokers of environment ${found[0]} in context ${kubeconfig.getCurrentContext()}, namespace ${namespace}, expected ${expected} for stack "${stack}". ` +
      "Nothing was done. Name the stack's cluster by --context or --local, or by kubernetes.context in its file.",
  );
}

/**
 * Prints the target before a command acts, because the current context may not be the context that the user expects.
 */
export function printClusterTarget(access: KubeconfigSource, namespace: string, pod?: string): void {
  printStderr(
    `Context ${loadKubeconfig(access).getCurrentContext()}, namespace ${namespace}${pod ? `, pod ${pod}` : ""}.`,
  );
}

export interface NamespaceTarget {
  readonly access: KubeconfigSource;
  readonly namespace: string;
}

export async function resolveAndPrintTarget(flags: PlatformFlags): Promise<NamespaceTarget> {
  const stackTarget = flags.stack === undefined ? undefined : await resolveStackCluster(flags.stack, flags);
  const access = stackTarget?.access ?? (await resolveAccess(flags));
  const namespace = stackTarget?.settings.namespace.name ?? flags.namespace;
  printClusterTarget(access, namespace);
  return { access, namespace };
}
