/**
 * Handles a source partition that no longer has the log which the record describes. Either its topic was created again,
 * or a crash has cut off its end. In both cases, new records get offsets that the record counts as copied.
 */

import type { FailoverContext } from "../failoverContext.ts";
import { type FetchedRecord, openPartitionLogs, type PartitionLog, topicOfPartition } from "../partition.ts";
import { findRecordOffset, readFirstRecord, readLastRecord } from "../recordSearch.ts";
import type { PartitionMove } from "./record.ts";

const isOtherTopic = ({ topicId }: PartitionMove, log: PartitionLog): boolean =>
  topicId !== undefined && log.topicId !== undefined && topicId !== log.topicId;

/** A failback has already corrected its entries, and the source's new records then come from the target. */
export const isLogReplaced = (move: PartitionMove, log: PartitionLog): boolean =>
  move.failback === undefined && (isOtherTopic(move, log) || (log.end < move.reached && !log.isOpen));

/**
 * Corrects the entry of a replaced log by looking for its records on the target. The entry keeps its topic id, so that
 * the log counts as replaced until a switchover has corrected the connector's offset too.
 */
export async function fitMoveToLog(
  { to, retry }: FailoverContext,
  move: PartitionMove,
  log: PartitionLog,
): Promise<PartitionMove> {
  const topic = topicOfPartition(log.what);
  const copy = (await openPartitionLogs(to, [topic], retry())).get(topic)?.[log.index];
  const isCopied = async (record: FetchedRecord | undefined): Promise<boolean> =>
    record !== undefined && copy !== undefined && (await findRecordOffset(record, log, copy)) !== undefined;
  // A running connector may have continued in the middle of a new topic, so its last record proves nothing.
  const isTruncated = !isOtherTopic(move, log) && (await isCopied(await readLastRecord(log)));
  const reached = isTruncated ? log.end : await findEndOfCopiedRecords(log, isCopied);
  return { ...move, copied: Math.min(move.copied, reached), reached };
}

/** The target has a log's first records if the log was restored from a backup, or if the connector has started again. */
async function findEndOfCopiedRecords(
  log: PartitionLog,
  isCopied: (record: FetchedRecord | undefined) => Promise<boolean>,
): Promise<number> {
  if (!(await isCopied(await readFirstRecord(log, log.start)))) return 0;
  let [copied, missing] = [log.start, log.end];
  while (missing - copied > 1) {
    const middle = Math.floor((copied + missing) / 2);
    if (await isCopied(await readFirstRecord(log, middle))) copied = middle;
    else missing = middle;
  }
  return missing;
}
