import { readFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { LocalSetupError, messageFromThrownValue } from "../errors.ts";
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
 * The timeout is generous because the API server responds slowly while the machine is also building or running tests.
 */
const RESPONSE_TIMEOUT_MS = 30_000;

/**
 * Calls the cluster's API server as the administrator.
 * @returns the response body as text
 * @throws LocalSetupError if there is no response or its status is not 2xx
 */
export async function callEmbeddedApiServer(
  paths: EmbeddedClusterPaths,
  method: string,
  path: string,
  body?: unknown,
): Promise<string> {
  const ca = readFileSync(join(paths.pki, "ca.crt"));
  return await new Promise((resolve, reject) => {
    const headers = {
      authorization: `Bearer ${readAdminToken(paths)}`,
      "content-type": "application/apply-patch+yaml",
    };
    const call = request(
      new URL(path, EMBEDDED_NETWORK.api),
      { method, ca, headers, timeout: RESPONSE_TIMEOUT_MS, agent: false },
      (response) => {
        let text = "";
        response.setEncoding("utf8");
        response.on("data", (chunk: string) => (text += chunk));
        response.on("end", () => {
          const status = response.statusCode ?? 0;
          if (status >= 200 && status < 300) resolve(text);
          else reject(new LocalSetupError(`${method} ${path} answered ${status}: ${text.slice(0, 500)}`));
        });
      },
    );
    call.on("error", reject);
    call.on("timeout", () =>
      call.destroy(new LocalSetupError(`${method} ${path} got no response within ${RESPONSE_TIMEOUT_MS / 1000} s`)),
    );
    call.end(body === undefined ? undefined : JSON.stringify(body));
  });
}

/** Applies one object with server-side apply at its path, such as `/apis/storage.k8s.io/v1/storageclasses/standard`. */
export async function applyClusterObject(paths: EmbeddedClusterPaths, path: string, object: object): Promise<void> {
  await callEmbeddedApiServer(paths, "PATCH", `${path}?fieldManager=kafka-platform-local&force=true`, object);
}

/** Deletes one object without a grace period. It is not an error if the object is already gone. */
export async function deleteClusterObject(paths: EmbeddedClusterPaths, path: string): Promise<void> {
  await callEmbeddedApiServer(paths, "DELETE", `${path}?gracePeriodSeconds=0`).catch((error: unknown) => {
    if (!messageFromThrownValue(error).includes(" answered 404: ")) throw error;
  });
}

/** Returns all objects of a collection. */
export async function listClusterObjects(paths: EmbeddedClusterPaths, path: string): Promise<MinimalKubeObject[]> {
  return (JSON.parse(await callEmbeddedApiServer(paths, "GET", path)) as { items: MinimalKubeObject[] }).items;
}

/** Returns whether the object has a condition of this type with the status `True`. */
export function isConditionTrue(object: MinimalKubeObject, type: string): boolean {
  return (
    object.status?.conditions?.some((condition) => condition.type === type && condition.status === "True") ?? false
  );
}
