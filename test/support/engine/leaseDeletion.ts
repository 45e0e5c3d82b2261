/** Lets release 0.6.0 deploy to the strict local cluster, which it cannot do with the permissions that its Jobs have. */
import { type KubeConfig, KubernetesObjectApi } from "@kubernetes/client-node";
import { OPERATIONS_LEASE } from "../../../components/shared/jobs/operationsLease.ts";

const RBAC = "rbac.authorization.k8s.io";
const HEADER = { apiVersion: `${RBAC}/v1`, metadata: { name: "kafka-platform-lease-deletion" } };
const OBJECTS = [
  {
    ...HEADER,
    kind: "ClusterRole",
    rules: [
      {
        apiGroups: ["coordination.k8s.io"],
        resources: ["leases"],
        resourceNames: [OPERATIONS_LEASE],
        verbs: ["delete"],
      },
    ],
  },
  {
    ...HEADER,
    kind: "ClusterRoleBinding",
    roleRef: { apiGroup: RBAC, kind: "ClusterRole", name: HEADER.metadata.name },
    subjects: [{ apiGroup: RBAC, kind: "Group", name: "system:serviceaccounts" }],
  },
];

/**
 * Each Job of that release makes itself the owner of the Lease, which requires the permission to delete the Lease.
 * @returns a function that revokes the permission
 */
export async function allowLeaseDeletion(kubeconfig: KubeConfig): Promise<() => Promise<unknown>> {
  const api = KubernetesObjectApi.makeApiClient(kubeconfig);
  const revoke = () => Promise.allSettled(OBJECTS.map((object) => api.delete(object)));
  await revoke();
  for (const object of OBJECTS) await api.create(object);
  return revoke;
}
