/** Restores one archive object into the drill's temporary topic and compares the result. */

import { randomBytes } from "node:crypto";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import type { LogRecord } from "../../../../kafka/client/recordBatch.ts";
import type { RetryOptions } from "../../../../kafka/client/retry.ts";
import { getErrorMessage } from "../../../../kafka/values/messageText.ts";
import { ALL_TIME } from "../archive/day.ts";
import { appendRecords } from "../archive/fill.ts";
import { createPartitionLogClient } from "../archive/log.ts";
import type { OffsetRange } from "../archive/objects.ts";
import { type ArchivedRecord, decodeSliceRecords } from "../archive/select.ts";
import type { BackupStore } from "../metadata/store.ts";
import { compareArchiveWithLog, readCommittedRecords } from "./compare.ts";
import type { SampledArchiveObject } from "./inventory.ts";
import type { DrillTopic } from "./temporaryTopic.ts";

export interface ObjectRestoreResult {
  readonly records: number;
  /** How many of the records the original topic still has. */
  readonly compared: number;
  /** A description of what is wrong with the object, including its name. */
  readonly problem?: string;
}

/**
 * Restores and checks one object.
 * @param retained the offsets that the original topic still has, or undefined if that topic no longer exists
 */
export type ArchiveObjectRestorer = (
  object: SampledArchiveObject,
  retained: OffsetRange | undefined,
) => Promise<ObjectRestoreResult>;

export function createObjectRestorer(
  cluster: KafkaClusterClient,
  store: BackupStore,
  scratch: DrillTopic,
  retry: () => RetryOptions,
): ArchiveObjectRestorer {
  const log = createPartitionLogClient(cluster, scratch.name, 0, retry);
  const writer = { producer: randomBytes(8).readBigInt64BE() & (2n ** 63n - 1n), epoch: 0 };
  let end = 0;
  return async (object, retained) => {
    const name = `${store.bucket.name}/${object.key}`;
    const failed = (problem: string): ObjectRestoreResult => ({ records: 0, compared: 0, problem });
    const bytes = await store.bucket.read(object.key);
    if (!bytes) return failed(`${name} is gone`);
    const records = () => decodeSliceRecords(name, bytes, { object, first: object.first }, ALL_TIME);
    const problem = findDamage(name, records(), object);
    if (problem !== undefined) return failed(problem);

    const begin = end;
    end = await appendRecords(log, { writer, topicId: scratch.id, end, most: scratch.most }, records());
    const restored = await compareArchiveWithLog(
      withRestoredOffsets(records(), begin),
      readCommittedRecords(log, scratch.id, { first: begin, next: end }),
      true,
    );
    if (restored.difference !== undefined) return failed(`${name} was not restored unchanged: ${restored.difference}`);

    const first = Math.max(object.first, retained?.first ?? Infinity);
    if (first >= object.next) return { records: restored.same, compared: 0 };
    const original = createPartitionLogClient(cluster, object.topic, object.partition, retry);
    const { same, difference } = await compareArchiveWithLog(
      recordsFromOffset(records(), first),
      readCommittedRecords(original, object.topicId, { first, next: object.next }),
      false,
    );
    return difference === undefined
      ? { records: restored.same, compared: same }
      : failed(`${name} differs from the topic: ${difference}`);
  };
}

/** Reads every record and checks its offset, because a batch's checksum does not cover offsets. */
function findDamage(name: string, records: Iterable<ArchivedRecord>, { next }: OffsetRange): string | undefined {
  let last = -1;
  try {
    for (const { record } of records) {
      if (record.offset <= last || record.offset >= next)
        return `${name} is damaged: found offset ${record.offset} after ${last}, expected an offset below ${next}`;
      last = record.offset;
    }
    return undefined;
  } catch (error) {
    return getErrorMessage(error);
  }
}

/** Yields the records with the offsets that they received in the temporary topic. */
function* withRestoredOffsets(records: Iterable<ArchivedRecord>, begin: number): Generator<LogRecord> {
  let offset = begin;
  for (const { record } of records) {
    yield { ...record, offset };
    offset += 1;
  }
}

function* recordsFromOffset(records: Iterable<ArchivedRecord>, first: number): Generator<LogRecord> {
  for (const { record } of records) if (record.offset >= first) yield record;
}
