/** What an archive holds of a span of time. */

import { batchesOf, CODEC, type LogRecord, recordsOf } from "../../../kafka/client/recordBatch.ts";
import { explain } from "../../../kafka/client/retry.ts";
import type { Store } from "../metadata/store.ts";
import type { Span } from "./day.ts";
import { type ArchiveObject, archived } from "./objects.ts";

/** An object with records of the span. */
export interface Piece {
  readonly object: ArchiveObject;
  /** The first offset that no object before it has. */
  readonly first: number;
  /** Whether all of its records are of the span, and no other object has any of them. */
  readonly whole: boolean;
}

/** A topic of an archive, as it was made once. */
export interface Generation {
  readonly topicId: string;
  /** Partition → objects in the order of offsets. */
  readonly partitions: ReadonlyMap<number, readonly Piece[]>;
  /** How many partitions it had, as far as they held anything. */
  readonly width: number;
  /** How many records its objects have, those of other times too. */
  readonly records: number;
  /** Milliseconds since the epoch, of its latest record. */
  readonly last: number;
  /** Offsets that no object stands for, between two whose records are of the span or lie around it. */
  readonly missing: number;
}

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/** Those that have records of the span; first the one whose last records are the latest, as it was made last. */
export async function selected(store: Store, topic: string, { from, to }: Span): Promise<Generation[]> {
  type Found = Omit<Generation, "topicId" | "partitions"> & { partitions: Map<number, Piece[]> };
  const found = new Map<string, Writable<Found>>();
  let [where, done, since] = ["", 0, Infinity];
  for await (const object of archived(store, topic)) {
    const { topicId, partition, first, next, records, earliest, latest } = object;
    if (where !== `${topicId}/${partition}`) [where, done, since] = [`${topicId}/${partition}`, first, Infinity];
    const none = { partitions: new Map<number, Piece[]>(), width: 0, records: 0, missing: 0, last: -Infinity };
    const generation = found.get(topicId) ?? none;
    found.set(topicId, generation);
    generation.width = Math.max(generation.width, partition + 1);
    if (since < to && latest >= from) generation.missing += Math.max(0, first - done);
    if (records > 0) since = earliest;
    // Two runs at a time may have written the same records twice.
    const own = Math.max(first, done);
    done = Math.max(done, next);
    if (records === 0 || own >= next) continue;
    generation.last = Math.max(generation.last, latest);
    if (latest < from || earliest >= to) continue;
    generation.records += records;
    const pieces = generation.partitions.get(partition) ?? [];
    generation.partitions.set(partition, pieces);
    pieces.push({ object, first: own, whole: own === first && earliest >= from && latest < to });
  }
  return [...found]
    .filter(([, { records }]) => records > 0)
    .sort(([, a], [, b]) => b.last - a.last || b.records - a.records)
    .map(([topicId, generation]) => ({ topicId, ...generation }));
}

/** A record with the compression that it had. */
export interface Kept {
  readonly record: LogRecord;
  readonly codec: number;
}

/**
 * Records of a partition that are of the span, in order.
 * @param from how many to leave out at the beginning; objects that hold nothing else are not read
 * @throws Error that names the object which is gone or damaged
 */
export async function* recordsOfSpan(
  store: Store,
  pieces: readonly Piece[],
  span: Span,
  from = 0,
): AsyncGenerator<Kept> {
  let left = from;
  for (const piece of pieces) {
    if (piece.whole && piece.object.records <= left) {
      left -= piece.object.records;
      continue;
    }
    for (const kept of await recordsIn(store, piece, span)) {
      if (left > 0) left -= 1;
      else yield kept;
    }
  }
}

/** How many records of a piece are of the span. @param below counts those alone whose offsets are */
export async function countIn(store: Store, piece: Piece, span: Span, below = Infinity): Promise<number> {
  if (piece.whole && piece.object.next <= below) return piece.object.records;
  let found = 0;
  for (const { record } of await recordsIn(store, piece, span)) if (record.offset < below) found += 1;
  return found;
}

/**
 * The records of a piece that are of the span, in order.
 * @throws Error that names the object where it is gone or damaged, also while its records are read
 */
async function recordsIn(store: Store, piece: Piece, span: Span): Promise<Iterable<Kept>> {
  const { key } = piece.object;
  const name = `${store.bucket.name}/${key}`;
  const bytes = await store.bucket.read(key);
  if (!bytes) throw new Error(`${name} is gone`);
  return recordsOfPiece(name, bytes, piece, span);
}

/**
 * @param name of the object, for messages
 * @param bytes what it holds
 * @throws Error that names it where it is damaged
 */
export function* recordsOfPiece(
  name: string,
  bytes: Buffer,
  { object, first }: Pick<Piece, "object" | "first">,
  { from, to }: Span,
): Generator<Kept> {
  let found = 0;
  let problem: string | undefined;
  try {
    for (const batch of batchesOf(bytes)) {
      const codec = batch.attributes & CODEC;
      for (const record of recordsOf(batch)) {
        if (record.offset >= object.first) found += 1;
        if (record.offset >= first && record.time >= from && record.time < to) yield { record, codec };
      }
    }
  } catch (error) {
    // Not as a cause: of an error with one, only that is told.
    problem = explain(error);
  }
  if (problem !== undefined) throw new Error(`${name}: ${problem}`);
  if (found !== object.records)
    throw new Error(`${name} is damaged: found ${found} records in it, expected ${object.records}`);
}
