/** Waits, partition by partition, until the records written to the source cluster have reached the target. */

import { setTimeout as sleep } from "node:timers/promises";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { forEachConcurrently } from "../../../kafka/client/parallel.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { type FetchedRecord, openPartitionLogs, type PartitionLog } from "./partition.ts";
import { endsWithSameRecord, findRecordOffset, type MirrorProgress, readLastRecord } from "./recordSearch.ts";

export type PartitionLogsByTopic = ReadonlyMap<string, readonly PartitionLog[]>;

export const FAILOVER_REQUEST_CONCURRENCY = 16;
const POLL_INTERVAL_MS = 100;
/** Source offsets are polled less often, because the workers read their offsets topic for each request. */
const SOURCE_OFFSETS_POLL_MS = 1_000;

/** The source and target clusters of a flow, and the topics to compare between them. */
export interface MirrorClusterPair {
  readonly from: KafkaClusterClient;
  readonly to: KafkaClusterClient;
  /** The topic names on the source. */
  readonly topics: readonly string[];
  /** Returns the name of a source topic on the target. */
  readonly copyOf: (topic: string) => string;
  readonly retry: () => RetryOptions;
  /**
   * Reads the first unreplicated offset of each partition, keyed like `orders/0`. The workers commit these offsets a
   * few seconds late.
   */
  readonly noted: () => Promise<ReadonlyMap<string, number>>;
  /**
   * The cutover points of the partitions whose producers an interrupted run has moved. Clients may have written past
   * these points on the target since then.
   */
  readonly ended?: ReadonlyMap<string, MirrorProgress>;
  /**
   * The partitions whose records have another order on the target. A group that is before `end` on the source must not
   * continue after `first` on the target, or it would skip records.
   */
  readonly reordered?: ReadonlyMap<string, { readonly end: number; readonly first: number }>;
}

export interface MirrorCatchUpResult {
  /** The end of each mirrored partition that has caught up, keyed like `orders/0`. */
  readonly copyEnds: ReadonlyMap<string, MirrorProgress>;
  /** The partitions whose last record has not reached the target yet. */
  readonly left: readonly string[];
}

/**
 * Returns the workers' committed source offsets, without any that lie beyond the end of their partition. Such an offset
 * belongs to a topic that was deleted and recreated, which the workers have not noticed yet.
 */
export async function readValidSourceOffsets(
  sources: PartitionLogsByTopic,
  clusters: MirrorClusterPair,
): Promise<ReadonlyMap<string, number>> {
  const sourceOffsets = await clusters.noted();
  const isBeyond = ({ what, end, isOpen }: PartitionLog) => !isOpen && (sourceOffsets.get(what) ?? 0) > end;
  const topics = [...sources].filter(([, logs]) => logs.some(isBeyond)).map(([topic]) => topic);
  // Read the end offsets again, because producers may have written more since the logs were opened.
  const now = [...(await openPartitionLogs(clusters.from, topics, clusters.retry())).values()].flat();
  const recreated = new Set(now.filter(isBeyond).map(({ what }) => what));
  return recreated.size === 0 ? sourceOffsets : new Map([...sourceOffsets].filter(([what]) => !recreated.has(what)));
}

/**
 * Waits until the last record of each partition, as of when the logs were opened, is on the target. The workers' source
 * offsets are the main evidence, because retention or compaction may already have removed that record from the target.
 * Those offsets arrive late, so an identical last record on both sides also counts.
 * @param deadline milliseconds since the epoch. The partitions are checked at least once.
 * @param hasActiveProducers whether producers are still writing. If so, newer records follow that record on the target,
 * so the function searches for it, which is weaker evidence.
 */
export async function waitForLastRecords(
  sources: PartitionLogsByTopic,
  clusters: MirrorClusterPair,
  deadline: number,
  hasActiveProducers: boolean,
): Promise<MirrorCatchUpResult> {
  const copyEnds = new Map<string, MirrorProgress>();
  const lastRecords = new Map<string, FetchedRecord | undefined>();
  const checkedStates = new Map<string, string>();
  let [sourceOffsets, offsetsReadAt] = [await readValidSourceOffsets(sources, clusters), Date.now()];
  let pending = [...sources].flatMap(([topic, logs]) => logs.map((log) => ({ topic, log })));
  await forEachConcurrently(pending, FAILOVER_REQUEST_CONCURRENCY, async ({ log }) => {
    lastRecords.set(log.what, await readLastRecord(log));
  });
  for (;;) {
    const names = [...new Set(pending.map(({ topic }) => clusters.copyOf(topic)))];
    const copies = await openPartitionLogs(clusters.to, names, clusters.retry());
    await forEachConcurrently(pending, FAILOVER_REQUEST_CONCURRENCY, async ({ topic, log }) => {
      const copy = copies.get(clusters.copyOf(topic))?.[log.index];
      const [last, nextToMirror] = [lastRecords.get(log.what), sourceOffsets.get(log.what) ?? 0];
      const state = `${copy?.end} ${nextToMirror}`;
      if (copy === undefined || checkedStates.get(log.what) === state) return;
      checkedStates.set(log.what, state);
      const isCopied =
        last === undefined ||
        // If the target partition has never had a record, it was recreated after the workers committed their offset.
        (last.offset < nextToMirror && copy.end > 0) ||
        (await endsWithSameRecord(last, await readLastRecord(copy), log, nextToMirror)) ||
        (hasActiveProducers && (await findRecordOffset(last, log, copy)) !== undefined);
      if (isCopied) copyEnds.set(log.what, { copied: log.end, next: copy.end });
    });
    pending = pending.filter(({ log }) => !copyEnds.has(log.what));
    if (pending.length === 0 || Date.now() > deadline) return { copyEnds, left: pending.map(({ log }) => log.what) };
    await sleep(POLL_INTERVAL_MS);
    if (Date.now() >= offsetsReadAt + SOURCE_OFFSETS_POLL_MS)
      [sourceOffsets, offsetsReadAt] = [await readValidSourceOffsets(sources, clusters), Date.now()];
  }
}

/**
 * Waits until producers have stopped writing to the source and every record has reached the target.
 * @param quiet how long all partitions must stay unchanged, in milliseconds. A function is called before each attempt.
 * @param deadline milliseconds since the epoch
 * @throws Error that lists the partitions that were still behind or being written to at the deadline
 */
export async function waitUntilFullyMirrored(
  clusters: MirrorClusterPair,
  quiet: number | (() => Promise<number>),
  deadline: number,
): Promise<ReadonlyMap<string, MirrorProgress>> {
  for (;;) {
    const quietMs = typeof quiet === "number" ? quiet : await quiet();
    const openedAt = Date.now();
    const sources = await openPartitionLogs(clusters.from, clusters.topics, clusters.retry());
    const { copyEnds, left: pending } = await waitForLastRecords(sources, clusters, deadline, false);
    await sleep(Math.max(0, openedAt + quietMs - Date.now()));
    const moved = partitionsWrittenSince(
      sources,
      await openPartitionLogs(clusters.from, clusters.topics, clusters.retry()),
    );
    if (pending.length === 0 && moved.length === 0) return copyEnds;
    if (Date.now() > deadline)
      throw new Error(
        pending.length > 0 ? `not copied yet: ${summarizeList(pending)}` : `still written to: ${summarizeList(moved)}`,
      );
  }
}

/** Returns the partitions that have grown or have an open transaction that may still add records. */
function partitionsWrittenSince(before: PartitionLogsByTopic, now: PartitionLogsByTopic): string[] {
  const endOffsets = new Map([...before.values()].flat().map(({ what, end }) => [what, end]));
  return [...now.values()]
    .flat()
    .flatMap(({ what, end, isOpen }) => (isOpen || endOffsets.get(what) !== end ? [what] : []));
}
