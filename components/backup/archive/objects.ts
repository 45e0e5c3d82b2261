/**
 * Records in the bucket: objects of a partition's batches, each named by the offsets that it stands for. A listing is the whole index;
 * nothing else says how far an archive is. docs/backup-format.md describes it for people.
 */
import type { Store } from "../metadata/store.ts";

/** Raised when a reader of before would misread what is written. */
const VERSION = "v1";

/** What the name of an object tells of it. */
export interface Range {
  /** Offsets from `first` on, and below `next`; the object holds what is committed of them. */
  readonly first: number;
  readonly next: number;
  readonly records: number;
  /** Milliseconds since the epoch, of its earliest and latest record. */
  readonly earliest: number;
  readonly latest: number;
}
export interface ArchiveObject extends Range {
  readonly key: string;
  /** Bytes. */
  readonly size: number;
}
/** A partition of a topic that was made once; one made anew under the same name has another id. */
export interface BucketLocation {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
}

const NAME = /^(\d{20})-(\d+)\.(-?\d+)-(-?\d+)\.(\d+)\.log$/;

/** What the keys of all archives begin with, or those of one topic. */
export const folderOf = ({ prefix }: Store, topic?: string): string =>
  `${prefix}records/${VERSION}/${topic === undefined ? "" : `${topic}/`}`;

/** What the keys of a partition's objects begin with. */
export const partitionFolder = (store: Store, { topic, topicId, partition }: BucketLocation): string =>
  `${folderOf(store, topic)}${topicId}/${partition}/`;

/** As long for each offset, so that keys lie in the order of offsets. */
export const padded = (offset: number): string => String(offset).padStart(20, "0");

export const keyOf = (store: Store, place: BucketLocation, { first, next, records, earliest, latest }: Range): string =>
  `${partitionFolder(store, place)}${padded(first)}-${next}.${earliest}-${latest}.${records}.log`;

/** Undefined for what is no object of an archive. */
function parse(store: Store, key: string, size: number): (BucketLocation & ArchiveObject) | undefined {
  const [topic = "", topicId = "", partition = "", name = "", ...rest] = key.slice(folderOf(store).length).split("/");
  const found = NAME.exec(name);
  if (!found || rest.length > 0 || !/^\d+$/.test(partition)) return undefined;
  const [first = 0, next = 0, earliest = 0, latest = 0, records = 0] = found.slice(1).map(Number);
  return { topic, topicId, partition: Number(partition), key, size, first, next, earliest, latest, records };
}

/** All objects of an archive, by topic, id and partition, and in the order of offsets. @param topic default: of each topic */
export async function* archived(store: Store, topic?: string): AsyncGenerator<BucketLocation & ArchiveObject> {
  for await (const { key, size } of store.bucket.find(folderOf(store, topic))) {
    const object = parse(store, key, size);
    if (object) yield object;
  }
}

/** Offsets from `first` on, and below `next`. */
export interface Gap {
  readonly first: number;
  readonly next: number;
}

/** How far before an offset objects are looked for that reach beyond it, at first; ten times that each time that there is none. */
const BACK = 1_000;

/** How far objects reach that begin before an offset; undefined where there is none. */
async function reachOver(store: Store, place: BucketLocation, offset: number): Promise<number | undefined> {
  const folder = partitionFolder(store, place);
  for (let back = BACK; offset > 0; back *= 10) {
    let next: number | undefined;
    for await (const { key, size } of store.bucket.find(folder, `${folder}${padded(Math.max(0, offset - back))}`)) {
      const object = parse(store, key, size);
      if (object && object.first >= offset) break;
      if (object) next = Math.max(next ?? 0, object.next);
    }
    if (next !== undefined || back >= offset) return next;
  }
  return undefined;
}

/**
 * What a partition holds and no object stands for: mostly what came since the last run, but also what an object should have that was
 * never stored.
 * @returns also how many offsets went before an archive had them, for a run to tell once
 */
export async function unarchived(
  store: Store,
  place: BucketLocation,
  { start, end }: { readonly start: number; readonly end: number },
): Promise<{ readonly gaps: readonly Gap[]; readonly lost: number }> {
  const folder = partitionFolder(store, place);
  const before = await reachOver(store, place, start);
  const gaps: Gap[] = [];
  let at = Math.max(start, before ?? 0);
  for await (const { key, size } of store.bucket.find(folder, `${folder}${padded(start)}`)) {
    const { first, next } = parse(store, key, size) ?? { first: at, next: at };
    if (first > at && at < end) gaps.push({ first: at, next: Math.min(first, end) });
    at = Math.max(at, next);
  }
  if (at < end) gaps.push({ first: at, next: end });
  return { gaps, lost: gaps[0]?.first === start ? Math.max(0, start - (before ?? start)) : 0 };
}
