/** Objects of the platform as plain data: what an `up` registers, a rendering writes and rules look at is this one description. */
import type { types } from "@pulumi/kubernetes";
import type { CustomResourceOptions } from "@pulumi/pulumi";
import type { Labels } from "./labels.ts";
import type { Text } from "./learned.ts";

/** What each kind says beside its metadata. */
export interface Bodies {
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
  /** An object of somebody else's kind, such as cert-manager's. */
  CustomResource: { readonly apiVersion: string; readonly kind: string; readonly spec: object };
}
export type Kind = keyof Bodies;

/** How an `up` treats an object, in Pulumi's words. */
export type UpOptions = Pick<
  CustomResourceOptions,
  "protect" | "ignoreChanges" | "customTimeouts" | "deleteBeforeReplace" | "retainOnDelete" | "aliases"
>;

interface Described<K extends Kind> {
  readonly kind: K;
  /** Last part of the resource's name in the state, which is its identity. */
  readonly id: string;
  readonly name: string;
  /** Default the platform's; objects of the cluster have none. */
  readonly namespace?: Text;
  readonly labels: Labels;
  readonly annotations?: Readonly<Record<string, Text>>;
  /** May hold values that only an `up` knows, see learned.ts. */
  readonly body: Omit<Bodies[K], "metadata">;
  /** Ids of what has to be there before; of something in a group `group/id`. */
  readonly after?: readonly string[];
  readonly options?: UpOptions;
}
export type ObjectOf<K extends Kind> = { [One in K]: Described<One> }[K];

/** Nobody chose it: drawn once, and kept in the state. Objects have it by `learned(id)`. */
export interface Password {
  readonly kind: "Password";
  readonly id: string;
}

/** The id of a Kafka cluster: drawn once, and never again. */
export interface DrawnId {
  readonly kind: "RandomId";
  readonly id: string;
  readonly options?: UpOptions;
}

/** Made, or used as it is there. Objects in it say so by `inNamespace(name)`. */
export interface NamespaceObject {
  readonly kind: "Namespace";
  readonly id: string;
  readonly name: string;
  readonly create: boolean;
  readonly labels: Labels;
  readonly options?: UpOptions;
}

/** What somebody else puts into a Secret: read once it is there, and known by `learned(id)`. */
export interface Issued {
  readonly kind: "Issued";
  readonly id: string;
  readonly secret: string;
  readonly key: string;
  /** Id of what fills the Secret; empty where a person has made it. */
  readonly by: string;
  /** Whether it stays a secret in the state, and has to be there. Default: it is for everybody. */
  readonly isSecret?: boolean;
}

/** Objects that belong together; type and name are part of their identity in the state. */
export interface Group {
  readonly kind: "Group";
  /** Such as `KafkaVolumes`. */
  readonly type: string;
  readonly id: string;
  readonly objects: readonly PlatformObject[];
  readonly after?: readonly string[];
}
export type PlatformObject = ObjectOf<Kind> | Password | DrawnId | NamespaceObject | Issued | Group;

type Of<K> = Extract<PlatformObject, { readonly kind: K }>;

/** What Kubernetes gets, in groups too. */
export const kubernetesObjects = (objects: readonly PlatformObject[]): (ObjectOf<Kind> | NamespaceObject)[] =>
  objects.flatMap((one) => {
    if (one.kind === "Group") return kubernetesObjects(one.objects);
    return one.kind === "Password" || one.kind === "RandomId" || one.kind === "Issued" ? [] : [one];
  });

/** Those of a kind, in groups too. */
export const ofKind = <K extends Kind>(objects: readonly PlatformObject[], kind: K): Of<K>[] =>
  objects.flatMap((one) =>
    one.kind === "Group" ? ofKind(one.objects, kind) : one.kind === kind ? [one as Of<K>] : [],
  );

/** What an object says of its pods, without a cast at each reader: Pulumi's types let every value be one that is still to come. */
export interface Pods {
  readonly name: string;
  readonly app: string;
  readonly replicas: number;
  readonly template: { readonly spec: { readonly containers: readonly Container[] } };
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

export const podsOf = (
  objects: readonly PlatformObject[],
  ...kinds: ("StatefulSet" | "Deployment" | "Job")[]
): Pods[] =>
  kinds.flatMap((kind) =>
    ofKind(objects, kind).map(({ name, labels, body }) => {
      const {
        replicas = 1,
        template,
        volumeClaimTemplates: claims = [],
      } = body.spec as unknown as Omit<Pods, "replicas"> & {
        readonly replicas?: number;
        readonly volumeClaimTemplates?: readonly Claim[];
      };
      return { name, app: labels["app"] ?? "", replicas, template, claims };
    }),
  );

/** Images of all containers, each once. */
export const imagesOf = (objects: readonly PlatformObject[]): string[] => [
  ...new Set(
    podsOf(objects, "StatefulSet", "Deployment", "Job").flatMap(({ template }) =>
      template.spec.containers.map(({ image }) => image),
    ),
  ),
];

export const group = (
  type: string,
  id: string,
  objects: readonly PlatformObject[],
  after: readonly string[] = [],
): Group => ({
  kind: "Group",
  type,
  id,
  objects,
  after,
});

export const idsOf = (objects: readonly PlatformObject[]): string[] => objects.map(({ id }) => id);
