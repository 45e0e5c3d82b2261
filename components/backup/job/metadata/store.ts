/**
 * Stores backups in a bucket. The manifest is written last and deleted first, so every listed backup is complete even
 * if a run is interrupted.
 */
import { commandLine } from "../../../../kafka/values/commandLine.ts";
import type { S3BucketClient } from "./bucket.ts";
import {
  BACKUP_MANIFEST_FILE,
  type BackupManifest,
  isBackupId,
  type MetadataSnapshot,
  metadataFileName,
  parseBackupIdTime,
  parseBackupManifest,
  readMetadataSnapshot,
  type SubjectBackupEntry,
  serializeBackup,
} from "./format.ts";

export interface BackupStore {
  readonly bucket: S3BucketClient;
  /** The prefix of all keys. It is either empty or ends with a slash. */
  readonly prefix: string;
}

/** This many backups are kept regardless of age, so that an outage of several weeks does not leave none. */
const MIN_BACKUPS_KEPT = 7;
/** A folder without a manifest may belong to a running backup until it is this old. */
const MAX_WRITE_DURATION_MS = 24 * 3_600_000;

/** Returns each backup folder with its keys, newest first. `whole` is true if the folder has a manifest. */
async function listBackupFolders({
  bucket,
  prefix,
}: BackupStore): Promise<{ id: string; keys: string[]; whole: boolean }[]> {
  const found = new Map<string, string[]>();
  // Backup ids start with the year, so this prefix skips the many archive objects that are stored next to them.
  for (const key of await bucket.list(`${prefix}2`)) {
    const [id = "", ...rest] = key.slice(prefix.length).split("/");
    if (isBackupId(id) && rest.length === 1) found.set(id, [...(found.get(id) ?? []), key]);
  }
  return [...found]
    .map(([id, keys]) => ({ id, keys, whole: keys.includes(`${prefix}${id}/${BACKUP_MANIFEST_FILE}`) }))
    .sort((a, b) => (a.id < b.id ? 1 : -1));
}

/** Returns the ids of the complete backups, newest first. */
export const listBackupIds = async (store: BackupStore): Promise<string[]> =>
  (await listBackupFolders(store)).filter(({ whole }) => whole).map(({ id }) => id);

/** Writes a backup and reads it back, so the returned manifest belongs to a backup that is stored and complete. */
export async function writeBackup(
  store: BackupStore,
  snapshot: MetadataSnapshot,
  header: Pick<BackupManifest, "id" | "taken" | "reason" | "cluster">,
): Promise<BackupManifest> {
  const { manifest, files } = serializeBackup(snapshot, header);
  const folder = `${store.prefix}${header.id}/`;
  for (const [file, text] of files) await store.bucket.put(`${folder}${file}`, text);
  await readMetadataSnapshot(manifest, (file) => store.bucket.get(`${folder}${file}`));
  await store.bucket.put(`${folder}${BACKUP_MANIFEST_FILE}`, `${JSON.stringify(manifest, null, 2)}\n`);
  return manifest;
}

/**
 * Reads a backup's manifest.
 * @throws Error that says which backup is missing or what is wrong with it
 */
export async function readBackupManifest({ bucket, prefix }: BackupStore, id: string): Promise<BackupManifest> {
  const text = await bucket.get(`${prefix}${id}/${BACKUP_MANIFEST_FILE}`);
  if (text === undefined)
    throw new Error(
      `found no backup ${id} in ${bucket.name}/${prefix}, expected an id from \`${commandLine("backup list <stack>")}\``,
    );
  return parseBackupManifest(id, text);
}

/**
 * Reads and verifies a backup.
 * @throws Error that says what is missing or damaged
 */
export async function readBackup(
  store: BackupStore,
  id: string,
): Promise<{ manifest: BackupManifest; snapshot: MetadataSnapshot }> {
  const manifest = await readBackupManifest(store, id);
  const snapshot = await readMetadataSnapshot(manifest, (file) => store.bucket.get(`${store.prefix}${id}/${file}`));
  return { manifest, snapshot };
}

/**
 * Returns whether the newer backup's cluster was created after the older backup, which is the case if no topic has kept
 * its id. Cluster ids cannot show this, because a stack gives the same id to every cluster that it creates.
 */
export async function isBackupOfPreviousCluster(
  store: BackupStore,
  older: BackupManifest,
  newer: BackupManifest,
): Promise<boolean> {
  const file = metadataFileName("topics");
  if (older.files[file]?.sha256 === newer.files[file]?.sha256) return false;
  const [before, after] = [
    await readBackupTopicIds(store, older.id),
    new Set(await readBackupTopicIds(store, newer.id)),
  ];
  return before.length > 0 && !before.some((id) => after.has(id));
}

/** Returns the ids of the topics in a backup. The file is searched instead of parsed, because it may be damaged. */
export async function readBackupTopicIds({ bucket, prefix }: BackupStore, backup: string): Promise<string[]> {
  const text = (await bucket.get(`${prefix}${backup}/${metadataFileName("topics")}`)) ?? "";
  return [...text.matchAll(/"id":"([^"]+)"/g)].map(([, id = ""]) => id);
}

/** Returns the schemas of the newest backup that has any. */
export async function findNewestBackupSchemas(
  store: BackupStore,
): Promise<{ readonly id: string; readonly schemas: readonly SubjectBackupEntry[] } | undefined> {
  for (const id of await listBackupIds(store)) {
    const { files } = await readBackupManifest(store, id);
    if ((files[metadataFileName("schemas")]?.entries ?? 0) === 0) continue;
    return { id, schemas: (await readBackup(store, id)).snapshot.schemas ?? [] };
  }
  return undefined;
}

/**
 * Deletes expired backups and the leftovers of interrupted runs.
 * @param keep how long backups are kept, in milliseconds
 * @returns the ids of the deleted backups
 */
export async function pruneOldBackups(store: BackupStore, keep: number, now: number): Promise<string[]> {
  const all = await listBackupFolders(store);
  const old = all
    .filter(({ whole }) => whole)
    .slice(MIN_BACKUPS_KEPT)
    .filter(({ id }) => now - parseBackupIdTime(id) > keep);
  const unfinished = all.filter(({ id, whole }) => !whole && now - parseBackupIdTime(id) > MAX_WRITE_DURATION_MS);
  for (const { keys } of [...old, ...unfinished]) {
    // Delete the manifest first, so that a half-deleted backup is never listed.
    const manifestFirst = keys.toSorted(
      (a, b) => Number(b.endsWith(BACKUP_MANIFEST_FILE)) - Number(a.endsWith(BACKUP_MANIFEST_FILE)),
    );
    for (const key of manifestFirst) await store.bucket.remove(key);
  }
  return old.map(({ id }) => id);
}
