/** Selects and reads the archived records that fall in a time span. */

import {
  COMPRESSION_CODEC_MASK,
  type LogRecord,
  parseBatchRecords,
  parseRecordBatches,
} from "../../../../kafka/client/recordBatch.ts";
import { describeError } from "../../../../kafka/client/retry.ts";
import type { BackupStore } from "../metadata/store.ts";
import type { TimeSpan } from "./day.ts";
import { type ArchiveObject, listArchiveObjects } from "./objects.ts";

/** An archive object that has records in the time span. */
export interface ArchiveSlice {
  readonly object: ArchiveObject;
  /** The first offset that no earlier object covers. */
  readonly first: number;
  /** Whether all of the object's records are in the span and none of them is also in another object. */
  readonly whole: boolean;
}

/** One incarnation of an archived topic. Deleting and recreating a topic starts a new incarnation with a new id. */
export interface TopicIncarnation {
  readonly topicId: string;
  /** The slices of each partition, in offset order. */
  readonly partitions: ReadonlyMap<number, readonly ArchiveSlice[]>;
  /** The topic's partition count, as far as the partitions with archived data show it. */
  readonly width: number;
  /** The number of records in the slices' objects, including records outside the span. */
  readonly records: number;
  /** The timestamp of the latest record, in milliseconds since the epoch. */
  readonly last: number;
  /**
   * The number of offsets that no object covers, between two objects whose records are in the span or on either side of
   * it.
   */
  readonly missing: number;
}

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/**
 * Returns the topic's incarnations that have records in the span. The one with the latest records comes first, because
 * it was created last.
 */
export async function findTopicIncarnationsInTimeSpan(
  store: BackupStore,
  topic: string,
  { from, to }: TimeSpan,
): Promise<TopicIncarnation[]> {
  type IncarnationTotals = Omit<TopicIncarnation, "topicId" | "partitions"> & {
    partitions: Map<number, ArchiveSlice[]>;
  };
  const found = new Map<string, Writable<IncarnationTotals>>();
  let [currentPartition, coveredEnd, since] = ["", 0, Infinity];
  for await (const object of listArchiveObjects(store, topic)) {
    const { topicId, partition, first, next, records, earliest, latest } = object;
    if (currentPartition !== `${topicId}/${partition}`)
      [currentPartition, coveredEnd, since] = [`${topicId}/${partition}`, first, Infinity];
    const empty = { partitions: new Map<number, ArchiveSlice[]>(), width: 0, records: 0, missing: 0, last: -Infinity };
    const generation = found.get(topicId) ?? empty;
    found.set(topicId, generation);
    generation.width = Math.max(generation.width, partition + 1);
    if (since < to && latest >= from) generation.missing += Math.max(0, first - coveredEnd);
    if (records > 0) since = earliest;
    // Two concurrent runs may have archived the same records twice.
    const firstUncovered = Math.max(first, coveredEnd);
    coveredEnd = Math.max(coveredEnd, next);
    if (records === 0 || firstUncovered >= next) continue;
    generation.last = Math.max(generation.last, latest);
    if (latest < from || earliest >= to) continue;
    generation.records += records;
    const slices = generation.partitions.get(partition) ?? [];
    generation.partitions.set(partition, slices);
    slices.push({ object, first: firstUncovered, whole: firstUncovered === first && earliest >= from && latest < to });
  }
  return [...found]
    .filter(([, { records }]) => records > 0)
    .sort(([, a], [, b]) => b.last - a.last || b.records - a.records)
    .map(([topicId, generation]) => ({ topicId, ...generation }));
}

/** A record together with its original compression codec. */
export interface ArchivedRecord {
  readonly record: LogRecord;
  readonly codec: number;
}

/**
 * Yields a partition's records that are in the span, in order.
 * @param skip how many records to skip at the start. Objects that are skipped entirely are not read.
 * @throws Error that names the missing or damaged object
 */
export async function* readArchivedRecordsInTimeSpan(
  store: BackupStore,
  slices: readonly ArchiveSlice[],
  span: TimeSpan,
  skip = 0,
): AsyncGenerator<ArchivedRecord> {
  let toSkip = skip;
  for (const slice of slices) {
    if (slice.whole && slice.object.records <= toSkip) {
      toSkip -= slice.object.records;
      continue;
    }
    for (const archivedRecord of await readSliceRecords(store, slice, span)) {
      if (toSkip > 0) toSkip -= 1;
      else yield archivedRecord;
    }
  }
}

/**
 * Counts the records of a slice that are in the span.
 * @param below only records with a lower offset are counted
 */
export async function countSliceRecords(
  store: BackupStore,
  slice: ArchiveSlice,
  span: TimeSpan,
  below = Infinity,
): Promise<number> {
  if (slice.whole && slice.object.next <= below) return slice.object.records;
  let found = 0;
  for (const { record } of await readSliceRecords(store, slice, span)) if (record.offset < below) found += 1;
  return found;
}

/**
 * Returns the records of a slice that are in the span, in order.
 * @throws Error that names the object if it is missing or damaged, which can also happen during iteration
 */
async function readSliceRecords(
  store: BackupStore,
  slice: ArchiveSlice,
  span: TimeSpan,
): Promise<Iterable<ArchivedRecord>> {
  const { key } = slice.object;
  const name = `${store.bucket.name}/${key}`;
  const bytes = await store.bucket.read(key);
  if (!bytes) throw new Error(`${name} is gone`);
  return decodeSliceRecords(name, bytes, slice, span);
}

/**
 * Decodes an object and yields the slice's records that are in the span.
 * @param name the object's name, for error messages
 * @param bytes the object's content
 * @throws Error that names the object if it is damaged
 */
export function* decodeSliceRecords(
  name: string,
  bytes: Buffer,
  { object, first }: Pick<ArchiveSlice, "object" | "first">,
  { from, to }: TimeSpan,
): Generator<ArchivedRecord> {
  let found = 0;
  let problem: string | undefined;
  try {
    for (const batch of parseRecordBatches(bytes)) {
      const codec = batch.attributes & COMPRESSION_CODEC_MASK;
      for (const record of parseBatchRecords(batch)) {
        if (record.offset >= object.first) found += 1;
        if (record.offset >= first && record.time >= from && record.time < to) yield { record, codec };
      }
    }
  } catch (error) {
    // Keep the message instead of setting a cause, because only the cause of an error would be printed.
    problem = describeError(error);
  }
  if (problem !== undefined) throw new Error(`${name}: ${problem}`);
  if (found !== object.records)
    throw new Error(`${name} is damaged: found ${found} records in it, expected ${object.records}`);
}
