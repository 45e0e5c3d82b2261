/**
 * Computes which changes of other field managers an update undoes, from the `managedFields` of the live object.
 *
 * The provider's server-side apply overwrites every field that the program specifies. Before each update, the provider
 * also takes over all fields of kubectl (`fixCSAFieldManagers` in pulumi-kubernetes), so the apply removes the fields
 * that kubectl added. A preview skips that step, which is why Pulumi's own diff never shows the removal.
 */
import type { KubernetesObject, V1ManagedFieldsEntry } from "@kubernetes/client-node";
import { DeferredValue } from "../../components/shared/deferred.ts";
import { containsValue, getField, hasExtraValue, isFilledIn } from "./fieldValues.ts";

export interface FieldConflict {
  /** The path of the field, for example `spec.template.spec.containers[name=kafka].image`. */
  readonly path: string;
  /** The field manager that made the change, for example `kubectl-edit`, if Kubernetes has a record of it. */
  readonly manager?: string;
  /** Undefined if the field was removed by hand. */
  readonly found: unknown;
  /** Undefined if the field was added by hand. */
  readonly wanted: unknown;
}

/**
 * Kubernetes' FieldsV1. `f:<name>` is a field, `k:<json>` is the list item with these keys, `v:<json>` is a member of a
 * set, and `.` is the node itself. A node without children is a value that is replaced as a whole.
 */
export type FieldSet = { readonly [key: string]: FieldSet };

export const isProvider = ({ manager = "" }: V1ManagedFieldsEntry): boolean =>
  /^pulumi-(resource-)?kubernetes/.test(manager);

const isTakenOver = ({ manager = "", subresource }: V1ManagedFieldsEntry): boolean =>
  /^(kubectl|before-first-apply)/.test(manager) && !subresource;

const differencesOf = ({ fieldsV1 = {} }: V1ManagedFieldsEntry, live: object, desired: object): FieldConflict[] =>
  findDifferences(fieldsV1 as FieldSet, { path: "", found: live, wanted: desired }, "");

/** Returns the fields of other managers that an update to `desired` overwrites or removes. */
export function findFieldConflicts(live: KubernetesObject, desired: object): FieldConflict[] {
  const owned = (live.metadata?.managedFields ?? [])
    .filter((entry) => !isProvider(entry))
    .flatMap((entry) => differencesOf(entry, live, desired).map((difference) => ({ difference, entry })));
  // An added field stays for as long as it has an owner that the provider does not take over.
  const staying = new Set(owned.flatMap(({ difference, entry }) => (isTakenOver(entry) ? [] : difference.path)));
  const conflicts = owned
    .filter(({ difference: { path, wanted } }) => wanted !== undefined || !staying.has(path))
    .map(({ difference, entry: { manager = "" } }) => ({ ...difference, manager }));
  // Report each field once. A field can appear several times, because all managers that applied the same value own it.
  return [...new Map(conflicts.map((conflict) => [conflict.path, conflict])).values()];
}

/**
 * Returns the manual changes to a pod template that only the provider owns. If the provider updates an object whose template
 * is ignored, it applies a copy of the live template. Only such a copy includes the deprecated field `serviceAccount`.
 */
export function findCopiedFields(live: KubernetesObject, desired: object): FieldConflict[] {
  const entries = live.metadata?.managedFields ?? [];
  const ownedByOthers = entries.flatMap((entry) => (isProvider(entry) ? [] : differencesOf(entry, live, desired)));
  return entries
    .filter((entry) => isProvider(entry) && entry.operation === "Apply")
    .filter(({ fieldsV1 }) =>
      ["f:spec", "f:template", "f:spec", "f:serviceAccount"].reduce<unknown>(getField, fieldsV1),
    )
    .flatMap((entry) => differencesOf(entry, live, desired))
    .filter((field) => isInPodTemplate(field) && !ownedByOthers.some(({ path }) => path === field.path));
}

export const isInPodTemplate = ({ path }: Pick<FieldConflict, "path">): boolean => path.startsWith("spec.template.");

function findDifferences(fields: FieldSet, field: FieldConflict, name: string): FieldConflict[] {
  const { path, found, wanted } = field;
  if (found === undefined || wanted instanceof DeferredValue || path === "status") return [];
  const children = Object.entries(fields);
  if (children.length === 0)
    return path === "" || (containsValue(found, wanted, name) && !hasExtraValue(found, wanted, name)) ? [] : [field];
  return children.flatMap(([key, child]) => {
    const text = key.slice(2);
    if (key.startsWith("f:")) return findDifferences(child, childField(field, text), text);
    if (key.startsWith("v:")) {
      const member: unknown = JSON.parse(text);
      const isWanted = Array.isArray(wanted) && wanted.includes(member);
      return isWanted ? [] : [{ path: `${path}[${text}]`, found: member, wanted: undefined }];
    }
    if (!key.startsWith("k:")) return [];
    const item = listItem(field, Object.entries(JSON.parse(text) as Record<string, unknown>));
    const isAdded = item.wanted === undefined && "." in child && !isFilledIn("", item.found);
    return isAdded ? [item] : findDifferences(child, item, "");
  });
}

export const childField = ({ path, found, wanted }: FieldConflict, name: string): FieldConflict => ({
  path: path === "" ? name : `${path}.${name}`,
  found: getField(found, name),
  wanted: getField(wanted, name),
});

type KeyValues = readonly (readonly [string, unknown])[];

/** If the item omits a key, such as a port's `protocol`, that key counts as a match, because the API server fills in a default. */
export const hasKeyValues = (item: unknown, keys: KeyValues): boolean =>
  keys.every(([key, value]) => (getField(item, key) ?? value) === value);

/** Selects the list item that has these key values. */
export function listItem({ path, found, wanted }: FieldConflict, keys: KeyValues): FieldConflict {
  const select = (list: unknown): unknown =>
    Array.isArray(list) ? list.find((item) => hasKeyValues(item, keys)) : undefined;
  return {
    path: `${path}[${keys.map((pair) => pair.join("=")).join()}]`,
    found: select(found),
    wanted: select(wanted),
  };
}
