/** Maps the kinds of the platform's objects to their place in the Kubernetes API. */
import type { KubernetesKind, KubernetesObjectSpec } from "../objects.ts";

export const RBAC_GROUP = "rbac.authorization.k8s.io";

const GROUP_BY_KIND: Readonly<Partial<Record<KubernetesKind, string>>> = {
  Deployment: "apps",
  StatefulSet: "apps",
  Job: "batch",
  CronJob: "batch",
  PodDisruptionBudget: "policy",
  NetworkPolicy: "networking.k8s.io",
  Role: RBAC_GROUP,
  RoleBinding: RBAC_GROUP,
  ClusterRole: RBAC_GROUP,
  ClusterRoleBinding: RBAC_GROUP,
};

export const apiGroupOfKind = (kind: KubernetesKind): string => GROUP_BY_KIND[kind] ?? "";

export function apiVersionOf(object: KubernetesObjectSpec<KubernetesKind>): string {
  if (object.kind === "CustomResource") return object.body.apiVersion;
  const group = apiGroupOfKind(object.kind);
  return group === "" ? "v1" : `${group}/v1`;
}

export const resourceOfKind = (kind: string): string => `${kind.toLowerCase().replace(/y$/, "ie")}s`;
