/**
 * The layout of archived records in the bucket. Each object holds batches of one partition and is named after the
 * offsets that it covers. The bucket listing is the only index, and nothing else records the archive's progress. See
 * docs/backup-format.md.
 */
import type { BackupStore } from "../metadata/store.ts";

/** Increase this when an older reader would misread what is written. */
const ARCHIVE_FORMAT_VERSION = "v1";

/** The facts that are encoded in an object's name. */
export interface ArchiveObjectRange {
  /**
   * The offsets from `first` (inclusive) to `next` (exclusive). The object holds the committed records in this range.
   */
  readonly first: number;
  readonly next: number;
  readonly records: number;
  /** The timestamps of the object's earliest and latest record, in milliseconds since the epoch. */
  readonly earliest: number;
  readonly latest: number;
}
export interface ArchiveObject extends ArchiveObjectRange {
  readonly key: string;
  /** The size in bytes. */
  readonly size: number;
}
/**
 * Identifies a partition of one incarnation of a topic. A topic that is recreated under the same name has a different
 * id.
 */
export interface ArchivePartitionId {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
}

const OBJECT_NAME_PATTERN = /^(\d{20})-(\d+)\.(-?\d+)-(-?\d+)\.(\d+)\.log$/;

/** Returns the key prefix of all archives, or of one topic's archive. */
export const archiveKeyPrefix = ({ prefix }: BackupStore, topic?: string): string =>
  `${prefix}records/${ARCHIVE_FORMAT_VERSION}/${topic === undefined ? "" : `${topic}/`}`;

/** Returns the key prefix of a partition's objects. */
export const archivePartitionPrefix = (store: BackupStore, { topic, topicId, partition }: ArchivePartitionId): string =>
  `${archiveKeyPrefix(store, topic)}${topicId}/${partition}/`;

/** Pads an offset to a fixed width, so that keys sort in offset order. */
export const padOffset = (offset: number): string => String(offset).padStart(20, "0");

export const archiveObjectKey = (
  store: BackupStore,
  location: ArchivePartitionId,
  { first, next, records, earliest, latest }: ArchiveObjectRange,
): string =>
  `${archivePartitionPrefix(store, location)}${padOffset(first)}-${next}.${earliest}-${latest}.${records}.log`;

/** Parses an object's key. Returns undefined if the key does not belong to an archive object. */
function parseObjectKey(
  store: BackupStore,
  key: string,
  size: number,
): (ArchivePartitionId & ArchiveObject) | undefined {
  const [topic = "", topicId = "", partition = "", name = "", ...rest] = key
    .slice(archiveKeyPrefix(store).length)
    .split("/");
  const found = OBJECT_NAME_PATTERN.exec(name);
  if (!found || rest.length > 0 || !/^\d+$/.test(partition)) return undefined;
  const [first = 0, next = 0, earliest = 0, latest = 0, records = 0] = found.slice(1).map(Number);
  return { topic, topicId, partition: Number(partition), key, size, first, next, earliest, latest, records };
}

/**
 * Yields all archive objects, ordered by topic, topic id, partition and offset.
 * @param topic the topic to list, or undefined for all topics
 */
export async function* listArchiveObjects(
  store: BackupStore,
  topic?: string,
): AsyncGenerator<ArchivePartitionId & ArchiveObject> {
  for await (const { key, size } of store.bucket.find(archiveKeyPrefix(store, topic))) {
    const object = parseObjectKey(store, key, size);
    if (object) yield object;
  }
}

/** The offsets from `first` (inclusive) to `next` (exclusive). */
export interface OffsetRange {
  readonly first: number;
  readonly next: number;
}

/**
 * How far before an offset the search for objects that extend past it starts. The distance grows tenfold each time no
 * object is found.
 */
const INITIAL_LOOKBACK_OFFSETS = 1_000;

/** Returns the highest end offset of the objects that begin before an offset, or undefined if there are none. */
async function findCoveredEnd(
  store: BackupStore,
  location: ArchivePartitionId,
  offset: number,
): Promise<number | undefined> {
  const folder = archivePartitionPrefix(store, location);
  for (let lookback = INITIAL_LOOKBACK_OFFSETS; offset > 0; lookback *= 10) {
    let next: number | undefined;
    for await (const { key, size } of store.bucket.find(
      folder,
      `${folder}${padOffset(Math.max(0, offset - lookback))}`,
    )) {
      const object = parseObjectKey(store, key, size);
      if (object && object.first >= offset) break;
      if (object) next = Math.max(next ?? 0, object.next);
    }
    if (next !== undefined || lookback >= offset) return next;
  }
  return undefined;
}

/**
 * Finds the offset ranges that a partition holds but no object covers. These are usually the records produced since the
 * last run, but also those of an object that was never stored.
 * @returns the ranges, and the number of offsets that Kafka deleted before they were archived, which a run reports once
 */
export async function findUnarchivedRanges(
  store: BackupStore,
  location: ArchivePartitionId,
  { start, end }: { readonly start: number; readonly end: number },
): Promise<{ readonly gaps: readonly OffsetRange[]; readonly lost: number }> {
  const folder = archivePartitionPrefix(store, location);
  const before = await findCoveredEnd(store, location, start);
  const gaps: OffsetRange[] = [];
  let at = Math.max(start, before ?? 0);
  for await (const { key, size } of store.bucket.find(folder, `${folder}${padOffset(start)}`)) {
    const { first, next } = parseObjectKey(store, key, size) ?? { first: at, next: at };
    if (first > at && at < end) gaps.push({ first: at, next: Math.min(first, end) });
    at = Math.max(at, next);
  }
  if (at < end) gaps.push({ first: at, next: end });
  return { gaps, lost: gaps[0]?.first === start ? Math.max(0, start - (before ?? start)) : 0 };
}
