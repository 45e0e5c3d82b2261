/** Stores a recovery's progress in a ConfigMap in the new namespace, so that running the command again resumes it. */
import type { V1ConfigMap } from "@kubernetes/client-node";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";

const CONFIG_MAP_NAME = "kafka-recovery";

export interface RecoveryState {
  /** The start time in milliseconds since the epoch. Later backups belong to the new cluster. */
  readonly begun: number;
  /** The descriptions of the completed steps. */
  readonly done: readonly string[];
  /** The ID of the backup being restored, once it has been chosen. */
  readonly backup?: string | undefined;
  /** The warnings to repeat at the end of the recovery, one per line. Defaults to none. */
  readonly warnings?: readonly string[];
}

export async function readRecoveryState(
  access: KubeconfigSource,
  namespace: string,
): Promise<RecoveryState | undefined> {
  const { core } = createKubernetesClient(access);
  const found = await core.readNamespacedConfigMap({ namespace, name: CONFIG_MAP_NAME }).catch(ignoreStatus(404));
  if (found === undefined) return undefined;
  const { begun = "", done = "", backup, warnings = "" } = found.data ?? {};
  const steps = done.split("\n").filter(Boolean);
  // An earlier release did not store the backup ID, and its pods cannot tell which cluster a backup's records came
  // from. The `up` steps are therefore repeated to replace those pods.
  if (backup === undefined) return { begun: Date.parse(begun), done: steps.filter((step) => !step.startsWith("up")) };
  return {
    begun: Date.parse(begun),
    done: steps,
    backup: backup === "" ? undefined : backup,
    warnings: warnings.split("\n").filter(Boolean),
  };
}

export async function writeRecoveryState(
  access: KubeconfigSource,
  namespace: string,
  { begun, done, backup, warnings = [] }: RecoveryState,
): Promise<void> {
  const { core } = createKubernetesClient(access);
  const data = {
    begun: new Date(begun).toISOString(),
    done: done.join("\n"),
    backup: backup ?? "",
    warnings: warnings.join("\n"),
  };
  const body: unknown = { metadata: { name: CONFIG_MAP_NAME }, data };
  const request = { namespace, name: CONFIG_MAP_NAME, body: body as V1ConfigMap };
  const replaced = await core.replaceNamespacedConfigMap(request).catch(ignoreStatus(404));
  if (replaced === undefined) await core.createNamespacedConfigMap(request).catch(ignoreStatus(409));
}

export async function deleteRecoveryState(access: KubeconfigSource, namespace: string): Promise<void> {
  await createKubernetesClient(access)
    .core.deleteNamespacedConfigMap({ namespace, name: CONFIG_MAP_NAME })
    .catch(ignoreStatus(404));
}
