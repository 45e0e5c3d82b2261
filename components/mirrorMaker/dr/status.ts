/** How far each copy is, topic by topic. */

import { inParallel } from "../../../kafka/client/parallel.ts";
import { count } from "../../../kafka/values/words.ts";
import { AT_A_TIME, arrival, type Ends, notedOf } from "./arrival.ts";
import type { Flow, Stay } from "./flow.ts";
import { openLogs } from "./partition.ts";
import { copiedBy, firstOf, isForeign } from "./search.ts";

export interface TopicStatus {
  readonly topic: string;
  readonly partitions: number;
  /** Offsets of the source that the copy lacks. */
  readonly behind: number;
  /** Age of the oldest record among them, in milliseconds. */
  readonly behindMs: number;
  /** Partitions whose copy ends in records that the source does not have. */
  readonly foreign: number;
  /** Whether there is no copy of it at all. */
  readonly isMissing: boolean;
}

/** What is written in the moment of asking gets so long to arrive. */
const TIMEOUT_MS = 5_000;

/** @returns the topics in order, and the first offset after each partition of the source, as they were when it began */
export async function statusOf(ends: Ends): Promise<TopicStatus[]> {
  const sources = await openLogs(ends.from, ends.topics, ends.retry());
  const { left } = await arrival(sources, ends, Date.now() + TIMEOUT_MS, true);
  const copies = await openLogs(ends.to, ends.topics.map(ends.copyOf), ends.retry());
  const topics = [...sources].sort(([a], [b]) => (a < b ? -1 : 1));
  const rows = topics.map(([topic, logs]) => ({
    topic,
    partitions: logs.length,
    behind: 0,
    behindMs: 0,
    foreign: 0,
    isMissing: !copies.has(ends.copyOf(topic)),
  }));
  const noted = await notedOf(sources, ends);
  // What came since is in the copy as well.
  const now = await openLogs(ends.from, ends.topics, ends.retry());
  const all = rows.flatMap((row) => (sources.get(row.topic) ?? []).map((log) => ({ row, log })));
  await inParallel(all, AT_A_TIME, async ({ row, log }) => {
    const copy = copies.get(ends.copyOf(row.topic))?.[log.index];
    const copied = Math.max(log.start, noted.get(log.what) ?? 0);
    if (copy && (await isForeign(now.get(row.topic)?.[log.index] ?? log, copy, copied))) row.foreign += 1;
    if (!left.includes(log.what)) return;
    const lacking = copy ? await copiedBy(log, copy, copied) : copied;
    const oldest = await firstOf(log, lacking);
    if (oldest === undefined) return;
    row.behind += log.end - lacking;
    row.behindMs = Math.max(row.behindMs, Date.now() - oldest.time);
  });
  return rows;
}

export const isInSync = ({ behind, isMissing }: TopicStatus): boolean => behind === 0 && !isMissing;

export function statusLine(status: TopicStatus): string {
  const { topic, partitions, behind, behindMs, foreign, isMissing } = status;
  const size = `${topic}  ${count(partitions, "partition")}`;
  if (isMissing) return `x ${size}  is not there`;
  const written = foreign > 0 ? `; ${count(foreign, "partition")} of the copy written to by others` : "";
  if (isInSync(status)) return `  ${size}  in sync${written}`;
  return `x ${size}  ${count(behind, "offset")} and ${Math.ceil(behindMs / 1000)} s behind${written}`;
}

/** A topic that no copy takes. */
export const stayLine = ({ from }: Flow, { topic, why, isUnmeant }: Stay & { readonly topic: string }): string =>
  `${isUnmeant ? "x" : " "} ${topic}  stays at ${from}: ${why}`;

export const leftBehind = ({ from }: Flow, topics: readonly string[]): string =>
  `${from} has records in ${topics.join(", ")}, which MirrorMaker leaves out or renames: move them by an application's own means, or give them up, and name the topics in mirrorMaker.clusters.${from}.config["topics.exclude"]`;
