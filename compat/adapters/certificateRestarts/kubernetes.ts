/** Reads Certificates and pods in this pod's namespace, and evicts pods, through the API server. */

import type {
  CertManagerCertificate,
  NodeSetCertificateState,
  PodWithStartTime,
  StatefulSetCertificateRef,
} from "../../../components/rollout/job/renewals/nodes.ts";
import {
  type ApiServerClient,
  bodyOrUndefined,
  responseBodyOrThrow,
} from "../../../components/shared/runtime/apiServer.ts";
import { TransientError } from "../../../kafka/client/retry.ts";

export interface NodePodClient {
  /** Reads the Certificate and the pods of each node set. */
  look(sets: readonly StatefulSetCertificateRef[]): Promise<NodeSetCertificateState[]>;
  /**
   * Evicts a pod the way a node drain does, so its PodDisruptionBudget applies.
   * @returns the reason why the pod cannot be evicted now, or undefined if the eviction was accepted
   * @throws Error with the API server's message if retrying cannot help
   */
  evict(name: string, uid: string): Promise<string | undefined>;
}

export function createNodePodClient({ namespace, send }: ApiServerClient): NodePodClient {
  const pod = (name: string) => ({ api: "api/v1", plural: "pods", name });
  const certificate = (name: string) => ({ api: "apis/cert-manager.io/v1", plural: "certificates", name });
  const readSet = async ({
    name,
    replicas,
    certificate: of,
  }: StatefulSetCertificateRef): Promise<NodeSetCertificateState> => {
    const found = bodyOrUndefined(await send<CertManagerCertificate>("GET", certificate(of)), `certificate ${of}`);
    const names = Array.from({ length: replicas }, (_, ordinal) => `${name}-${ordinal}`);
    const nodes = names.map(async (podName) => ({
      name: podName,
      pod: bodyOrUndefined(await send<PodWithStartTime>("GET", pod(podName)), `pod ${podName}`),
    }));
    return { certificate: { name: of, found }, nodes: await Promise.all(nodes) };
  };
  return {
    look: (sets) => Promise.all(sets.map(readSet)),
    evict: async (name, uid) => {
      const eviction = {
        apiVersion: "policy/v1",
        kind: "Eviction",
        metadata: { name, namespace },
        // Evict only the pod that was checked, never a newer pod with the same name.
        deleteOptions: { preconditions: { uid } },
      };
      try {
        const answer = await send("POST", { ...pod(name), subresource: "eviction" }, eviction);
        if (answer.code === 404) return `pod ${name} has already been deleted`;
        responseBodyOrThrow(answer, `pod ${name}`);
        return undefined;
      } catch (error) {
        if (error instanceof TransientError) return error.message;
        throw error;
      }
    },
  };
}
