/**
 * A backup as it lies in the bucket: a folder named by its time, with one file a kind of metadata (JSON, a line an entry) and a
 * manifest that is written last. What has no manifest is no backup. docs/backup-format.md describes it for people.
 */

import { createHash, randomBytes } from "node:crypto";
import { type GroupEntry } from "../../../kafka/client/groupOffsets.ts";

/** Raised when a reader of before would misread what is written; new fields alone do not raise it. */
export const VERSION = 1;
export const MANIFEST = "manifest.json";
const FORMAT = "kafka-platform-backup";

/** Why a backup was made. */
export const REASONS = ["schedule", "change", "hand"] as const;
export type Reason = (typeof REASONS)[number];

export interface TopicEntry {
  readonly name: string;
  /** Another one for a topic that is made anew; null where brokers give none. */
  readonly id: string | null;
  readonly partitions: number;
  readonly replicationFactor: number;
  /** What is set on the topic itself. */
  readonly config: Readonly<Record<string, string>>;
}
export interface RightsEntry {
  /** Such as `User:orders`. */
  readonly principal: string;
  /** Access control entries, a line each (kafka/access/acl.ts). */
  readonly acls: readonly string[];
}
export interface QuotaEntry {
  /** `user`, `client-id` and `ip` to their names; null is the default of that kind. */
  readonly entity: Readonly<Record<string, string | null>>;
  readonly quotas: Readonly<Record<string, number>>;
}
/** Who can log in by SCRAM; neither a password nor what could stand in for one. */
export interface UserEntry {
  readonly name: string;
  readonly mechanisms: readonly string[];
}
export interface SchemaReference {
  /** What the schema calls the other one. */
  readonly name: string;
  readonly subject: string;
  readonly version: number;
  readonly group?: string;
}
export interface SchemaVersion {
  readonly version: number;
  /** What records name it by. */
  readonly id: number;
  readonly type: string;
  readonly schema: string;
  readonly references?: readonly SchemaReference[];
  /** Of Confluent's alone: tags and properties, by which clients may choose a version. */
  readonly metadata?: Readonly<Record<string, unknown>>;
  /** Records may name it still. */
  readonly deleted?: true;
  /** Of Apicurio's alone: its number among all versions, the version's name where it is no number, and a digest. */
  readonly globalId?: number;
  readonly name?: string;
  readonly canonicalHash?: string;
}
/** A subject of the schema registry. */
export interface SchemaEntry {
  readonly subject: string;
  /** Apicurio's, where it is not the default one. */
  readonly group?: string;
  /** Level of its own, where it has one. */
  readonly compatibility?: string;
  readonly versions: readonly SchemaVersion[];
}

/** All that a backup holds, by the names of its files. */
export interface Snapshot {
  readonly topics: readonly TopicEntry[];
  readonly rights: readonly RightsEntry[];
  readonly limits: readonly QuotaEntry[];
  readonly users: readonly UserEntry[];
  readonly groups: readonly GroupEntry[];
  /** Missing where there was no registry, or an earlier release made the backup. */
  readonly schemas?: readonly SchemaEntry[] | undefined;
}
export type Kind = keyof Snapshot;
export const KINDS: readonly Kind[] = ["topics", "rights", "limits", "users", "groups", "schemas"];
/** What `--only` calls them; the names of files are those of the format's version 1. */
export const KIND_NAMES: Readonly<Record<string, Kind>> = {
  topics: "topics",
  acls: "rights",
  quotas: "limits",
  users: "users",
  groups: "groups",
  schemas: "schemas",
};

export interface Manifest {
  readonly format: typeof FORMAT;
  readonly version: number;
  readonly id: string;
  /** When the cluster was asked, ISO 8601. */
  readonly taken: string;
  readonly reason: Reason;
  /** `cluster.id` of the Kafka cluster. */
  readonly cluster: string | null;
  readonly files: Readonly<
    Record<string, { readonly entries: number; readonly bytes: number; readonly sha256: string }>
  >;
}

/** Ids sort by time. The end tells two of the same second apart. */
export const newId = (time: Date): string =>
  `${time
    .toISOString()
    .replace(/\.\d+Z$/, "Z")
    .replaceAll(":", "-")}-${randomBytes(2).toString("hex")}`;

export const isId = (text: string): boolean => /^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ-[0-9a-f]{4}$/.test(text);

/** The time that an id names, in milliseconds since the epoch. */
export const timeOf = (id: string): number => Date.parse(id.slice(0, 20).replace(/T(\d\d)-(\d\d)-/, "T$1:$2:"));

/** What ends the line of a backup in a list where the cluster of the newer ones was made after it. */
export const FORMER_CLUSTER = "; the newest of a former cluster";

export const fileOf = (kind: Kind): string => `${kind}.jsonl`;

/** @returns the manifest, and name → text of each file that it lists */
export function write(
  snapshot: Snapshot,
  about: Pick<Manifest, "id" | "taken" | "reason" | "cluster">,
): { readonly manifest: Manifest; readonly files: ReadonlyMap<string, string> } {
  const files = KINDS.flatMap((kind) => {
    const entries: readonly unknown[] | undefined = snapshot[kind];
    if (entries === undefined) return [];
    const text = entries.map((entry) => `${JSON.stringify(entry)}\n`).join("");
    return [{ file: fileOf(kind), text, entries: entries.length }];
  });
  const facts = files.map(({ file, text, entries }) => [
    file,
    { entries, bytes: Buffer.byteLength(text), sha256: sha256(text) },
  ]);
  return {
    files: new Map(files.map(({ file, text }) => [file, text])),
    manifest: {
      format: FORMAT,
      version: VERSION,
      ...about,
      files: Object.fromEntries(facts) as Manifest["files"],
    },
  };
}

/** @throws Error that says what is wrong with the text */
export function readManifest(id: string, text: string): Manifest {
  let manifest: Partial<Manifest> | null;
  try {
    manifest = JSON.parse(text) as Partial<Manifest> | null;
  } catch (error) {
    throw new Error(`backup ${id}: ${MANIFEST} is no JSON`, { cause: error });
  }
  const { format, version = 0, files } = manifest ?? {};
  if (format !== FORMAT || files === undefined)
    throw new Error(`backup ${id}: found format ${JSON.stringify(format)} in ${MANIFEST}, expected ${FORMAT}`);
  if (version > VERSION) {
    throw new Error(
      `backup ${id}: found version ${version} of the format, expected at most ${VERSION}; use the release that made it, or a newer one`,
    );
  }
  return manifest as Manifest;
}

/**
 * @param textOf gives a file's text; undefined where there is none
 * @throws Error that names the file which is missing or damaged
 */
export async function readSnapshot(
  { id, files }: Manifest,
  textOf: (file: string) => Promise<string | undefined>,
): Promise<Snapshot> {
  const entries = await Promise.all(
    KINDS.filter((kind) => kind !== "schemas" || fileOf(kind) in files).map(async (kind) => {
      const file = fileOf(kind);
      const text = await textOf(file);
      if (text === undefined) throw new Error(`backup ${id}: ${file} is missing`);
      if (sha256(text) !== files[file]?.sha256)
        throw new Error(`backup ${id}: ${file} is damaged, as its SHA-256 is not that of the manifest`);
      const lines = text.split("\n").filter((line) => line !== "");
      return [kind, lines.map((line) => JSON.parse(line) as unknown)] as const;
    }),
  );
  return Object.fromEntries(entries) as unknown as Snapshot;
}

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");
