/** Waiting until what was written at one cluster is at the other, partition by partition. */

import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { inParallel } from "../../../kafka/client/parallel.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import { some } from "../../../kafka/values/words.ts";
import { openLogs, type PartitionLog, type Seen } from "./partition.ts";
import { endsAlike, lastOf, placeOf, type Shared } from "./search.ts";

export type Logs = ReadonlyMap<string, readonly PartitionLog[]>;

export const AT_A_TIME = 16;
const LOOK_EVERY_MS = 100;
/** The workers read a topic of theirs for it. */
const ASK_EVERY_MS = 1_000;

/** What is asked of both clusters. */
export interface Ends {
  readonly from: Cluster;
  readonly to: Cluster;
  /** Topics at the first one. */
  readonly topics: readonly string[];
  /** What they are called at the second one. */
  readonly copyOf: (topic: string) => string;
  readonly retry: () => RetryOptions;
  /** `orders/0` → the first offset that was not copied, as the workers have noted it, some seconds late. */
  readonly noted: () => Promise<ReadonlyMap<string, number>>;
  /** Where copies ended that an earlier run has closed: clients may have written behind them since. */
  readonly ended?: ReadonlyMap<string, Shared>;
}

export interface Arrived {
  /** `orders/0` → where its copy ends. */
  readonly copyEnds: ReadonlyMap<string, Shared>;
  /** Partitions whose last record is not there yet. */
  readonly left: readonly string[];
}

/**
 * What the workers have noted of partitions that are there. A note beyond the end is of a topic that was deleted and made again since: they
 * have yet to find that out.
 */
export async function notedOf(sources: Logs, ends: Ends): Promise<ReadonlyMap<string, number>> {
  const noted = await ends.noted();
  const isBeyond = ({ what, end, isOpen }: PartitionLog) => !isOpen && (noted.get(what) ?? 0) > end;
  const topics = [...sources].filter(([, logs]) => logs.some(isBeyond)).map(([topic]) => topic);
  // Writers may have gone on since it was opened.
  const now = [...(await openLogs(ends.from, topics, ends.retry())).values()].flat();
  const former = new Set(now.filter(isBeyond).map(({ what }) => what));
  return former.size === 0 ? noted : new Map([...noted].filter(([what]) => !former.has(what)));
}

/**
 * Waits for the last record of each partition, as it was when they were opened. What is copied the workers know: the copy may have lost
 * that record already, by another retention or compaction. They note it late, so that an end which is alike will do before.
 * @param until milliseconds since the epoch; at least one look is taken
 * @param isWritten whether writers go on: then others follow that record in the copy, and it is looked for, which proves less
 */
export async function arrival(sources: Logs, ends: Ends, until: number, isWritten: boolean): Promise<Arrived> {
  const copyEnds = new Map<string, Shared>();
  const lasts = new Map<string, Seen | undefined>();
  const seen = new Map<string, string>();
  let [noted, asked] = [await notedOf(sources, ends), Date.now()];
  let left = [...sources].flatMap(([topic, logs]) => logs.map((log) => ({ topic, log })));
  await inParallel(left, AT_A_TIME, async ({ log }) => {
    lasts.set(log.what, await lastOf(log));
  });
  for (;;) {
    const names = [...new Set(left.map(({ topic }) => ends.copyOf(topic)))];
    const copies = await openLogs(ends.to, names, ends.retry());
    await inParallel(left, AT_A_TIME, async ({ topic, log }) => {
      const copy = copies.get(ends.copyOf(topic))?.[log.index];
      const [last, known] = [lasts.get(log.what), noted.get(log.what) ?? 0];
      const state = `${copy?.end} ${known}`;
      if (copy === undefined || seen.get(log.what) === state) return;
      seen.set(log.what, state);
      const isCopied =
        last === undefined ||
        // A copy that never had a record was made again since.
        (last.offset < known && copy.end > 0) ||
        (await endsAlike(last, await lastOf(copy), log, known)) ||
        (isWritten && (await placeOf(last, log, copy)) !== undefined);
      if (!isCopied) return;
      const before = ends.ended?.get(log.what);
      copyEnds.set(log.what, before?.copied === log.end ? before : { copied: log.end, next: copy.end });
    });
    left = left.filter(({ log }) => !copyEnds.has(log.what));
    if (left.length === 0 || Date.now() > until) return { copyEnds, left: left.map(({ log }) => log.what) };
    await sleep(LOOK_EVERY_MS);
    if (Date.now() >= asked + ASK_EVERY_MS) [noted, asked] = [await notedOf(sources, ends), Date.now()];
  }
}

/**
 * Waits until nobody writes to the source any more and all that was written is in the copy.
 * @param quietMs how long no partition may grow
 * @param until milliseconds since the epoch
 * @throws Error that says what was still missing
 */
export async function untilCopied(ends: Ends, quietMs: number, until: number): Promise<ReadonlyMap<string, Shared>> {
  for (;;) {
    const taken = Date.now();
    const sources = await openLogs(ends.from, ends.topics, ends.retry());
    const { copyEnds, left } = await arrival(sources, ends, until, false);
    await sleep(Math.max(0, taken + quietMs - Date.now()));
    const moved = movedSince(sources, await openLogs(ends.from, ends.topics, ends.retry()));
    if (left.length === 0 && moved.length === 0) return copyEnds;
    if (Date.now() > until)
      throw new Error(left.length > 0 ? `not copied yet: ${some(left)}` : `still written to: ${some(moved)}`);
  }
}

/** Partitions that have grown, or have a transaction that may still bring records. */
function movedSince(before: Logs, now: Logs): string[] {
  const ends = new Map([...before.values()].flat().map(({ what, end }) => [what, end]));
  return [...now.values()].flat().flatMap(({ what, end, isOpen }) => (isOpen || ends.get(what) !== end ? [what] : []));
}
