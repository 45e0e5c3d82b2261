import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type ApiRequest, FORCED_APPLY_QUERY, sendApiRequest } from "../apiRequest.ts";
import { EMBEDDED_NETWORK, type EmbeddedClusterPaths } from "../layout.ts";
import { readAdminToken } from "./pki.ts";

/** The fields of a Kubernetes object that the code in this folder reads. */
export interface MinimalKubeObject {
  apiVersion?: string;
  kind?: string;
  metadata: { name: string; namespace?: string };
  spec?: {
    unschedulable?: boolean;
    taints?: { key: string }[];
    nodeName?: string;
    nodeAffinity?: { required?: { nodeSelectorTerms: { matchExpressions?: { key: string; values?: string[] }[] }[] } };
  };
  status?: { phase?: string; conditions?: { type: string; status: string; lastHeartbeatTime?: string }[] };
}

/**
 * Calls the cluster's API server as the administrator. It does not read the kubeconfig, which other tools may have changed.
 * @returns the response body as text
 * @throws Error if there is no response or its status is not 2xx
 */
export async function callEmbeddedApiServer(
  paths: EmbeddedClusterPaths,
  path: string,
  request?: ApiRequest,
): Promise<string> {
  const ca = readFileSync(join(paths.pki, "ca.crt"));
  const credentials = { token: readAdminToken(paths) };
  return await sendApiRequest({ server: EMBEDDED_NETWORK.api, ca, credentials }, path, request);
}

/** Applies one object with server-side apply at its path, such as `/apis/storage.k8s.io/v1/storageclasses/standard`. */
export async function applyClusterObject(paths: EmbeddedClusterPaths, path: string, object: object): Promise<void> {
  await callEmbeddedApiServer(paths, `${path}?${FORCED_APPLY_QUERY}`, { method: "PATCH", body: object });
}

/** Deletes one object without a grace period. It is not an error if the object is already gone. */
export async function deleteClusterObject(paths: EmbeddedClusterPaths, path: string): Promise<void> {
  await callEmbeddedApiServer(paths, `${path}?gracePeriodSeconds=0`, { method: "DELETE", mayBeMissing: true });
}

/** Returns all objects of a collection. */
export async function listClusterObjects(paths: EmbeddedClusterPaths, path: string): Promise<MinimalKubeObject[]> {
  return (JSON.parse(await callEmbeddedApiServer(paths, path)) as { items: MinimalKubeObject[] }).items;
}

/** Returns whether the object has a condition of this type with the status `True`. */
export function isConditionTrue(object: MinimalKubeObject, type: string): boolean {
  return (
    object.status?.conditions?.some((condition) => condition.type === type && condition.status === "True") ?? false
  );
}
