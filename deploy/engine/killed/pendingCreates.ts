/**
 * Decides what happens to the resources that a killed deployment was creating. Each may exist although the state lacks
 * it. Other pending operations need no care, because their resources are still in the state.
 */
import { isDeepStrictEqual } from "node:util";
import { readStoredText } from "../../../stacks/ownership/footprint.ts";

/** A resource of an exported state, in which secrets are encrypted. */
export interface StateResource {
  readonly urn: string;
  readonly type: string;
  readonly custom?: boolean;
  readonly id?: string;
  readonly parent?: string;
  /** The URN and the id of the provider, joined with `::`. */
  readonly provider?: string;
  readonly inputs?: Readonly<Record<string, unknown>>;
  readonly outputs?: Readonly<Record<string, unknown>>;
  readonly dependencies?: readonly string[];
  readonly propertyDependencies?: unknown;
  readonly initErrors?: readonly string[];
}

export interface StateWithPendingOperations {
  readonly resources?: readonly StateResource[];
  readonly pending_operations?: readonly { readonly type: string; readonly resource: StateResource }[];
}

export interface PendingObject {
  readonly resource: StateResource;
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
}

export interface CreatedObject {
  readonly uid: string;
  readonly fieldManager: string;
}

export interface PendingObjectClient {
  /** Returns undefined if the object does not exist, or if Pulumi did not create it. */
  readonly find: (object: PendingObject) => Promise<CreatedObject | undefined>;
  /** Makes Kubernetes delete a Job some time after it has ended. */
  readonly expireJob: (job: PendingObject) => Promise<void>;
}

export interface ResolvedCreates {
  /** The resources to append to the state. */
  readonly adopted: readonly StateResource[];
  /** One sentence for the user about each object that exists. */
  readonly notes: readonly string[];
}

/** Matches the resources that exist only in the state, and patches, which create no object. */
const LEAVES_NOTHING = /^(pulumi|random|tls):|^kubernetes:.*Patch$/;

const listCreates = ({ pending_operations: pending = [] }: StateWithPendingOperations): StateResource[] =>
  pending.flatMap(({ type, resource }) =>
    type === "creating" && resource.custom && !LEAVES_NOTHING.test(resource.type) ? [resource] : [],
  );

function toPendingObject(resource: StateResource): PendingObject | undefined {
  const [apiVersion, kind] = ["apiVersion", "kind"].map((key) => readStoredText(resource.inputs, key));
  const [name, namespace] = ["name", "namespace"].map((key) => readStoredText(resource.inputs, "metadata", key));
  if (!resource.type.startsWith("kubernetes:") || !apiVersion || !kind || !name) return undefined;
  return { resource, apiVersion, kind, metadata: { name, ...(namespace === undefined ? {} : { namespace }) } };
}

const objectId = ({ metadata: { name, namespace } }: PendingObject): string =>
  namespace === undefined ? name : `${namespace}/${name}`;

const physicalName = ({ inputs }: StateResource): string | undefined =>
  readStoredText(inputs, "name") ?? readStoredText(inputs, "bucket");

/**
 * Describes the pending creations that cannot be looked up, such as an AWS role or a Helm release, unless a later
 * deployment has created them. The pending operation is the only record that they may exist.
 */
export const describeUnverifiableCreates = (state: StateWithPendingOperations): string[] =>
  listCreates(state)
    .filter((pending) => toPendingObject(pending) === undefined)
    .filter(
      (pending) => !state.resources?.some((r) => r.urn === pending.urn && physicalName(r) === physicalName(pending)),
    )
    .map((pending) => `${pending.type} ${physicalName(pending) ?? pending.urn.split("::").at(-1)}`);

/** These kinds are never secret as a whole, and their objects are not replaced by deployments. */
const LASTING_KINDS = ["ServiceAccount", "Service", "StatefulSet"];

/**
 * Whether the state describes another Kubernetes cluster than the client reaches, because none of its objects exists there
 * with the stored uid. A state without such objects belongs to no cluster yet. This is stricter than `judgeCluster`, which
 * also accepts a restored copy with the same Kafka cluster id. A lock may belong to a deployment that still runs in the original.
 */
export async function isOfAnotherCluster(
  { resources = [] }: StateWithPendingOperations,
  client: PendingObjectClient,
): Promise<boolean> {
  const uidOf = ({ resource }: PendingObject): string | undefined =>
    readStoredText(resource.outputs, "metadata", "uid");
  const objects = resources
    .flatMap((resource) => toPendingObject(resource) ?? [])
    .filter((object) => LASTING_KINDS.includes(object.kind) && uidOf(object) !== undefined);
  for (const object of objects) if ((await client.find(object))?.uid === uidOf(object)) return false;
  return objects.length > 0;
}

/** Looks up the Kubernetes objects among the pending creations, and makes sure that none is forgotten. */
export async function resolvePendingCreates(
  state: StateWithPendingOperations,
  client: PendingObjectClient,
): Promise<ResolvedCreates> {
  const resources = [...(state.resources ?? [])];
  const notes: string[] = [];
  for (const object of listCreates(state).flatMap((resource) => toPendingObject(resource) ?? [])) {
    const { resource, kind, metadata } = object;
    if (resources.some(({ type, id }) => type === resource.type && id === objectId(object))) continue;
    const created = await client.find(object);
    if (created === undefined) continue;
    const subject = `The killed deployment created ${kind} ${objectId(object)}.`;
    if (resource.type === "kubernetes:batch/v1:Job") {
      // The next deployment runs a Job with another name. This Job may still be moving replicas, so it is not deleted.
      await client.expireJob(object);
      notes.push(`${subject} Kubernetes deletes it after it has ended.`);
    } else if (canAppend(resource, resources) && hasKnownLayout(resource, state.resources ?? [])) {
      resources.push(toAdoptedResource(object, created, resources));
      notes.push(`${subject} It is now in the state, so the next deployment updates or deletes it.`);
    } else {
      const namespace = metadata.namespace === undefined ? "" : ` -n ${metadata.namespace}`;
      const command = `kubectl${namespace} delete ${kind.toLowerCase()} ${metadata.name}`;
      notes.push(`${subject} If the next deployment does not use it, delete it with: ${command}`);
    }
  }
  return { adopted: resources.slice(state.resources?.length ?? 0), notes };
}

/** A replacement cannot be appended, because the object that it was to replace still has its URN. */
const canAppend = ({ urn, parent, provider }: StateResource, resources: readonly StateResource[]): boolean =>
  resources.every((other) => other.urn !== urn) &&
  resources.some((other) => other.urn === parent) &&
  resources.some((other) => `${other.urn}::${other.id}` === provider);

/** The outputs in which the Kubernetes provider keeps its own records. They are not documented. */
const PROVIDER_OUTPUTS = ["__fieldManager", "__initialApiVersion", "__inputs"] as const;

/** Whether the provider has written an entry with exactly these outputs. Another release may need other ones. */
const hasKnownLayout = ({ provider }: StateResource, resources: readonly StateResource[]): boolean =>
  resources.some((other) => {
    const privateKeys = Object.keys(other.outputs ?? {}).filter((key) => key.startsWith("__"));
    return other.provider === provider && isDeepStrictEqual(privateKeys.sort(), PROVIDER_OUTPUTS);
  });

/**
 * Returns an entry like the one that the provider writes if it is stopped while it waits for a new object. The outputs
 * are copied from the inputs, so that secrets stay encrypted. `initErrors` makes the next deployment update the object,
 * wait for it and record its real outputs.
 */
function toAdoptedResource(
  object: PendingObject,
  { uid, fieldManager }: CreatedObject,
  resources: readonly StateResource[],
): StateResource {
  const { inputs = {}, dependencies = [] } = object.resource;
  return {
    ...object.resource,
    id: objectId(object),
    outputs: {
      ...inputs,
      metadata: { ...(inputs["metadata"] as object), uid },
      __inputs: inputs,
      __initialApiVersion: object.apiVersion,
      __fieldManager: fieldManager,
    },
    // Later deployments may have deleted dependencies.
    dependencies: dependencies.filter((dependency) => resources.some(({ urn }) => urn === dependency)),
    propertyDependencies: undefined,
    initErrors: ["The deployment was killed while it created this object."],
  };
}
