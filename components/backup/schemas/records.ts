/** Whether archived records can be read once they are back: they name their schemas by ids, which a registry that began anew gives to others. */

import { readVarint } from "../../../kafka/client/recordBatch.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import type { Span } from "../archive/day.ts";
import { type Generation, type Kept, recordsOfSpan } from "../archive/select.ts";
import type { SchemaEntry } from "../metadata/format.ts";
import { listBackups, readBackup, type Store } from "../metadata/store.ts";
import { allSchemas, BEGIN_ANEW } from "./bringBack.ts";
import { type Changed, changedIds, changedText } from "./compare.ts";
import type { RegistryContents } from "./contents.ts";

export interface Archived {
  readonly store: Store;
  readonly topic: string;
  readonly generation: Generation;
  readonly span: Span;
}

/** @returns why they could not be read, and what to do; undefined where nothing speaks against it */
export async function unreadable(
  registry: RegistryContents,
  archived: Archived,
  retry: RetryOptions,
): Promise<string | undefined> {
  const then = await schemasThen(archived);
  if (then === undefined || then.length === 0) return undefined;
  const changed = changedIds(then, await allSchemas(registry, retry));
  // Mostly there is none, and no record has to be looked at.
  const found = changed.length === 0 ? undefined : await firstOf(archived, changed);
  return found && `its records could not be read: schema ${changedText(found)}; ${BEGIN_ANEW}`;
}

/** Those of the newest backup of the cluster that wrote the records. */
async function schemasThen({ store, topic, generation }: Archived): Promise<readonly SchemaEntry[] | undefined> {
  for (const id of await listBackups(store)) {
    const { topics, schemas } = (await readBackup(store, id)).snapshot;
    if (schemas && topics.some((one) => one.name === topic && one.id === generation.topicId)) return schemas;
  }
  return undefined;
}

async function firstOf(
  { store, generation, span }: Archived,
  changed: readonly Changed[],
): Promise<Changed | undefined> {
  const byId = new Map(changed.map((one) => [one.id, one]));
  for (const pieces of generation.partitions.values())
    for await (const kept of recordsOfSpan(store, pieces, span))
      for (const id of schemaIds(kept)) if (byId.has(id)) return byId.get(id);
  return undefined;
}

/** Serializers write a zero, four bytes of the id, and the data. */
export function schemaIds({ record }: Pick<Kept, "record">): number[] {
  const cursor = { bytes: record.content, at: 0 };
  // Key and value; null has the length -1.
  return [0, 1].flatMap(() => {
    const length = readVarint(cursor);
    const field = record.content.subarray(cursor.at, cursor.at + Math.max(length, 0));
    cursor.at += field.length;
    return field.length >= 5 && field[0] === 0 ? [field.readInt32BE(1)] : [];
  });
}
