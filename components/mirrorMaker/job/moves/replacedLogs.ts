/**
 * Handles a source partition that no longer has the log which the record describes. Either its topic was created again,
 * or a crash has cut off its end. In both cases, new records get offsets that the record counts as copied.
 */

import type { FailoverContext } from "../failoverContext.ts";
import { type FetchedRecord, openPartitionLogs, type PartitionLog, topicOfPartition } from "../partition.ts";
import { findRecordOffset, readFirstRecord, readLastRecord } from "../recordSearch.ts";
import type { PartitionMove } from "./record.ts";

type CopyCheck = (record: FetchedRecord | undefined) => Promise<boolean>;

/**
 * Corrects the entry of a replaced log. The entry keeps its topic id, so that a new topic counts as replaced until a
 * switchover has corrected the connector's offset too.
 * @returns undefined if the source still has the log that the entry describes
 */
export async function fitMoveToReplacedLog(
  { to, retry }: FailoverContext,
  move: PartitionMove,
  log: PartitionLog,
): Promise<PartitionMove | undefined> {
  // A failback has already corrected its entries, and the source's new records then come from the target.
  if (move.failback) return undefined;
  const topic = topicOfPartition(log.what);
  let copies: ReturnType<typeof openPartitionLogs> | undefined;
  const isCopied: CopyCheck = async (record) => {
    const copy = record && (await (copies ??= openPartitionLogs(to, [topic], retry()))).get(topic)?.[log.index];
    return record !== undefined && copy !== undefined && (await findRecordOffset(record, log, copy)) !== undefined;
  };
  const reached = await findEndOfKnownRecords(move, log, isCopied);
  if (reached === undefined) return undefined;
  return { ...move, copied: Math.min(move.copied, reached), reached, givenUp: undefined };
}

async function findEndOfKnownRecords(
  { topicId, reached, lostAt }: PartitionMove,
  log: PartitionLog,
  isCopied: CopyCheck,
): Promise<number | undefined> {
  // A running connector may have continued in the middle of a new topic, so its last record proves nothing.
  if (topicId !== undefined && log.topicId !== undefined && topicId !== log.topicId)
    return findEndOfCopiedRecords(log, isCopied);
  const isShorter = log.end < reached && !log.isOpen;
  if (!isShorter && lostAt === undefined) return undefined;
  const last = await readLastRecord(log, Math.min(reached, log.end));
  // Nothing blocks a source that returns after a failover, so its log may have grown again by now.
  if (lostAt !== undefined && last !== undefined && last.time > lostAt && !(await isCopied(last)))
    return log.since(lostAt + 1);
  if (!isShorter) return undefined;
  return (await isCopied(last)) ? log.end : findEndOfCopiedRecords(log, isCopied);
}

/** The target has a log's first records if the log was restored from a backup, or if the connector has started again. */
async function findEndOfCopiedRecords(log: PartitionLog, isCopied: CopyCheck): Promise<number> {
  if (!(await isCopied(await readFirstRecord(log, log.start)))) return 0;
  let [copied, missing] = [log.start, log.end];
  while (missing - copied > 1) {
    const middle = Math.floor((copied + missing) / 2);
    if (await isCopied(await readFirstRecord(log, middle))) copied = middle;
    else missing = middle;
  }
  return missing;
}
