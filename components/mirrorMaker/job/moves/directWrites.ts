/**
 * Tells the records that clients wrote to the target from the late records that MirrorMaker has put between them. Only
 * the clients' records may return to the source. A late record carries no mark, because applications pass headers on to the
 * records that they write, so it is recognised by its key, value, headers and timestamp.
 */

import { createHash } from "node:crypto";
import {
  fetchExistingTopicMetadata,
  partitionsFromMetadata,
  requirePartitionLeader,
} from "../../../../kafka/client/offsets.ts";
import { assertNoKafkaError, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { RecordBatchWriter } from "../../../backup/job/archive/batchWriter.ts";
import { readMaxBatchBytes } from "../../../backup/job/archive/limits.ts";
import type { FailoverContext } from "../failoverContext.ts";
import type { FetchedRecord, PartitionLog } from "../partition.ts";
import { type MirrorProgress, readFirstRecord } from "../recordSearch.ts";
import type { MovedPartition } from "./state.ts";

/**
 * The number of source records that are held in memory. If the target has compacted more late records than this, the
 * remaining ones are not recognised, so they are duplicated rather than lost.
 */
const WINDOW_RECORDS = 100_000;

/** A range of the source's records, each of which can be matched with one record of the target. */
interface RecordMatcher {
  /** Returns whether the range contains this record, and removes it. Records must be passed in the target's order. */
  take(record: FetchedRecord): Promise<boolean>;
  isEmpty(): boolean;
}

/** @param sample a record of the target, which shows whether the target keeps the timestamps of its records */
async function openRecordMatcher(
  source: PartitionLog,
  [from, to]: readonly [number, number],
  sample: FetchedRecord | undefined,
): Promise<RecordMatcher> {
  const hasTime = !(await readFirstRecord(source, from))?.isTimeOfBroker && !sample?.isTimeOfBroker;
  const digestOf = ({ time, content }: FetchedRecord): string =>
    createHash("sha256")
      .update(hasTime ? `${time} ` : "")
      .update(content)
      .digest("base64");
  const records = source.records(from, to);
  const counts = new Map<string, number>();
  const addNext = async (): Promise<boolean> => {
    const next = await records.next();
    if (next.done) return false;
    const digest = digestOf(next.value);
    counts.set(digest, (counts.get(digest) ?? 0) + 1);
    return true;
  };
  for (let added = 0; added < WINDOW_RECORDS && (await addNext());) added += 1;
  return {
    isEmpty: () => counts.size === 0,
    take: async (record) => {
      if (counts.size === 0) return false;
      const digest = digestOf(record);
      const count = counts.get(digest) ?? 0;
      if (count === 0) return false;
      if (count === 1) counts.delete(digest);
      else counts.set(digest, count - 1);
      await addNext();
      return true;
    },
  };
}

/** Whether the target has a record after the cutover point that the source lacks. */
export async function hasRecordsThatSourceLacks(
  source: PartitionLog,
  copy: PartitionLog,
  { copied, next }: MirrorProgress,
): Promise<boolean> {
  const first = await readFirstRecord(copy, next);
  if (first === undefined) return false;
  const known = await openRecordMatcher(source, [copied, source.end], first);
  for await (const record of copy.records(next)) if (!(await known.take(record))) return true;
  return false;
}

export interface CopiedBack {
  /** The target offset from which a connector can copy everything. */
  readonly next: number;
  /** The target offset after the last late record. */
  readonly lateEnd: number;
}

/**
 * Copies the records that lie between the late records of a partition to the source, because a connector cannot skip
 * single records. It skips the records that an interrupted run has copied.
 */
export async function copyBackAroundLateRecords(
  failover: FailoverContext,
  { topic, log, move }: Pick<MovedPartition, "topic" | "log" | "move">,
  copy: PartitionLog,
): Promise<CopiedBack> {
  const sample = await readFirstRecord(copy, move.next);
  const late = await openRecordMatcher(log, [move.copied, move.reached], sample);
  const returned = await openRecordMatcher(log, [move.failback?.sourceEnd ?? log.end, log.end], sample);
  const writer = await openSourceWriter(failover, topic, log.index);
  let [next, lateEnd] = [move.next, move.next];
  for await (const record of copy.records(move.next)) {
    if (late.isEmpty()) break;
    next = record.offset + 1;
    if (await late.take(record)) lateEnd = next;
    else if (!(await returned.take(record))) await writer.add(record);
  }
  await writer.flush();
  return { next, lateEnd };
}

/** Returns an idempotent producer, so that a batch whose response was lost can be sent again. */
async function openSourceWriter(
  { flow, from, retry }: FailoverContext,
  topic: string,
  partition: number,
): Promise<{ add(record: FetchedRecord): Promise<void>; flush(): Promise<void> }> {
  const identity = await retryUntilDeadline("a producer id", retry(), async () => {
    const { errorCode, producerId, producerEpoch } = await from.call("any", "InitProducerId", null, 0, -1n, -1);
    assertNoKafkaError(errorCode, "no producer id");
    return { producer: producerId, epoch: producerEpoch };
  });
  const records = new RecordBatchWriter(await readMaxBatchBytes(from, topic, retry()));
  const goal = `records to ${topic}/${partition} at ${flow.from}`;
  let sequence = 0;
  const flush = async (): Promise<void> => {
    const { count } = records;
    if (count === 0) return;
    const batch = records.take(identity, sequence);
    await retryUntilDeadline(goal, retry(), async () => {
      const found = partitionsFromMetadata(await fetchExistingTopicMetadata(from, [topic]))[partition];
      const leader = requirePartitionLeader(found ?? { topic, partition, leader: undefined });
      const { errorCode, errorMessage } = await from.call(leader, "AppendBatch", { topic, partition, batch });
      assertNoKafkaError(errorCode, goal, errorMessage);
    });
    sequence += count;
  };
  return {
    flush,
    add: async (record) => {
      if (!records.fits(record)) await flush();
      records.add(record, 0);
    },
  };
}
