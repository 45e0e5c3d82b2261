/**
 * Where a record is at the other cluster. A copy has other offsets than its original, but the same key, value, headers and time, and
 * copies stand in the order of their originals.
 */
import type { PartitionLog, Seen } from "./partition.ts";

type Log = Pick<PartitionLog, "start" | "end" | "since" | "records">;

/** How far the copy of a partition is. */
export interface Shared {
  /** The source has the records from here on alone. */
  readonly copied: number;
  /** The offset after the copy of the last one that both have. */
  readonly next: number;
}

/** How many records are looked at before one counts as missing: producers whose clocks differ write out of order. */
const LOOK = 500_000;
/** Records that are so much newer than the one that is looked for come after it; a few may be of a clock that is wrong. */
export const CLOCKS_MS = 300_000;
const LATER = 2_000;
/** Equal records are told apart by how many come before; from the middle of more than these the first of them will do. */
const EQUAL = 10_000;
/** Originals that may be gone from the copy before one is found in it. */
const GONE = 1_000;

const isSame = (a: Seen, b: Seen): boolean =>
  a.content.equals(b.content) && (a.time === b.time || a.isTimeOfBroker || b.isTimeOfBroker);

/** The last record before an offset; markers of transactions are none. */
export async function lastOf(log: Log, before = log.end): Promise<Seen | undefined> {
  for (let back = 1; ; back *= 8) {
    const from = Math.max(log.start, before - back);
    let last: Seen | undefined;
    for await (const record of log.records(from, before)) last = record;
    if (last !== undefined || from === log.start) return last;
  }
}

/** The first record from an offset on. */
export async function firstOf(log: Log, from: number): Promise<Seen | undefined> {
  for await (const record of log.records(from)) return record;
  return undefined;
}

/** Offset of a record of one log in the other one; never that of a later record. Undefined where it is not there. */
export async function placeOf(record: Seen, own: Log, other: Log): Promise<number | undefined> {
  const begin = await other.since(record.time);
  if (begin === undefined) return undefined;
  let [left, looked, later] = [0, 0, 0];
  const since = (await own.since(record.time)) ?? record.offset;
  for await (const one of own.records(Math.max(since, record.offset - EQUAL), record.offset))
    if (isSame(one, record)) left += 1;
  for await (const one of other.records(begin)) {
    if (isSame(one, record)) {
      if (left === 0) return one.offset;
      left -= 1;
    }
    looked += 1;
    if (one.time > record.time + CLOCKS_MS) later += 1;
    if (looked > LOOK || later > LATER) return undefined;
  }
  return undefined;
}

/** The first equal record of a log around an offset: where times are no guide, as those of events that arrive late. */
export async function placeNear(record: Seen, other: Log, offset: number): Promise<number | undefined> {
  for await (const one of other.records(Math.max(other.start, offset - EQUAL), Math.min(other.end, offset + EQUAL)))
    if (isSame(one, record)) return one.offset;
  return undefined;
}

/**
 * Whether the copy has the last record of the source by now, though the workers have not noted it yet.
 * @param noted the first offset that they have not noted
 */
export async function endsAlike(last: Seen, newest: Seen | undefined, source: Log, noted: number): Promise<boolean> {
  if (newest === undefined || !isSame(last, newest) || last.offset - noted > LOOK) return false;
  // What the copy ends in may be any record from the last noted one on: an equal one among these may be the one that came.
  const alike = { ...last, isTimeOfBroker: last.isTimeOfBroker || newest.isTimeOfBroker };
  const since = alike.isTimeOfBroker ? undefined : await source.since(last.time);
  for await (const one of source.records(Math.max(noted - 1, since ?? 0), last.offset))
    if (isSame(one, alike)) return false;
  return true;
}

/** The first offset that a copy lacks: the workers note late what it has by now. */
export async function copiedBy(source: Log, copy: Log, noted: number): Promise<number> {
  if (copy.end === 0) return source.start;
  const newest = await lastOf(copy);
  const from = Math.max(source.start, noted - 1);
  if (newest === undefined) return Math.max(source.start, noted);
  for await (const one of source.records(from, Math.min(source.end, from + LOOK)))
    if (isSame(one, newest)) return one.offset + 1;
  return Math.max(source.start, noted);
}

/** Whether the source has what a copy ends in. @param copied up to where the copy has the records of the source */
export async function hasNewest(source: Log, copy: Log, copied: number): Promise<boolean> {
  const [last, newest] = [await lastOf(source), await lastOf(copy)];
  if (newest === undefined || (last && isSame(last, newest))) return true;
  const place = (await placeOf(newest, copy, source)) ?? (await placeNear(newest, source, copied));
  return place !== undefined;
}

/** Whether somebody else has written behind a copy. An older record may be gone from the source by now. */
export async function isForeign(source: Log, copy: Log, copied: number): Promise<boolean> {
  const [last, newest] = [await lastOf(source), await lastOf(copy)];
  return (
    last !== undefined && newest !== undefined && newest.time >= last.time && !(await hasNewest(source, copy, copied))
  );
}

/** Where a copy ended that somebody has written behind since, for one that nobody has noted. @param copied as the workers have noted it */
export async function endedAt(source: Log, copy: Log, copied: number): Promise<Shared> {
  let before = copied;
  for (let tried = 0; tried < GONE; tried += 1) {
    const last = await lastOf(source, before);
    if (last === undefined) break;
    const place = await placeOf(last, source, copy);
    if (place !== undefined) return { copied, next: place + 1 };
    before = last.offset;
  }
  return { copied, next: copy.start };
}
