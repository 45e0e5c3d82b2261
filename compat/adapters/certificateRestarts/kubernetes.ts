/** The client through which the released renewal loop reads Certificates and pods, and evicts pods. */

import type {
  CertManagerCertificate,
  NodeSetCertificateState,
  StatefulSetCertificateRef,
} from "../../../components/rollout/job/renewals/nodes.ts";
import { evictPod, readPod } from "../../../components/rollout/job/restart/pods.ts";
import { type ApiServerClient, bodyOrUndefined } from "../../../components/shared/runtime/apiServer.ts";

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

export function createNodePodClient(api: ApiServerClient): NodePodClient {
  const certificate = (name: string) => ({ api: "apis/cert-manager.io/v1", plural: "certificates", name });
  const readSet = async ({
    name,
    replicas,
    certificate: of,
  }: StatefulSetCertificateRef): Promise<NodeSetCertificateState> => {
    const found = bodyOrUndefined(await api.send<CertManagerCertificate>("GET", certificate(of)), `certificate ${of}`);
    const names = Array.from({ length: replicas }, (_, ordinal) => `${name}-${ordinal}`);
    const nodes = names.map(async (podName) => ({
      name: podName,
      pod: await readPod(api, podName),
    }));
    return { certificate: { name: of, found }, nodes: await Promise.all(nodes) };
  };
  return {
    look: (sets) => Promise.all(sets.map(readSet)),
    evict: (name, uid) => evictPod(api, name, uid),
  };
}
