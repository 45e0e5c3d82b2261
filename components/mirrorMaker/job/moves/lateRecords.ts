/**
 * Counts late records, which the source accepted after their topic had moved, and has MirrorMaker bring them over.
 * MirrorMaker continues from its own offsets, so a repeated or interrupted run copies no record twice.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { forEachConcurrently, mapConcurrently } from "../../../../kafka/client/parallel.ts";
import { summarizeList } from "../../../../kafka/values/messageText.ts";
import type { ConnectorSourceOffset } from "../../../connect/job/rest.ts";
import { FAILOVER_REQUEST_CONCURRENCY } from "../catchUp.ts";
import {
  fetchMirrorConnectors,
  fetchMirroredOffsets,
  findFlowProblem,
  moveSourceConnector,
  resumeRecordsOnly,
  toMirrorSourceOffsets,
} from "../connectorControl.ts";
import type { FailoverContext } from "../failoverContext.ts";
import type { ReplicationFlow } from "../flow.ts";
import { openPartitionLogs, type PartitionLog } from "../partition.ts";
import { readFirstRecord, readLastRecord } from "../recordSearch.ts";
import type { MoveRecord } from "./record.ts";
import type { MovedPartition, MoveState } from "./state.ts";

export interface LateRecords {
  readonly topic: string;
  readonly records: number;
}

/** Beyond this many records in a partition, each further offset counts as a record, so that a check stays quick. */
const MAX_COUNTED_RECORDS = 10_000;
const POLL_INTERVAL_MS = 1_000;

async function countRecords(log: PartitionLog, from: number, to: number): Promise<number> {
  let count = 0;
  for await (const { offset } of log.records(from, to)) {
    if (count === MAX_COUNTED_RECORDS) return count + Math.min(to, log.end) - offset;
    count += 1;
  }
  return count;
}

/**
 * Counts the records of each topic that no switchover has brought over. Topics without such records are left out.
 * @param endOf returns the offset at which to stop counting in a partition
 */
export async function countLateRecords(
  partitions: readonly MovedPartition[],
  endOf: (partition: MovedPartition) => number = ({ log }) => log.end,
): Promise<LateRecords[]> {
  const counts = new Map<MovedPartition, number>();
  await forEachConcurrently(partitions, FAILOVER_REQUEST_CONCURRENCY, async (partition) => {
    counts.set(partition, await countRecords(partition.log, partition.move.reached, endOf(partition)));
  });
  return [...Map.groupBy(partitions, ({ topic }) => topic)]
    .map(([topic, own]) => ({ topic, records: own.reduce((sum, one) => sum + (counts.get(one) ?? 0), 0) }))
    .filter(({ records }) => records > 0);
}

export const sumLateRecords = (late: readonly LateRecords[]): number =>
  late.reduce((sum, { records }) => sum + records, 0);

/** Returns the offsets with which the connector continues at the first record that the target lacks. */
const toConnectorOffsets = (
  { from }: ReplicationFlow,
  partitions: readonly MovedPartition[],
): ConnectorSourceOffset[] =>
  partitions.flatMap(({ topic, log, mirrored }) =>
    mirrored > 0
      ? toMirrorSourceOffsets(from, topic, log.index, mirrored)
      : toMirrorSourceOffsets(from, topic, log.index, 1).map((entry) => ({ ...entry, offset: null })),
  );

/** Whether the source's retention has deleted late records before they could be copied. */
export const hasExpiredRecords = ({ log, mirrored, move }: MovedPartition): boolean =>
  log.start > Math.max(mirrored, move.givenUp ?? 0);

/**
 * Makes the connector continue at the right offset in the logs that the source has replaced, and after the records that
 * have expired. Call this only if the user has accepted the loss of those records.
 * @returns the record that matches these logs, which the caller must save
 */
export async function adoptSourceLogs(
  { flow, workers }: FailoverContext,
  { moves, partitions, isEnded }: MoveState,
): Promise<MoveRecord> {
  const adopted = partitions
    .filter((partition) => partition.isReplaced || hasExpiredRecords(partition))
    .map((partition) => ({ ...partition, mirrored: Math.max(partition.mirrored, partition.log.start) }));
  // A running connector skips expired records itself. A stopped one must remember the offset, because the record has no
  // entry for a partition that the target lacks.
  const corrected = adopted.filter(({ isReplaced }) => isReplaced || isEnded);
  if (corrected.length > 0) await moveSourceConnector(flow, workers, toConnectorOffsets(flow, corrected), !isEnded);
  const entries = adopted.map(
    ({ log, move, mirrored }) =>
      [log.what, { ...move, reached: mirrored, topicId: log.topicId, lostAt: undefined }] as const,
  );
  return new Map([...moves, ...entries]);
}

/**
 * Advances each entry past the copied records. It also skips the transaction markers after them, which would look like
 * lost records once retention has deleted them.
 */
export async function advanceMoves(
  { from, retry }: FailoverContext,
  { partitions, moved }: MoveState,
): Promise<MovedPartition[]> {
  const firstMissing = await mapConcurrently(partitions, FAILOVER_REQUEST_CONCURRENCY, async ({ log, mirrored }) =>
    log.end > mirrored ? ((await readFirstRecord(log, mirrored))?.offset ?? log.end) : mirrored,
  );
  // A gap may also mean that records have expired, even while the log was being read.
  const current = await openPartitionLogs(from, moved, retry());
  return partitions.map((partition, index) => {
    const { topic, log, mirrored, move } = partition;
    const isExpired = hasExpiredRecords({ ...partition, log: current.get(topic)?.[log.index] ?? log });
    const reached = isExpired ? mirrored : (firstMissing[index] ?? mirrored);
    return { ...partition, mirrored: reached, move: { ...move, reached, lostAt: undefined } };
  });
}

/**
 * Waits until MirrorMaker has copied the late records that the source had when the state was read, or until the
 * deadline. If the flow has ended, it is resumed for this, and the caller must stop it again.
 */
export async function mirrorLateRecords(
  { flow, workers, out }: FailoverContext,
  { partitions, isEnded }: MoveState,
  deadline: number,
): Promise<void> {
  const lastOffsets = new Map<string, number>();
  const grown = partitions.filter(({ log, mirrored }) => log.end > mirrored);
  await forEachConcurrently(grown, FAILOVER_REQUEST_CONCURRENCY, async ({ log, mirrored }) => {
    const { offset = -1 } = (await readLastRecord(log)) ?? {};
    if (offset >= mirrored) lastOffsets.set(log.what, offset);
  });
  if (lastOffsets.size === 0) return;
  if (isEnded) {
    // The connector's offsets are behind the record if its last commit failed, or if someone has reset them.
    const committed = await fetchMirroredOffsets(flow, workers);
    const behind = partitions.filter(({ log, mirrored }) => (committed.get(log.what) ?? 0) !== mirrored);
    await resumeRecordsOnly(flow, workers, toConnectorOffsets(flow, behind));
  }
  out.progress(`waiting for the late records of ${summarizeList([...lastOffsets.keys()])}`);
  for (;;) {
    // Only the committed offsets are evidence, because clients write other records to the same partitions.
    const committed = await fetchMirroredOffsets(flow, workers);
    if ([...lastOffsets].every(([what, last]) => last < (committed.get(what) ?? 0)) || Date.now() > deadline) return;
    const problem = findFlowProblem(flow, await fetchMirrorConnectors(workers));
    if (problem?.includes("FAILED")) {
      out.error(`x ${problem}. The log of the MirrorMaker workers shows the cause`);
      return;
    }
    await sleep(POLL_INTERVAL_MS);
  }
}
