/** Lists the platform's workloads, and the Services, ConfigMaps and Secrets that its pods and its clients need. */
import type { V1PodSpec } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { plainNamespaceName } from "../../components/shared/deferred.ts";
import type { PlatformObject } from "../../components/shared/objects.ts";
import { listRequiredReferences } from "../../stacks/clusterCheck/podReferences.ts";
import { componentSpecsForSettings, ignoreObjectGenerationError } from "../../stacks/contents.ts";
import type { Deployment, ObjectReference } from "./deployed.ts";
import { nodeRoleOf, type Workloads } from "./workloads.ts";

const NEEDED_KINDS = ["Service", "ConfigMap", "Secret", "Deployment", "StatefulSet"] as const;
export type NeededKind = (typeof NEEDED_KINDS)[number];

export interface NeededObject extends ObjectReference {
  readonly kind: NeededKind;
  /** The workloads whose pods cannot start without the object. */
  readonly users: readonly string[];
  /** Whether a deployment creates the object. */
  readonly isManaged: boolean;
  /** False if only the stack file refers to the object, because the file may be ahead of the cluster. */
  readonly isCertain: boolean;
}

interface DeclaredObject extends ObjectReference {
  /** The name of the Pulumi resource. */
  readonly resource: string;
}

const keyOf = ({ kind, namespace, name }: ObjectReference): string => `${kind}/${namespace}/${name}`;

export function listNeededObjects(
  settings: Settings,
  workloads: Workloads,
  deployment: Deployment | undefined,
): NeededObject[] {
  const namespace = settings.namespace.name;
  const declared = listDeclaredObjects(
    ignoreObjectGenerationError(() => componentSpecsForSettings(settings)),
    namespace,
  );
  const managed = new Set([...declared, ...(deployment?.objects ?? [])].map(keyOf));
  const needed = new Map<string, NeededObject>();
  const add = (object: ObjectReference, isCertain: boolean, user?: string): void => {
    const [key, kind] = [keyOf(object), NEEDED_KINDS.find((candidate) => candidate === object.kind)];
    const users = [...new Set([needed.get(key)?.users ?? [], user ?? []].flat())];
    if (kind) needed.set(key, { ...object, kind, users, isManaged: managed.has(key), isCertain });
  };
  if (deployment && deployment.progress !== "none") {
    const dropped = declared.filter(({ resource }) => deployment.droppedResources.includes(resource));
    for (const object of [...deployment.objects, ...dropped]) add(object, true);
  } else {
    // The workloads show what pods need, so the stack file is used only for what clients need.
    const forClients = declared.filter(({ kind, resource }) => kind === "Service" || resource.startsWith("clients-"));
    for (const object of forClients) add(object, object.kind === "Service" && object.name === settings.names.bootstrap);
  }
  for (const [user, pod] of listPodSpecs(workloads))
    for (const reference of pod ? listRequiredReferences(pod) : []) add({ ...reference, namespace }, true, user);
  for (const { spec } of workloads.statefulSets)
    if (spec?.serviceName) add({ kind: "Service", namespace, name: spec.serviceName }, true);
  return [...needed.values()];
}

function listDeclaredObjects(objects: readonly PlatformObject[], namespace: string, prefix = ""): DeclaredObject[] {
  return objects.flatMap((object) => {
    const resource = prefix + object.id;
    if (object.kind === "Group") return listDeclaredObjects(object.objects, namespace, `${resource}-`);
    if (!("body" in object)) return [];
    return {
      kind: object.kind,
      name: object.name,
      namespace: plainNamespaceName(object.namespace ?? namespace),
      resource,
    };
  });
}

/** Prefers templates to pods, because an old pod may refer to an object that a deployment has rightly deleted. */
function listPodSpecs({
  statefulSets,
  deployments,
  cronJobs,
  pods,
}: Workloads): (readonly [user: string | undefined, pod: V1PodSpec | undefined])[] {
  return [
    ...[...statefulSets, ...deployments]
      .filter(({ spec }) => spec?.replicas !== 0)
      .map(({ metadata, spec }) => [metadata?.name, spec?.template.spec] as const),
    ...cronJobs
      .filter(({ spec }) => !spec.suspend)
      .map(({ metadata, spec }) => [metadata?.name, spec.jobTemplate.spec?.template.spec] as const),
    ...(statefulSets.length === 0 ? pods : [])
      .filter((pod) => nodeRoleOf(pod) !== undefined)
      .map(({ metadata, spec }) => [metadata?.name, spec] as const),
  ];
}
