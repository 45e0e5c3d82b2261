/** Computes digests for names that must change exactly when their content changes. */
import { createHash } from "node:crypto";

/** Returns the first 8 hex digits of the SHA-256 of `value` as canonical JSON, so the order of keys does not matter. */
export function shortDigest(value: unknown): string {
  return createHash("sha256").update(canonicalJson(value)).digest("hex").slice(0, 8);
}

function canonicalJson(value: unknown): string {
  return JSON.stringify(value, (_, item: unknown) =>
    typeof item === "object" && item !== null && !Array.isArray(item)
      ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)))
      : item,
  );
}
