/** Resolves and prints the cluster and the namespace, for commands that do not need the Pulumi engine. */
import type { Settings } from "../../../components/settings.ts";
import { listPodsByApp } from "../../../deploy/cluster/cluster.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { findLocalCluster, type LocalCluster, resumeLocalCluster } from "../../../local/index.ts";
import { createKubernetesClient } from "../../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../../stacks/apiServer/kubeconfig.ts";
import { printStderr } from "../output.ts";
import { loadSettingsByNameOrPath } from "../settingsFlags.ts";
import { type ClusterFlags, selectCluster } from "./flags.ts";
import { describeContext, printTargetLine } from "./targetLine.ts";

export interface StackInput extends ClusterFlags {
  readonly stack: string;
}

/** A platform is selected by its stack, or by its namespace if the user has no stack file. */
export interface PlatformFlags extends ClusterFlags {
  readonly stack?: string;
  readonly namespace?: string;
}

export interface NamespaceTarget {
  readonly access: KubeconfigSource;
  /** The context's name, for questions to the user. */
  readonly context: string;
  readonly namespace: string;
}

export interface StackTarget extends NamespaceTarget {
  readonly settings: Settings;
}

/** Only the released forms may omit both the stack and the namespace. */
const DEFAULT_NAMESPACE = "kafka";

/** Returns the existing local cluster, once it is running. */
export async function resolveLocalCluster(): Promise<LocalCluster> {
  const cluster = findLocalCluster();
  if (cluster === undefined)
    throw new Error(`There is no local cluster. Create one with \`${commandLine("start <stack>")}\`.`);
  return await resumeLocalCluster(cluster, printStderr);
}

async function resolveLocalAccess({ context }: ClusterFlags): Promise<KubeconfigSource> {
  if (context !== undefined) printStderr("warning: --context has no effect together with --local.");
  return { kubeconfig: (await resolveLocalCluster()).kubeconfig };
}

/** Returns a stack's settings and the access to its cluster, and prints what they are. */
export async function resolveStackCluster(stack: string, flags: ClusterFlags): Promise<StackTarget> {
  const { settings } = loadSettingsByNameOrPath(stack);
  // An ESC environment may set the stack's $KUBECONFIG. Without it, the command would act on the wrong cluster.
  if (!flags.local && flags.kubeconfig === undefined)
    await (await import("../../../deploy/engine/esc.ts")).importEscVariables(stack);
  const access = flags.local ? await resolveLocalAccess(flags) : selectCluster(flags, settings.kubernetes);
  const target = { access, settings, context: describeContext(access), namespace: settings.namespace.name };
  printTargetLine({ stack, ...target });
  if (flags.context === undefined) await assertSameEnvironment(stack, target);
  return target;
}

/**
 * Guards against the wrong cluster, because stack files do not have to specify a context, and dev and prod may use the
 * same namespace.
 */
export async function assertSameEnvironment(stack: string, { access, context, namespace, settings }: StackTarget) {
  const expected = settings.environment;
  const pods = await listPodsByApp(createKubernetesClient(access).core, namespace, "kafka");
  const found = pods.flatMap(({ metadata }) => metadata?.labels?.["kafka-platform/environment"] ?? []);
  if (found.length === 0 || found.includes(expected)) return;
  throw new Error(
    `Found brokers of environment ${found[0]} in context ${context}, namespace ${namespace}, expected ${expected} for stack "${stack}". ` +
      "Nothing was changed. Select the stack's cluster with --context or --local, or set kubernetes.context in the stack file.",
  );
}

/** Returns the cluster and the namespace of a platform, and prints them. */
export async function resolvePlatform(flags: PlatformFlags): Promise<NamespaceTarget> {
  if (flags.stack !== undefined) return resolveStackCluster(flags.stack, flags);
  const access = flags.local ? await resolveLocalAccess(flags) : selectCluster(flags);
  const target = { access, context: describeContext(access), namespace: flags.namespace ?? DEFAULT_NAMESPACE };
  printTargetLine(target);
  return target;
}
