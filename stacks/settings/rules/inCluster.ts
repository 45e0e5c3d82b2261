/**
 * Rules that are checked against the cluster before a change. They can be listed in `allowUnsafe` like any
 * other rule.
 */

import type { SettingsRule } from "../../../components/rule.ts";
import type { ProblemSeverity } from "../../../components/shared/settings/problem.ts";
import type { OverridableRule } from "./allowUnsafe.ts";

export const PREFLIGHT_RULE: OverridableRule & Pick<SettingsRule, "summary"> = {
  id: "preflight",
  overridable: true,
  expires: true,
  summary:
    "Before nodes restart, the quorum must be able to lose a controller, all replicas must be in sync, and no reassignment may be running. Otherwise the restart could stop writes or lose records.",
};

export const IN_CLUSTER_RULES = [PREFLIGHT_RULE] as const;

/** The warnings of stacks/state/manualChanges.ts. They only report what a deployment does, so they cannot be overridden. */
export const MANUAL_CHANGE_RULES = [
  {
    id: "changed-by-hand",
    severity: "warning",
    summary:
      "Fields that the stack manages should not be changed by hand, for example with `kubectl scale`, because a deployment overwrites them.",
  },
  {
    id: "manual-changes-not-checked",
    severity: "warning",
    summary:
      "The preview must be able to list the running objects. Otherwise it cannot show changes made by hand, and updating such a field fails with a conflict.",
  },
] as const;

/** The rules that stacks/clusterCheck/ checks against the API server, each with the highest severity that it reports. */
export const CLUSTER_RULES = [
  {
    id: "namespace-missing",
    severity: "error",
    overridable: true,
    summary: "A namespace that the stack does not create must already exist.",
  },
  {
    id: "permission-missing",
    severity: "error",
    overridable: true,
    summary:
      "The account must have the rights for the objects that the deployment adds. A read-only account can still preview.",
  },
  {
    id: "cert-manager-missing",
    severity: "error",
    overridable: true,
    summary:
      "The cluster must have cert-manager before the stack gets its first Certificate, unless the stack installs it.",
  },
  {
    id: "prometheus-operator-missing",
    severity: "error",
    overridable: true,
    summary:
      "The cluster must have the CRDs of Prometheus Operator before the stack gets a PodMonitor, PrometheusRule or AlertmanagerConfig.",
  },
  {
    id: "gateway-api-missing",
    severity: "error",
    overridable: true,
    summary: "The cluster must have Gateway API 1.5 or later before the stack gets its first TLSRoute.",
  },
  {
    id: "listener-secret-missing",
    severity: "error",
    overridable: true,
    summary: "The Secret in a listener's `certificate.secret` must exist before brokers start or restart.",
  },
  {
    id: "storage-class-missing",
    severity: "error",
    overridable: true,
    summary: "Each new claim needs an existing StorageClass, the cluster's default class or a free PersistentVolume.",
  },
  {
    id: "storage-class-immediate",
    severity: "warning",
    overridable: true,
    summary: "In a cluster with several zones, the StorageClass should wait for the pod before it creates a volume.",
  },
  {
    id: "storage-class-shared",
    severity: "warning",
    overridable: true,
    summary:
      "The StorageClass should provide block storage rather than a network file system such as NFS, EFS or Azure Files.",
  },
  {
    id: "hosts-too-few",
    severity: "warning",
    overridable: true,
    summary:
      "With required anti-affinity, each pod of a StatefulSet needs its own Kubernetes node. The brokers of all pools count together.",
  },
  {
    id: "pool-without-nodes",
    severity: "warning",
    overridable: true,
    summary:
      "A pool needs a Kubernetes node that matches its zone, node selector and tolerations, and has room for a broker.",
  },
  {
    id: "host-spread-ignored",
    severity: "warning",
    overridable: true,
    summary: "If small pods prefer separate hosts and separate zones, the Kubernetes nodes need a zone label.",
  },
  {
    id: "zones-too-few",
    severity: "error",
    overridable: true,
    summary:
      "Rack awareness needs Kubernetes nodes in three zones, or in one zone per pod. This is only a warning if the stack sets `rackAwareness.strict` or already has volumes.",
  },
  {
    id: "zones-without-room",
    severity: "warning",
    overridable: true,
    summary: "With rack awareness, enough zones must have a Kubernetes node with room for a pod.",
  },
  {
    id: "zones-not-strict",
    severity: "warning",
    overridable: true,
    summary:
      "A new stack with rack awareness should have strict limits per zone, unless its stack file turns them off.",
  },
  {
    id: "priority-class-missing",
    severity: "error",
    overridable: true,
    summary: "The PriorityClass in `scheduling.priorityClass` must exist.",
  },
  {
    id: "admission-refused",
    severity: "error",
    overridable: true,
    summary: "The cluster must admit each new or changed workload, and a pod from its template, in a dry run.",
  },
  {
    id: "admission-changes-resources",
    severity: "warning",
    overridable: true,
    summary: "The cluster should not change a container's CPU or memory when it admits the pod.",
  },
  {
    id: "tiered-topic-requested",
    severity: "error",
    overridable: true,
    summary: "The remote store and its encryption keys must stay while a team has a tiered topic from a request.",
  },
  {
    id: "cluster-check-skipped",
    severity: "warning",
    overridable: true,
    summary: "The account should have the rights for every check of the cluster.",
  },
] as const satisfies readonly (OverridableRule & { readonly severity: ProblemSeverity; readonly summary: string })[];

export type ClusterRuleId = (typeof CLUSTER_RULES)[number]["id"];
