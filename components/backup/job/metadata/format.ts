/**
 * The format of a backup in the bucket. A backup is a folder named after its time, with one JSON Lines file per kind of
 * metadata and a manifest that is written last. A folder without a manifest is not a backup. See docs/backup-format.md.
 */

import { createHash, randomBytes } from "node:crypto";
import type { ConsumerGroupOffsets } from "../../../../kafka/client/groupOffsets.ts";

/** Increase this when an older reader would misread what is written. Adding fields does not require an increase. */
export const BACKUP_FORMAT_VERSION = 1;
export const BACKUP_MANIFEST_FILE = "manifest.json";
const FORMAT = "kafka-platform-backup";

/** The reasons for which a backup can be made. */
export const BACKUP_REASONS = ["schedule", "change", "hand"] as const;
export type BackupReason = (typeof BACKUP_REASONS)[number];

export interface TopicBackupEntry {
  readonly name: string;
  /** The topic id, which changes when the topic is recreated. It is null if the brokers do not report ids. */
  readonly id: string | null;
  readonly partitions: number;
  readonly replicationFactor: number;
  /** The configs that are set on the topic itself. */
  readonly config: Readonly<Record<string, string>>;
}
export interface AclBackupEntry {
  /** A principal such as `User:orders`. */
  readonly principal: string;
  /** The access control entries, one string each, in the format of kafka/access/acl.ts. */
  readonly acls: readonly string[];
}
export interface QuotaBackupEntry {
  /** Maps `user`, `client-id` and `ip` to their names. Null stands for the default entity of that type. */
  readonly entity: Readonly<Record<string, string | null>>;
  readonly quotas: Readonly<Record<string, number>>;
}
/**
 * A user that can authenticate with SCRAM. The entry holds no password and nothing that could be used in place of one.
 */
export interface UserBackupEntry {
  readonly name: string;
  readonly mechanisms: readonly string[];
}
export interface SchemaReference {
  /** The name under which the schema refers to the other schema. */
  readonly name: string;
  readonly subject: string;
  readonly version: number;
  readonly group?: string;
}
export interface SchemaVersion {
  readonly version: number;
  /** The schema id that records refer to. */
  readonly id: number;
  readonly type: string;
  readonly schema: string;
  readonly references?: readonly SchemaReference[];
  /** Confluent only: the tags and properties that clients can use to choose a version. */
  readonly metadata?: Readonly<Record<string, unknown>>;
  /** Deleted versions are included because records may still refer to them. */
  readonly deleted?: true;
  /** Apicurio only: the version's id among all versions, its name if that is not a number, and a digest. */
  readonly globalId?: number;
  readonly name?: string;
  readonly canonicalHash?: string;
}
/** A subject of the schema registry. */
export interface SubjectBackupEntry {
  readonly subject: string;
  /** The Apicurio group, unless it is the default group. */
  readonly group?: string;
  /** The subject's own compatibility level, if it has one. */
  readonly compatibility?: string;
  readonly versions: readonly SchemaVersion[];
}

/** Everything that a backup holds. Each key is the name of a file in the backup. */
export interface MetadataSnapshot {
  readonly topics: readonly TopicBackupEntry[];
  /** The ACLs, grouped by principal. */
  readonly rights: readonly AclBackupEntry[];
  /** The client quotas. */
  readonly limits: readonly QuotaBackupEntry[];
  readonly users: readonly UserBackupEntry[];
  readonly groups: readonly ConsumerGroupOffsets[];
  /** Absent if there was no schema registry or if an earlier release made the backup. */
  readonly schemas?: readonly SubjectBackupEntry[] | undefined;
}
export type MetadataKind = keyof MetadataSnapshot;
export const METADATA_KINDS: readonly MetadataKind[] = ["topics", "rights", "limits", "users", "groups", "schemas"];
/**
 * Maps the names that `--only` accepts to the kinds. They differ because the files keep their names from version 1 of
 * the format.
 */
export const METADATA_KIND_BY_CLI_NAME: Readonly<Record<string, MetadataKind>> = {
  topics: "topics",
  acls: "rights",
  quotas: "limits",
  users: "users",
  groups: "groups",
  schemas: "schemas",
};

export interface BackupManifest {
  readonly format: typeof FORMAT;
  readonly version: number;
  readonly id: string;
  /** When the cluster was read, in ISO 8601 format. */
  readonly taken: string;
  readonly reason: BackupReason;
  /** The Kafka cluster's `cluster.id`. */
  readonly cluster: string | null;
  readonly files: Readonly<
    Record<string, { readonly entries: number; readonly bytes: number; readonly sha256: string }>
  >;
}

/** Returns a new backup id. Ids sort by time, and a random suffix distinguishes ids from the same second. */
export const createBackupId = (time: Date): string =>
  `${time
    .toISOString()
    .replace(/\.\d+Z$/, "Z")
    .replaceAll(":", "-")}-${randomBytes(2).toString("hex")}`;

export const isBackupId = (text: string): boolean => /^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ-[0-9a-f]{4}$/.test(text);

/** Returns the time in a backup id, in milliseconds since the epoch. */
export const parseBackupIdTime = (id: string): number =>
  Date.parse(id.slice(0, 20).replace(/T(\d\d)-(\d\d)-/, "T$1:$2:"));

/** The suffix of a backup's line in a listing if the newer backups come from a cluster that was created after it. */
export const PREVIOUS_CLUSTER_SUFFIX = "; the newest backup of a previous cluster";

export const metadataFileName = (kind: MetadataKind): string => `${kind}.jsonl`;

/** Returns the manifest and the text of each file that it lists, keyed by file name. */
export function serializeBackup(
  snapshot: MetadataSnapshot,
  header: Pick<BackupManifest, "id" | "taken" | "reason" | "cluster">,
): { readonly manifest: BackupManifest; readonly files: ReadonlyMap<string, string> } {
  const files = METADATA_KINDS.flatMap((kind) => {
    const entries: readonly unknown[] | undefined = snapshot[kind];
    if (entries === undefined) return [];
    const text = entries.map((entry) => `${JSON.stringify(entry)}\n`).join("");
    return [{ file: metadataFileName(kind), text, entries: entries.length }];
  });
  const fileInfo = files.map(({ file, text, entries }) => [
    file,
    { entries, bytes: Buffer.byteLength(text), sha256: sha256(text) },
  ]);
  return {
    files: new Map(files.map(({ file, text }) => [file, text])),
    manifest: {
      format: FORMAT,
      version: BACKUP_FORMAT_VERSION,
      ...header,
      files: Object.fromEntries(fileInfo) as BackupManifest["files"],
    },
  };
}

/**
 * Parses and validates a manifest.
 * @throws Error that says what is wrong with the text
 */
export function parseBackupManifest(id: string, text: string): BackupManifest {
  let manifest: Partial<BackupManifest> | null;
  try {
    manifest = JSON.parse(text) as Partial<BackupManifest> | null;
  } catch (error) {
    throw new Error(`backup ${id}: ${BACKUP_MANIFEST_FILE} is not valid JSON`, { cause: error });
  }
  const { format, version = 0, files } = manifest ?? {};
  if (format !== FORMAT || files === undefined)
    throw new Error(
      `backup ${id}: found format ${JSON.stringify(format)} in ${BACKUP_MANIFEST_FILE}, expected ${FORMAT}`,
    );
  if (version > BACKUP_FORMAT_VERSION) {
    throw new Error(
      `backup ${id}: found version ${version} of the format, expected at most ${BACKUP_FORMAT_VERSION}; use the release that made it, or a newer one`,
    );
  }
  return manifest as BackupManifest;
}

/**
 * Reads the files of a manifest and verifies their checksums.
 * @param readFile returns a file's text, or undefined if the file does not exist
 * @throws Error that names the missing or damaged file
 */
export async function readMetadataSnapshot(
  { id, files }: BackupManifest,
  readFile: (file: string) => Promise<string | undefined>,
): Promise<MetadataSnapshot> {
  const entries = await Promise.all(
    METADATA_KINDS.filter((kind) => kind !== "schemas" || metadataFileName(kind) in files).map(async (kind) => {
      const file = metadataFileName(kind);
      const text = await readFile(file);
      if (text === undefined) throw new Error(`backup ${id}: ${file} is missing`);
      if (sha256(text) !== files[file]?.sha256)
        throw new Error(`backup ${id}: ${file} is damaged, because its SHA-256 differs from the manifest`);
      const lines = text.split("\n").filter((line) => line !== "");
      return [kind, lines.map((line) => JSON.parse(line) as unknown)] as const;
    }),
  );
  return Object.fromEntries(entries) as unknown as MetadataSnapshot;
}

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");
