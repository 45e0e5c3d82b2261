/** Lists the resources that the components register, so that they can be compared with a state without the engine. */
import { apiVersionOf } from "../../components/shared/api/resources.ts";
import {
  CLUSTER_ID_DEFERRED_KEY,
  NAMESPACE_DEFERRED_KEY,
  NAMESPACE_DEFERRED_KEY_PREFIX,
  resolveDeferredValues,
} from "../../components/shared/deferred.ts";
import type {
  ComponentSpec,
  KubernetesKind,
  KubernetesObjectSpec,
  PlatformObject,
} from "../../components/shared/objects.ts";

/** An object that must exist, although the stack does not manage it. */
export interface ReadObject {
  readonly kind: "Namespace" | "Secret";
  readonly metadata: { readonly name: string; readonly namespace?: string };
  /** A key that the Secret must have. */
  readonly key?: string;
}

export interface ResourceOutline {
  /** The end of the resource's URN, after the stack and the project. */
  readonly path: string;
  readonly type: string;
  /** Set for a resource that a routine change must neither create nor change. */
  readonly isFixed?: true;
  /** The inputs of a Kubernetes object that the stack manages. */
  readonly inputs?: Readonly<Record<string, unknown>>;
  /** Whether the inputs lack a Secret's values, or values that only the deployment knows. */
  readonly hasPlaceholders?: boolean;
  readonly reads?: ReadObject;
  /** The inputs whose changes the engine ignores. */
  readonly ignoredPaths?: readonly string[] | undefined;
}

export const FIXED_KINDS: readonly string[] = ["StatefulSet", "Deployment", "Service", "Namespace"];

/** Stands for a value that only the deployment knows. It never equals a stored input. */
const UNKNOWN = "unknown";

type Outline = Omit<ResourceOutline, "path">;

function outlineObject(object: PlatformObject, namespace: string, clusterId: string): Outline {
  if (object.kind === "Group") return { type: `kafka:index:${object.type}` };
  if (object.kind === "Password") return { type: "random:index/randomPassword:RandomPassword" };
  if (object.kind === "RandomId") return { type: "random:index/randomId:RandomId", isFixed: true };
  // Only a preview finds out, before anything changes, whether a Secret that is read for the first time exists.
  if (object.kind === "Issued") {
    const { secret: name, key, isSecret } = object;
    const reads: ReadObject = { kind: "Secret", metadata: { namespace, name }, ...(isSecret && { key }) };
    return { type: "kubernetes:core/v1:Secret", isFixed: true, reads };
  }
  const { kind, name, labels } = object;
  if (object.kind === "Namespace") {
    const inputs = { apiVersion: "v1", kind, metadata: { name, labels } };
    const reads: ReadObject = { kind: "Namespace", metadata: { name } };
    return { type: "kubernetes:core/v1:Namespace", isFixed: true, ...(object.create ? { inputs } : { reads }) };
  }
  const apiVersion = apiVersionOf(object);
  const actualKind = object.kind === "CustomResource" ? object.body.kind : kind;
  const type = `kubernetes:${apiVersion === "v1" ? "core/v1" : apiVersion}:${actualKind}`;
  let hasPlaceholders = kind === "Secret";
  const find = (key: string): string => {
    if (key === NAMESPACE_DEFERRED_KEY) return namespace;
    if (key.startsWith(NAMESPACE_DEFERRED_KEY_PREFIX)) return key.slice(NAMESPACE_DEFERRED_KEY_PREFIX.length);
    if (key === CLUSTER_ID_DEFERRED_KEY) return clusterId;
    hasPlaceholders = true;
    return UNKNOWN;
  };
  const location = kind.startsWith("Cluster") ? {} : { namespace: object.namespace ?? namespace };
  const metadata = { ...location, name, labels, annotations: object.annotations };
  const manifest = { apiVersion, kind, metadata, ...withoutSecretValues(object) };
  const inputs = resolveDeferredValues(manifest, find);
  const ignoredPaths = object.options?.ignoreChanges;
  return { type, inputs, hasPlaceholders, ignoredPaths, ...(FIXED_KINDS.includes(kind) && { isFixed: true }) };
}

function withoutSecretValues(object: KubernetesObjectSpec<KubernetesKind>): object {
  if (object.kind !== "Secret") return object.body;
  const { data, stringData, ...others } = object.body;
  const keys = [data, stringData].flatMap((values) => Object.keys(values ?? {}));
  return { ...others, data: Object.fromEntries(keys.map((key) => [key, ""])) };
}

/** Returns the resources of the unnamed platform, with the names and inputs that components/shared/register.ts gives them. */
export function outlineResources(
  specs: readonly ComponentSpec[],
  namespace: string,
  clusterId = UNKNOWN,
): ResourceOutline[] {
  const visit = (objects: readonly PlatformObject[], parentTypes: string, prefix: string): ResourceOutline[] =>
    objects.flatMap((object) => {
      const outline = outlineObject(object, namespace, clusterId);
      const [types, name] = [parentTypes + outline.type, prefix + object.id];
      const children = object.kind === "Group" ? visit(object.objects, `${types}$`, `${name}-`) : [];
      return [{ path: `${types}::${name}`, ...outline }, ...children];
    });
  return visit(specs, "", "");
}
