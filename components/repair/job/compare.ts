/** Pure functions that compare an object in the cluster with its manifest, and that prepare the manifest for a dry run. */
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

/** Claim templates are immutable, so a deployment leaves them as they are when the volumes grow. */
export function withRunningClaimTemplates(manifest: Manifest, live: LiveObject): Manifest {
  if (manifest.kind !== "StatefulSet") return manifest;
  const volumeClaimTemplates = getAtPath(live, ["spec", "volumeClaimTemplates"]);
  return { ...manifest, spec: { ...(manifest["spec"] as object), volumeClaimTemplates } };
}

/** The API server stores a Secret's `stringData` as `data`, and Pulumi's provider applies it in that form too. */
export function withEncodedData({ stringData, ...manifest }: Manifest): Manifest {
  if (!isJsonObject(stringData)) return manifest;
  const encoded = Object.entries(stringData).map(
    ([key, text]) => [key, Buffer.from(text as string).toString("base64")] as const,
  );
  return { ...manifest, data: { ...(manifest["data"] as object | undefined), ...Object.fromEntries(encoded) } };
}
