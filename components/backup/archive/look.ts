/** Which records are in a bucket, as people ask for it. */

import { humanBytes } from "../../../kafka/values/units.ts";
import { count } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import type { Store } from "../metadata/store.ts";
import { archived, folderOf } from "./objects.ts";

/** A partition of an archived topic. */
export interface ArchivedPartition {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  readonly objects: number;
  readonly records: number;
  readonly bytes: number;
  /** Offsets in between that no object stands for: their records went before they were archived. */
  readonly missing: number;
  /** The first offset, and the one after the last. */
  readonly first: number;
  readonly next: number;
  /** Milliseconds since the epoch, of the earliest and the latest record; undefined where there is none. */
  readonly earliest?: number;
  readonly latest?: number;
}

/** @param topic default: all */
export async function archivedPartitions(store: Store, topic?: string): Promise<ArchivedPartition[]> {
  const found = new Map<string, ArchivedPartition>();
  for await (const object of archived(store, topic)) {
    const { topic: name, topicId, partition, first, next } = object;
    const key = `${name}/${topicId}/${partition}`;
    const none = { topic: name, topicId, partition, first, next: first, objects: 0, records: 0, bytes: 0, missing: 0 };
    const before: ArchivedPartition = found.get(key) ?? none;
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

/** A line a topic; one that was made anew has a line each time. */
export async function listArchives(store: Store, out: Output): Promise<void> {
  const all = await archivedPartitions(store);
  for (const id of new Set(all.map(({ topicId }) => topicId))) {
    const partitions = all.filter(({ topicId }) => topicId === id);
    out.line(`records of ${partitions[0]?.topic ?? ""}  ${summary(partitions)}`);
  }
}

/** @throws Error where nothing of the topic is archived */
export async function showArchive(store: Store, topic: string, out: Output): Promise<ExitCode> {
  const partitions = await archivedPartitions(store, topic);
  if (partitions.length === 0) {
    throw new Error(
      `found neither a backup ${topic} nor records of such a topic in ${store.bucket.name}/${folderOf(store)}, expected what \`list\` has`,
    );
  }
  for (const one of partitions.toSorted((a, b) => a.partition - b.partition))
    out.line(
      `partition ${one.partition} of ${one.topicId}  offsets ${one.first} to ${one.next - 1}: ${summary([one])}`,
    );
  out.document(partitions);
  return EXIT.ok;
}

function summary(partitions: readonly ArchivedPartition[]): string {
  const sum = (of: (one: ArchivedPartition) => number) => partitions.reduce((total, one) => total + of(one), 0);
  const time = (ms: number): string => new Date(ms).toISOString();
  const from = Math.min(...partitions.map(({ earliest = Infinity }) => earliest));
  const to = Math.max(...partitions.map(({ latest = -Infinity }) => latest));
  const missing = sum((one) => one.missing);
  return [
    `${count(
      sum(({ records }) => records),
      "record",
    )}, ${humanBytes(sum(({ bytes }) => bytes))}`,
    ...(from <= to ? [`from ${time(from)} to ${time(to)}`] : []),
    ...(missing > 0 ? [`${count(missing, "offset")} went before they were archived`] : []),
  ].join(", ");
}
