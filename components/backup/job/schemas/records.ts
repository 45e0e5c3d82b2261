/**
 * Checks whether archived records will be readable after a restore. Records refer to their schemas by id, and a
 * registry that started empty assigns those ids to other schemas.
 */

import { readVarint } from "../../../../kafka/client/recordBatch.ts";
import type { RetryOptions } from "../../../../kafka/client/retry.ts";
import type { TimeSpan } from "../archive/day.ts";
import { type ArchivedRecord, readArchivedRecordsInTimeSpan, type TopicIncarnation } from "../archive/select.ts";
import type { SubjectBackupEntry } from "../metadata/format.ts";
import { type BackupStore, listBackupIds, readBackup } from "../metadata/store.ts";
import { type ChangedSchemaId, findChangedSchemaIds, formatChangedSchemaId } from "./compare.ts";
import type { SchemaRegistryContents } from "./contents.ts";
import { REGISTRY_RESET_HINT, readAllSchemas } from "./restore.ts";

export interface ArchivedRecordSelection {
  readonly store: BackupStore;
  readonly topic: string;
  readonly generation: TopicIncarnation;
  readonly span: TimeSpan;
}

/** Returns why the records would be unreadable and how to fix that, or undefined if no problem is found. */
export async function findSchemaIdConflict(
  registry: SchemaRegistryContents,
  selection: ArchivedRecordSelection,
  retry: RetryOptions,
): Promise<string | undefined> {
  const originalSchemas = await readOriginalSchemas(selection);
  if (originalSchemas === undefined || originalSchemas.length === 0) return undefined;
  const changed = findChangedSchemaIds(originalSchemas, await readAllSchemas(registry, retry));
  // Usually no id has changed, and no record has to be read.
  const found = changed.length === 0 ? undefined : await findFirstUsedId(selection, changed);
  return (
    found && `consumers could not read its records: schema ${formatChangedSchemaId(found)}; ${REGISTRY_RESET_HINT}`
  );
}

/** Returns the schemas in the newest backup of the cluster that wrote the records. */
async function readOriginalSchemas({
  store,
  topic,
  generation,
}: ArchivedRecordSelection): Promise<readonly SubjectBackupEntry[] | undefined> {
  for (const id of await listBackupIds(store)) {
    const { topics, schemas } = (await readBackup(store, id)).snapshot;
    if (schemas && topics.some((entry) => entry.name === topic && entry.id === generation.topicId)) return schemas;
  }
  return undefined;
}

async function findFirstUsedId(
  { store, generation, span }: ArchivedRecordSelection,
  changed: readonly ChangedSchemaId[],
): Promise<ChangedSchemaId | undefined> {
  const byId = new Map(changed.map((change) => [change.id, change]));
  for (const slices of generation.partitions.values())
    for await (const archivedRecord of readArchivedRecordsInTimeSpan(store, slices, span))
      for (const id of schemaIdsInRecord(archivedRecord)) if (byId.has(id)) return byId.get(id);
  return undefined;
}

/**
 * Returns the schema ids of a record's key and value. Serializers write a zero byte, a four-byte id and then the data.
 */
export function schemaIdsInRecord({ record }: Pick<ArchivedRecord, "record">): number[] {
  const cursor = { bytes: record.content, at: 0 };
  // Read the key and then the value. A null field has the length -1.
  return [0, 1].flatMap(() => {
    const length = readVarint(cursor);
    const field = record.content.subarray(cursor.at, cursor.at + Math.max(length, 0));
    cursor.at += field.length;
    return field.length >= 5 && field[0] === 0 ? [field.readInt32BE(1)] : [];
  });
}
