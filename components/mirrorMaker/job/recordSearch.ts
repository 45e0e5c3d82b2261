/**
 * Locates a record on the other cluster. A mirrored record has a different offset, but it keeps its key, value, headers
 * and timestamp, and mirrored records keep their order.
 */
import type { FetchedRecord, PartitionLog } from "./partition.ts";

type Log = Pick<PartitionLog, "start" | "end" | "since" | "records">;

/** The point up to which a partition has been replicated, as a pair of source and target offsets. */
export interface MirrorProgress {
  /** The first source offset that the target does not have. */
  readonly copied: number;
  /** The target offset after the last record that both clusters have. */
  readonly next: number;
}

/**
 * The number of records to scan before a record counts as missing. A scan is needed because producers with different
 * clocks write timestamps out of order.
 */
const MAX_SCANNED_RECORDS = 500_000;
/**
 * A record that is this much newer than the wanted record is assumed to come after it. A few such records are
 * tolerated, because a clock may be wrong.
 */
export const MAX_CLOCK_SKEW_MS = 300_000;
const MAX_NEWER_RECORDS = 2_000;
/**
 * Identical records are told apart by counting those that precede them. Beyond this many, an earlier one of them is
 * good enough.
 */
const IDENTICAL_RECORDS_WINDOW = 10_000;
/** The number of source records that may already be deleted from the target before the search gives up. */
const MAX_MISSING_RECORDS = 1_000;

const isSameRecord = (a: FetchedRecord, b: FetchedRecord): boolean =>
  a.content.equals(b.content) && (a.time === b.time || a.isTimeOfBroker || b.isTimeOfBroker);

/** Returns the last record before an offset, ignoring transaction markers. */
export async function readLastRecord(log: Log, before = log.end): Promise<FetchedRecord | undefined> {
  for (let back = 1; ; back *= 8) {
    const from = Math.max(log.start, before - back);
    let last: FetchedRecord | undefined;
    for await (const record of log.records(from, before)) last = record;
    if (last !== undefined || from === log.start) return last;
  }
}

/** Returns the first record at or after an offset. */
export async function readFirstRecord(log: Log, from: number): Promise<FetchedRecord | undefined> {
  for await (const record of log.records(from)) return record;
  return undefined;
}

/**
 * Returns the offset in `other` of a record from `origin`, or undefined if it is not there. It never returns the offset
 * of a later record.
 */
export async function findRecordOffset(record: FetchedRecord, origin: Log, other: Log): Promise<number | undefined> {
  const begin = await other.since(record.time);
  if (begin === undefined) return undefined;
  let [duplicatesToSkip, scanned, newer] = [0, 0, 0];
  const since = (await origin.since(record.time)) ?? record.offset;
  for await (const candidate of origin.records(
    Math.max(since, record.offset - IDENTICAL_RECORDS_WINDOW),
    record.offset,
  ))
    if (isSameRecord(candidate, record)) duplicatesToSkip += 1;
  for await (const candidate of other.records(begin)) {
    if (isSameRecord(candidate, record)) {
      if (duplicatesToSkip === 0) return candidate.offset;
      duplicatesToSkip -= 1;
    }
    scanned += 1;
    if (candidate.time > record.time + MAX_CLOCK_SKEW_MS) newer += 1;
    if (scanned > MAX_SCANNED_RECORDS || newer > MAX_NEWER_RECORDS) return undefined;
  }
  return undefined;
}

/**
 * Returns the offset of the first identical record near an offset. This is the fallback if timestamps are no help, for
 * example with late events.
 */
export async function findRecordNearOffset(
  record: FetchedRecord,
  other: Log,
  offset: number,
): Promise<number | undefined> {
  for await (const candidate of other.records(
    Math.max(other.start, offset - IDENTICAL_RECORDS_WINDOW),
    Math.min(other.end, offset + IDENTICAL_RECORDS_WINDOW),
  ))
    if (isSameRecord(candidate, record)) return candidate.offset;
  return undefined;
}

/**
 * Whether the target already has the source's last record, although the workers have not committed that offset yet.
 * @param committedOffset the first offset that the workers have not committed as replicated
 */
export async function endsWithSameRecord(
  last: FetchedRecord,
  newest: FetchedRecord | undefined,
  source: Log,
  committedOffset: number,
): Promise<boolean> {
  if (newest === undefined || !isSameRecord(last, newest) || last.offset - committedOffset > MAX_SCANNED_RECORDS)
    return false;
  // The target's last record could be any source record since the last commit, so an identical record in that range
  // makes the match ambiguous.
  const alike = { ...last, isTimeOfBroker: last.isTimeOfBroker || newest.isTimeOfBroker };
  const since = alike.isTimeOfBroker ? undefined : await source.since(last.time);
  for await (const candidate of source.records(Math.max(committedOffset - 1, since ?? 0), last.offset))
    if (isSameRecord(candidate, alike)) return false;
  return true;
}

/**
 * Returns the first source offset that the target lacks. It can be past the workers' committed offset, because they
 * commit late.
 */
export async function findFirstUnmirroredOffset(source: Log, copy: Log, committedOffset: number): Promise<number> {
  if (copy.end === 0) return source.start;
  const newest = await readLastRecord(copy);
  const from = Math.max(source.start, committedOffset - 1);
  if (newest === undefined) return Math.max(source.start, committedOffset);
  for await (const candidate of source.records(from, Math.min(source.end, from + MAX_SCANNED_RECORDS)))
    if (isSameRecord(candidate, newest)) return candidate.offset + 1;
  return Math.max(source.start, committedOffset);
}

/**
 * Whether the target's newest record also exists on the source.
 * @param copied the source offset up to which the target has the records
 */
export async function sourceHasNewestRecord(source: Log, copy: Log, copied: number): Promise<boolean> {
  const [last, newest] = [await readLastRecord(source), await readLastRecord(copy)];
  if (newest === undefined || (last && isSameRecord(last, newest))) return true;
  const offset = (await findRecordOffset(newest, copy, source)) ?? (await findRecordNearOffset(newest, source, copied));
  return offset !== undefined;
}

/**
 * Whether a client has written directly to the mirrored partition. An older record does not count, because the source
 * may have deleted it.
 */
export async function hasDirectWritesOnTarget(source: Log, copy: Log, copied: number): Promise<boolean> {
  const [last, newest] = [await readLastRecord(source), await readLastRecord(copy)];
  return (
    last !== undefined &&
    newest !== undefined &&
    newest.time >= last.time &&
    !(await sourceHasNewestRecord(source, copy, copied))
  );
}

/**
 * Reconstructs the cutover point of a partition if none was stored and clients have written to the target since.
 * @param copied the first unreplicated offset according to the workers
 */
export async function inferCutoverPoint(source: Log, copy: Log, copied: number): Promise<MirrorProgress> {
  let before = copied;
  for (let tried = 0; tried < MAX_MISSING_RECORDS; tried += 1) {
    const last = await readLastRecord(source, before);
    if (last === undefined) break;
    const offset = await findRecordOffset(last, source, copy);
    if (offset !== undefined) return { copied, next: offset + 1 };
    before = last.offset;
  }
  return { copied, next: copy.start };
}
