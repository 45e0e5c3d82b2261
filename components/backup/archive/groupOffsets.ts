/** Where consumer groups go on in a topic whose records came back with other offsets: at the one that each would have read next. */
import type { CommittedOffset, GroupEntry } from "../../../kafka/client/groupOffsets.ts";
import type { Snapshot } from "../metadata/format.ts";
import { listBackups, readBackup, type Store, topicIds } from "../metadata/store.ts";
import type { Span } from "./day.ts";
import { countIn, type Generation, type Piece } from "./select.ts";

/** Offsets of the newest backup that knows this very topic; none where there is no such backup. */
export async function positionsIn(
  store: Store,
  topic: string,
  { topicId, partitions }: Generation,
  span: Span,
): Promise<GroupEntry[]> {
  const { groups = [] } = (await lastOf(store, topic, topicId)) ?? {};
  const moved: GroupEntry[] = [];
  for (const { name, offsets } of groups) {
    const own: [string, CommittedOffset][] = [];
    for (const [partition, committed] of Object.entries(offsets[topic] ?? {})) {
      const offset = await recordsBefore(store, partitions.get(Number(partition)) ?? [], committed.offset, span);
      own.push([partition, { ...committed, offset }]);
    }
    if (own.length > 0) moved.push({ name, offsets: { [topic]: Object.fromEntries(own) } });
  }
  return moved;
}

/**
 * The topic that was made last. One that was restored has the same records as the one before it, until others come: then the newest
 * backup that knows one of them decides, as consumers have read on since.
 * @param found the latest records first
 */
export async function lastInUse(
  store: Store,
  topic: string,
  found: readonly Generation[],
): Promise<Generation | undefined> {
  const [first] = found;
  const alike = found.filter(({ last, records }) => last === first?.last && records === first.records);
  if (alike.length < 2) return first;
  for (const id of await listBackups(store)) {
    const { snapshot } = await readBackup(store, id);
    const known = snapshot.topics.find(({ name }) => name === topic);
    const generation = alike.find(({ topicId }) => topicId === known?.id);
    if (generation) return generation;
  }
  return first;
}

/**
 * Those that a backup or an older one knows, where one is named: a cluster that was made after it has topics of the same names, with newer records.
 * All where none is known, as a topic may be younger than its cluster's last backup.
 */
export async function knownTo(
  store: Store,
  backup: string | undefined,
  found: readonly Generation[],
): Promise<readonly Generation[]> {
  if (backup === undefined || found.length < 2) return found;
  const ids = await topicsIn(store, (id) => id <= backup);
  const known = found.filter(({ topicId }) => ids.has(topicId));
  return known.length > 0 ? known : found;
}

/**
 * Those with newer records than the one that is restored which no backup knows. Such a topic replaced that one after the last backup, or
 * is of a cluster that has made none: neither its id nor its records tell.
 */
export async function newerInNoBackup(
  store: Store,
  restored: Generation,
  found: readonly Generation[],
): Promise<readonly Generation[]> {
  const newer = found.filter(({ last }) => last > restored.last);
  if (newer.length === 0) return newer;
  const ids = await topicsIn(store, () => true);
  return newer.filter(({ topicId }) => !ids.has(topicId));
}

/** Ids of all topics that some backups know. */
async function topicsIn(store: Store, isMeant: (backup: string) => boolean): Promise<Set<string>> {
  const ids = new Set<string>();
  for (const id of (await listBackups(store)).filter(isMeant))
    for (const topicId of await topicIds(store, id)) ids.add(topicId);
  return ids;
}

/** A cluster that is new has backups too, which know another topic of that name. */
async function lastOf(store: Store, topic: string, topicId: string): Promise<Snapshot | undefined> {
  for (const id of await listBackups(store)) {
    const { snapshot } = await readBackup(store, id);
    if (snapshot.topics.some((one) => one.name === topic && one.id === topicId)) return snapshot;
  }
  return undefined;
}

async function recordsBefore(store: Store, pieces: readonly Piece[], offset: number, span: Span): Promise<number> {
  let before = 0;
  for (const piece of pieces) if (piece.first < offset) before += await countIn(store, piece, span, offset);
  return before;
}
