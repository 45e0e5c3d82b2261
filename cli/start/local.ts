/**
 * Prepares what `start` works with: a cluster, a Pulumi engine that was found or built, and a local state backend.
 */

import { createHash, randomBytes } from "node:crypto";
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, totalmem } from "node:os";
import { dirname, join } from "node:path";
import type { Settings } from "../../components/settings.ts";
import { listContainerImages } from "../../components/shared/objects.ts";
import { type EngineOptions, requireStackFile } from "../../deploy/engine/engine.ts";
import { loadStackSettings } from "../../deploy/stackSettings.ts";
import { usesTls } from "../../kafka/security/modes.ts";
import { cacheFolder, localStateFolder } from "../../local/cache.ts";
import {
  ensureLocalCluster,
  ensurePulumiEngine,
  findLocalCluster,
  type LocalCluster,
  type LocalClusterRequirements,
  type PulumiEngine,
} from "../../local/index.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { proxyExemption } from "../../stacks/apiServer/proxy.ts";
import { componentSpecsForSettings } from "../../stacks/contents.ts";
import { CLUSTER_IS_SELECTED_ENV } from "../../stacks/ownership/fixedContext.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { stackResourceDemand } from "../../stacks/resourceDemand.ts";
import { decodeYamlBytes } from "../../stacks/settings/files/engineYaml.ts";
import { listStackFileNames } from "../../stacks/settings/files/stackNames.ts";
import { SettingsError } from "../../stacks/settings/load.ts";
import { formatClusterFlags } from "../parser/formatClusterFlags.ts";
import {
  describeOmittedComponents,
  disableComponentsInYaml,
  enabledSlowComponents,
  selectOmittedComponents,
  selectOmittedComponentsForEngine,
  selectOmittedOnSmallMachine,
} from "./omittedComponents.ts";
import { assertRoomBesideOtherStacks } from "./room.ts";
import {
  addLocalhostAccess,
  buildStackWorkingCopy,
  selectFromStackFile,
  specifiesCluster,
  workingCopyName,
} from "./workingCopy.ts";

/**
 * Returns the folder for a cluster's Pulumi state. The local cluster's state is deleted with the cluster. Other
 * clusters' state is kept outside the cache.
 */
export function resolveStateFolder({ kubeconfig, context }: KubeconfigSource, isLocal: boolean): string {
  if (isLocal) return join(dirname(kubeconfig), "pulumi");
  const key = createHash("sha256")
    .update(`${kubeconfig} ${context ?? ""}`)
    .digest("hex")
    .slice(0, 8);
  const [folder, legacyFolder] = [join(localStateFolder(), key), join(cacheFolder(), "state", key)];
  // Copies the state from its old location in the cache folder, where clearing caches would delete it.
  if (!existsSync(folder) && existsSync(legacyFolder)) cpSync(legacyFolder, folder, { recursive: true });
  return folder;
}

/**
 * Returns the engine options for a cluster and its state. The passphrase is generated once. The engine works on a copy
 * of the stack file, so that its salt does not modify the checkout.
 * @param isLocal whether this is the local cluster, whose stacks never use the backend in PULUMI_BACKEND_URL
 * @param without the components to omit
 */
export function prepareEngineOptions(
  stack: string,
  engine: PulumiEngine,
  access: KubeconfigSource,
  folder: string,
  isLocal = true,
  without: readonly string[] = [],
): EngineOptions {
  const env = {
    ...engine.env,
    ...(isLocal ? localProxyExemption(access) : {}),
    KUBECONFIG: access.kubeconfig,
    [CLUSTER_IS_SELECTED_ENV]: "true",
  };
  mkdirSync(join(folder, "backend"), { recursive: true, mode: 0o700 });
  const configFile = join(folder, workingCopyName(stack));
  const previous = existsSync(configFile) ? readFileSync(configFile, "utf8") : "";
  const source = decodeYamlBytes(readFileSync(requireStackFile(stack))).text;
  const usesLocalBackend = isLocal || (process.env["PULUMI_BACKEND_URL"] ?? "") === "";
  const copy = disableComponentsInYaml(
    buildStackWorkingCopy(source, previous, access.context, usesLocalBackend),
    without,
  );
  writeFileSync(configFile, isLocal ? addLocalhostAccess(copy, stack, previous, folder) : copy);
  if (!usesLocalBackend) {
    return access.context === undefined && !specifiesCluster(source) ? { env } : { env, configFile };
  }
  return { env: { ...env, ...localBackendEnvironment(folder) }, configFile };
}

/** Pulumi would send requests for the local cluster to HTTPS_PROXY, unless the cluster listens on loopback. */
function localProxyExemption({ kubeconfig }: KubeconfigSource): Record<string, string> {
  const [, server] = /server: "?([^"\s]+)/.exec(existsSync(kubeconfig) ? readFileSync(kubeconfig, "utf8") : "") ?? [];
  return server === undefined ? {} : proxyExemption(server);
}

/** Returns the variables that select the state backend in a folder. The passphrase is generated on first use. */
export function localBackendEnvironment(folder: string): Record<string, string> {
  const secret = join(folder, "passphrase");
  if (!existsSync(secret)) writeFileSync(secret, randomBytes(24).toString("base64url"), { mode: 0o600 });
  return {
    PULUMI_BACKEND_URL: `file://${join(folder, "backend")}`,
    PULUMI_CONFIG_PASSPHRASE: readFileSync(secret, "utf8"),
  };
}

/** Returns a stack's working copy, which is empty if the local cluster does not have the stack. */
function readLocalWorkingCopy(stack: string): string {
  const { kubeconfig } = findLocalCluster() ?? {};
  const file = kubeconfig && join(resolveStateFolder({ kubeconfig }, true), workingCopyName(stack));
  return file && existsSync(file) ? readFileSync(file, "utf8") : "";
}

/** Returns the stack's components that the local cluster omits. */
export function componentsOmittedLocally(
  stack: string,
  { origin, machine }: Partial<Pick<LocalCluster, "origin" | "machine">>,
): string[] {
  const size = origin === "embedded" ? { cpus: availableParallelism(), memory: totalmem() } : machine;
  const omitted = selectFromStackFile(stack, (stackFile) => [
    ...(machine
      ? selectOmittedComponentsForEngine(stackFile, machine)
      : selectOmittedComponents(stackFile, origin === "embedded")),
    ...(size ? selectOmittedOnSmallMachine(stackFile, size, readLocalWorkingCopy(stack)) : []),
  ]);
  return [...new Set(omitted)];
}

/** Throws if the other stacks of the local cluster leave no room for a new stack. */
export async function assertLocalClusterHasRoom(
  stack: string,
  access: KubeconfigSource,
  omitted: readonly string[],
): Promise<void> {
  const settings = tryLoadSettingsWithout(stack, omitted);
  if (settings === undefined) return;
  const requests = stackResourceDemand(settings).total;
  await assertRoomBesideOtherStacks(access, { stack, namespace: settings.namespace.name, requests }, (namespace) =>
    listStackFileNames(PROJECT_ROOT).find(
      (other) => readLocalWorkingCopy(other) !== "" && tryLoadLocalSettings(other)?.namespace.name === namespace,
    ),
  );
}

/**
 * Returns the slow-starting components to deploy after the first records are written. This applies only if the local
 * cluster does not have the stack yet. The list can include components that the cluster turns out to omit.
 */
export function componentsToDeployLater(stack: string): string[] {
  return readLocalWorkingCopy(stack) === "" ? selectFromStackFile(stack, enabledSlowComponents) : [];
}

/**
 * Loads a stack's settings with omitted and deferred components disabled. Returns undefined for invalid settings, which
 * the program reports later.
 */
export function tryLoadLocalSettings(stack: string, later: readonly string[] = []): Settings | undefined {
  return tryLoadSettingsWithout(stack, [...later, ...componentsOmittedLocally(stack, { origin: "embedded" })]);
}

function tryLoadSettingsWithout(stack: string, without: readonly string[]): Settings | undefined {
  try {
    const set = without.map((component) => [`${component}.enabled`, false] as const);
    return loadStackSettings(stack, { file: requireStackFile(stack), set }).settings;
  } catch (error) {
    if (error instanceof SettingsError) return undefined;
    throw error;
  }
}

/**
 * Returns what a stack needs from the local cluster, or undefined if the settings are unknown.
 * @param stack the stack whose requests a new kind, k3d or minikube cluster must have room for
 */
export const localClusterRequirements = (
  settings: Settings | undefined,
  stack?: string,
): LocalClusterRequirements | undefined =>
  settings && {
    images: listContainerImages(componentSpecsForSettings(settings)),
    certManager: usesTls(settings),
    installsCertManager: settings.certificates.certManager === "install",
    requestsOn: (machine) => {
      if (stack === undefined) return undefined;
      const deployed = tryLoadSettingsWithout(stack, componentsOmittedLocally(stack, { machine }));
      return deployed && stackResourceDemand(deployed).total;
    },
  };

/** Returns the requirements for `start`, which also checks the size of a cluster that exists. */
export function requirementsForStart(
  settings: Settings | undefined,
  stack: string,
): LocalClusterRequirements | undefined {
  const needs = localClusterRequirements(settings, stack);
  return needs && { ...needs, mustFitExistingCluster: true };
}

/**
 * Returns the engine options for `--local`, and starts the local cluster if it is not running.
 * @param onCluster is called as soon as the cluster is known
 * @param running a cluster to use as it is
 */
export async function prepareLocalTarget(
  stack: string,
  say: (line: string) => void,
  onCluster?: (access: KubeconfigSource) => void,
  running?: LocalCluster,
): Promise<EngineOptions> {
  const cluster =
    running ?? (await ensureLocalCluster(say, localClusterRequirements(tryLoadLocalSettings(stack), stack)));
  onCluster?.({ kubeconfig: cluster.kubeconfig });
  const engine = await ensurePulumiEngine({ progress: say, fetch: true });
  const missing = componentsOmittedLocally(stack, cluster);
  const text = describeOmittedComponents(stack, missing);
  if (text !== undefined) say(text);
  const { kubeconfig } = cluster;
  const folder = resolveStateFolder({ kubeconfig }, true);
  return { ...prepareEngineOptions(stack, engine, { kubeconfig }, folder, true, missing), target: "--local" };
}

/** Returns the engine options for a stack that `start --kubeconfig` has deployed. */
export async function prepareKubeconfigTarget(
  stack: string,
  access: KubeconfigSource,
  say: (line: string) => void,
): Promise<EngineOptions> {
  const engine = await ensurePulumiEngine({ progress: say, fetch: true });
  return {
    ...prepareEngineOptions(stack, engine, access, resolveStateFolder(access, false), false),
    target: formatClusterFlags(access),
  };
}
