/**
 * Describes the platform's objects as plain data. Deployments, rendered manifests and rules all work from this one
 * description.
 */
import type { types } from "@pulumi/kubernetes";
import type { CustomResourceOptions } from "@pulumi/pulumi";
import type { StringInput } from "./deferred.ts";
import type { Labels } from "./labels.ts";

/** The type of an object's body, for each supported kind. */
export interface ObjectBodyByKind {
  ConfigMap: types.input.core.v1.ConfigMap;
  Secret: types.input.core.v1.Secret;
  Service: types.input.core.v1.Service;
  ServiceAccount: types.input.core.v1.ServiceAccount;
  Deployment: types.input.apps.v1.Deployment;
  StatefulSet: types.input.apps.v1.StatefulSet;
  Job: types.input.batch.v1.Job;
  CronJob: types.input.batch.v1.CronJob;
  PodDisruptionBudget: types.input.policy.v1.PodDisruptionBudget;
  NetworkPolicy: types.input.networking.v1.NetworkPolicy;
  Role: types.input.rbac.v1.Role;
  RoleBinding: types.input.rbac.v1.RoleBinding;
  ClusterRole: types.input.rbac.v1.ClusterRole;
  ClusterRoleBinding: types.input.rbac.v1.ClusterRoleBinding;
  ResourceQuota: types.input.core.v1.ResourceQuota;
  LimitRange: types.input.core.v1.LimitRange;
  /** An object of a third-party kind, such as a cert-manager Certificate. */
  CustomResource: { readonly apiVersion: string; readonly kind: string; readonly spec: object };
}
export type KubernetesKind = keyof ObjectBodyByKind;

/** The Pulumi resource options that an object can set. */
export type ObjectResourceOptions = Pick<
  CustomResourceOptions,
  "protect" | "ignoreChanges" | "customTimeouts" | "deleteBeforeReplace" | "retainOnDelete" | "aliases"
>;

interface ObjectDescription<K extends KubernetesKind> {
  readonly kind: K;
  /** The last part of the resource name. It identifies the resource in the state. */
  readonly id: string;
  readonly name: string;
  /** Defaults to the platform's namespace. Cluster-scoped objects have no namespace. */
  readonly namespace?: StringInput;
  readonly labels: Labels;
  readonly annotations?: Readonly<Record<string, StringInput>>;
  /** The object without its metadata. It may contain deferred values (see components/shared/deferred.ts). */
  readonly body: Omit<ObjectBodyByKind[K], "metadata">;
  /**
   * The ids of the objects that must be created first. For an object in another component spec, write `component/id`.
   */
  readonly after?: readonly string[];
  readonly options?: ObjectResourceOptions;
}
export type KubernetesObjectSpec<K extends KubernetesKind> = { [Each in K]: ObjectDescription<Each> }[K];

/** A password that is generated once and stored in the state. Objects refer to it with `deferred(id)`. */
export interface GeneratedPasswordSpec {
  readonly kind: "Password";
  readonly id: string;
}

/** The id of a Kafka cluster. It is generated once and never changes. */
export interface GeneratedIdSpec {
  readonly kind: "RandomId";
  readonly id: string;
  readonly options?: ObjectResourceOptions;
}

/**
 * A namespace that the stack creates, or an existing namespace that it only uses. Objects refer to it with
 * `deferredNamespaceName(name)`.
 */
export interface NamespaceSpec {
  readonly kind: "Namespace";
  readonly id: string;
  readonly name: string;
  readonly create: boolean;
  readonly labels: Labels;
  readonly options?: ObjectResourceOptions;
}

/**
 * A value that something outside the program writes to a Secret. It is read once the Secret exists, and objects refer
 * to it with `deferred(id)`.
 */
export interface ExternallyWrittenSecretValue {
  readonly kind: "Issued";
  readonly id: string;
  readonly secret: string;
  readonly key: string;
  /** The id of the object that fills the Secret, or an empty string if a person creates the Secret. */
  readonly by: string;
  /** If true, the state stores the value as a secret, and a missing key is an error. By default the value is public. */
  readonly isSecret?: boolean;
}

/** The objects that make up one ComponentResource. Its type and name are part of their URNs. */
export interface ComponentSpec {
  readonly kind: "Group";
  /** The resource type, such as `KafkaVolumes`. */
  readonly type: string;
  readonly id: string;
  readonly objects: readonly PlatformObject[];
  readonly after?: readonly string[];
}
export type PlatformObject =
  | KubernetesObjectSpec<KubernetesKind>
  | GeneratedPasswordSpec
  | GeneratedIdSpec
  | NamespaceSpec
  | ExternallyWrittenSecretValue
  | ComponentSpec;

type PlatformObjectOfKind<K> = Extract<PlatformObject, { readonly kind: K }>;

/** Returns all objects that are sent to Kubernetes, including those in nested component specs. */
export const listKubernetesObjects = (
  objects: readonly PlatformObject[],
): (KubernetesObjectSpec<KubernetesKind> | NamespaceSpec)[] =>
  objects.flatMap((object) => {
    if (object.kind === "Group") return listKubernetesObjects(object.objects);
    return object.kind === "Password" || object.kind === "RandomId" || object.kind === "Issued" ? [] : [object];
  });

type ObjectWithBody = KubernetesObjectSpec<KubernetesKind>;

/** Returns the specs with `change` applied to each Kubernetes object except Namespaces, also in nested component specs. */
export function mapKubernetesObjects(
  specs: readonly ComponentSpec[],
  change: (object: ObjectWithBody) => ObjectWithBody,
): ComponentSpec[] {
  const inGroup = (group: ComponentSpec): ComponentSpec => ({ ...group, objects: group.objects.map(inObject) });
  function inObject(object: PlatformObject): PlatformObject {
    if (object.kind === "Group") return inGroup(object);
    return "body" in object ? change(object) : object;
  }
  return specs.map(inGroup);
}

/** Adds Pulumi's property paths to the object's option `ignoreChanges`. */
export const withIgnoredChanges = (object: ObjectWithBody, paths: readonly string[]): ObjectWithBody => ({
  ...object,
  options: { ...object.options, ignoreChanges: [...(object.options?.ignoreChanges ?? []), ...paths] },
});

/** Returns all objects of one kind, including those in nested component specs. */
export const filterByKind = <K extends KubernetesKind>(
  objects: readonly PlatformObject[],
  kind: K,
): PlatformObjectOfKind<K>[] =>
  objects.flatMap((object) =>
    object.kind === "Group"
      ? filterByKind(object.objects, kind)
      : object.kind === kind
        ? [object as PlatformObjectOfKind<K>]
        : [],
  );

/**
 * The name, replica count, pod template and volume claims of a StatefulSet, Deployment or Job. The fields are typed as
 * plain values rather than Pulumi inputs, so callers can read them without a cast.
 */
export interface WorkloadSummary {
  readonly name: string;
  readonly app: string;
  readonly replicas: number;
  readonly template: {
    readonly spec: { readonly containers: readonly Container[]; readonly initContainers?: readonly Container[] };
  };
  readonly claims: readonly Claim[];
}
interface Container {
  readonly image: string;
  readonly resources: { readonly requests: { readonly cpu: string; readonly memory: string } };
}
interface Claim {
  readonly metadata: { readonly name: string };
  readonly spec: { readonly resources: { readonly requests: { readonly storage: string } } };
}

export const listWorkloads = (
  objects: readonly PlatformObject[],
  ...kinds: ("StatefulSet" | "Deployment" | "Job")[]
): WorkloadSummary[] =>
  kinds.flatMap((kind) =>
    filterByKind(objects, kind).map(({ name, labels, body }) => {
      const {
        replicas = 1,
        template,
        volumeClaimTemplates: claims = [],
      } = body.spec as unknown as Omit<WorkloadSummary, "replicas"> & {
        readonly replicas?: number;
        readonly volumeClaimTemplates?: readonly Claim[];
      };
      return { name, app: labels["app"] ?? "", replicas, template, claims };
    }),
  );

/** Returns the container images of all workloads, without duplicates. */
export const listContainerImages = (objects: readonly PlatformObject[]): string[] => [
  ...new Set(
    listWorkloads(objects, "StatefulSet", "Deployment", "Job").flatMap(({ template }) =>
      [...template.spec.containers, ...(template.spec.initContainers ?? [])].map(({ image }) => image),
    ),
  ),
];

export const componentSpec = (
  type: string,
  id: string,
  objects: readonly PlatformObject[],
  after: readonly string[] = [],
): ComponentSpec => ({
  kind: "Group",
  type,
  id,
  objects,
  after,
});

export const objectIds = (objects: readonly PlatformObject[]): string[] => objects.map(({ id }) => id);
