/**
 * Spreads files, such as one per topic or user, over as many ConfigMaps as their size requires. One is almost always
 * enough.
 */

import { createHash } from "node:crypto";
import { memoize } from "./memoize.ts";

/**
 * The target size of the files in one ConfigMap. It is well below the 1 MiB limit, to leave room for the metadata and
 * the managed fields of server-side apply.
 */
const MAX_SHARD_BYTES = 600_000;

const hashFileName = memoize(([name]: readonly [string, string]) =>
  createHash("sha256").update(name).digest().readUInt32BE(),
);

/**
 * Assigns each file to a shard by a hash of its name. A new topic therefore changes only one ConfigMap, and other
 * topics only move when another shard is needed. The keys of each shard are sorted.
 * @param files pairs of file name and content
 */
export function shardConfigMapFiles(files: readonly (readonly [string, string])[]): Record<string, string>[] {
  const bytes = files.reduce((sum, [name, text]) => sum + Buffer.byteLength(name) + Buffer.byteLength(text), 0);
  const count = Math.max(1, Math.ceil(bytes / MAX_SHARD_BYTES));
  const shards = Array.from({ length: count }, (): Record<string, string> => ({}));
  for (const file of [...files].sort((a, b) => (a[0] < b[0] ? -1 : 1))) {
    const [name, text] = file;
    const shard = count === 1 ? 0 : hashFileName(file) % count;
    (shards[shard] ?? {})[name] = text;
  }
  return shards;
}
