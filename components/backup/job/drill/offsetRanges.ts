/** Pure functions that find the offsets which an archive had, or should have, but no longer has. */
import type { OffsetRange } from "../archive/objects.ts";

/** Sorts the ranges and merges those that overlap or touch. */
export function mergeOffsetRanges(ranges: readonly OffsetRange[]): OffsetRange[] {
  const all: { first: number; next: number }[] = [];
  for (const { first, next } of ranges.toSorted((a, b) => a.first - b.first)) {
    const last = all.at(-1);
    if (last && first <= last.next) last.next = Math.max(last.next, next);
    else if (first < next) all.push({ first, next });
  }
  return all;
}

/** Returns the parts of `ranges` that `others` do not cover. Both must come from {@link mergeOffsetRanges}. */
export function subtractOffsetRanges(ranges: readonly OffsetRange[], others: readonly OffsetRange[]): OffsetRange[] {
  return ranges.flatMap(({ first, next }) => {
    const remaining: OffsetRange[] = [];
    let at = first;
    for (const other of others) {
      if (other.next <= at || other.first >= next) continue;
      if (other.first > at) remaining.push({ first: at, next: other.first });
      at = other.next;
    }
    if (at < next) remaining.push({ first: at, next });
    return remaining;
  });
}

export interface MissingOffsetRanges {
  /** The ranges whose object was lost. */
  readonly lost: readonly OffsetRange[];
  /**
   * The ranges that are missing from the start of a partition, as happens when a bucket lifecycle rule expires objects.
   */
  readonly expired: readonly OffsetRange[];
}

/**
 * Returns the offset ranges that are missing from a partition's archive.
 * @param before the ranges that the partition's objects covered at the previous drill
 * @param now the ranges that they cover now
 * @param retained the offsets that Kafka still has, read after the objects were listed, or undefined if the topic no
 * longer exists
 */
export function findMissingOffsetRanges(
  before: readonly OffsetRange[],
  now: readonly OffsetRange[],
  retained: OffsetRange | undefined,
): MissingOffsetRanges {
  const [begin = Infinity, end = -Infinity] = [now[0]?.first, now.at(-1)?.next];
  // The only legitimate gaps inside an archive are records that Kafka had already deleted.
  const between =
    retained && begin < end ? [{ first: Math.max(begin, retained.first), next: Math.min(end, retained.next) }] : [];
  const gone = subtractOffsetRanges(mergeOffsetRanges([...before, ...between]), now);
  const hasExpired = ({ next }: OffsetRange) => next <= begin && next <= (retained?.first ?? Infinity);
  return { lost: gone.filter((gap) => !hasExpired(gap)), expired: gone.filter(hasExpired) };
}
