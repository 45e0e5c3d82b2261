/** One object of an archive, restored into the scratch topic and compared. */

import { randomBytes } from "node:crypto";
import type { Cluster } from "../../../kafka/client/connection.ts";
import type { LogRecord } from "../../../kafka/client/recordBatch.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import { messageOf } from "../../../kafka/values/words.ts";
import { EVER } from "../archive/day.ts";
import { appendRecords } from "../archive/fill.ts";
import { openLog } from "../archive/log.ts";
import type { Gap } from "../archive/objects.ts";
import { type Kept, recordsOfPiece } from "../archive/select.ts";
import type { Store } from "../metadata/store.ts";
import { compare, recordsBetween } from "./compare.ts";
import type { Sampled } from "./inventory.ts";
import type { Scratch } from "./scratch.ts";

export interface Restored {
  readonly records: number;
  /** How many of them the topic itself still has. */
  readonly compared: number;
  /** What is wrong with the object, with its name. */
  readonly problem?: string;
}

/** @param kept offsets that the topic still has; undefined where that topic is gone */
export type Restore = (object: Sampled, kept: Gap | undefined) => Promise<Restored>;

export function openRestore(cluster: Cluster, store: Store, scratch: Scratch, retry: () => RetryOptions): Restore {
  const log = openLog(cluster, scratch.name, 0, retry);
  const writer = { producer: randomBytes(8).readBigInt64BE() & (2n ** 63n - 1n), epoch: 0 };
  let end = 0;
  return async (object, kept) => {
    const name = `${store.bucket.name}/${object.key}`;
    const failed = (problem: string): Restored => ({ records: 0, compared: 0, problem });
    const bytes = await store.bucket.read(object.key);
    if (!bytes) return failed(`${name} is gone`);
    const records = () => recordsOfPiece(name, bytes, { object, first: object.first }, EVER);
    const problem = damageOf(name, records(), object);
    if (problem !== undefined) return failed(problem);

    const begin = end;
    end = await appendRecords(log, { writer, topicId: scratch.id, end, most: scratch.most }, records());
    const back = await compare(
      moved(records(), begin),
      recordsBetween(log, scratch.id, { first: begin, next: end }),
      true,
    );
    if (back.difference !== undefined) return failed(`${name} was not restored as it is: ${back.difference}`);

    const first = Math.max(object.first, kept?.first ?? Infinity);
    if (first >= object.next) return { records: back.same, compared: 0 };
    const original = openLog(cluster, object.topic, object.partition, retry);
    const { same, difference } = await compare(
      from(records(), first),
      recordsBetween(original, object.topicId, { first, next: object.next }),
      false,
    );
    return difference === undefined
      ? { records: back.same, compared: same }
      : failed(`${name} differs from the topic: ${difference}`);
  };
}

/** Reads all of them. Offsets are no part of a batch's checksum. */
function damageOf(name: string, records: Iterable<Kept>, { next }: Gap): string | undefined {
  let last = -1;
  try {
    for (const { record } of records) {
      if (record.offset <= last || record.offset >= next)
        return `${name} is damaged: found offset ${record.offset} after ${last}, expected one below ${next}`;
      last = record.offset;
    }
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

/** With the offsets that they got. */
function* moved(records: Iterable<Kept>, begin: number): Generator<LogRecord> {
  let offset = begin;
  for (const { record } of records) {
    yield { ...record, offset };
    offset += 1;
  }
}

function* from(records: Iterable<Kept>, first: number): Generator<LogRecord> {
  for (const { record } of records) if (record.offset >= first) yield record;
}
