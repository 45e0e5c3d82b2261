/**
 * Stores the cutover point of each partition, after which all records were written directly to the cluster that took
 * over. The points are kept as committed offsets of a group on that cluster. They cannot always be derived from the
 * records, because each cluster deletes and compacts independently.
 */

import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { ConsumerGroupOffsets } from "../../../kafka/client/groupOffsets.ts";
import { commitConsumerGroupOffsets, readConsumerGroups } from "../../../kafka/client/groupOffsets.ts";
import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import type { MirrorProgress } from "./recordSearch.ts";
import { endOffsetsGroupName } from "./sourceEndOffsets.ts";

const cutoverGroupName = (from: string): string => `${endOffsetsGroupName(from)}.ended`;

async function readCutoverGroup(
  cluster: KafkaClusterClient,
  from: string,
  retry: RetryOptions,
): Promise<ConsumerGroupOffsets | undefined> {
  const { entries } = await retryUntilDeadline("committed offsets", retry, () => readConsumerGroups(cluster));
  return entries.find(({ name }) => name === cutoverGroupName(from));
}

async function commitCutoverGroup(
  cluster: KafkaClusterClient,
  entry: ConsumerGroupOffsets,
  retry: RetryOptions,
): Promise<void> {
  const errors = await retryUntilDeadline("the switchover offsets to be saved", retry, () =>
    commitConsumerGroupOffsets(cluster, entry),
  );
  if (errors.length > 0) throw new Error(`could not save the switchover offsets: ${errors.join("; ")}`);
}

/**
 * Stores the cutover points on the cluster that takes over.
 * @param points the replication progress of each partition, keyed like `orders/0`
 */
export async function saveCutoverPoints(
  cluster: KafkaClusterClient,
  from: string,
  points: ReadonlyMap<string, MirrorProgress>,
  retry: RetryOptions,
): Promise<void> {
  const offsets: Record<string, Record<string, { offset: number; note: string }>> = {};
  for (const [what, { copied, next }] of points) {
    const at = what.lastIndexOf("/");
    (offsets[what.slice(0, at)] ??= {})[what.slice(at + 1)] = { offset: next, note: String(copied) };
  }
  if (points.size > 0) await commitCutoverGroup(cluster, { name: cutoverGroupName(from), offsets }, retry);
}

export async function readCutoverPoints(
  cluster: KafkaClusterClient,
  from: string,
  retry: RetryOptions,
): Promise<Map<string, MirrorProgress>> {
  const { offsets = {} } = (await readCutoverGroup(cluster, from, retry)) ?? {};
  const all = Object.entries(offsets).flatMap(([topic, partitions]) =>
    Object.entries(partitions).map(([index, { offset, note }]) => {
      return [`${topic}/${index}`, { copied: Number(note ?? Number.NaN), next: offset }] as const;
    }),
  );
  return new Map(all.filter(([, { copied }]) => copied >= 0));
}

/** Commits the cutover points again, because brokers expire a group's offsets after a week without commits. */
export async function renewCutoverPoints(
  cluster: KafkaClusterClient,
  from: string,
  retry: RetryOptions,
): Promise<void> {
  const entry = await readCutoverGroup(cluster, from, retry);
  if (entry) await commitCutoverGroup(cluster, entry, retry);
}

/** Clears the cutover points of topics whose replication is about to resume. */
export async function clearCutoverPoints(
  cluster: KafkaClusterClient,
  from: string,
  topics: readonly string[],
  retry: RetryOptions,
): Promise<void> {
  const { name, offsets = {} } = (await readCutoverGroup(cluster, from, retry)) ?? {};
  const selected = Object.entries(offsets).filter(([topic]) => topics.includes(topic));
  if (name === undefined || selected.length === 0) return;
  const cleared = selected.map(([topic, partitions]) => {
    const plain = Object.entries(partitions).map(([index, { offset }]) => [index, { offset }] as const);
    return [topic, Object.fromEntries(plain)] as const;
  });
  await commitCutoverGroup(cluster, { name, offsets: Object.fromEntries(cleared) }, retry);
}
