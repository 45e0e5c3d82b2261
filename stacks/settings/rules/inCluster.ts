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
    "Before nodes restart, the quorum keeps its majority without one controller, all replicas are in sync and no partition is being reassigned: otherwise a rolling restart could stop writes or lose records.",
};

export const IN_CLUSTER_RULES = [PREFLIGHT_RULE] as const;

/** The rules that stacks/clusterCheck/ checks against the API server, each with the highest severity that it reports. */
export const CLUSTER_RULES = [
  {
    id: "namespace-missing",
    severity: "error",
    overridable: true,
    summary: "A namespace that the stack uses without creating it exists.",
  },
  {
    id: "permission-missing",
    severity: "error",
    overridable: true,
    summary:
      "The account has the rights for the objects that the deployment adds. A preview with a read-only account is not refused.",
  },
  {
    id: "cert-manager-missing",
    severity: "error",
    overridable: true,
    summary: "The cluster has cert-manager before the stack gets its first Certificate, unless the stack installs it.",
  },
  {
    id: "prometheus-operator-missing",
    severity: "error",
    overridable: true,
    summary:
      "The cluster has the CRDs of Prometheus Operator before the stack gets a PodMonitor, PrometheusRule or AlertmanagerConfig.",
  },
  {
    id: "gateway-api-missing",
    severity: "error",
    overridable: true,
    summary: "The cluster has Gateway API 1.5 or later before the stack gets its first TLSRoute.",
  },
  {
    id: "storage-class-missing",
    severity: "error",
    overridable: true,
    summary: "Each new claim has a StorageClass, the cluster's default class or a free PersistentVolume.",
  },
  {
    id: "storage-class-immediate",
    severity: "warning",
    overridable: true,
    summary: "In a cluster with several zones, the StorageClass waits for the pod before it creates a volume.",
  },
  {
    id: "storage-class-shared",
    severity: "warning",
    overridable: true,
    summary: "The StorageClass provides block storage, and not a network file system such as NFS, EFS or Azure Files.",
  },
  {
    id: "hosts-too-few",
    severity: "warning",
    overridable: true,
    summary: "With required anti-affinity, there is a Kubernetes node for each pod of a StatefulSet.",
  },
  {
    id: "host-spread-ignored",
    severity: "warning",
    overridable: true,
    summary: "If small pods prefer separate hosts and separate zones, the Kubernetes nodes have a zone label.",
  },
  {
    id: "zones-too-few",
    severity: "error",
    overridable: true,
    summary:
      "With rack awareness, the Kubernetes nodes are in three zones, or in one zone per pod. It is a warning if the stack file sets `rackAwareness.strict`, or the stack has volumes already.",
  },
  {
    id: "zones-without-room",
    severity: "warning",
    overridable: true,
    summary: "With rack awareness, enough zones have a Kubernetes node with room for a pod.",
  },
  {
    id: "zones-not-strict",
    severity: "warning",
    overridable: true,
    summary: "A new stack with rack awareness has strict limits per zone, or its stack file turns them off.",
  },
  {
    id: "priority-class-missing",
    severity: "error",
    overridable: true,
    summary: "The PriorityClass in `scheduling.priorityClass` exists.",
  },
  {
    id: "admission-refused",
    severity: "error",
    overridable: true,
    summary: "The cluster admits each new or changed workload, and a pod from its template, in a dry run.",
  },
  {
    id: "admission-changes-resources",
    severity: "warning",
    overridable: true,
    summary: "The cluster does not change the CPU or memory of a container when it admits the pod.",
  },
  {
    id: "cluster-check-skipped",
    severity: "warning",
    overridable: true,
    summary: "The account has the rights to make every check.",
  },
] as const satisfies readonly (OverridableRule & { readonly severity: ProblemSeverity; readonly summary: string })[];

export type ClusterRuleId = (typeof CLUSTER_RULES)[number]["id"];
