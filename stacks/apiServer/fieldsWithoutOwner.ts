/**
 * Finds the manual changes of which `managedFields` has no record. Kubernetes does not record who removes a field, and it
 * treats `kubectl scale --replicas=0` as a removal of `spec.replicas`. Such a field has no owner afterwards, whereas the
 * provider keeps owning a field that the API server or an admission policy drops or changes.
 */
import type { KubernetesObject } from "@kubernetes/client-node";
import { childField, type FieldConflict, type FieldSet, hasKeyValues, isProvider, listItem } from "./fieldConflicts.ts";
import { containsValue, getField, isNested } from "./fieldValues.ts";

/** A single value that the stack specifies, in each of its forms. A form is undefined if it lacks the value. */
export interface UnownedValue extends FieldConflict {
  /** The value that Pulumi sent or, after a refresh, the value that it read. */
  readonly sent: unknown;
  /** The value in the object that Pulumi last received from the API server. */
  readonly seen: unknown;
}

interface Field extends UnownedValue {
  readonly name: string;
  /** What each manager owns at or below the field. */
  readonly owners: readonly FieldSet[];
}

/** The fields that identify a list item, in the order of their preference. */
const ITEM_KEYS: readonly string[] = ["mountPath", "containerPort", "port", "name", "topologyKey", "ip"];

/**
 * Returns the fields of `desired` that nobody owns, and that the live object lacks or has with another value.
 * @param stored the object's outputs in Pulumi's state
 * @param wasApplied decides whether the provider once owned a value. Otherwise the deployment is about to add it.
 */
export function findFieldsWithoutOwner(
  live: KubernetesObject,
  desired: object,
  stored: unknown,
  wasApplied: (value: UnownedValue) => boolean,
): FieldConflict[] {
  const entries = live.metadata?.managedFields ?? [];
  // Without the provider's entry, for example after a restore from a backup, a missing owner proves nothing.
  if (!entries.some(isProvider)) return [];
  const hasAppliedValue = (field: Field): boolean =>
    isNested(field.wanted) ? listChildren(field).some(hasAppliedValue) : wasApplied(field);
  function search(field: Field): FieldConflict[] {
    const { path, name, found, wanted, owners } = field;
    // The owner of a value that is replaced as a whole also answers for everything in that value.
    if (wanted === undefined || (path !== "" && owners.some((owner) => Object.keys(owner).length === 0))) return [];
    if (found !== undefined && isNested(wanted)) return listChildren(field).flatMap(search);
    const isDifferent = found === undefined || !containsValue(found, wanted, name);
    return isDifferent && owners.length === 0 && hasAppliedValue(field) ? [{ path, found, wanted }] : [];
  }
  const owners = entries.map(({ fieldsV1 = {} }) => fieldsV1 as FieldSet);
  const sent = getField(stored, "__inputs");
  return search({ path: "", name: "", found: live, wanted: desired, sent, seen: stored, owners });
}

function listChildren(field: Field): Field[] {
  const { found, wanted, owners } = field;
  if (!Array.isArray(wanted)) return Object.keys(wanted as object).map((name) => namedChild(field, name));
  return wanted.flatMap((item: unknown, index): Field[] => {
    const key = ITEM_KEYS.find((name) => ["string", "number"].includes(typeof getField(item, name)));
    const isUnique = key && wanted.every((other) => other === item || getField(other, key) !== getField(item, key));
    // Positions mean nothing in a list that exists, because the deployment may insert an item.
    if (!isUnique) return found === undefined ? [namedChild(field, String(index))] : [];
    const keys = [[key, getField(item, key)]] as const;
    const child = listItem(field, keys);
    const stored = listItem({ path: "", found: field.seen, wanted: field.sent }, keys);
    const isAboutItem = (entry: string): boolean =>
      entry.startsWith("k:") && hasKeyValues(child.found ?? item, Object.entries(JSON.parse(entry.slice(2)) as object));
    const itemOwners = owners.flatMap((owner) =>
      Object.entries(owner).flatMap(([entry, fields]) => (isAboutItem(entry) ? [fields] : [])),
    );
    return [{ ...child, name: "", sent: stored.wanted, seen: stored.found, owners: itemOwners }];
  });
}

const namedChild = (field: Field, name: string): Field => ({
  ...childField(field, name),
  name,
  sent: getField(field.sent, name),
  seen: getField(field.seen, name),
  owners: field.owners.flatMap((owner) => owner[`f:${name}`] ?? []),
});
