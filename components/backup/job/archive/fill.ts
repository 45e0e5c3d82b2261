/** Writes archived records into a topic, partition by partition and in their original order. */

import { createHash } from "node:crypto";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { forEachConcurrently } from "../../../../kafka/client/parallel.ts";
import {
  type LogRecord,
  parseBatchRecords,
  parseRecordBatches,
  usesLogAppendTime,
} from "../../../../kafka/client/recordBatch.ts";
import type { RetryOptions } from "../../../../kafka/client/retry.ts";
import type { BackupStore } from "../metadata/store.ts";
import { type ProducerIdentity, RecordBatchWriter } from "./batchWriter.ts";
import type { TopicOffsetBounds } from "./bounds.ts";
import { ALL_TIME, type TimeSpan } from "./day.ts";
import { readMaxBatchBytes, withoutTimestampLimits } from "./limits.ts";
import { createPartitionLogClient, type PartitionLogClient } from "./log.ts";
import { type ArchivedRecord, readArchivedRecordsInTimeSpan, type TopicIncarnation } from "./select.ts";

/**
 * How many partitions are restored at once. Each holds one object in memory, in addition to the batch that is being
 * written.
 */
const PARTITION_CONCURRENCY = 2;

/** The records to restore and the topic to restore them into. */
export interface RecordRestoreContext {
  readonly cluster: KafkaClusterClient;
  readonly store: BackupStore;
  readonly topic: string;
  readonly generation: TopicIncarnation;
  readonly span: TimeSpan;
  readonly retry: () => RetryOptions;
}

/**
 * Returns the key of the marker which shows that a topic has only ever held these records. The key identifies the
 * target topic, the source topic and the time span.
 */
const restoreMarkerKey = ({ store, generation, span }: RecordRestoreContext, { id }: TopicOffsetBounds): string =>
  `${store.prefix}restores/v1/${id}/${generation.topicId}/${span === ALL_TIME ? "all" : `${span.from}-${span.to}`}`;

/**
 * Returns whether a topic is empty or holds only the first part of the records, as it does after an interrupted
 * restore.
 *
 * If nobody else has written to a partition, its offsets count the restored records, so comparing the last record is
 * enough. If retention has already deleted that record, the marker left by a restore of the same records decides.
 */
export async function canResumeRestore(context: RecordRestoreContext, bounds: TopicOffsetBounds): Promise<boolean> {
  const { cluster, store, topic, generation, span, retry } = context;
  const nonEmpty = bounds.partitions.filter(({ end }) => end > 0);
  const hasMarker = nonEmpty.length > 0 && (await store.bucket.get(restoreMarkerKey(context, bounds))) !== undefined;
  for (const { index, start, end } of nonEmpty) {
    const rest = readArchivedRecordsInTimeSpan(store, generation.partitions.get(index) ?? [], span, end - 1);
    const { value } = (await rest.next()) as IteratorResult<ArchivedRecord, undefined>;
    if (!value) return false;
    const log = createPartitionLogClient(cluster, topic, index, retry);
    const last = start === end ? undefined : await readRecordAt(log, bounds.id, end - 1);
    if (last ? !isSameRecord(last, value.record) : !hasMarker) return false;
  }
  return true;
}

interface LastRecord extends LogRecord {
  /** Whether the timestamp is the time at which the broker received the record, which depends on the topic's config. */
  readonly isTimeOfBroker: boolean;
}

const isSameRecord = (last: LastRecord, { time, content }: LogRecord): boolean =>
  last.content.equals(content) && (last.isTimeOfBroker || last.time === time);

/** Returns the partition's record at an offset, or undefined if it has been deleted. */
async function readRecordAt(log: PartitionLogClient, topicId: string, offset: number): Promise<LastRecord | undefined> {
  for (const batch of parseRecordBatches((await log.read(topicId, offset, 1)).bytes))
    for (const record of parseBatchRecords(batch))
      if (record.offset === offset) return { ...record, isTimeOfBroker: usesLogAppendTime(batch) };
  return undefined;
}

/**
 * Returns a producer identity that is the same for every restore of the same records into the same topic. Because each
 * record's offset is its sequence number, a broker then accepts each record only once and only at its own offset, even
 * if two restores run at the same time.
 */
function deriveProducerIdentity(context: RecordRestoreContext, topic: TopicOffsetBounds): ProducerIdentity {
  const digest = createHash("sha256").update(restoreMarkerKey(context, topic)).digest();
  return { producer: digest.readBigInt64BE() & (2n ** 63n - 1n), epoch: 0 };
}

/** Writes the missing records into a topic that is empty or partly restored. */
export async function fillTopicFromArchive(context: RecordRestoreContext, bounds: TopicOffsetBounds): Promise<void> {
  const { cluster, store, topic, generation, span, retry } = context;
  const writer = deriveProducerIdentity(context, bounds);
  await store.bucket.put(restoreMarkerKey(context, bounds), `${topic}\n`);
  const most = await readMaxBatchBytes(cluster, topic, retry());
  await withoutTimestampLimits(cluster, topic, retry, () =>
    forEachConcurrently(bounds.partitions, PARTITION_CONCURRENCY, async ({ index, end }) => {
      const rest = readArchivedRecordsInTimeSpan(store, generation.partitions.get(index) ?? [], span, end);
      await appendRecords(
        createPartitionLogClient(cluster, topic, index, retry),
        { writer, topicId: bounds.id, end, most },
        rest,
      );
    }),
  );
}

export interface RecordAppendDestination {
  readonly writer: ProducerIdentity;
  readonly topicId: string;
  /** The partition's end offset. */
  readonly end: number;
  /** The largest batch that the topic accepts, in bytes. */
  readonly most: number;
}

/**
 * Appends records to a partition.
 * @returns the partition's new end offset
 */
export async function appendRecords(
  log: PartitionLogClient,
  { writer, topicId, end, most }: RecordAppendDestination,
  records: AsyncIterable<ArchivedRecord> | Iterable<ArchivedRecord>,
): Promise<number> {
  const batch = new RecordBatchWriter(most);
  let next = end;
  const flush = async (): Promise<void> => {
    const size = batch.count;
    if (size === 0) return;
    await log.append(topicId, next, batch.take(writer, next));
    next += size;
  };
  for await (const { record, codec } of records) {
    if (!batch.fits(record)) await flush();
    batch.add(record, codec);
  }
  await flush();
  return next;
}
