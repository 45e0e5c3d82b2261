/**
 * Translates consumer group offsets for a restored topic. The records come back with new offsets, and each group must
 * continue at the record that it would have read next.
 */
import type { CommittedOffset, ConsumerGroupOffsets } from "../../../../kafka/client/groupOffsets.ts";
import type { MetadataSnapshot } from "../metadata/format.ts";
import { type BackupStore, listBackupIds, readBackup, readBackupTopicIds } from "../metadata/store.ts";
import type { TimeSpan } from "./day.ts";
import { type ArchiveSlice, countSliceRecords, type TopicIncarnation } from "./select.ts";

/**
 * Returns the translated offsets from the newest backup that contains this topic id, or none if there is no such
 * backup.
 */
export async function offsetsInRestoredTopic(
  store: BackupStore,
  topic: string,
  { topicId, partitions }: TopicIncarnation,
  span: TimeSpan,
): Promise<ConsumerGroupOffsets[]> {
  const { groups = [] } = (await findNewestSnapshot(store, topic, topicId)) ?? {};
  const translatedGroups: ConsumerGroupOffsets[] = [];
  for (const { name, offsets } of groups) {
    const translated: [string, CommittedOffset][] = [];
    for (const [partition, committed] of Object.entries(offsets[topic] ?? {})) {
      const offset = await countRecordsBefore(store, partitions.get(Number(partition)) ?? [], committed.offset, span);
      translated.push([partition, { ...committed, offset }]);
    }
    if (translated.length > 0) translatedGroups.push({ name, offsets: { [topic]: Object.fromEntries(translated) } });
  }
  return translatedGroups;
}

/**
 * Returns the incarnation of the topic that was created last. A restored topic has the same records as its predecessor
 * until new ones arrive. In that case the newest backup that contains one of them decides, because consumers have moved
 * on since.
 * @param incarnations sorted with the latest records first
 */
export async function findLatestTopicIncarnation(
  store: BackupStore,
  topic: string,
  incarnations: readonly TopicIncarnation[],
): Promise<TopicIncarnation | undefined> {
  const [first] = incarnations;
  const alike = incarnations.filter(({ last, records }) => last === first?.last && records === first.records);
  if (alike.length < 2) return first;
  for (const id of await listBackupIds(store)) {
    const { snapshot } = await readBackup(store, id);
    const known = snapshot.topics.find(({ name }) => name === topic);
    const generation = alike.find(({ topicId }) => topicId === known?.id);
    if (generation) return generation;
  }
  return first;
}

/**
 * If a backup is given, returns the incarnations that this backup or an older one contains, because a cluster that was
 * created later has topics with the same names and newer records. Returns all incarnations if none is known, because a
 * topic may be younger than its cluster's last backup.
 */
export async function topicIncarnationsInBackup(
  store: BackupStore,
  backup: string | undefined,
  incarnations: readonly TopicIncarnation[],
): Promise<readonly TopicIncarnation[]> {
  if (backup === undefined || incarnations.length < 2) return incarnations;
  const ids = await readBackedUpTopicIds(store, (id) => id <= backup);
  const known = incarnations.filter(({ topicId }) => ids.has(topicId));
  return known.length > 0 ? known : incarnations;
}

/**
 * Returns the incarnations that have newer records than the restored one and are in no backup. Such a topic either
 * replaced the restored one after the last backup, or belongs to a cluster that has made no backup. Neither its id nor
 * its records show which.
 */
export async function topicIncarnationsAfterBackup(
  store: BackupStore,
  restored: TopicIncarnation,
  incarnations: readonly TopicIncarnation[],
): Promise<readonly TopicIncarnation[]> {
  const newer = incarnations.filter(({ last }) => last > restored.last);
  if (newer.length === 0) return newer;
  const ids = await readBackedUpTopicIds(store, () => true);
  return newer.filter(({ topicId }) => !ids.has(topicId));
}

/** Returns the ids of all topics in the selected backups. */
async function readBackedUpTopicIds(
  store: BackupStore,
  includeBackup: (backup: string) => boolean,
): Promise<Set<string>> {
  const ids = new Set<string>();
  for (const id of (await listBackupIds(store)).filter(includeBackup))
    for (const topicId of await readBackupTopicIds(store, id)) ids.add(topicId);
  return ids;
}

/**
 * Returns the newest snapshot that contains this topic id. The name is not enough, because the backups of a new cluster
 * contain a different topic with that name.
 */
async function findNewestSnapshot(
  store: BackupStore,
  topic: string,
  topicId: string,
): Promise<MetadataSnapshot | undefined> {
  for (const id of await listBackupIds(store)) {
    const { snapshot } = await readBackup(store, id);
    if (snapshot.topics.some((entry) => entry.name === topic && entry.id === topicId)) return snapshot;
  }
  return undefined;
}

async function countRecordsBefore(
  store: BackupStore,
  pieces: readonly ArchiveSlice[],
  offset: number,
  span: TimeSpan,
): Promise<number> {
  let before = 0;
  for (const piece of pieces) if (piece.first < offset) before += await countSliceRecords(store, piece, span, offset);
  return before;
}
