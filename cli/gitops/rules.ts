/** Decides which RBAC rules the account of the operator's pod has in each namespace. */
import type { V1PolicyRule } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { RBAC_GROUP } from "../../components/shared/api/resources.ts";
import { listKubernetesObjects } from "../../components/shared/objects.ts";
import { type Access, listRequiredRights } from "../../stacks/clusterCheck/rights.ts";
import { componentSpecsForSettings } from "../../stacks/contents.ts";

/** The key of the rules that apply to the whole cluster. */
export const CLUSTER_SCOPE = "";

const MANAGE = ["get", "list", "watch", "create", "patch", "delete"];
const rule = (group: string, resources: string[], verbs: string[] = MANAGE): V1PolicyRule => {
  const plain: unknown = { apiGroups: [group], resources, verbs };
  return plain as V1PolicyRule;
};

/** The role of docs/platforms/permissions.md. It covers every component, because any commit may enable another one. */
export const PLATFORM_NAMESPACE_RULES: readonly V1PolicyRule[] = [
  rule("", ["configmaps", "secrets", "services", "serviceaccounts", "resourcequotas", "limitranges"]),
  rule("apps", ["statefulsets", "deployments"]),
  rule("batch", ["jobs", "cronjobs"]),
  rule("policy", ["poddisruptionbudgets"]),
  rule("networking.k8s.io", ["networkpolicies"]),
  rule(RBAC_GROUP, ["roles", "rolebindings"]),
  rule("cert-manager.io", ["certificates", "issuers"]),
  rule("monitoring.coreos.com", ["podmonitors", "prometheusrules", "alertmanagerconfigs"]),
  rule("gateway.networking.k8s.io", ["tlsroutes"]),
  rule("route.openshift.io", ["routes"]),
  rule("route.openshift.io", ["routes/custom-host"], ["create"]),
  rule("", ["namespaces"], ["get"]),
  rule("", ["pods"], ["get", "list", "watch", "delete"]),
  rule("", ["persistentvolumeclaims"], ["get", "list", "watch", "patch"]),
  rule("apps", ["replicasets"], ["list", "watch"]),
  rule("", ["pods/eviction"], ["create"]),
  rule("", ["events"], ["create", "list"]),
  rule("coordination.k8s.io", ["leases"], ["get", "create", "patch"]),
  rule("", ["endpoints"], ["get", "list"]),
  rule("apps", ["deployments/scale"], ["patch"]),
];

/** No component runs pods in a client namespace, so the account has no access to the workloads there. */
const CLIENT_NAMESPACE_RULES: readonly V1PolicyRule[] = [
  rule("", ["configmaps", "secrets", "serviceaccounts"]),
  rule(RBAC_GROUP, ["roles", "rolebindings"]),
  rule("", ["namespaces"], ["get"]),
  rule("", ["events"], ["create"]),
];

export const allowsAccess = (rules: readonly V1PolicyRule[], { verb, group, resource, name }: Access): boolean =>
  rules.some(
    ({ apiGroups = [], resources = [], verbs, resourceNames }) =>
      apiGroups.includes(group) &&
      resources.includes(resource) &&
      verbs.includes(verb) &&
      (resourceNames === undefined || resourceNames.includes(name ?? "")),
  );

/**
 * Returns the rules by namespace. Installing cert-manager is left to an administrator.
 * @param settings the stack's settings with the repair enabled, as a first deployment enables it
 */
export function deployerRulesByNamespace(settings: Settings): Map<string, V1PolicyRule[]> {
  const rules = new Map<string, V1PolicyRule[]>([[settings.namespace.name, [...PLATFORM_NAMESPACE_RULES]]]);
  for (const name of Object.keys(settings.clients.namespaces))
    if (!rules.has(name)) rules.set(name, [...CLIENT_NAMESPACE_RULES]);
  const clusterObjects = listKubernetesObjects(componentSpecsForSettings(settings)).filter(({ kind }) =>
    kind.startsWith("Cluster"),
  );
  const clusterNames = [...new Set(clusterObjects.map(({ name }) => name))];
  const added = new Map<string, V1PolicyRule>();
  for (const right of listRequiredRights(settings)) {
    const { namespace, group, resource, verb, name, isForCertManager } = right;
    const granted = rules.get(namespace) ?? [];
    if (isForCertManager || allowsAccess(granted, right)) continue;
    // No commit should be able to delete the namespace of an application.
    if (resource === "namespaces" && verb === "delete") continue;
    // Without the names, the account could delete any ClusterRoleBinding of the cluster.
    const isLimited = namespace === CLUSTER_SCOPE && group === RBAC_GROUP && name !== undefined;
    const key = [namespace, group, resource, isLimited].join(" ");
    const existing = added.get(key);
    if (existing !== undefined) {
      existing.verbs.push(verb);
      continue;
    }
    const created = rule(group, [resource], [verb]);
    if (isLimited) created.resourceNames = clusterNames;
    added.set(key, created);
    rules.set(namespace, [...granted, created]);
  }
  return rules;
}
