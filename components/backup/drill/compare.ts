/** Archived records beside those that a log has at the same offsets. */

import { committed } from "../../../kafka/client/committed.ts";
import type { LogRecord } from "../../../kafka/client/recordBatch.ts";
import { recordsOf } from "../../../kafka/client/recordBatch.ts";
import type { Log } from "../archive/log.ts";
import type { Gap } from "../archive/objects.ts";

/** Bytes that a broker is asked for at a time. */
const ANSWER = 2 ** 20;

/** What is committed of some offsets, as far as the log still has it. */
export async function* recordsBetween(log: Log, topicId: string, { first, next }: Gap): AsyncGenerator<LogRecord> {
  for (let at = first; at < next; ) {
    const from = at;
    for (const { batch, counts } of committed(await log.read(topicId, from, ANSWER))) {
      if (batch.first >= next) return;
      // A batch may begin before the offset that was asked for.
      if (counts)
        for (const record of recordsOf(batch)) if (record.offset >= from && record.offset < next) yield record;
      at = Math.max(at, batch.next);
    }
    if (at === from) return;
  }
}

export interface Comparison {
  /** How many records both have. */
  readonly same: number;
  /** The first difference, in words; undefined where there is none. */
  readonly difference?: string;
}

/**
 * @param archived in the order of their offsets
 * @param isWhole whether the log has all of them; else some may be compacted or deleted there
 */
export async function compare(
  archived: Iterable<LogRecord>,
  log: AsyncIterable<LogRecord>,
  isWhole: boolean,
): Promise<Comparison> {
  const rest = log[Symbol.asyncIterator]();
  let same = 0;
  let found = (await rest.next()) as IteratorResult<LogRecord, undefined>;
  const unknown = ({ offset }: LogRecord): Comparison => ({ same, difference: `it lacks the record at ${offset}` });
  for (const { offset, time, content } of archived) {
    if (found.value && found.value.offset < offset) return unknown(found.value);
    if (found.value?.offset !== offset) {
      if (isWhole) return { same, difference: `the record at ${offset} is missing` };
      continue;
    }
    if (found.value.time !== time) return { same, difference: `the record at ${offset} has another time` };
    if (!found.value.content.equals(content))
      return { same, difference: `the record at ${offset} has another key, value or header` };
    same += 1;
    found = (await rest.next()) as IteratorResult<LogRecord, undefined>;
  }
  return found.value ? unknown(found.value) : { same };
}
