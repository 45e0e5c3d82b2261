/** On which cluster and namespace a command acts that needs no engine, by the flags that say so. */
import { type Command, Option } from "commander";
import type { Settings } from "../../components/settings.ts";
import { ensureOwnCluster } from "../../local/index.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import { type ClusterAccess, clusterAccess, loadKubeconfig } from "../../stacks/apiServer/kubeconfig.ts";
import { podsOfApp } from "../cluster/cluster.ts";
import { say } from "./arguments.ts";
import { namedSettings } from "./settingsFlags.ts";

export interface ClusterFlags {
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly local?: true;
}

export interface PlatformFlags extends ClusterFlags {
  readonly stack?: string;
  readonly namespace: string;
}

/** A platform runs there already. */
const NOTHING = { images: [], certManager: false };

export const withClusterFlags = (command: Command): Command =>
  command
    .option("--kubeconfig <path>", "default: the stack file's, else $KUBECONFIG, else ~/.kube/config")
    .option("--context <name>", "context of that kubeconfig; default: the stack file's, else the current one")
    .addOption(new Option("--local", "the cluster of `npm start` on this machine").conflicts("kubeconfig"));

export const withPlatformFlags = (command: Command): Command =>
  withClusterFlags(
    command
      .option("--stack <name>", "the stack to act on: namespace and cluster come from Pulumi.<name>.yaml")
      .addOption(
        new Option("--namespace <name>", "without --stack: namespace of the platform")
          .default("kafka")
          .conflicts("stack"),
      ),
  );

/** A flag wins over the stack file, whose context belongs to its own kubeconfig. */
async function accessOf(flags: ClusterFlags, stated?: Settings["kubernetes"]): Promise<ClusterAccess> {
  if (flags.local) return { kubeconfig: (await ensureOwnCluster(say, NOTHING)).kubeconfig };
  const { kubeconfig = null, context = null } = flags.kubeconfig === undefined ? { ...stated, ...flags } : flags;
  return clusterAccess({ kubeconfig, context });
}

/** A stack's settings, and the way to its cluster. */
export async function stackCluster(
  stack: string,
  flags: ClusterFlags,
): Promise<{ readonly settings: Settings; readonly access: ClusterAccess }> {
  const { settings } = namedSettings(stack);
  // An ESC environment may have the stack's $KUBECONFIG: without it the command would act on another cluster.
  if (!flags.local && flags.kubeconfig === undefined)
    await (await import("../engine/esc.ts")).importEscVariables(stack);
  const access = await accessOf(flags, settings.kubernetes);
  if (flags.context === undefined) await refuseOtherEnvironment(stack, settings, access);
  return { settings, access };
}

/** Stack files need not name a context, and those of dev and prod may name the same namespace. */
async function refuseOtherEnvironment(stack: string, settings: Settings, access: ClusterAccess): Promise<void> {
  const { core, kubeconfig } = apiServer(access);
  const namespace = settings.namespace.name;
  const expected = settings.environment;
  const pods = await podsOfApp(core, namespace, "kafka");
  const found = pods.flatMap(({ metadata }) => metadata?.labels?.["kafka-platform/environment"] ?? []);
  if (found.length === 0 || found.includes(expected)) return;
  throw new Error(
    `Found brokers of environment ${found[0]} in context ${kubeconfig.getCurrentContext()}, namespace ${namespace}, expected ${expected} for stack "${stack}". ` +
      "Nothing was done. Name the stack's cluster by --context or --local, or by kubernetes.context in its file.",
  );
}

/** Says where a command acts before it does: the current context may be another one than its user thinks. */
export function announce(access: ClusterAccess, namespace: string, pod?: string): void {
  say(`Context ${loadKubeconfig(access).getCurrentContext()}, namespace ${namespace}${pod ? `, pod ${pod}` : ""}.`);
}

export interface Platform {
  readonly access: ClusterAccess;
  readonly namespace: string;
}

export async function announcedPlatform(flags: PlatformFlags): Promise<Platform> {
  const ofStack = flags.stack === undefined ? undefined : await stackCluster(flags.stack, flags);
  const access = ofStack?.access ?? (await accessOf(flags));
  const namespace = ofStack?.settings.namespace.name ?? flags.namespace;
  announce(access, namespace);
  return { access, namespace };
}
