/** Finds the point at which each partition diverged between the two clusters, from which a failback replicates back. */

import { forEachConcurrently } from "../../../../kafka/client/parallel.ts";
import type { ConnectorSourceOffset } from "../../../connect/job/rest.ts";
import { toMirrorSourceOffsets } from "../connectorControl.ts";
import type { FailoverContext } from "../failoverContext.ts";
import { openPartitionLogs, type PartitionLog } from "../partition.ts";
import { copyBackAroundLateRecords } from "./directWrites.ts";
import { type FailbackProgress, type PartitionMove, saveMoves, toPartitionMove } from "./record.ts";
import type { MoveState } from "./state.ts";

/** Each partition with late records holds a window of those records in memory. */
const LATE_PARTITION_CONCURRENCY = 2;

/** The point at which a partition diverged between the two clusters. */
export interface PartitionFork {
  readonly topic: string;
  /** The local partition. */
  readonly log: PartitionLog;
  /** The entry of the record while the failback is in progress. */
  readonly move: PartitionMove & { readonly failback: FailbackProgress };
  /** `next` is the first local offset that the original cluster lacks, and `fresh` is the number of such offsets. */
  readonly next: number;
  readonly fresh: number;
  /**
   * The range of offsets that only the original cluster has, because they had not been replicated when clients moved.
   */
  readonly alone: readonly [first: number, next: number];
}

/**
 * Finds, for each local partition, the point at which the two clusters diverged.
 * @param mirroredBack the offsets up to which an earlier run has replicated back
 * @param isCopyingBack whether an earlier run has started the connector. The connector commits its offsets only
 * periodically, so it may have copied the first records of a partition that `mirroredBack` does not list.
 */
export async function findForks(
  { to: here, retry }: FailoverContext,
  { partitions, moves }: MoveState,
  topics: readonly string[],
  mirroredBack: ReadonlyMap<string, number>,
  isCopyingBack: boolean,
): Promise<PartitionFork[]> {
  const originals = new Map(partitions.map((partition) => [partition.log.what, partition]));
  const localLogs = await openPartitionLogs(here, topics, retry());
  const forks = [...localLogs].flatMap(([topic, logs]) =>
    logs.map((log): PartitionFork => {
      const original = originals.get(log.what);
      const stored = moves.get(log.what);
      // A partition that the original cluster never had is copied from its start.
      const before = stored && (original || stored.failback) ? stored : toPartitionMove({ copied: 0, next: log.start });
      const reached = original?.mirrored ?? 0;
      const resumeOffset = mirroredBack.get(log.what);
      // Once replication back has begun, the original log also contains those records, so its end no longer marks the
      // records that only the original cluster has.
      const sourceEnd = isCopyingBack || resumeOffset !== undefined ? reached : (original?.log.end ?? 0);
      const move = { ...before, reached, failback: before.failback ?? { sourceEnd } };
      const next = Math.max(move.next, resumeOffset ?? 0);
      const late = resumeOffset === undefined ? reached - move.copied : 0;
      const fresh = Math.max(0, log.end - next - late);
      return { topic, log, move, next, fresh, alone: [reached, move.failback.sourceEnd] };
    }),
  );
  return forks.toSorted((a, b) => a.topic.localeCompare(b.topic) || a.log.index - b.log.index);
}

/**
 * Copies each partition back up to its last late record, which the original cluster already has.
 * @param moves receives the position of those records, which is also saved
 * @returns the offsets from which the connector continues
 */
export async function skipLateRecords(
  failover: FailoverContext,
  forks: readonly PartitionFork[],
  moves: Map<string, PartitionFork["move"]>,
): Promise<ConnectorSourceOffset[]> {
  const { flow, from: old, to: here, retry, out } = failover;
  const starts = new Map<PartitionFork, number>();
  const mixed = forks.filter(({ move, next }) => move.reached > move.copied && next === move.next);
  const originals = await openPartitionLogs(old, [...new Set(mixed.map(({ topic }) => topic))], retry());
  await forEachConcurrently(mixed, LATE_PARTITION_CONCURRENCY, async (fork) => {
    const { topic, log, move } = fork;
    const original = originals.get(topic)?.[log.index];
    if (!original) return;
    out.progress(`copying ${log.what} back without its late records`);
    const { next, lateEnd } = await copyBackAroundLateRecords(failover, { topic, log: original, move }, log);
    starts.set(fork, next);
    moves.set(log.what, { ...move, failback: { ...move.failback, lateEnd } });
  });
  if (mixed.length > 0) await saveMoves(here, flow.from, moves, retry());
  return forks.flatMap((fork) =>
    toMirrorSourceOffsets(flow.to, fork.topic, fork.log.index, starts.get(fork) ?? fork.next),
  );
}
