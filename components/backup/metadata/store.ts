/** Backups in a bucket. Whatever ends a run in between, each one that counts is whole: its manifest comes last and goes first. */
import type { Bucket } from "./bucket.ts";
import {
  fileOf,
  isId,
  MANIFEST,
  type Manifest,
  readManifest,
  readSnapshot,
  type SchemaEntry,
  type Snapshot,
  timeOf,
  write,
} from "./format.ts";

export interface Store {
  readonly bucket: Bucket;
  /** What all keys begin with; empty, or with a slash at its end. */
  readonly prefix: string;
}

/** How many stay whatever their age, so that an outage of weeks does not end with none. */
const LEAST = 7;
/** A run that is still writing is younger than this. */
const UNFINISHED_MS = 24 * 3_600_000;

/** Id → its keys, the newest first; `whole` are those with a manifest. */
async function folders({ bucket, prefix }: Store): Promise<{ id: string; keys: string[]; whole: boolean }[]> {
  const found = new Map<string, string[]>();
  // Ids begin with their year; archives of records, which may be many, lie beside them.
  for (const key of await bucket.list(`${prefix}2`)) {
    const [id = "", ...rest] = key.slice(prefix.length).split("/");
    if (isId(id) && rest.length === 1) found.set(id, [...(found.get(id) ?? []), key]);
  }
  return [...found]
    .map(([id, keys]) => ({ id, keys, whole: keys.includes(`${prefix}${id}/${MANIFEST}`) }))
    .sort((a, b) => (a.id < b.id ? 1 : -1));
}

/** Ids of the backups that count, the newest first. */
export const listBackups = async (store: Store): Promise<string[]> =>
  (await folders(store)).filter(({ whole }) => whole).map(({ id }) => id);

/** Writes a backup and reads it back: what it returns is there and whole. */
export async function writeBackup(
  store: Store,
  snapshot: Snapshot,
  about: Pick<Manifest, "id" | "taken" | "reason" | "cluster">,
): Promise<Manifest> {
  const { manifest, files } = write(snapshot, about);
  const at = `${store.prefix}${about.id}/`;
  for (const [file, text] of files) await store.bucket.put(`${at}${file}`, text);
  await readSnapshot(manifest, (file) => store.bucket.get(`${at}${file}`));
  await store.bucket.put(`${at}${MANIFEST}`, `${JSON.stringify(manifest, null, 2)}\n`);
  return manifest;
}

/** @throws Error that says which backup is missing or what is wrong with it */
export async function readBackupManifest({ bucket, prefix }: Store, id: string): Promise<Manifest> {
  const text = await bucket.get(`${prefix}${id}/${MANIFEST}`);
  if (text === undefined)
    throw new Error(`found no backup ${id} in ${bucket.name}/${prefix}, expected one of \`list\``);
  return readManifest(id, text);
}

/** @throws Error that says what is missing or damaged */
export async function readBackup(store: Store, id: string): Promise<{ manifest: Manifest; snapshot: Snapshot }> {
  const manifest = await readBackupManifest(store, id);
  const snapshot = await readSnapshot(manifest, (file) => store.bucket.get(`${store.prefix}${id}/${file}`));
  return { manifest, snapshot };
}

/**
 * Whether the cluster of a newer backup was made after an older one: no topic has kept its id. The ids of clusters don't tell, as a stack
 * gives its own to each cluster that it makes.
 */
export async function isOfFormerCluster(store: Store, older: Manifest, newer: Manifest): Promise<boolean> {
  const file = fileOf("topics");
  if (older.files[file]?.sha256 === newer.files[file]?.sha256) return false;
  const [before, after] = [await topicIds(store, older.id), new Set(await topicIds(store, newer.id))];
  return before.length > 0 && !before.some((id) => after.has(id));
}

/** Ids of the topics in a backup. It is not parsed, as it may be damaged. */
export async function topicIds({ bucket, prefix }: Store, backup: string): Promise<string[]> {
  const text = (await bucket.get(`${prefix}${backup}/${fileOf("topics")}`)) ?? "";
  return [...text.matchAll(/"id":"([^"]+)"/g)].map(([, id = ""]) => id);
}

/** Those of the newest backup that has some. */
export async function newestSchemas(
  store: Store,
): Promise<{ readonly id: string; readonly schemas: readonly SchemaEntry[] } | undefined> {
  for (const id of await listBackups(store)) {
    const { files } = await readBackupManifest(store, id);
    if ((files[fileOf("schemas")]?.entries ?? 0) === 0) continue;
    return { id, schemas: (await readBackup(store, id)).snapshot.schemas ?? [] };
  }
  return undefined;
}

/**
 * Deletes backups that are older, and what a run that was cut short has left.
 * @param keep milliseconds
 * @returns ids of the backups that went
 */
export async function prune(store: Store, keep: number, now: number): Promise<string[]> {
  const all = await folders(store);
  const old = all
    .filter(({ whole }) => whole)
    .slice(LEAST)
    .filter(({ id }) => now - timeOf(id) > keep);
  const unfinished = all.filter(({ id, whole }) => !whole && now - timeOf(id) > UNFINISHED_MS);
  for (const { keys } of [...old, ...unfinished]) {
    // The manifest first: a backup that is half gone must not count.
    const manifestFirst = keys.toSorted((a, b) => Number(b.endsWith(MANIFEST)) - Number(a.endsWith(MANIFEST)));
    for (const key of manifestFirst) await store.bucket.remove(key);
  }
  return old.map(({ id }) => id);
}
