/**
 * Implements the `archive` command, which writes the records that the bucket lacks, usually those produced since the
 * last run. The object names show what is already archived, so a run can stop at any point and two concurrent runs do
 * no harm.
 */

import { batchesWithCommitStatus } from "../../../../kafka/client/committed.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { forEachConcurrently } from "../../../../kafka/client/parallel.ts";
import { parseBatchRecords } from "../../../../kafka/client/recordBatch.ts";
import { describeError, type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../../kafka/values/units.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import type { BackupStore } from "../metadata/store.ts";
import { type PartitionOffsetBounds, readTopicOffsetBounds } from "./bounds.ts";
import { createPartitionLogClient, type PartitionLogClient } from "./log.ts";
import {
  type ArchiveObjectRange,
  type ArchivePartitionId,
  archiveObjectKey,
  findUnarchivedRanges,
  type OffsetRange,
} from "./objects.ts";

export interface ArchiveOptions {
  readonly topics: readonly string[];
  /** The size in bytes at which an object counts as full. */
  readonly size: number;
  readonly retry: () => RetryOptions;
}

/** The output of `--json`. */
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
interface PartitionTotals {
  readonly records: number;
  readonly bytes: number;
  readonly objects: number;
  /** The number of offsets that Kafka deleted before they were archived. */
  readonly lost: number;
}

/** How many partitions are archived at once. Each needs up to three times the size of an object in memory. */
const PARTITION_CONCURRENCY = 2;
/** How many bytes to fetch from a broker per request. */
const FETCH_BYTES = 2 ** 20;

/** Archives the topics. A failure in one partition does not stop the other partitions from being archived. */
export async function archiveTopics(
  cluster: KafkaClusterClient,
  store: BackupStore,
  options: ArchiveOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const topics: ArchivedTopic[] = [];
  for (const topic of options.topics) {
    const result = await archiveTopic(cluster, store, topic, options);
    const size =
      result.records === 0 ? "nothing new" : `${pluralize(result.records, "record")}, ${formatBytes(result.bytes)}`;
    if (result.records > 0 || result.problems.length === 0) out.line(`${topic}  ${size}`);
    for (const problem of result.problems) out.error(`${topic}  ${problem}`);
    topics.push(result);
  }
  out.document({ topics } satisfies ArchiveReport);
  return topics.some(({ problems }) => problems.length > 0) ? AGENT_EXIT_CODES.failed : AGENT_EXIT_CODES.ok;
}

async function archiveTopic(
  cluster: KafkaClusterClient,
  store: BackupStore,
  topic: string,
  options: ArchiveOptions,
): Promise<ArchivedTopic> {
  const written: PartitionTotals[] = [];
  const problems: string[] = [];
  try {
    const found = await retryUntilDeadline(`partitions of ${topic}`, options.retry(), () =>
      readTopicOffsetBounds(cluster, topic),
    );
    if (!found) problems.push("the topic does not exist");
    await forEachConcurrently(found?.partitions ?? [], PARTITION_CONCURRENCY, async (partition) => {
      const location = { topic, topicId: found?.id ?? "", partition: partition.index };
      try {
        const result = await archivePartition(cluster, store, location, partition, options);
        written.push(result);
        if (result.lost > 0)
          problems.push(`partition ${partition.index}: ${pluralize(result.lost, "offset")} deleted before archiving`);
      } catch (error) {
        problems.push(`partition ${partition.index}: ${describeError(error)}`);
      }
    });
  } catch (error) {
    problems.push(describeError(error));
  }
  const sum = (pick: (totals: PartitionTotals) => number) => written.reduce((total, totals) => total + pick(totals), 0);
  return {
    topic,
    problems,
    records: sum(({ records }) => records),
    bytes: sum(({ bytes }) => bytes),
    objects: sum(({ objects }) => objects),
  };
}

async function archivePartition(
  cluster: KafkaClusterClient,
  store: BackupStore,
  location: ArchivePartitionId,
  { start, end }: PartitionOffsetBounds,
  { size, retry }: ArchiveOptions,
): Promise<PartitionTotals> {
  if (start === end) return { records: 0, bytes: 0, objects: 0, lost: 0 };
  const log = createPartitionLogClient(cluster, location.topic, location.partition, retry);
  const { gaps, lost } = await findUnarchivedRanges(store, location, { start, end });
  let [records, bytes, objects] = [0, 0, 0];
  for (const gap of gaps) {
    for (let offset = gap.first; offset < gap.next;) {
      const { range, content } = await collectObject(log, location.topicId, { first: offset, next: gap.next }, size);
      if (range.next === offset) break;
      await store.bucket.put(archiveObjectKey(store, location, range), content);
      offset = range.next;
      [records, bytes, objects] = [records + range.records, bytes + content.length, objects + 1];
    }
  }
  return { records, bytes, objects, lost };
}

/** Reads the committed batches of an offset range until they fill one object. */
async function collectObject(
  log: PartitionLogClient,
  topicId: string,
  { first, next: end }: OffsetRange,
  maxBytes: number,
): Promise<{ range: ArchiveObjectRange; content: Buffer }> {
  const parts: Buffer[] = [];
  let [next, size, records, earliest, latest] = [first, 0, 0, Infinity, -Infinity];
  while (next < end && size < maxBytes) {
    const from = next;
    for (const { batch, counts } of batchesWithCommitStatus(
      await log.read(topicId, from, Math.min(FETCH_BYTES, maxBytes - size)),
    )) {
      // Later batches are either archived already or left for the next run.
      if (batch.first >= end) {
        next = Math.max(next, end);
        break;
      }
      next = Math.max(next, batch.next);
      if (!counts) continue;
      parts.push(batch.bytes);
      size += batch.bytes.length;
      for (const { offset, time } of parseBatchRecords(batch)) {
        // The first batch may begin before the log's start offset, for example after records were deleted up to an
        // offset.
        if (offset < first) continue;
        records += 1;
        [earliest, latest] = [Math.min(earliest, time), Math.max(latest, time)];
      }
    }
    // The fetch made no progress, for example because the leader is new. The next run continues from here.
    if (next === from) break;
  }
  const times = records === 0 ? { earliest: 0, latest: 0 } : { earliest, latest };
  return { range: { first, next, records, ...times }, content: Buffer.concat(parts) };
}
