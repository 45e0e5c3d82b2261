/** How far a recovery is, in a ConfigMap of the new namespace: the same command continues after what is done. */
import { CoreV1Api, type V1ConfigMap } from "@kubernetes/client-node";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { loadKubeconfig } from "../../stacks/apiServer/kubeconfig.ts";
import { ask, isStatus } from "../cluster/ask.ts";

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
  const core = loadKubeconfig(access).makeApiClient(CoreV1Api);
  try {
    const { data = {} } = await ask(() => core.readNamespacedConfigMap({ namespace, name: NAME }));
    const { begun = "", done = "", backup, warnings = "" } = data;
    const steps = done.split("\n").filter(Boolean);
    // An earlier release noted no backup, and its pods can't tell whose records are in one: another `up` renews them.
    if (backup === undefined) return { begun: Date.parse(begun), done: steps.filter((step) => !step.startsWith("up")) };
    return {
      begun: Date.parse(begun),
      done: steps,
      backup: backup === "" ? undefined : backup,
      warnings: warnings.split("\n").filter(Boolean),
    };
  } catch (error) {
    if (isStatus(error, 404)) return undefined;
    throw error;
  }
}

export async function writeRecovery(
  access: ClusterAccess,
  namespace: string,
  { begun, done, backup, warnings = [] }: RecoveryNote,
): Promise<void> {
  const core = loadKubeconfig(access).makeApiClient(CoreV1Api);
  const data = {
    begun: new Date(begun).toISOString(),
    done: done.join("\n"),
    backup: backup ?? "",
    warnings: warnings.join("\n"),
  };
  const body: unknown = { metadata: { name: NAME }, data };
  await ask(async () => {
    try {
      await core.replaceNamespacedConfigMap({ namespace, name: NAME, body: body as V1ConfigMap });
    } catch (error) {
      if (!isStatus(error, 404)) throw error;
      await core.createNamespacedConfigMap({ namespace, body: body as V1ConfigMap });
    }
  });
}

export async function endRecovery(access: ClusterAccess, namespace: string): Promise<void> {
  const core = loadKubeconfig(access).makeApiClient(CoreV1Api);
  await ask(async () => {
    await core.deleteNamespacedConfigMap({ namespace, name: NAME }).catch((error: unknown) => {
      if (!isStatus(error, 404)) throw error;
    });
  });
}
