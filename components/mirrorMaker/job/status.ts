/** Measures and formats the replication lag of each topic. */

import { forEachConcurrently } from "../../../kafka/client/parallel.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import {
  FAILOVER_REQUEST_CONCURRENCY,
  type MirrorClusterPair,
  readValidSourceOffsets,
  waitForLastRecords,
} from "./catchUp.ts";
import type { ReplicationFlow, UnmirroredReason } from "./flow.ts";
import { openPartitionLogs } from "./partition.ts";
import { findFirstUnmirroredOffset, hasDirectWritesOnTarget, readFirstRecord } from "./recordSearch.ts";

export interface MirroredTopicStatus {
  readonly topic: string;
  readonly partitions: number;
  /** The number of source offsets that the target lacks. */
  readonly behind: number;
  /** The age of the oldest unreplicated record, in milliseconds. */
  readonly behindMs: number;
  /** The number of target partitions that end in records that the source does not have. */
  readonly foreign: number;
  /** Whether the topic does not exist on the target at all. */
  readonly isMissing: boolean;
}

/** The time allowed for records that are in flight during the check to reach the target. */
const IN_FLIGHT_GRACE_MS = 5_000;

/**
 * Returns the status of each topic, sorted by name. Lag is measured against the source's end offsets at the start of
 * the call.
 */
export async function readMirrorStatus(clusters: MirrorClusterPair): Promise<MirroredTopicStatus[]> {
  const sources = await openPartitionLogs(clusters.from, clusters.topics, clusters.retry());
  const { left } = await waitForLastRecords(sources, clusters, Date.now() + IN_FLIGHT_GRACE_MS, true);
  const copies = await openPartitionLogs(clusters.to, clusters.topics.map(clusters.copyOf), clusters.retry());
  const topics = [...sources].sort(([a], [b]) => (a < b ? -1 : 1));
  const rows = topics.map(([topic, logs]) => ({
    topic,
    partitions: logs.length,
    behind: 0,
    behindMs: 0,
    foreign: 0,
    isMissing: !copies.has(clusters.copyOf(topic)),
  }));
  const sourceOffsets = await readValidSourceOffsets(sources, clusters);
  // Reopen the source, because records written in the meantime may have reached the target too.
  const currentSources = await openPartitionLogs(clusters.from, clusters.topics, clusters.retry());
  const all = rows.flatMap((row) => (sources.get(row.topic) ?? []).map((log) => ({ row, log })));
  await forEachConcurrently(all, FAILOVER_REQUEST_CONCURRENCY, async ({ row, log }) => {
    const copy = copies.get(clusters.copyOf(row.topic))?.[log.index];
    const copied = Math.max(log.start, sourceOffsets.get(log.what) ?? 0);
    if (copy && (await hasDirectWritesOnTarget(currentSources.get(row.topic)?.[log.index] ?? log, copy, copied)))
      row.foreign += 1;
    if (!left.includes(log.what)) return;
    const firstMissing = copy ? await findFirstUnmirroredOffset(log, copy, copied) : copied;
    const oldest = await readFirstRecord(log, firstMissing);
    if (oldest === undefined) return;
    row.behind += log.end - firstMissing;
    row.behindMs = Math.max(row.behindMs, Date.now() - oldest.time);
  });
  return rows;
}

export const isMirrorInSync = ({ behind, isMissing }: MirroredTopicStatus): boolean => behind === 0 && !isMissing;

export function formatMirrorStatus(status: MirroredTopicStatus): string {
  const { topic, partitions, behind, behindMs, foreign, isMissing } = status;
  const size = `${topic}  ${pluralize(partitions, "partition")}`;
  if (isMissing) return `x ${size}  is missing at the target`;
  const written =
    foreign > 0 ? `; ${pluralize(foreign, "partition")} at the target also written to by other producers` : "";
  if (isMirrorInSync(status)) return `  ${size}  in sync${written}`;
  return `x ${size}  ${pluralize(behind, "offset")} and ${Math.ceil(behindMs / 1000)} s behind${written}`;
}

/** Formats the status line of a topic that the flow does not replicate. */
export const formatUnmirroredTopic = (
  { from }: ReplicationFlow,
  { topic, why, isUnmeant }: UnmirroredReason & { readonly topic: string },
): string => `${isUnmeant ? "x" : " "} ${topic}  stays at ${from}: ${why}`;

export const unmirroredRecordsMessage = ({ from }: ReplicationFlow, topics: readonly string[]): string =>
  `${from} has records in ${topics.join(", ")}, which MirrorMaker skips or renames. Move these records yourself or give them up, then list the topics in mirrorMaker.clusters.${from}.config["topics.exclude"]`;
