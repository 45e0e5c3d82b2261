/**
 * Finds the volumes that a destroyed stack left in its namespace, and the identity Secret, which stores the cluster id
 * and passwords for those volumes. This file queries the API server directly, because Pulumi's Kubernetes provider
 * fails if it is asked to read an object that does not exist.
 */
import type { Settings } from "../../components/settings.ts";
import type { GeneratedValues } from "../../components/shared/generatedValues.ts";
import { loadKubernetesClient } from "../apiServer/lazyClient.ts";

export interface ExistingVolumes {
  /** The generated values in the identity Secret, or undefined if there is no such Secret. */
  readonly drawn?: GeneratedValues | undefined;
  /** The names of all PersistentVolumeClaims in the namespace. */
  readonly claims: readonly string[];
}

export type VolumeLookup = (
  settings: Pick<Settings, "kubernetes" | "namespace">,
  secret: string,
) => Promise<ExistingVolumes>;

/**
 * Reads the identity Secret and lists the claims in the namespace.
 * @throws Error if the API server does not respond
 */
export const findVolumesInCluster: VolumeLookup = async ({ kubernetes, namespace: { name: namespace } }, secret) => {
  const { core, ignoreStatus } = await loadKubernetesClient(kubernetes);
  // Treat a 403 for both requests as an empty namespace. A user without read access could not have deployed there, so
  // the namespace and its permissions have yet to be created.
  const secretRequest = core.readNamespacedSecret({ namespace, name: secret }).catch(ignoreStatus(404));
  const [secretResult, claimList] = await Promise.all([
    secretRequest.then((found) => ({ found }), ignoreStatus(403)),
    core.listNamespacedPersistentVolumeClaim({ namespace }).catch(ignoreStatus(403, 404)),
  ]);
  const claims = (claimList?.items ?? []).map(({ metadata }) => metadata?.name ?? "");
  // Fail if the claims are readable but the Secret is not, as with the `view` role, because the Secret may exist.
  if (secretResult === undefined && claims.length > 0) throw new Error(`no permission to read Secret ${secret}`);
  if (secretResult?.found === undefined) return { claims };
  const values = Object.entries(secretResult.found.data ?? {}).map(([key, value]) => [
    key,
    Buffer.from(value, "base64").toString(),
  ]);
  return { drawn: Object.fromEntries(values) as GeneratedValues, claims };
};
