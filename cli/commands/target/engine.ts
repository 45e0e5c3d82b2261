/** Resolves and prints the cluster, the Pulumi engine and the state, for commands that run the engine. */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import type { Settings } from "../../../components/settings.ts";
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import { overrideContext } from "../../../deploy/engine/context/override.ts";
import { type EngineOptions, requireStackFile, stackFilePath } from "../../../deploy/engine/engine.ts";
import { importEscVariables } from "../../../deploy/engine/esc.ts";
import { loadStackSettings } from "../../../deploy/stackSettings.ts";
import { describeStateBackend, findStateBackend, folderHoldsStack } from "../../../deploy/stateBackend.ts";
import { UsageError } from "../../../deploy/usageError.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { type KubeconfigSource, loadKubeconfig } from "../../../stacks/apiServer/kubeconfig.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { readYamlFile } from "../../../stacks/settings/files/yamlFile.ts";
import { formatClusterFlags } from "../../parser/formatClusterFlags.ts";
import { prepareKubeconfigTarget, prepareLocalTarget, resolveStateFolder } from "../../start/local.ts";
import { workingCopyName } from "../../start/workingCopy.ts";
import { printStderr } from "../output.ts";
import { resolveLocalCluster } from "./cluster.ts";
import { type ClusterFlags, selectCluster } from "./flags.ts";
import { type ClusterSettings, readStoredCluster } from "./storedCluster.ts";
import { describeContext, printTargetLine } from "./targetLine.ts";

export interface EngineTarget {
  readonly engine: EngineOptions;
  /** The context's name, for questions to the user. */
  readonly context: string;
  /** Whether the flags also selected the state that `start` keeps on this machine. */
  readonly usesStartState: boolean;
}

/** Returns undefined for a missing or invalid stack file, because `outputs`, `refresh` and `destroy` work without one. */
function tryLoadSettings(stack: string): Settings | undefined {
  try {
    return loadStackSettings(stack, { file: stackFilePath(stack, {}) }).settings;
  } catch (error) {
    if (error instanceof SettingsError) return undefined;
    throw error;
  }
}

/**
 * Returns whether `--kubeconfig` continues what `start --kubeconfig` began. That command keeps a copy of the stack file
 * in a folder of its own, and also the state unless PULUMI_BACKEND_URL is set.
 */
function usesStartFolder(
  stack: string,
  access: KubeconfigSource,
  { kubeconfigSelectsState = false }: ClusterFlags,
): boolean {
  const folder = resolveStateFolder(access, false);
  if (process.env["PULUMI_BACKEND_URL"])
    return kubeconfigSelectsState || existsSync(join(folder, workingCopyName(stack)));
  if (folderHoldsStack(folder, stack)) return true;
  const backend = findStateBackend();
  if (kubeconfigSelectsState && backend !== undefined)
    printStderr(
      `warning: in this command, --kubeconfig also selects a state on this machine. To use ${describeStateBackend(backend)}, set $KUBECONFIG instead.`,
    );
  return kubeconfigSelectsState;
}

/** Imports the variables of the stack's ESC environments, and returns whether they set $KUBECONFIG. */
async function importEscKubeconfig(stack: string): Promise<boolean> {
  const variables = await importEscVariables(stack).catch((error: unknown): Record<string, string> => {
    printStderr(`warning: ${getErrorMessage(error)}`);
    return {};
  });
  return "KUBECONFIG" in variables;
}

/** Returns the engine options that select another cluster than the stack file does, with the same state. */
function selectClusterByFlags(
  stack: string,
  flags: ClusterFlags,
  configured: ClusterSettings | undefined,
  isSetByEsc: boolean,
): EngineOptions {
  const access = selectCluster(flags, configured);
  // The engine would ignore $KUBECONFIG in these cases, and deploy to a cluster that the flags do not select.
  const fixedBy = isSetByEsc ? "its ESC environment" : configured?.kubeconfig && "kubernetes.kubeconfig";
  if (fixedBy)
    throw new UsageError(
      `the kubeconfig of stack "${stack}" is set by ${fixedBy}, which ${formatClusterFlags(flags)} cannot override. ` +
        "Run the command without the option. To choose a context, set kubernetes.context in the stack file.",
    );
  const KUBECONFIG = overrideContext(access, configured?.context ?? null);
  return { env: { KUBECONFIG }, target: formatClusterFlags(flags) };
}

/** A refresh against the wrong cluster would remove every resource from the state, and asks no question. */
function assertContextIsDeployed(stack: string, pinned: string | null | undefined, access: KubeconfigSource): void {
  const context = describeContext(access);
  if (!pinned || pinned === context) return;
  throw new UsageError(
    `the stack file names the context ${pinned}, but that has not been deployed, so the state of stack "${stack}" selects ${context}. ` +
      `Choose one, for example with --context ${pinned}.`,
  );
}

export interface EngineTargetFlags extends ClusterFlags {
  /** Set by a command that starts no pods, so that it neither prepares the local cluster nor waits for a `start`. */
  readonly readsOnly?: boolean;
  /** Set by a command that reaches the cluster through the provider in the state, without running the program. */
  readonly usesStoredProvider?: boolean;
}

/** @param isAnnounced whether the command has already printed its target */
export async function resolveEngineTarget(
  stack: string,
  flags: EngineTargetFlags,
  isAnnounced = false,
): Promise<EngineTarget> {
  const settings = tryLoadSettings(stack);
  const announce = (access: KubeconfigSource, state: string): string => {
    const context = describeContext(access);
    if (!isAnnounced) printTargetLine({ stack, context, namespace: settings?.namespace.name, state });
    return context;
  };
  if (flags.local) {
    if (flags.context !== undefined) throw new Error("--local and --context select different clusters. Use only one.");
    // A misspelt name or invalid YAML must not start a cluster.
    readYamlFile(PROJECT_ROOT, basename(requireStackFile(stack)));
    let context = "";
    const onCluster = (access: KubeconfigSource): void => {
      context = announce(access, "local");
    };
    const running = flags.readsOnly ? await resolveLocalCluster() : undefined;
    const engine = await prepareLocalTarget(stack, printStderr, onCluster, running);
    return { engine, context, usesStartState: true };
  }
  if (flags.kubeconfig !== undefined) {
    const access = selectCluster(flags, settings?.kubernetes);
    if (usesStartFolder(stack, access, flags)) {
      const backend = process.env["PULUMI_BACKEND_URL"] || `file://${resolveStateFolder(access, false)}`;
      const context = announce(access, describeStateBackend(backend));
      return { engine: await prepareKubeconfigTarget(stack, access, printStderr), context, usesStartState: true };
    }
  }
  const isSetByEsc = await importEscKubeconfig(stack);
  const stored = flags.usesStoredProvider ? await readStoredCluster(stack) : undefined;
  const configured = stored ?? settings?.kubernetes;
  const access = selectCluster(flags, configured);
  const hasFlags = formatClusterFlags(flags) !== "";
  // If the kubeconfig is fixed, --context is refused, so only the target line can tell the user.
  if (stored && !hasFlags && !flags.allowsContextMismatch && !isSetByEsc && !stored.kubeconfig)
    assertContextIsDeployed(stack, settings?.kubernetes.context, access);
  // Reports a misspelt context before it is announced.
  if (hasFlags) loadKubeconfig(access);
  const engine = hasFlags ? selectClusterByFlags(stack, flags, configured, isSetByEsc) : {};
  return { engine, context: announce(access, describeStateBackend(findStateBackend())), usesStartState: false };
}
