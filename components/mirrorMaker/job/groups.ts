/**
 * Moves consumer groups to the other cluster, so that each group resumes at the record that it would have read next.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { CommittedOffset, ConsumerGroupOffsets } from "../../../kafka/client/groupOffsets.ts";
import { commitConsumerGroupOffsets, readConsumerGroups } from "../../../kafka/client/groupOffsets.ts";
import { forEachConcurrently } from "../../../kafka/client/parallel.ts";
import { retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { FAILOVER_REQUEST_CONCURRENCY, type MirrorClusterPair } from "./catchUp.ts";
import { openPartitionLogs, type PartitionLog } from "./partition.ts";
import {
  findRecordNearOffset,
  findRecordOffset,
  MAX_CLOCK_SKEW_MS,
  type MirrorProgress,
  readFirstRecord,
} from "./recordSearch.ts";

type Offsets = ConsumerGroupOffsets["offsets"];
/** The end of each mirrored partition, keyed like `orders/0`. */
type MirrorEndsByPartition = ReadonlyMap<string, MirrorProgress>;

/** Returns a group with only its offsets in the given topics. */
export function restrictOffsetsToTopics(
  entry: ConsumerGroupOffsets,
  topics: ReadonlySet<string>,
): ConsumerGroupOffsets {
  const offsets = Object.entries(entry.offsets).filter(([topic]) => topics.has(topic));
  return { ...entry, offsets: Object.fromEntries(offsets) };
}

const isEmpty = ({ offsets }: ConsumerGroupOffsets): boolean => Object.keys(offsets).length === 0;

/**
 * Reads the groups that a flow replicates. `own` lists the groups that have offsets in the selected topics, and `busy`
 * names the groups that have members.
 */
export async function readMirroredGroups(
  { from, topics, retry }: MirrorClusterPair,
  isCopied: (group: string) => boolean,
): Promise<{
  readonly all: readonly ConsumerGroupOffsets[];
  readonly own: readonly ConsumerGroupOffsets[];
  readonly busy: ReadonlySet<string>;
}> {
  const { entries, busy } = await retryUntilDeadline("committed offsets", retry(), () => readConsumerGroups(from));
  const all = entries.filter(({ name }) => isCopied(name));
  const chosen = new Set(topics);
  return {
    all,
    own: all.map((entry) => restrictOffsetsToTopics(entry, chosen)).filter((entry) => !isEmpty(entry)),
    busy,
  };
}

const POLL_INTERVAL_MS = 250;
/**
 * A group that lags by more than this will not reach the end soon. The limit allows for clients that auto-commit every
 * five seconds.
 */
const MAX_DRAIN_LAG_MS = 15_000;

/**
 * Waits for consumers that are close to the end to finish, so that they commit their progress and do not read those
 * records twice.
 */
export async function waitForConsumersToDrain(
  clusters: MirrorClusterPair,
  isCopied: (group: string) => boolean,
  deadline: number,
): Promise<void> {
  const sources = await openPartitionLogs(clusters.from, clusters.topics, clusters.retry());
  const startedAt = Date.now();
  const far = new Set<string>();
  for (;;) {
    const { own, busy } = await readMirroredGroups(clusters, isCopied);
    const reading = own.filter(({ name }) => busy.has(name) && !far.has(name));
    const behind = reading.flatMap((entry) => {
      const found: { readonly name: string; readonly source: PartitionLog; readonly offset: number }[] = [];
      forEachOffset([entry], (topic, index, { offset }) => {
        const source = sources.get(topic)?.[Number(index)];
        if (source && offset < source.end) found.push({ name: entry.name, source, offset });
      });
      return found;
    });
    const close = new Set<string>();
    await forEachConcurrently(behind, FAILOVER_REQUEST_CONCURRENCY, async ({ name, source, offset }) => {
      const next = await readFirstRecord(source, offset);
      if (next) (next.time < startedAt - MAX_DRAIN_LAG_MS ? far : close).add(name);
    });
    if ([...close].every((name) => far.has(name)) || Date.now() > deadline) return;
    await sleep(POLL_INTERVAL_MS);
  }
}

/** Returns the groups with their offsets translated to the target cluster. */
export async function translateGroupOffsets(
  entries: readonly ConsumerGroupOffsets[],
  clusters: MirrorClusterPair,
  copyEnds: MirrorEndsByPartition,
): Promise<ConsumerGroupOffsets[]> {
  const sources = await openPartitionLogs(clusters.from, clusters.topics, clusters.retry());
  const copies = await openPartitionLogs(clusters.to, clusters.topics.map(clusters.copyOf), clusters.retry());
  const targetOffsets = new Map<string, number>();
  const wanted = new Map<string, { source: PartitionLog; copy: PartitionLog; offset: number }>();
  // Translate each distinct offset only once, because most groups are at the same few offsets.
  forEachOffset(entries, (topic, index, { offset }) => {
    const [source, copy] = [sources.get(topic)?.[Number(index)], copies.get(clusters.copyOf(topic))?.[Number(index)]];
    if (source && copy) wanted.set(`${source.what}@${offset}`, { source, copy, offset });
  });
  await forEachConcurrently(wanted, FAILOVER_REQUEST_CONCURRENCY, async ([key, { source, copy, offset }]) => {
    const ended = copyEnds.get(source.what) ?? { copied: source.end, next: copy.end };
    const translated = await translateOffset(copy, source, offset, ended);
    const { end = 0, first = 0 } = clusters.reordered?.get(source.what) ?? {};
    targetOffsets.set(key, offset < end ? Math.min(translated, first) : translated);
  });
  return entries.map(({ name, offsets }) => ({ name, offsets: toTargetOffsets(offsets, clusters, targetOffsets) }));
}

function forEachOffset(
  entries: readonly ConsumerGroupOffsets[],
  visit: (topic: string, index: string, committed: CommittedOffset) => void,
): void {
  for (const { offsets } of entries)
    for (const [topic, partitions] of Object.entries(offsets))
      for (const [index, committed] of Object.entries(partitions)) visit(topic, index, committed);
}

/**
 * Returns the offset on the target that corresponds to an offset on the source. The last parameter gives the end of the
 * mirrored partition.
 */
export async function translateOffset(
  copy: PartitionLog,
  source: PartitionLog,
  offset: number,
  { copied, next: end }: MirrorProgress,
): Promise<number> {
  const next = await readFirstRecord(source, offset);
  // The copy of a late record comes after records that clients have written to the target, which the group must read.
  if (next === undefined || next.offset >= copied) return end;
  const targetOffset =
    (await findRecordOffset(next, source, copy)) ??
    (await findRecordNearOffset(next, copy, end - (copied - next.offset)));
  // The target has already deleted or compacted the record. Step back in time, because later records may have older
  // timestamps from another producer's clock.
  return Math.min(end, targetOffset ?? (await copy.since(next.time - MAX_CLOCK_SKEW_MS)) ?? end);
}

function toTargetOffsets(
  offsets: Offsets,
  clusters: MirrorClusterPair,
  targetOffsets: ReadonlyMap<string, number>,
): Offsets {
  return Object.fromEntries(
    Object.entries(offsets).map(([topic, partitions]) => {
      const entries = Object.entries(partitions).flatMap(([index, { offset, note }]) => {
        const targetOffset = targetOffsets.get(`${topic}/${index}@${offset}`);
        return targetOffset === undefined
          ? []
          : [[index, { offset: targetOffset, ...(note ? { note } : {}) }] as const];
      });
      return [clusters.copyOf(topic), Object.fromEntries(entries)];
    }),
  );
}

/**
 * Drops the offsets that a group has already passed on the target, where it may have been consuming since an earlier
 * run.
 * @param copyEnds the ends of the mirrored partitions, if the group moves in this run. Only an offset beyond such an
 * end counts as the group's progress, as happens in a topic that moved before the group's other topics.
 */
export function dropOffsetsBehindCommitted(
  wanted: ConsumerGroupOffsets,
  current: ConsumerGroupOffsets | undefined,
  copyEnds?: MirrorEndsByPartition,
): ConsumerGroupOffsets {
  const offsets = Object.entries(wanted.offsets).map(([topic, partitions]) => {
    const isWanted = (index: string, offset: number): boolean => {
      const passed = current?.offsets[topic]?.[index]?.offset ?? -1;
      return (
        offset > passed || (copyEnds !== undefined && passed <= (copyEnds.get(`${topic}/${index}`)?.next ?? Infinity))
      );
    };
    const entries = Object.entries(partitions).filter(([index, { offset }]) => isWanted(index, offset));
    return [topic, Object.fromEntries(entries)] as const;
  });
  return { ...wanted, offsets: Object.fromEntries(offsets.filter(([, own]) => Object.keys(own).length > 0)) };
}

/**
 * Commits the translated offsets on the target cluster.
 * @param mirrorEndsFor returns the ends of the mirrored partitions for a group that moves in this run, and undefined
 * for any other group
 * @returns a message for each commit that was rejected
 */
export async function commitTranslatedOffsets(
  entries: readonly ConsumerGroupOffsets[],
  { to, retry }: MirrorClusterPair,
  mirrorEndsFor: (group: string) => MirrorEndsByPartition | undefined,
): Promise<string[]> {
  const { entries: targetGroups } = await retryUntilDeadline("committed offsets", retry(), () =>
    readConsumerGroups(to),
  );
  const problems: string[] = [];
  await forEachConcurrently(entries, FAILOVER_REQUEST_CONCURRENCY, async (entry) => {
    const before = targetGroups.find(({ name }) => name === entry.name);
    const toCommit = dropOffsetsBehindCommitted(entry, before, mirrorEndsFor(entry.name));
    if (isEmpty(toCommit)) return;
    const errors = await retryUntilDeadline(`offsets of ${entry.name}`, retry(), () =>
      commitConsumerGroupOffsets(to, toCommit),
    );
    problems.push(...errors.map((line) => `group ${entry.name}: ${line}`));
  });
  return problems;
}
