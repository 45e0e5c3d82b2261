/** Computes the conflicts that a server-side apply would report, from the `managedFields` of the live object. */
import type { KubernetesObject } from "@kubernetes/client-node";
import { DeferredValue } from "../../components/shared/deferred.ts";

export interface FieldConflict {
  /** The path of the field, for example `spec.template.spec.containers[name=kafka].image`. */
  readonly path: string;
  /** The field manager that owns the field now, for example `kubectl`. */
  readonly manager: string;
  readonly found: unknown;
  readonly wanted: unknown;
}

/** Kubernetes' FieldsV1: `f:<name>` is a field, `k:<json>` is the list item with these keys, and a node without children is a value. */
type FieldSet = { readonly [key: string]: FieldSet };
type Difference = Omit<FieldConflict, "manager">;

const PROVIDER_MANAGER = /^pulumi-(resource-)?kubernetes/;

/** Returns the fields that a manager other than Pulumi owns, and for which `desired` has a different value. */
export function findFieldConflicts(live: KubernetesObject, desired: object): FieldConflict[] {
  const conflicts = (live.metadata?.managedFields ?? []).flatMap(({ manager = "", fieldsV1 = {} }) =>
    PROVIDER_MANAGER.test(manager)
      ? []
      : findDifferences(fieldsV1 as FieldSet, live, desired, "").map((difference) => ({ ...difference, manager })),
  );
  // Report each field once. A field can appear several times, because all managers that applied the same value own it.
  return [...new Map(conflicts.map((conflict) => [conflict.path, conflict])).values()];
}

function findDifferences(fields: FieldSet, found: unknown, wanted: unknown, path: string): Difference[] {
  if (found === undefined || wanted === undefined) return [];
  const children = Object.entries(fields);
  if (children.length === 0) return path === "" || matches(found, wanted) ? [] : [{ path, found, wanted }];
  return children.flatMap(([key, child]) => {
    const name = key.slice(2);
    if (key.startsWith("f:"))
      return findDifferences(
        child,
        getField(found, name),
        getField(wanted, name),
        path === "" ? name : `${path}.${name}`,
      );
    if (!key.startsWith("k:")) return [];
    const keys = Object.entries(JSON.parse(name) as Record<string, string | number>);
    const selector = keys.map((pair) => pair.join("=")).join();
    return findDifferences(child, findListItem(found, keys), findListItem(wanted, keys), `${path}[${selector}]`);
  });
}

const getField = (object: unknown, name: string): unknown =>
  typeof object === "object" && object !== null ? (object as Record<string, unknown>)[name] : undefined;

/**
 * Finds the list item that has these key values. If the item omits a key, such as a port's `protocol`, that key counts
 * as a match, because the API server fills in a default.
 */
const findListItem = (list: unknown, keys: readonly (readonly [string, unknown])[]): unknown =>
  Array.isArray(list)
    ? list.find((item) => keys.every(([key, value]) => (getField(item, key) ?? value) === value))
    : undefined;

/**
 * Whether the live value `found` contains everything in `wanted`. Extra fields are ignored, because the API server adds
 * defaults. A DeferredValue always matches, because its value is not known until the deployment runs.
 */
function matches(found: unknown, wanted: unknown): boolean {
  if (wanted === undefined || wanted instanceof DeferredValue) return true;
  if (typeof wanted !== "object" || wanted === null) return found === wanted;
  if (Array.isArray(wanted) && getField(found, "length") !== wanted.length) return false;
  return Object.entries(wanted).every(([key, value]) => matches(getField(found, key), value));
}
