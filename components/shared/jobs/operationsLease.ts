/** What a Job needs in order to hold the Lease of components/shared/runtime/lease.ts. */
import type { types } from "@pulumi/kubernetes";

/** The Lease that a Job must hold while it moves replicas or stops pods. */
export const OPERATIONS_LEASE = "kafka-operations";

/** The ServiceAccount that owns the Lease. Every platform has it, so Kubernetes deletes the Lease with the platform. */
export const LEASE_OWNER_ACCOUNT = "kafka-rollout";

const fromPodLabel = (name: string, label: string) => ({
  name,
  valueFrom: { fieldRef: { fieldPath: `metadata.labels['batch.kubernetes.io/${label}']` } },
});

/** The variables that identify the holder. A command uses the Lease only if its pod has them. */
export const LEASE_HOLDER_ENV = [fromPodLabel("JOB_NAME", "job-name"), fromPodLabel("JOB_UID", "controller-uid")];

/** The first Job creates the Lease, and Kubernetes cannot limit the verb `create` to a name. */
export const LEASE_RULES: readonly types.input.rbac.v1.PolicyRule[] = [
  { apiGroups: ["coordination.k8s.io"], resources: ["leases"], verbs: ["create"] },
  {
    apiGroups: ["coordination.k8s.io"],
    resources: ["leases"],
    resourceNames: [OPERATIONS_LEASE],
    verbs: ["get", "patch"],
  },
  { apiGroups: [""], resources: ["serviceaccounts"], resourceNames: [LEASE_OWNER_ACCOUNT], verbs: ["get"] },
];
