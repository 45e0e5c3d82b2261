/** Formats Kubernetes objects as files for `kubectl apply`. */
import { stringify } from "yaml";

export interface RenderedManifest {
  /** The lower-case file name, `<kind>-<namespace>-<name>.yaml`. Cluster-scoped kinds omit the namespace. */
  readonly file: string;
  readonly kind: string;
  readonly object: Readonly<Record<string, unknown>>;
}

/** Replaces Secret values, which rendered files must not contain. */
export const REDACTED_SECRET_VALUE = "REDACTED";

/**
 * Serialises a manifest with YAML 1.1 quoting, because Kubernetes' parser reads `yes` as a boolean and `12:30` as a
 * number.
 */
export function formatManifestYaml(object: unknown): string {
  return stringify(sortManifestKeys(object), { version: "1.1", lineWidth: 0, aliasDuplicateObjects: false });
}

/** These keys come first, in the conventional order. All other keys follow alphabetically. */
const LEADING_KEYS = ["apiVersion", "kind", "metadata", "name", "namespace"];

/** Returns a copy of the value with its keys in a fixed order at every level. */
export function sortManifestKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortManifestKeys);
  if (typeof value !== "object" || value === null) return value;
  const rank = (key: string) => (LEADING_KEYS.includes(key) ? LEADING_KEYS.indexOf(key) : LEADING_KEYS.length);
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : 1))
      .map(([key, item]) => [key, sortManifestKeys(item)]),
  );
}
