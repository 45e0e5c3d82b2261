/** Archived records into a topic, partition by partition, in their order. */
import { createHash } from "node:crypto";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { inParallel } from "../../../kafka/client/parallel.ts";
import { batchesOf, isAppended, type LogRecord, recordsOf } from "../../../kafka/client/recordBatch.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import type { Store } from "../metadata/store.ts";
import { BatchWriter, type Writer } from "./batchWriter.ts";
import type { Topic } from "./bounds.ts";
import { EVER, type Span } from "./day.ts";
import { largestBatch, takingAnyTime } from "./limits.ts";
import { type Log, openLog } from "./log.ts";
import { type Generation, type Kept, recordsOfSpan } from "./select.ts";

/** Partitions at a time: an object each is in memory, beside what is being written. */
const AT_A_TIME = 2;

/** Where records go, and which. */
export interface Filling {
  readonly cluster: Cluster;
  readonly store: Store;
  readonly topic: string;
  readonly generation: Generation;
  readonly span: Span;
  readonly retry: () => RetryOptions;
}

/** The note that a topic has had nothing but these records: names the topic, what comes into it and of which time. */
const noteKey = ({ store, generation, span }: Filling, { id }: Topic): string =>
  `${store.prefix}restores/v1/${id}/${generation.topicId}/${span === EVER ? "all" : `${span.from}-${span.to}`}`;

/**
 * Whether a topic holds the beginning of the records and nothing else, as a run that was cut short leaves it, or nothing at all. Offsets
 * of a partition that nobody else has written to count its records, and the last one tells. A topic that deletes old records may have
 * deleted that one already: then the note counts that a restore of the same records has left.
 */
export async function isBegun(filling: Filling, found: Topic): Promise<boolean> {
  const { cluster, store, topic, generation, span, retry } = filling;
  const begun = found.partitions.filter(({ end }) => end > 0);
  const isNoted = begun.length > 0 && (await store.bucket.get(noteKey(filling, found))) !== undefined;
  for (const { index, start, end } of begun) {
    const rest = recordsOfSpan(store, generation.partitions.get(index) ?? [], span, end - 1);
    const { value } = (await rest.next()) as IteratorResult<Kept, undefined>;
    if (!value) return false;
    const log = openLog(cluster, topic, index, retry);
    const last = start === end ? undefined : await recordAt(log, found.id, end - 1);
    if (last ? !isSame(last, value.record) : !isNoted) return false;
  }
  return true;
}

interface Last extends LogRecord {
  /** Whether its time is that at which the broker got it, as the topic may have it. */
  readonly isTimeOfBroker: boolean;
}

const isSame = (last: Last, { time, content }: LogRecord): boolean =>
  last.content.equals(content) && (last.isTimeOfBroker || last.time === time);

/** The record of a partition at an offset; undefined where it is gone. */
async function recordAt(log: Log, topicId: string, offset: number): Promise<Last | undefined> {
  for (const batch of batchesOf((await log.read(topicId, offset, 1)).bytes))
    for (const record of recordsOf(batch))
      if (record.offset === offset) return { ...record, isTimeOfBroker: isAppended(batch) };
  return undefined;
}

/**
 * Who writes: the same for each restore of the same records into the same topic. With the offset of a record as its sequence number a
 * broker then takes each record once, and at its own place alone, even where two restores run at a time.
 */
function writerOf(filling: Filling, topic: Topic): Writer {
  const digest = createHash("sha256").update(noteKey(filling, topic)).digest();
  return { producer: digest.readBigInt64BE() & (2n ** 63n - 1n), epoch: 0 };
}

/** Writes the records that are not there yet into a topic that is empty or begun. */
export async function fill(filling: Filling, found: Topic): Promise<void> {
  const { cluster, store, topic, generation, span, retry } = filling;
  const writer = writerOf(filling, found);
  await store.bucket.put(noteKey(filling, found), `${topic}\n`);
  const most = await largestBatch(cluster, topic, retry());
  await takingAnyTime(cluster, topic, retry, () =>
    inParallel(found.partitions, AT_A_TIME, async ({ index, end }) => {
      const rest = recordsOfSpan(store, generation.partitions.get(index) ?? [], span, end);
      await appendRecords(openLog(cluster, topic, index, retry), { writer, topicId: found.id, end, most }, rest);
    }),
  );
}

export interface Tail {
  readonly writer: Writer;
  readonly topicId: string;
  /** Where the partition ends. */
  readonly end: number;
  /** Bytes of the largest batch that the topic takes. */
  readonly most: number;
}

/** @returns where the partition ends afterwards */
export async function appendRecords(
  log: Log,
  { writer, topicId, end, most }: Tail,
  records: AsyncIterable<Kept> | Iterable<Kept>,
): Promise<number> {
  const batch = new BatchWriter(most);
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
