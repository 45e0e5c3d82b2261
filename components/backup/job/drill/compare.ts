/** Compares archived records with the records that a partition has at the same offsets. */

import { batchesWithCommitStatus } from "../../../../kafka/client/committed.ts";
import type { LogRecord } from "../../../../kafka/client/recordBatch.ts";
import { parseBatchRecords } from "../../../../kafka/client/recordBatch.ts";
import type { PartitionLogClient } from "../archive/log.ts";
import type { OffsetRange } from "../archive/objects.ts";

/** How many bytes to fetch from a broker per request. */
const FETCH_BYTES = 2 ** 20;

/** Yields the committed records of an offset range that the log still has. */
export async function* readCommittedRecords(
  log: PartitionLogClient,
  topicId: string,
  { first, next }: OffsetRange,
): AsyncGenerator<LogRecord> {
  for (let at = first; at < next;) {
    const from = at;
    for (const { batch, counts } of batchesWithCommitStatus(await log.read(topicId, from, FETCH_BYTES))) {
      if (batch.first >= next) return;
      // A batch may begin before the requested offset.
      if (counts)
        for (const record of parseBatchRecords(batch)) if (record.offset >= from && record.offset < next) yield record;
      at = Math.max(at, batch.next);
    }
    if (at === from) return;
  }
}

export interface RecordComparison {
  /** The number of records that match on both sides. */
  readonly same: number;
  /** A description of the first difference, or undefined if there is none. */
  readonly difference?: string;
}

/**
 * Compares the two sequences of records up to the first difference.
 * @param archived the archived records, in offset order
 * @param isWhole whether the log must have every record. If not, some may have been compacted or deleted.
 */
export async function compareArchiveWithLog(
  archived: Iterable<LogRecord>,
  log: AsyncIterable<LogRecord>,
  isWhole: boolean,
): Promise<RecordComparison> {
  const logRecords = log[Symbol.asyncIterator]();
  let same = 0;
  let found = (await logRecords.next()) as IteratorResult<LogRecord, undefined>;
  const notInArchive = ({ offset }: LogRecord): RecordComparison => ({
    same,
    difference: `the archive lacks the record at ${offset}`,
  });
  for (const { offset, time, content } of archived) {
    if (found.value && found.value.offset < offset) return notInArchive(found.value);
    if (found.value?.offset !== offset) {
      if (isWhole) return { same, difference: `the record at ${offset} is missing` };
      continue;
    }
    if (found.value.time !== time) return { same, difference: `the record at ${offset} has a different timestamp` };
    if (!found.value.content.equals(content))
      return { same, difference: `the record at ${offset} has a different key, value or header` };
    same += 1;
    found = (await logRecords.next()) as IteratorResult<LogRecord, undefined>;
  }
  return found.value ? notInArchive(found.value) : { same };
}
