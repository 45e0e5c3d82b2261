/** Computes digests for names that must change exactly when their content changes. */
import { createHash } from "node:crypto";

/** Returns the first 8 hex digits of the SHA-256 of `value` as canonical JSON, so the order of keys does not matter. */
export function shortDigest(value: unknown): string {
  return createHash("sha256")
    .update(JSON.stringify(withSortedKeys(value)))
    .digest("hex")
    .slice(0, 8);
}

/**
 * Returns a deep copy of `value` with the keys of every object sorted. Sorting them in a replacer function instead
 * would make JSON.stringify several times slower.
 */
function withSortedKeys(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(withSortedKeys);
  const fields = value as Record<string, unknown>;
  if (typeof fields["toJSON"] === "function") return withSortedKeys(JSON.parse(JSON.stringify(value)));
  // A key named `__proto__` can only be stored in an object without a prototype. Such objects are slow to stringify.
  const sorted = (Object.hasOwn(fields, "__proto__") ? Object.create(null) : {}) as Record<string, unknown>;
  for (const key of Object.keys(fields).sort()) sorted[key] = withSortedKeys(fields[key]);
  return sorted;
}
