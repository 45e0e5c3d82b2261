/** Hands described objects to the engine, as children of a component. */
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { inUse } from "./drawn.ts";
import { Learned, NAMESPACE, type Text } from "./learned.ts";
import {
  type Group,
  type Issued,
  idsOf,
  type Kind,
  type NamespaceObject,
  type ObjectOf,
  type PlatformObject,
} from "./objects.ts";
import { password } from "./passwords.ts";

/** What a class takes is what {@link PlatformObject} says of its kind. */
const CLASSES = {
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
} satisfies Record<Kind, unknown>;
type Make = new (name: string, args: object, opts: pulumi.CustomResourceOptions) => pulumi.Resource;

/** Values that objects name, by the names of the resources that have them: one map for a whole program. */
export type Values = Map<string, Text>;

export interface Registered {
  /** What has an id; in a group `group/id`. */
  readonly resource: (path: string) => pulumi.Resource;
  readonly one: <K extends Kind>(kind: K, id: string) => InstanceType<(typeof CLASSES)[K]>;
  /** Text as an `up` has it. */
  readonly text: (text: Text) => pulumi.Output<string>;
}

/**
 * @param objects each after those that it names
 * @param prefix of each resource name, see scope.ts
 */
export function register(
  parent: pulumi.Resource,
  name: string,
  namespace: Text,
  objects: readonly PlatformObject[],
  values: Values = new Map(),
  prefix = "",
): Registered {
  const made = new Map<string, pulumi.Resource>();
  const find = (of: string) => values.get(`${name}-${of}`) ?? (of === NAMESPACE ? namespace : values.get(of));
  for (const object of objects) {
    const { id } = object;
    const child = `${name}-${id}`;
    if (object.kind === "Password") values.set(child, password(child, parent, prefix));
    else if (object.kind === "RandomId") {
      const { b64Url } = new random.RandomId(prefix + child, { byteLength: 16 }, { parent, ...object.options });
      values.set(child, inUse(child, b64Url, parent));
    } else if (object.kind === "Issued") {
      values.set(child, issued(prefix + child, object, filledIn(namespace, find) as Text, made.get(object.by), parent));
    } else if (object.kind === "Namespace") {
      const resource = namespaceOf(prefix + child, object, parent);
      made.set(id, resource);
      values.set(`namespace ${object.name}`, resource.metadata.name);
    } else {
      const dependsOn = (object.after ?? []).flatMap((one) => made.get(one) ?? []);
      const opts = { parent, ...(dependsOn.length > 0 ? { dependsOn } : {}) };
      made.set(id, object.kind === "Group" ? group(child, object, opts) : resourceOf(child, object, opts));
    }
  }
  return { ...lookUp(made, `${name}-`), text: (text) => pulumi.output(filledIn(text, find) as Text) };

  function group(child: string, { type, objects: own }: Group, opts: pulumi.ComponentResourceOptions) {
    return new Component(type, child, { namespace, values, prefix }, own, opts);
  }
  function resourceOf(child: string, object: ObjectOf<Kind>, opts: pulumi.CustomResourceOptions) {
    const { kind, name: called, labels, annotations, body, options } = object;
    const place = kind.startsWith("Cluster") ? {} : { namespace: object.namespace ?? namespace };
    const metadata = { ...place, name: called, labels, ...(annotations ? { annotations } : {}) };
    const args = filledIn({ metadata, ...body }, find) as object;
    return new (CLASSES[kind] as unknown as Make)(prefix + child, args, { ...opts, ...options });
  }
}

function namespaceOf(child: string, { name, create, labels, options }: NamespaceObject, parent: pulumi.Resource) {
  return create
    ? new k8s.core.v1.Namespace(child, { metadata: { name, labels } }, { parent, ...options })
    : k8s.core.v1.Namespace.get(child, name, { parent });
}

function issued(
  child: string,
  { secret, key, isSecret = false }: Issued,
  namespace: Text,
  by: pulumi.Resource | undefined,
  parent: pulumi.Resource,
): pulumi.Output<string> {
  // By the id, which a preview does not know before the certificate is there: until then there is no Secret to read.
  const id = by instanceof pulumi.CustomResource ? by.id : "";
  const place = pulumi.all([id, namespace]).apply(([, of]) => `${of}/${secret}`);
  // `kubectl apply` repeats the data in an annotation.
  const hidden = isSecret ? { additionalSecretOutputs: ["metadata"] } : {};
  const { data } = k8s.core.v1.Secret.get(child, place, { parent, ...hidden });
  // Where nothing is read, as in a rendering, there are no data either.
  const known: pulumi.Output<Readonly<Record<string, string>> | undefined> = data;
  const value = known.apply((keys) => {
    if (isSecret && keys && !keys[key])
      throw new Error(
        `Secret ${secret}: found the keys ${Object.keys(keys).join(", ")}; expected ${key}: add it there`,
      );
    return Buffer.from(keys?.[key] ?? "", "base64").toString();
  });
  return isSecret ? pulumi.secret(value) : pulumi.unsecret(value);
}

/** Takes over the keys of a Secret that may be there already. It belongs to no component, so that its name in the state is its own. */
export const secretPatch = (
  name: string,
  args: k8s.core.v1.SecretPatchArgs,
  opts: pulumi.CustomResourceOptions,
): k8s.core.v1.SecretPatch => new k8s.core.v1.SecretPatch(name, args, opts);

export interface RegisterOptions {
  readonly namespace: Text;
  /** Of each resource name, see scope.ts. */
  readonly prefix: string;
  /** Of each group. */
  readonly options: pulumi.ComponentResourceOptions;
  /** What groups come after that is none. */
  readonly others: Readonly<Record<string, pulumi.Resource>>;
}

/** Hands all groups of a program to the engine, each after those that it names, as far as they are there. */
export function registerGroups(
  groups: readonly Group[],
  { namespace, prefix, options, others }: RegisterOptions,
): Registered {
  const values: Values = new Map();
  const made = new Map<string, pulumi.Resource>(Object.entries(others));
  const found = lookUp(made, "");
  for (const { type, id, objects, after = [] } of groups) {
    const dependsOn = after.filter((path) => made.has(path.split("/")[0] ?? "")).map(found.resource);
    made.set(id, new Component(type, id, { namespace, values, prefix }, objects, { ...options, dependsOn }));
  }
  const find = (of: string) => values.get(of);
  return { ...found, text: (text) => pulumi.output(filledIn(text, find) as Text) };
}

function lookUp(made: ReadonlyMap<string, pulumi.Resource>, name: string): Omit<Registered, "text"> {
  const resource = (path: string): pulumi.Resource => {
    const [id = "", ...within] = path.split("/");
    const found = made.get(id);
    if (found === undefined) throw new Error(`${name}${path}: expected something of that id before`);
    return found instanceof Component && within.length > 0 ? found.made.resource(within.join("/")) : found;
  };
  const one = <K extends Kind>(kind: K, path: string): InstanceType<(typeof CLASSES)[K]> => {
    const found = resource(path);
    if (!(found instanceof CLASSES[kind])) throw new Error(`${name}${path}: expected a ${kind} of that id`);
    return found as InstanceType<(typeof CLASSES)[K]>;
  };
  return { resource, one };
}

/** A component without a class of its own. */
export class Component extends pulumi.ComponentResource {
  public readonly made: Registered;

  /** @param type such as `KafkaVolumes`: part of the identity of what it holds */
  constructor(
    type: string,
    name: string,
    {
      namespace,
      values,
      prefix = "",
    }: { readonly namespace: Text; readonly values?: Values; readonly prefix?: string },
    objects: readonly PlatformObject[],
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super(`kafka:index:${type}`, prefix + name, {}, opts);
    this.made = register(this, name, namespace, objects, values, prefix);
    this.registerOutputs({ objects: idsOf(objects) });
  }
}

/** The same with what an `up` has learned in its place. */
function filledIn(value: unknown, find: (name: string) => Text | undefined): unknown {
  if (value instanceof Learned) {
    const { from, make } = value;
    const known = (typeof from === "string" ? [find(from) ?? unknown(from)] : from).map((one) => filledIn(one, find));
    return pulumi.all(known).apply((texts) => make(...(texts as string[])));
  }
  if (pulumi.Output.isInstance(value) || value instanceof Promise) return value;
  if (Array.isArray(value)) return value.map((item) => filledIn(item, find));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, filledIn(item, find)]));
}

function unknown(name: string): never {
  throw new Error(`${name}: expected a value that something registered before has`);
}
