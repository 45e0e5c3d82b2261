/** Pure functions that compare an object in the cluster with its manifest, and with the result of applying it. */
import { isDeepStrictEqual } from "node:util";
import { getAtPath, isJsonObject, type JsonObject } from "../../shared/settings/path.ts";
import type { Manifest } from "./objectList.ts";

export interface ManagedFields {
  readonly manager: string;
  readonly operation?: string;
  readonly time?: string;
  readonly subresource?: string;
  readonly fieldsV1?: JsonObject;
}

export interface LiveObject extends Manifest {
  readonly metadata: Manifest["metadata"] & {
    readonly uid: string;
    readonly resourceVersion: string;
    readonly deletionTimestamp?: string;
    readonly managedFields?: readonly ManagedFields[];
  };
}

const managersOf = ({ metadata }: LiveObject): readonly ManagedFields[] => metadata.managedFields ?? [];

/**
 * Whether an object certainly has no edit, which saves a dry run. Whoever adds or changes a field becomes one of the
 * object's field managers, and a removed field shows in the comparison.
 */
export const isUntouched = (live: LiveObject, manifest: Manifest, manager: string): boolean =>
  managersOf(live).every((entry) => entry.manager === manager || entry.subresource === "status") &&
  contains(live, manifest);

function contains(actual: unknown, wanted: unknown): boolean {
  if (Array.isArray(wanted)) {
    const items: readonly unknown[] = Array.isArray(actual) ? actual : [];
    return items.length === wanted.length && wanted.every((item, index) => contains(items[index], item));
  }
  if (!isJsonObject(wanted)) return actual === wanted;
  return Object.entries(wanted).every(([key, value]) => contains(getAtPath(actual, [key]), value));
}

/** The fields that the API server maintains. */
const SERVER_FIELDS = ["status", "metadata.managedFields", "metadata.resourceVersion", "metadata.generation"];

/** Lists the paths at which two objects differ. */
export function listDifferences(before: unknown, after: unknown, path = ""): string[] {
  if (SERVER_FIELDS.includes(path) || isDeepStrictEqual(before, after)) return [];
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return before.flatMap((item, index) => listDifferences(item, after[index], `${path}[${index}]`));
  if (!isJsonObject(before) || !isJsonObject(after)) return [path];
  return Object.keys({ ...before, ...after }).flatMap((key) =>
    listDifferences(before[key], after[key], path === "" ? key : `${path}.${key}`),
  );
}

/**
 * Whether `result` changes or removes a value that the manager itself has set. A manual edit takes a field away from
 * its manager, so such a value comes from a deployment that the list does not describe.
 */
export const overwritesOwnValue = (live: LiveObject, result: unknown, manager: string): boolean =>
  managersOf(live).some((entry) => entry.manager === manager && differsIn(entry.fieldsV1 ?? {}, live, result));

function differsIn(fields: JsonObject, before: unknown, after: unknown): boolean {
  const children = Object.entries(fields).filter(([key]) => key !== ".");
  if (before === undefined) return false;
  if (children.length === 0) return after === undefined || ("." in fields ? false : !isDeepStrictEqual(before, after));
  return children.some(([key, child]) => differsIn(child as JsonObject, select(before, key), select(after, key)));
}

/** Follows one key of the FieldsV1 format: `f:` for a field, `k:` for a list item by its keys, or `v:` by its value. */
function select(parent: unknown, key: string): unknown {
  const name = key.slice(2);
  if (key.startsWith("f:")) return getAtPath(parent, [name]);
  const wanted: unknown = JSON.parse(name);
  return Array.isArray(parent) ? parent.find((item) => contains(item, wanted)) : undefined;
}

/** Returns the manifest with the running values of the fields that the repair must leave alone. */
export function withKeptFields(manifest: Manifest, live: LiveObject): Manifest {
  // An autoscaler would undo each repair. The horizontal pod autoscaler is a part of kube-controller-manager.
  const isAutoscaled = managersOf(live).some(
    ({ manager, subresource }) => subresource === "scale" && /^kube-controller-manager$|^keda|autoscaler/.test(manager),
  );
  if (manifest.kind === "Deployment" && isAutoscaled)
    return { ...manifest, spec: { ...(manifest["spec"] as object), replicas: undefined } };
  if (manifest.kind !== "StatefulSet") return manifest;
  // Claim templates are immutable, so a deployment leaves them as they are when the volumes grow.
  const volumeClaimTemplates = getAtPath(live, ["spec", "volumeClaimTemplates"]);
  return { ...manifest, spec: { ...(manifest["spec"] as object), volumeClaimTemplates } };
}

interface ServicePort {
  readonly name?: string;
  readonly port: number;
  readonly protocol?: string;
}

/**
 * Returns a Service's ports with their declared numbers, or undefined if no port has another number. Server-side apply
 * identifies a port by its number, so it would add a second port with the same name, which is invalid.
 */
export function correctPortNumbers(live: LiveObject, manifest: Manifest): ServicePort[] | undefined {
  if (manifest.kind !== "Service") return undefined;
  const portsOf = (service: Manifest) => (getAtPath(service, ["spec", "ports"]) ?? []) as readonly ServicePort[];
  const corrected = portsOf(live).map((actual) => {
    const declared = portsOf(manifest).find(({ name }) => name === actual.name);
    return declared ? { ...actual, port: declared.port, protocol: declared.protocol ?? "TCP" } : actual;
  });
  return isDeepStrictEqual(corrected, portsOf(live)) ? undefined : corrected;
}

/** The API server stores a Secret's `stringData` as `data`, and Pulumi's provider applies it in that form too. */
export function withEncodedData({ stringData, ...manifest }: Manifest): Manifest {
  if (!isJsonObject(stringData)) return manifest;
  const encoded = Object.entries(stringData).map(
    ([key, text]) => [key, Buffer.from(text as string).toString("base64")] as const,
  );
  return { ...manifest, data: { ...(manifest["data"] as object | undefined), ...Object.fromEntries(encoded) } };
}
