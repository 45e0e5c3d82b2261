/** Registers object descriptions with the Pulumi engine, as children of a component. */
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { workloadTimeouts } from "./availability.ts";
import { DeferredValue, NAMESPACE_DEFERRED_KEY, type StringInput } from "./deferred.ts";
import { restoredOrGeneratedValue } from "./generatedValues.ts";
import {
  type ComponentSpec,
  type ExternallyWrittenSecretValue,
  type KubernetesKind,
  type KubernetesObjectSpec,
  type NamespaceSpec,
  objectIds,
  type PlatformObject,
} from "./objects.ts";
import { generatePassword } from "./passwords.ts";
import { getAtPath } from "./settings/path.ts";
import { withUnitTestDefault } from "./testing/pulumiMocks.ts";

/** The Pulumi class for each kind. Each class accepts the body that {@link PlatformObject} declares for its kind. */
const RESOURCE_CLASS_BY_KIND = {
  ConfigMap: k8s.core.v1.ConfigMap,
  Secret: k8s.core.v1.Secret,
  Service: k8s.core.v1.Service,
  ServiceAccount: k8s.core.v1.ServiceAccount,
  Deployment: k8s.apps.v1.Deployment,
  StatefulSet: k8s.apps.v1.StatefulSet,
  Job: k8s.batch.v1.Job,
  CronJob: k8s.batch.v1.CronJob,
  PodDisruptionBudget: k8s.policy.v1.PodDisruptionBudget,
  NetworkPolicy: k8s.networking.v1.NetworkPolicy,
  Role: k8s.rbac.v1.Role,
  RoleBinding: k8s.rbac.v1.RoleBinding,
  ClusterRole: k8s.rbac.v1.ClusterRole,
  ClusterRoleBinding: k8s.rbac.v1.ClusterRoleBinding,
  ResourceQuota: k8s.core.v1.ResourceQuota,
  LimitRange: k8s.core.v1.LimitRange,
  CustomResource: k8s.apiextensions.CustomResource,
} satisfies Record<KubernetesKind, unknown>;
type ResourceConstructor = new (name: string, args: object, opts: pulumi.CustomResourceOptions) => pulumi.Resource;

/**
 * Maps the name of a resource to the value that it provides, such as a password. Deferred values are looked up in this
 * map, which all components of a program share.
 */
export type DeferredValueMap = Map<string, StringInput>;

export interface RegisteredResources {
  /** Returns the resource with the given id. For an object in a nested component, write `component/id`. */
  readonly resource: (path: string) => pulumi.Resource;
  readonly one: <K extends KubernetesKind>(kind: K, id: string) => InstanceType<(typeof RESOURCE_CLASS_BY_KIND)[K]>;
  /** Resolves a string that may contain deferred values. */
  readonly text: (text: StringInput) => pulumi.Output<string>;
}

/**
 * Registers objects as children of `parent`.
 * @param objects must be ordered so that each object comes after the objects that it refers to
 * @param prefix is prepended to each resource name (see components/shared/scope.ts)
 */
export function registerObjects(
  parent: pulumi.Resource,
  name: string,
  namespace: StringInput,
  objects: readonly PlatformObject[],
  values: DeferredValueMap = new Map(),
  prefix = "",
): RegisteredResources {
  const resources = new Map<string, pulumi.Resource>();
  const find = (key: string) =>
    values.get(`${name}-${key}`) ?? (key === NAMESPACE_DEFERRED_KEY ? namespace : values.get(key));
  for (const object of objects) {
    const { id } = object;
    const child = `${name}-${id}`;
    if (object.kind === "Password") values.set(child, generatePassword(child, parent, prefix));
    else if (object.kind === "RandomId") {
      const { b64Url } = new random.RandomId(prefix + child, { byteLength: 16 }, { parent, ...object.options });
      values.set(child, restoredOrGeneratedValue(child, b64Url, parent));
    } else if (object.kind === "Issued") {
      values.set(
        child,
        readIssuedValue(
          prefix + child,
          object,
          resolveDeferred(namespace, find) as StringInput,
          resources.get(object.by),
          parent,
        ),
      );
    } else if (object.kind === "Namespace") {
      const resource = registerNamespace(prefix + child, object, parent);
      resources.set(id, resource);
      values.set(`namespace ${object.name}`, withUnitTestDefault(resource.metadata.name, object.name));
    } else {
      const dependsOn = (object.after ?? []).flatMap((dependency) => resources.get(dependency) ?? []);
      const opts = { parent, ...(dependsOn.length > 0 ? { dependsOn } : {}) };
      resources.set(
        id,
        object.kind === "Group" ? registerComponent(child, object, opts) : registerResource(child, object, opts),
      );
    }
  }
  return {
    ...resourceLookup(resources, `${name}-`),
    text: (text) => pulumi.output(resolveDeferred(text, find) as StringInput),
  };

  function registerComponent(
    child: string,
    { type, objects: children }: ComponentSpec,
    opts: pulumi.ComponentResourceOptions,
  ) {
    return new PlatformComponent(type, child, { namespace, values, prefix }, children, opts);
  }
  function registerResource(
    child: string,
    object: KubernetesObjectSpec<KubernetesKind>,
    opts: pulumi.CustomResourceOptions,
  ) {
    const { kind, name: objectName, labels, annotations, body, options } = object;
    const namespaceField = kind.startsWith("Cluster") ? {} : { namespace: object.namespace ?? namespace };
    const metadata = { ...namespaceField, name: objectName, labels, ...(annotations ? { annotations } : {}) };
    const args = resolveDeferred({ metadata, ...body, ...subjectsAfterRole(object, resources) }, find) as object;
    return new (RESOURCE_CLASS_BY_KIND[kind] as unknown as ResourceConstructor)(prefix + child, args, {
      ...opts,
      ...defaultTimeouts(object),
      ...options,
    });
  }
}

function defaultTimeouts({ kind, body }: KubernetesObjectSpec<KubernetesKind>): pulumi.CustomResourceOptions {
  if (kind !== "Deployment" && kind !== "StatefulSet") return {};
  const replicas = getAtPath(body, ["spec", "replicas"]);
  return { customTimeouts: workloadTimeouts(typeof replicas === "number" ? replicas : 1) };
}

/**
 * Keeps a preview from sending the API server a binding whose role does not exist yet. The API server rejects such a dry
 * run unless the deployer has the verb `bind`, which the `admin` of a namespace lacks.
 *
 * The provider skips the dry run of an object that has an unknown value, and the id of a role is unknown only while the
 * role has yet to be created. The value must not be in `roleRef`, where an unknown value would plan a replacement. The
 * kind of the subjects is used, so that the preview still shows who gets which role.
 */
function subjectsAfterRole(
  { kind, body, after = [] }: KubernetesObjectSpec<KubernetesKind>,
  resources: ReadonlyMap<string, pulumi.Resource>,
): { subjects?: readonly object[] } {
  if (kind !== "RoleBinding" && kind !== "ClusterRoleBinding") return {};
  const role = after
    .map((id) => resources.get(id))
    .find((resource) => k8s.rbac.v1.Role.isInstance(resource) || k8s.rbac.v1.ClusterRole.isInstance(resource));
  const { subjects } = body as { subjects?: readonly { kind: string }[] };
  if (role === undefined || subjects === undefined) return {};
  return { subjects: subjects.map((subject) => ({ ...subject, kind: role.id.apply(() => subject.kind) })) };
}

function registerNamespace(child: string, { name, create, labels, options }: NamespaceSpec, parent: pulumi.Resource) {
  return create
    ? new k8s.core.v1.Namespace(child, { metadata: { name, labels } }, { parent, ...options })
    : k8s.core.v1.Namespace.get(child, name, { parent });
}

function readIssuedValue(
  child: string,
  { secret, key, isSecret = false }: ExternallyWrittenSecretValue,
  namespace: StringInput,
  issuer: pulumi.Resource | undefined,
  parent: pulumi.Resource,
): pulumi.Output<string> {
  // Derive the Secret's id from the id of the object that fills it, so that Pulumi reads the Secret only after that
  // object exists. Until then the id is unknown, and a preview skips the read.
  const id = pulumi.CustomResource.isInstance(issuer) ? issuer.id : "";
  const secretId = pulumi.all([id, namespace]).apply(([, namespaceName]) => `${namespaceName}/${secret}`);
  // Mark the Secret's metadata as secret too, because `kubectl apply` copies the Secret's data into an annotation.
  const hidden = isSecret ? { additionalSecretOutputs: ["metadata"] } : {};
  const { data } = k8s.core.v1.Secret.get(child, secretId, { parent, ...hidden });
  // The data is undefined if nothing is read from a cluster, as when manifests are only rendered.
  const secretData: pulumi.Output<Readonly<Record<string, string>> | undefined> = data;
  const value = secretData.apply((keys) => {
    if (isSecret && keys && !keys[key])
      throw new pulumi.RunError(
        `Secret ${secret}: found the keys ${Object.keys(keys).join(", ")}, expected ${key}; add that key to the Secret`,
      );
    return Buffer.from(keys?.[key] ?? "", "base64").toString();
  });
  const issued = withUnitTestDefault(value, "");
  return isSecret ? pulumi.secret(issued) : pulumi.unsecret(issued);
}

/**
 * Creates a Pulumi resource that writes keys to a Secret, whether or not the Secret already exists. The resource is
 * created outside any component, so its URN does not depend on a component.
 */
export const createSecretPatch = (
  name: string,
  args: k8s.core.v1.SecretPatchArgs,
  opts: pulumi.CustomResourceOptions,
): k8s.core.v1.SecretPatch => new k8s.core.v1.SecretPatch(name, args, opts);

export interface ComponentRegistryOptions {
  readonly namespace: StringInput;
  /** The prefix of each resource name (see components/shared/scope.ts). */
  readonly prefix: string;
  /** The resource options that every component gets. */
  readonly options: pulumi.ComponentResourceOptions;
}

/** The components that a program has registered so far. */
export interface ComponentRegistry extends RegisteredResources {
  /** Creates the ComponentResource of a spec, with its objects. */
  readonly register: (spec: ComponentSpec) => void;
  /** Lets later components depend on a resource that was created elsewhere. */
  readonly add: (id: string, resource: pulumi.Resource) => void;
  /** Sets a deferred value that no object provides. */
  readonly provide: (key: string, value: StringInput) => void;
  /** Returns the resources at these paths, and skips the paths of components that the stack does not have. */
  readonly existing: (paths: readonly string[]) => pulumi.Resource[];
}

export function createComponentRegistry({ namespace, prefix, options }: ComponentRegistryOptions): ComponentRegistry {
  const values: DeferredValueMap = new Map();
  const resources = new Map<string, pulumi.Resource>();
  const lookup = resourceLookup(resources, "");
  const existing = (paths: readonly string[]) =>
    paths.filter((path) => resources.has(path.split("/")[0] ?? "")).map(lookup.resource);
  return {
    ...lookup,
    existing,
    text: (text) => pulumi.output(resolveDeferred(text, (key) => values.get(key)) as StringInput),
    add: (id, resource) => {
      resources.set(id, resource);
    },
    provide: (key, value) => {
      values.set(key, value);
    },
    register: ({ type, id, objects, after = [] }) => {
      const componentOptions = { ...options, dependsOn: existing(after) };
      resources.set(id, new PlatformComponent(type, id, { namespace, values, prefix }, objects, componentOptions));
    },
  };
}

function resourceLookup(
  resources: ReadonlyMap<string, pulumi.Resource>,
  name: string,
): Omit<RegisteredResources, "text"> {
  const resource = (path: string): pulumi.Resource => {
    const [id = "", ...within] = path.split("/");
    const found = resources.get(id);
    if (found === undefined) throw new Error(`${name}${path}: expected an earlier object with that id`);
    return found instanceof PlatformComponent && within.length > 0 ? found.made.resource(within.join("/")) : found;
  };
  const one = <K extends KubernetesKind>(kind: K, path: string): InstanceType<(typeof RESOURCE_CLASS_BY_KIND)[K]> => {
    const found = resource(path);
    if (!(found instanceof RESOURCE_CLASS_BY_KIND[kind]))
      throw new Error(`${name}${path}: expected a ${kind} of that id`);
    return found as InstanceType<(typeof RESOURCE_CLASS_BY_KIND)[K]>;
  };
  return { resource, one };
}

/** The ComponentResource of a row in the table of components, such as `kafka:index:KafkaBrokers`. */
export class PlatformComponent extends pulumi.ComponentResource {
  public readonly made: RegisteredResources;

  /** @param type the resource type, such as `KafkaVolumes`, which is part of the URN of every child */
  constructor(
    type: string,
    name: string,
    {
      namespace,
      values,
      prefix = "",
    }: { readonly namespace: StringInput; readonly values?: DeferredValueMap; readonly prefix?: string },
    objects: readonly PlatformObject[],
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super(`kafka:index:${type}`, prefix + name, {}, opts);
    this.made = registerObjects(this, name, namespace, objects, values, prefix);
    this.registerOutputs({ objects: objectIds(objects) });
  }
}

/** Returns a deep copy of `value` in which each deferred value is replaced by a Pulumi Output. */
function resolveDeferred(value: unknown, find: (name: string) => StringInput | undefined): unknown {
  if (value instanceof DeferredValue) {
    const { from, make } = value;
    const inputs = (typeof from === "string" ? [find(from) ?? throwUnknownValue(from)] : from).map((input) =>
      resolveDeferred(input, find),
    );
    return pulumi.all(inputs).apply((texts) => make(...(texts as string[])));
  }
  if (pulumi.Output.isInstance(value) || value instanceof Promise) return value;
  if (Array.isArray(value)) return value.map((item) => resolveDeferred(item, find));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, resolveDeferred(item, find)]));
}

function throwUnknownValue(name: string): never {
  throw new Error(`${name}: expected a value from an object that is already registered`);
}
