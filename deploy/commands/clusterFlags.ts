/** On which cluster and namespace a command acts that needs no engine, by the flags that say so. */
import { type Command, Option } from "commander";
import type { Settings } from "../../components/settings.ts";
import { ensureOwnCluster } from "../../local/index.ts";
import { type ClusterAccess, clusterAccess, loadKubeconfig } from "../../stacks/apiServer/kubeconfig.ts";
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
    .addOption(
      new Option("--local", "the cluster of `npm start` on this machine").conflicts(["kubeconfig", "context"]),
    );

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
  return { settings, access: await accessOf(flags, settings.kubernetes) };
}

export interface Platform {
  readonly access: ClusterAccess;
  readonly namespace: string;
}

/** Says where the command acts before it does: the current context may be another one than its user thinks. */
export async function announcedPlatform(flags: PlatformFlags): Promise<Platform> {
  const ofStack = flags.stack === undefined ? undefined : await stackCluster(flags.stack, flags);
  const access = ofStack?.access ?? (await accessOf(flags));
  const namespace = ofStack?.settings.namespace.name ?? flags.namespace;
  say(`Context ${loadKubeconfig(access).getCurrentContext()}, namespace ${namespace}.`);
  return { access, namespace };
}
