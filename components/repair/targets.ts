/** Decides which of a stack's objects the repair watches, and what it may do to each of them. */
import type { Settings } from "../settings.ts";
import { apiVersionOf, resourceOfKind } from "../shared/api/resources.ts";
import { plainNamespaceName } from "../shared/deferred.ts";
import { IMAGE_CHECK_APP } from "../shared/labels.ts";
import {
  type ComponentSpec,
  type KubernetesKind,
  type KubernetesObjectSpec,
  listKubernetesObjects,
  listWorkloads,
} from "../shared/objects.ts";
import { getAtPath } from "../shared/settings/path.ts";
import type { ObjectAddress, RepairPolicy } from "./job/objectList.ts";

type ObjectSpec = KubernetesObjectSpec<KubernetesKind>;

export interface RepairTarget {
  readonly address: ObjectAddress;
  readonly policy: RepairPolicy;
  readonly spec: ObjectSpec;
}

const REPORT_ONLY: RepairPolicy = { ifMissing: "fail", ifEdited: "ignore" };

/** Whether the repair sends the object to the API server, even if only in a dry run. */
export const isApplied = ({ ifMissing, ifEdited }: RepairPolicy): boolean =>
  ifMissing === "create" || ifEdited !== "ignore";

/** Whether a deployment leaves the data of a ConfigMap or a Secret alone. */
export const isFilledByOthers = ({ options }: ObjectSpec): boolean => options?.ignoreChanges?.includes("data") === true;

/** Returns the targets in the order of the deployment, so that an object is created after the objects that it needs. */
export const listRepairTargets = (stack: Settings, specs: readonly ComponentSpec[]): RepairTarget[] =>
  listKubernetesObjects(specs).flatMap((spec) => {
    // A Job would run again, a cluster-scoped object needs a ClusterRole, and the preflight scales the image checks.
    if (spec.kind === "Namespace" || spec.kind === "Job" || spec.kind.startsWith("Cluster")) return [];
    if (spec.kind === "Deployment" && spec.name.startsWith(IMAGE_CHECK_APP)) return [];
    const kind = spec.kind === "CustomResource" ? spec.body.kind : spec.kind;
    const apiVersion = apiVersionOf(spec);
    const address = {
      api: `${apiVersion === "v1" ? "api" : "apis"}/${apiVersion}`,
      plural: resourceOfKind(kind),
      kind,
      namespace: plainNamespaceName(spec.namespace ?? stack.namespace.name),
      name: spec.name,
    };
    return [{ address, policy: choosePolicy(stack, spec, address), spec }];
  });

function choosePolicy(stack: Settings, spec: ObjectSpec, { kind, namespace }: ObjectAddress): RepairPolicy {
  const isAtHome = namespace === stack.namespace.name;
  // An account that writes these could extend its own permissions, or the limits of its namespace.
  if (["Role", "RoleBinding", "ResourceQuota", "LimitRange"].includes(kind)) return REPORT_ONLY;
  // cert-manager may answer a new or changed Certificate with a new key, and no client would trust that CA.
  if (kind === "Certificate" && getAtPath(spec.body, ["spec", "isCA"]) === true) return REPORT_ONLY;
  // The list lacks their content, and a Job would take an empty ConfigMap for a valid one.
  if (isAtHome && isFilledByOthers(spec)) return REPORT_ONLY;
  // People relax a budget on purpose, to drain a Kubernetes node.
  if (kind === "PodDisruptionBudget") return { ifMissing: "create", ifEdited: "warn" };
  // Undoing an edit could remove a broker that has replicas, or restart pods.
  if (kind === "StatefulSet") return { ifMissing: "create", ifEdited: "fail", claims: listClaims(spec) };
  // Whoever can create and read a Secret can obtain a token for any ServiceAccount in its namespace.
  const mayCreate = kind !== "Secret" || isAtHome || stack.repair.createClientSecrets;
  return { ifMissing: mayCreate ? "create" : "fail", ifEdited: isFilledByOthers(spec) ? "ignore" : "restore" };
}

const listClaims = (spec: ObjectSpec): string[] =>
  listWorkloads([spec], "StatefulSet").flatMap(({ name, replicas, claims }) =>
    claims.flatMap(({ metadata }) =>
      Array.from({ length: replicas }, (_, ordinal) => `${metadata.name}-${name}-${ordinal}`),
    ),
  );
