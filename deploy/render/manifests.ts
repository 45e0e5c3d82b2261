/** A Kubernetes object as a file for `kubectl apply`. */
import { stringify } from "yaml";

export interface Manifest {
  /** `<kind>-<namespace>-<name>.yaml`, lower case; without namespace for cluster-wide kinds. */
  readonly file: string;
  readonly kind: string;
  readonly object: Readonly<Record<string, unknown>>;
}

/** Stands in a Secret for a value that a rendering must not hold. */
export const REDACTED = "REDACTED";

/** Text of a manifest; YAML 1.1 quoting, because Kubernetes' parser reads `yes` and `12:30` the old way. */
export function manifestText(object: unknown): string {
  return stringify(ordered(object), { version: "1.1", lineWidth: 0, aliasDuplicateObjects: false });
}

/** Keys as people write them: what an object is, then who it is, then the rest by name. */
const FIRST = ["apiVersion", "kind", "metadata", "name", "namespace"];

/** The same value with its keys in a fixed order at every level. */
export function ordered(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(ordered);
  if (typeof value !== "object" || value === null) return value;
  const rank = (key: string) => (FIRST.includes(key) ? FIRST.indexOf(key) : FIRST.length);
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : 1))
      .map(([key, item]) => [key, ordered(item)]),
  );
}
