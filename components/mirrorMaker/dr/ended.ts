/**
 * Where copies ended when clients changed over, kept as committed offsets of a group at the cluster that took over: what follows is its own.
 * The records can't always tell, as each cluster deletes and compacts its own.
 */

import type { Cluster } from "../../../kafka/client/connection.ts";
import type { GroupEntry } from "../../../kafka/client/groupOffsets.ts";
import { commitOffsets, readGroups } from "../../../kafka/client/groupOffsets.ts";
import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { groupOfEnds } from "./knownEnds.ts";
import type { Shared } from "./search.ts";

const groupOf = (from: string): string => `${groupOfEnds(from)}.ended`;

async function entryOf(cluster: Cluster, from: string, retry: RetryOptions): Promise<GroupEntry | undefined> {
  const { entries } = await retryUntil("committed offsets", retry, () => readGroups(cluster));
  return entries.find(({ name }) => name === groupOf(from));
}

async function commit(cluster: Cluster, entry: GroupEntry, retry: RetryOptions): Promise<void> {
  const refused = await retryUntil("a note of where copies ended", retry, () => commitOffsets(cluster, entry));
  if (refused.length > 0) throw new Error(`no note of where copies ended: ${refused.join("; ")}`);
}

/** @param ended `orders/0` → how far its copy is */
export async function keepEnded(
  cluster: Cluster,
  from: string,
  ended: ReadonlyMap<string, Shared>,
  retry: RetryOptions,
): Promise<void> {
  const offsets: Record<string, Record<string, { offset: number; note: string }>> = {};
  for (const [what, { copied, next }] of ended) {
    const at = what.lastIndexOf("/");
    (offsets[what.slice(0, at)] ??= {})[what.slice(at + 1)] = { offset: next, note: String(copied) };
  }
  if (ended.size > 0) await commit(cluster, { name: groupOf(from), offsets }, retry);
}

export async function readEnded(cluster: Cluster, from: string, retry: RetryOptions): Promise<Map<string, Shared>> {
  const { offsets = {} } = (await entryOf(cluster, from, retry)) ?? {};
  const all = Object.entries(offsets).flatMap(([topic, partitions]) =>
    Object.entries(partitions).map(([index, { offset, note }]) => {
      return [`${topic}/${index}`, { copied: Number(note ?? Number.NaN), next: offset }] as const;
    }),
  );
  return new Map(all.filter(([, { copied }]) => copied >= 0));
}

/** Brokers forget the offsets of a group where nobody commits for a week. */
export async function renewEnded(cluster: Cluster, from: string, retry: RetryOptions): Promise<void> {
  const entry = await entryOf(cluster, from, retry);
  if (entry) await commit(cluster, entry, retry);
}

/** Has them forgotten, as topics are copied on. */
export async function forgetEnded(
  cluster: Cluster,
  from: string,
  topics: readonly string[],
  retry: RetryOptions,
): Promise<void> {
  const { name, offsets = {} } = (await entryOf(cluster, from, retry)) ?? {};
  const own = Object.entries(offsets).filter(([topic]) => topics.includes(topic));
  if (name === undefined || own.length === 0) return;
  const left = own.map(([topic, partitions]) => {
    const plain = Object.entries(partitions).map(([index, { offset }]) => [index, { offset }] as const);
    return [topic, Object.fromEntries(plain)] as const;
  });
  await commit(cluster, { name, offsets: Object.fromEntries(left) }, retry);
}
