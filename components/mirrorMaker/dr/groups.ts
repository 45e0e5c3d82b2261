/** Consumer groups that go on at the other cluster, each at the record that it would have read next. */
import { setTimeout as sleep } from "node:timers/promises";
import type { CommittedOffset, GroupEntry } from "../../../kafka/client/groupOffsets.ts";
import { commitOffsets, readGroups } from "../../../kafka/client/groupOffsets.ts";
import { inParallel } from "../../../kafka/client/parallel.ts";
import { retryUntil } from "../../../kafka/client/retry.ts";
import { AT_A_TIME, type Ends } from "./arrival.ts";
import { openLogs, type PartitionLog } from "./partition.ts";
import { CLOCKS_MS, firstOf, placeNear, placeOf, type Shared } from "./search.ts";

type Offsets = GroupEntry["offsets"];
/** `orders/0` → where its copy ends. */
type Copies = ReadonlyMap<string, Shared>;

/** Offsets of a group in these topics alone. */
export function within(entry: GroupEntry, topics: ReadonlySet<string>): GroupEntry {
  const offsets = Object.entries(entry.offsets).filter(([topic]) => topics.has(topic));
  return { ...entry, offsets: Object.fromEntries(offsets) };
}

const isEmpty = ({ offsets }: GroupEntry): boolean => Object.keys(offsets).length === 0;

/** Groups that a copy takes and that have read the topics. */
export async function groupsOf(
  { from, topics, retry }: Ends,
  isCopied: (group: string) => boolean,
): Promise<{
  readonly all: readonly GroupEntry[];
  readonly own: readonly GroupEntry[];
  readonly busy: ReadonlySet<string>;
}> {
  const { entries, busy } = await retryUntil("committed offsets", retry(), () => readGroups(from));
  const all = entries.filter(({ name }) => isCopied(name));
  const chosen = new Set(topics);
  return { all, own: all.map((entry) => within(entry, chosen)).filter((entry) => !isEmpty(entry)), busy };
}

const LOOK_EVERY_MS = 250;
/** Clients commit every five seconds by themselves: who is further behind does not come to the end soon. */
const FAR_MS = 15_000;

/** Lets consumers read what is left, those that are close to the end: what they commit is not read twice. */
export async function drained(ends: Ends, isCopied: (group: string) => boolean, until: number): Promise<void> {
  const sources = await openLogs(ends.from, ends.topics, ends.retry());
  const begun = Date.now();
  const far = new Set<string>();
  for (;;) {
    const { own, busy } = await groupsOf(ends, isCopied);
    const reading = own.filter(({ name }) => busy.has(name) && !far.has(name));
    const behind = reading.flatMap((entry) => {
      const found: { readonly name: string; readonly source: PartitionLog; readonly offset: number }[] = [];
      eachOffset([entry], (topic, index, { offset }) => {
        const source = sources.get(topic)?.[Number(index)];
        if (source && offset < source.end) found.push({ name: entry.name, source, offset });
      });
      return found;
    });
    const close = new Set<string>();
    await inParallel(behind, AT_A_TIME, async ({ name, source, offset }) => {
      const next = await firstOf(source, offset);
      if (next) (next.time < begun - FAR_MS ? far : close).add(name);
    });
    if ([...close].every((name) => far.has(name)) || Date.now() > until) return;
    await sleep(LOOK_EVERY_MS);
  }
}

/** The same offsets at the other cluster. */
export async function translated(entries: readonly GroupEntry[], ends: Ends, copyEnds: Copies): Promise<GroupEntry[]> {
  const sources = await openLogs(ends.from, ends.topics, ends.retry());
  const copies = await openLogs(ends.to, ends.topics.map(ends.copyOf), ends.retry());
  const places = new Map<string, number>();
  const wanted = new Map<string, { source: PartitionLog; copy: PartitionLog; offset: number }>();
  // Most groups are at the same few offsets.
  eachOffset(entries, (topic, index, { offset }) => {
    const [source, copy] = [sources.get(topic)?.[Number(index)], copies.get(ends.copyOf(topic))?.[Number(index)]];
    if (source && copy) wanted.set(`${source.what}@${offset}`, { source, copy, offset });
  });
  await inParallel(wanted, AT_A_TIME, async ([key, { source, copy, offset }]) => {
    const ended = copyEnds.get(source.what) ?? { copied: source.end, next: copy.end };
    places.set(key, await offsetIn(copy, source, offset, ended));
  });
  return entries.map(({ name, offsets }) => ({ name, offsets: moved(offsets, ends, places) }));
}

function eachOffset(
  entries: readonly GroupEntry[],
  visit: (topic: string, index: string, committed: CommittedOffset) => void,
): void {
  for (const { offsets } of entries)
    for (const [topic, partitions] of Object.entries(offsets))
      for (const [index, committed] of Object.entries(partitions)) visit(topic, index, committed);
}

/**
 * The offset in a copy for one at the source.
 * @param ended where the copy ends
 */
export async function offsetIn(
  copy: PartitionLog,
  source: PartitionLog,
  offset: number,
  { copied, next: end }: Shared,
): Promise<number> {
  const next = await firstOf(source, offset);
  if (next === undefined) return end;
  const place = (await placeOf(next, source, copy)) ?? (await placeNear(next, copy, end - (copied - next.offset)));
  // Deleted or compacted away there already. What follows it may be older, by another producer's clock.
  return place ?? Math.min(end, (await copy.since(next.time - CLOCKS_MS)) ?? end);
}

function moved(offsets: Offsets, ends: Ends, places: ReadonlyMap<string, number>): Offsets {
  return Object.fromEntries(
    Object.entries(offsets).map(([topic, partitions]) => {
      const own = Object.entries(partitions).flatMap(([index, { offset, note }]) => {
        const place = places.get(`${topic}/${index}@${offset}`);
        return place === undefined ? [] : [[index, { offset: place, ...(note ? { note } : {}) }] as const];
      });
      return [ends.copyOf(topic), Object.fromEntries(own)];
    }),
  );
}

/**
 * Offsets without those that a group has passed already: it has gone on there since an earlier run.
 * @param copyEnds where copies end, for a group that changes over in this run: only beyond that is an offset there its own, as in a topic
 * that came before the others which it reads
 */
export function withoutPassed(wanted: GroupEntry, there: GroupEntry | undefined, copyEnds?: Copies): GroupEntry {
  const offsets = Object.entries(wanted.offsets).map(([topic, partitions]) => {
    const isWanted = (index: string, offset: number): boolean => {
      const passed = there?.offsets[topic]?.[index]?.offset ?? -1;
      return (
        offset > passed || (copyEnds !== undefined && passed <= (copyEnds.get(`${topic}/${index}`)?.next ?? Infinity))
      );
    };
    const own = Object.entries(partitions).filter(([index, { offset }]) => isWanted(index, offset));
    return [topic, Object.fromEntries(own)] as const;
  });
  return { ...wanted, offsets: Object.fromEntries(offsets.filter(([, own]) => Object.keys(own).length > 0)) };
}

/**
 * Sets offsets at the other cluster.
 * @param newIn where copies end, for a group that changes over in this run; undefined for any other
 * @returns what was not taken, a line each
 */
export async function commitTranslated(
  entries: readonly GroupEntry[],
  { to, retry }: Ends,
  newIn: (group: string) => Copies | undefined,
): Promise<string[]> {
  const { entries: there } = await retryUntil("committed offsets", retry(), () => readGroups(to));
  const problems: string[] = [];
  await inParallel(entries, AT_A_TIME, async (entry) => {
    const before = there.find(({ name }) => name === entry.name);
    const own = withoutPassed(entry, before, newIn(entry.name));
    if (isEmpty(own)) return;
    const refused = await retryUntil(`offsets of ${entry.name}`, retry(), () => commitOffsets(to, own));
    problems.push(...refused.map((line) => `group ${entry.name}: ${line}`));
  });
  return problems;
}
