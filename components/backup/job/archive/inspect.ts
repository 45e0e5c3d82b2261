/** Reports which records are archived in a bucket, for the `list` and `show` commands. */

import { commandLine } from "../../../../kafka/values/commandLine.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../../kafka/values/units.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import type { BackupStore } from "../metadata/store.ts";
import { archiveKeyPrefix, listArchiveObjects } from "./objects.ts";

/** A partition of an archived topic. */
export interface ArchivedPartition {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  readonly objects: number;
  readonly records: number;
  readonly bytes: number;
  /**
   * The number of offsets within the range that no object covers, because Kafka deleted them before they were archived.
   */
  readonly missing: number;
  /** `first` is the first archived offset, and `next` is the offset after the last. */
  readonly first: number;
  readonly next: number;
  /**
   * The timestamps of the earliest and the latest record, in milliseconds since the epoch. They are undefined if there
   * are no records.
   */
  readonly earliest?: number;
  readonly latest?: number;
}

/**
 * Returns the totals of each archived partition.
 * @param topic the topic to read, or undefined for all topics
 */
export async function readArchivedPartitions(store: BackupStore, topic?: string): Promise<ArchivedPartition[]> {
  const found = new Map<string, ArchivedPartition>();
  for await (const object of listArchiveObjects(store, topic)) {
    const { topic: name, topicId, partition, first, next } = object;
    const key = `${name}/${topicId}/${partition}`;
    const empty = { topic: name, topicId, partition, first, next: first, objects: 0, records: 0, bytes: 0, missing: 0 };
    const before: ArchivedPartition = found.get(key) ?? empty;
    const { earliest = Infinity, latest = -Infinity } = before;
    const times = { earliest: Math.min(earliest, object.earliest), latest: Math.max(latest, object.latest) };
    found.set(key, {
      ...before,
      ...(object.records > 0 ? times : {}),
      objects: before.objects + 1,
      records: before.records + object.records,
      bytes: before.bytes + object.size,
      missing: before.missing + Math.max(0, first - before.next),
      next: Math.max(before.next, next),
    });
  }
  return [...found.values()];
}

/** Prints one line per topic. A topic that was recreated gets one line per incarnation. Returns the partitions. */
export async function printArchiveList(store: BackupStore, out: Reporter): Promise<ArchivedPartition[]> {
  const all = await readArchivedPartitions(store);
  for (const id of new Set(all.map(({ topicId }) => topicId))) {
    const partitions = all.filter(({ topicId }) => topicId === id);
    out.line(`records of ${partitions[0]?.topic ?? ""}  ${formatSummary(partitions)}`);
  }
  return all;
}

/**
 * Prints one line per archived partition of a topic.
 * @throws Error if nothing of the topic is archived
 */
export async function printTopicArchive(store: BackupStore, topic: string, out: Reporter): Promise<AgentExitCode> {
  const partitions = await readArchivedPartitions(store, topic);
  if (partitions.length === 0) {
    throw new Error(
      `found neither a backup ${topic} nor an archived topic with that name in ${store.bucket.name}/${archiveKeyPrefix(store)}, expected an id or a topic from \`${commandLine("backup list <stack>")}\``,
    );
  }
  for (const entry of partitions.toSorted((a, b) => a.partition - b.partition))
    out.line(
      `partition ${entry.partition} of ${entry.topicId}  offsets ${entry.first} to ${entry.next - 1}: ${formatSummary([entry])}`,
    );
  out.document(partitions);
  return AGENT_EXIT_CODES.ok;
}

function formatSummary(partitions: readonly ArchivedPartition[]): string {
  const sum = (pick: (entry: ArchivedPartition) => number) =>
    partitions.reduce((total, entry) => total + pick(entry), 0);
  const time = (ms: number): string => new Date(ms).toISOString();
  const from = Math.min(...partitions.map(({ earliest = Infinity }) => earliest));
  const to = Math.max(...partitions.map(({ latest = -Infinity }) => latest));
  const missing = sum((entry) => entry.missing);
  return [
    `${pluralize(
      sum(({ records }) => records),
      "record",
    )}, ${formatBytes(sum(({ bytes }) => bytes))}`,
    ...(from <= to ? [`from ${time(from)} to ${time(to)}`] : []),
    ...(missing > 0 ? [`${pluralize(missing, "offset")} deleted before archiving`] : []),
  ].join(", ");
}
