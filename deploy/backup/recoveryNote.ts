/** How far a recovery is, in a ConfigMap of the new namespace: the same command continues after what is done. */
import type { V1ConfigMap } from "@kubernetes/client-node";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoring } from "../../stacks/apiServer/retry.ts";

const NAME = "kafka-recovery";

export interface RecoveryNote {
  /** Milliseconds since the epoch: backups of after that time are of the new cluster. */
  readonly begun: number;
  readonly done: readonly string[];
  /** Id of the backup that is restored, once it is chosen. */
  readonly backup?: string | undefined;
  /** What the end of the recovery says again, a line each; default none. */
  readonly warnings?: readonly string[];
}

export async function readRecovery(access: ClusterAccess, namespace: string): Promise<RecoveryNote | undefined> {
  const { core } = apiServer(access);
  const found = await core.readNamespacedConfigMap({ namespace, name: NAME }).catch(ignoring(404));
  if (found === undefined) return undefined;
  const { begun = "", done = "", backup, warnings = "" } = found.data ?? {};
  const steps = done.split("\n").filter(Boolean);
  // An earlier release noted no backup, and its pods can't tell whose records are in one: another `up` renews them.
  if (backup === undefined) return { begun: Date.parse(begun), done: steps.filter((step) => !step.startsWith("up")) };
  return {
    begun: Date.parse(begun),
    done: steps,
    backup: backup === "" ? undefined : backup,
    warnings: warnings.split("\n").filter(Boolean),
  };
}

export async function writeRecovery(
  access: ClusterAccess,
  namespace: string,
  { begun, done, backup, warnings = [] }: RecoveryNote,
): Promise<void> {
  const { core } = apiServer(access);
  const data = {
    begun: new Date(begun).toISOString(),
    done: done.join("\n"),
    backup: backup ?? "",
    warnings: warnings.join("\n"),
  };
  const body: unknown = { metadata: { name: NAME }, data };
  const request = { namespace, name: NAME, body: body as V1ConfigMap };
  const replaced = await core.replaceNamespacedConfigMap(request).catch(ignoring(404));
  if (replaced === undefined) await core.createNamespacedConfigMap(request).catch(ignoring(409));
}

export async function endRecovery(access: ClusterAccess, namespace: string): Promise<void> {
  await apiServer(access).core.deleteNamespacedConfigMap({ namespace, name: NAME }).catch(ignoring(404));
}
