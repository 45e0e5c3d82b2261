/**
 * Derives the rights that a deployer needs from the objects of a stack. docs/platforms/permissions.md is tested against
 * this list.
 */
import type { V1PolicyRule } from "@kubernetes/client-node";
import { certManager } from "../../components/certificates/index.ts";
import { CUSTOM_HOST_ACCESS } from "../../components/externalAccess/openshiftRoutes.ts";
import type { Settings } from "../../components/settings.ts";
import { apiGroupOfKind, RBAC_GROUP, resourceOfKind } from "../../components/shared/api/resources.ts";
import { plainNamespaceName } from "../../components/shared/deferred.ts";
import {
  type KubernetesKind,
  type KubernetesObjectSpec,
  listKubernetesObjects,
  type NamespaceSpec,
} from "../../components/shared/objects.ts";
import { componentSpecsForSettings } from "../contents.ts";

/** A question for the API server's authorizer. */
export interface Access {
  readonly verb: string;
  readonly group: string;
  /** A resource such as `pods`, or a subresource such as `pods/eviction`. */
  readonly resource: string;
  /** Empty for the whole cluster. Kubernetes authorizes a request for a Namespace within that namespace. */
  readonly namespace: string;
  /** One of the objects in question. A deployer may have the right for certain names only. */
  readonly name?: string | undefined;
}

export interface Right extends Access {
  /**
   * Why the deployer needs the right:
   * - `deploy`: this deployment fails or hangs without it.
   * - `grant`: one of the stack's roles contains it, and RBAC lets nobody grant a right that they lack.
   * - `remove`: a later deployment or `destroy` needs it to delete an object.
   */
  readonly purpose: "deploy" | "grant" | "remove";
  /** Set if only the installation of cert-manager needs the right. */
  readonly isForCertManager?: true;
}

/** The provider uses server-side apply, which is a `patch` that also needs `create` if the object is new. */
const APPLY_VERBS = ["get", "create", "patch"];
const WATCH_VERBS = ["list", "watch"];

/** The other resources that the provider watches while it waits for a workload. */
const WATCHED_WITH: Readonly<Partial<Record<KubernetesKind, readonly (readonly [group: string, resource: string])[]>>> =
  {
    StatefulSet: [["", "pods"]],
    Job: [["", "pods"]],
    Deployment: [
      ["", "pods"],
      ["", "persistentvolumeclaims"],
      ["apps", "replicasets"],
    ],
  };

/** A sample of what cert-manager's chart creates. In practice, only a cluster administrator can install the chart. */
const CERT_MANAGER_RESOURCES = [
  ["apiextensions.k8s.io", "customresourcedefinitions"],
  ["admissionregistration.k8s.io", "validatingwebhookconfigurations"],
] as const;

export const accessKey = ({ verb, group, resource, namespace }: Access): string =>
  [verb, group, resource, namespace].join(" ");

export const rightKey = (right: Right): string => `${accessKey(right)} ${right.purpose}`;

/** Lists each right once for each purpose. */
export function listRequiredRights(settings: Settings): Right[] {
  const home = settings.namespace.name;
  const installsCertManager = certManager.isEnabled(settings);
  const rights = [
    ...listKubernetesObjects(componentSpecsForSettings(settings)).flatMap((object) =>
      object.kind === "Namespace" ? namespaceRights(object) : objectRights(object, home),
    ),
    // Every stack writes the identity Secret, which belongs to no component.
    ...withVerbs(APPLY_VERBS, { group: "", resource: "secrets", namespace: home, purpose: "deploy" }),
    ...(installsCertManager ? CERT_MANAGER_RESOURCES : []).map(
      ([group, resource]): Right => ({
        verb: "create",
        group,
        resource,
        namespace: "",
        purpose: "deploy",
        isForCertManager: true,
      }),
    ),
  ];
  return [...new Map(rights.map((right) => [rightKey(right), right])).values()];
}

/** Returns the two rights that together exempt a deployer from holding a right that a role grants. */
export const escalationRights = ({ namespace }: Access): Access[] =>
  ["escalate", "bind"].map((verb) => ({
    verb,
    group: RBAC_GROUP,
    resource: namespace === "" ? "clusterroles" : "roles",
    namespace,
  }));

const withVerbs = (verbs: readonly string[], right: Omit<Right, "verb">): Right[] =>
  verbs.map((verb) => ({ verb, ...right }));

function namespaceRights({ name, create }: NamespaceSpec): Right[] {
  const target = { group: "", resource: "namespaces", namespace: name, name };
  return [
    ...withVerbs(create ? APPLY_VERBS : ["get"], { ...target, purpose: "deploy" }),
    ...withVerbs(create ? ["delete"] : [], { ...target, purpose: "remove" }),
  ];
}

function objectRights(object: KubernetesObjectSpec<KubernetesKind>, home: string): Right[] {
  const { kind, name, annotations = {} } = object;
  const namespace = kind.startsWith("Cluster") ? "" : plainNamespaceName(object.namespace ?? home);
  const target =
    object.kind === "CustomResource"
      ? { group: object.body.apiVersion.split("/")[0] ?? "", resource: resourceOfKind(object.body.kind), namespace }
      : { group: apiGroupOfKind(kind), resource: resourceOfKind(kind), namespace };
  const watched = "pulumi.com/skipAwait" in annotations ? undefined : WATCHED_WITH[kind];
  const isAwaited = watched !== undefined || "pulumi.com/waitFor" in annotations;
  const isRoute = object.kind === "CustomResource" && object.body.kind === "Route";
  const rules = object.kind === "Role" || object.kind === "ClusterRole" ? (object.body.rules as V1PolicyRule[]) : [];
  return [
    ...withVerbs(APPLY_VERBS, { ...target, name, purpose: "deploy" }),
    ...(isRoute ? [{ ...CUSTOM_HOST_ACCESS, namespace, purpose: "deploy" } as const] : []),
    ...withVerbs(["delete"], { ...target, name, purpose: "remove" }),
    // The provider also watches an object to learn when its deletion has finished.
    ...withVerbs(WATCH_VERBS, { ...target, purpose: isAwaited ? "deploy" : "remove" }),
    ...(watched ?? []).flatMap(([group, resource]) =>
      withVerbs(WATCH_VERBS, { group, resource, namespace, purpose: "deploy" }),
    ),
    ...rules.flatMap((rule) => grantedRights(rule, namespace)),
  ];
}

export const grantedRights = (
  { apiGroups = [], resources = [], resourceNames = [], verbs }: V1PolicyRule,
  namespace: string,
): Right[] =>
  apiGroups.flatMap((group) =>
    resources.flatMap((resource) =>
      withVerbs(verbs, { group, resource, namespace, name: resourceNames[0], purpose: "grant" }),
    ),
  );
