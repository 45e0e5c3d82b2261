/**
 * The role `archive`: writes to the bucket what it lacks, which mostly came since the last run. What it has follows from the names of its
 * objects, so that a run may end anywhere, and two at a time do no harm.
 */

import { committed } from "../../../kafka/client/committed.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { inParallel } from "../../../kafka/client/parallel.ts";
import { recordsOf } from "../../../kafka/client/recordBatch.ts";
import { explain, type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import type { Store } from "../metadata/store.ts";
import { type Partition, topicOf } from "./bounds.ts";
import { type Log, openLog } from "./log.ts";
import { type BucketLocation, type Gap, keyOf, type Range, unarchived } from "./objects.ts";

export interface ArchiveOptions {
  readonly topics: readonly string[];
  /** Bytes from which an object is full. */
  readonly size: number;
  readonly retry: () => RetryOptions;
}

/** The document of `--json`. */
export interface ArchiveReport {
  readonly topics: readonly ArchivedTopic[];
}
interface ArchivedTopic {
  readonly topic: string;
  readonly records: number;
  readonly bytes: number;
  readonly objects: number;
  readonly problems: readonly string[];
}
interface Written {
  readonly records: number;
  readonly bytes: number;
  readonly objects: number;
  /** Offsets that went before an archive had them. */
  readonly lost: number;
}

/** Partitions at a time: what they hold in memory is three times the size of an object each, at most. */
const AT_A_TIME = 2;
/** Bytes that a broker is asked for at a time. */
const ANSWER = 2 ** 20;

/** What goes wrong with one partition keeps no other from being archived. */
export async function archive(cluster: Cluster, store: Store, options: ArchiveOptions, out: Output): Promise<ExitCode> {
  const topics: ArchivedTopic[] = [];
  for (const topic of options.topics) {
    const one = await archiveTopic(cluster, store, topic, options);
    const size = one.records === 0 ? "nothing new" : `${count(one.records, "record")}, ${humanBytes(one.bytes)}`;
    if (one.records > 0 || one.problems.length === 0) out.line(`${topic}  ${size}`);
    for (const problem of one.problems) out.error(`${topic}  ${problem}`);
    topics.push(one);
  }
  out.document({ topics } satisfies ArchiveReport);
  return topics.some(({ problems }) => problems.length > 0) ? EXIT.failed : EXIT.ok;
}

async function archiveTopic(
  cluster: Cluster,
  store: Store,
  topic: string,
  options: ArchiveOptions,
): Promise<ArchivedTopic> {
  const written: Written[] = [];
  const problems: string[] = [];
  try {
    const found = await retryUntil(`partitions of ${topic}`, options.retry(), () => topicOf(cluster, topic));
    if (!found) problems.push("there is no such topic");
    await inParallel(found?.partitions ?? [], AT_A_TIME, async (partition) => {
      const place = { topic, topicId: found?.id ?? "", partition: partition.index };
      try {
        const one = await archivePartition(cluster, store, place, partition, options);
        written.push(one);
        if (one.lost > 0)
          problems.push(`partition ${partition.index}: ${count(one.lost, "offset")} went before they were archived`);
      } catch (error) {
        problems.push(`partition ${partition.index}: ${explain(error)}`);
      }
    });
  } catch (error) {
    problems.push(explain(error));
  }
  const sum = (of: (one: Written) => number) => written.reduce((total, one) => total + of(one), 0);
  return {
    topic,
    problems,
    records: sum(({ records }) => records),
    bytes: sum(({ bytes }) => bytes),
    objects: sum(({ objects }) => objects),
  };
}

async function archivePartition(
  cluster: Cluster,
  store: Store,
  place: BucketLocation,
  { start, end }: Partition,
  { size, retry }: ArchiveOptions,
): Promise<Written> {
  if (start === end) return { records: 0, bytes: 0, objects: 0, lost: 0 };
  const log = openLog(cluster, place.topic, place.partition, retry);
  const { gaps, lost } = await unarchived(store, place, { start, end });
  let [records, bytes, objects] = [0, 0, 0];
  for (const gap of gaps) {
    for (let at = gap.first; at < gap.next; ) {
      const { range, content } = await collect(log, place.topicId, { first: at, next: gap.next }, size);
      if (range.next === at) break;
      await store.bucket.put(keyOf(store, place, range), content);
      at = range.next;
      [records, bytes, objects] = [records + range.records, bytes + content.length, objects + 1];
    }
  }
  return { records, bytes, objects, lost };
}

/** What is committed of some offsets, until it fills an object. */
async function collect(
  log: Log,
  topicId: string,
  { first, next: end }: Gap,
  full: number,
): Promise<{ range: Range; content: Buffer }> {
  const parts: Buffer[] = [];
  let [next, size, records, earliest, latest] = [first, 0, 0, Infinity, -Infinity];
  while (next < end && size < full) {
    const from = next;
    for (const { batch, counts } of committed(await log.read(topicId, from, Math.min(ANSWER, full - size)))) {
      // What follows has an object, or is for the next run.
      if (batch.first >= end) {
        next = Math.max(next, end);
        break;
      }
      next = Math.max(next, batch.next);
      if (!counts) continue;
      parts.push(batch.bytes);
      size += batch.bytes.length;
      for (const { offset, time } of recordsOf(batch)) {
        // The first batch may begin before what is still there, as after a deletion up to an offset.
        if (offset < first) continue;
        records += 1;
        [earliest, latest] = [Math.min(earliest, time), Math.max(latest, time)];
      }
    }
    // Such as from a leader that is new: the next run goes on from here.
    if (next === from) break;
  }
  const times = records === 0 ? { earliest: 0, latest: 0 } : { earliest, latest };
  return { range: { first, next, records, ...times }, content: Buffer.concat(parts) };
}
