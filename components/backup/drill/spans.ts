/** Offsets that an archive had, or should have, and has no more. Pure. */
import type { Gap } from "../archive/objects.ts";

/** Spans in order, of which none touches the next. */
export function merged(spans: readonly Gap[]): Gap[] {
  const all: { first: number; next: number }[] = [];
  for (const { first, next } of spans.toSorted((a, b) => a.first - b.first)) {
    const last = all.at(-1);
    if (last && first <= last.next) last.next = Math.max(last.next, next);
    else if (first < next) all.push({ first, next });
  }
  return all;
}

/** What of some spans others do not cover; both as {@link merged} gives them. */
export function uncovered(spans: readonly Gap[], others: readonly Gap[]): Gap[] {
  return spans.flatMap(({ first, next }) => {
    const left: Gap[] = [];
    let at = first;
    for (const other of others) {
      if (other.next <= at || other.first >= next) continue;
      if (other.first > at) left.push({ first: at, next: other.first });
      at = other.next;
    }
    if (at < next) left.push({ first: at, next });
    return left;
  });
}

export interface Missing {
  /** Whose object was lost. */
  readonly lost: readonly Gap[];
  /** From the beginning of a partition, as a lifecycle rule of the bucket takes them. */
  readonly expired: readonly Gap[];
}

/**
 * @param before what objects of a partition stood for at the last drill
 * @param now what they stand for
 * @param kept offsets that Kafka still has, seen after the objects were; undefined where that topic is gone
 */
export function missing(before: readonly Gap[], now: readonly Gap[], kept: Gap | undefined): Missing {
  const [begin = Infinity, end = -Infinity] = [now[0]?.first, now.at(-1)?.next];
  // An archive leaves out in between only what Kafka had deleted already.
  const between = kept && begin < end ? [{ first: Math.max(begin, kept.first), next: Math.min(end, kept.next) }] : [];
  const gone = uncovered(merged([...before, ...between]), now);
  const hasExpired = ({ next }: Gap) => next <= begin && next <= (kept?.first ?? Infinity);
  return { lost: gone.filter((gap) => !hasExpired(gap)), expired: gone.filter(hasExpired) };
}
