/** Compares the latest records on the source with their mirrored copies. It writes nothing. */
import { createHash } from "node:crypto";
import { forEachConcurrently } from "../../../kafka/client/parallel.ts";
import { readVarint } from "../../../kafka/client/recordBatch.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import type { MirrorClusterPair } from "./catchUp.ts";
import { type FetchedRecord, openPartitionLogs, type PartitionLog } from "./partition.ts";
import { findRecordNearOffset, findRecordOffset, readFirstRecord } from "./recordSearch.ts";

export interface PartitionComparison {
  readonly what: string;
  readonly records: number;
  readonly keys: number;
  /** A checksum over the keys, values, headers and timestamps, in order. */
  readonly checksum: string;
  /** The number of records that the target has twice because a worker restarted. */
  readonly twice: number;
  /** A description of the mismatch, including the offset on the source. */
  readonly problem?: string;
}

const COMPARE_CONCURRENCY = 4;
/**
 * The number of recent records checked for duplicates. A restarted worker repeats everything since its last offset
 * commit.
 */
const DUPLICATE_WINDOW = 10_000;

/**
 * Compares every partition of the selected topics with its mirror.
 * @param maxRecords the number of records to compare in each partition
 */
export async function compareMirroredTopics(
  clusters: MirrorClusterPair,
  maxRecords: number,
): Promise<PartitionComparison[]> {
  const sources = await openPartitionLogs(clusters.from, clusters.topics, clusters.retry());
  const copies = await openPartitionLogs(clusters.to, clusters.topics.map(clusters.copyOf), clusters.retry());
  const sourceOffsets = await clusters.noted();
  const found: PartitionComparison[] = [];
  const all = [...sources].flatMap(([topic, logs]) => logs.map((log) => ({ topic, log })));
  await forEachConcurrently(all, COMPARE_CONCURRENCY, async ({ topic, log }) => {
    const copy = copies.get(clusters.copyOf(topic))?.[log.index];
    const none = { what: log.what, records: 0, keys: 0, checksum: "", twice: 0 };
    found.push(
      copy
        ? await compareMirroredPartition(log, copy, sourceOffsets.get(log.what) ?? 0, maxRecords)
        : { ...none, problem: "there is no copy" },
    );
  });
  return found.toSorted((a, b) => a.what.localeCompare(b.what, "en", { numeric: true }));
}

/**
 * Compares the latest records that both partitions have.
 * @param nextToMirror the first offset that has not been replicated
 */
export async function compareMirroredPartition(
  source: PartitionLog,
  copy: PartitionLog,
  nextToMirror: number,
  maxRecords: number,
): Promise<PartitionComparison> {
  const copied = Math.min(source.end, nextToMirror);
  const first = await readFirstRecord(source, Math.max(source.start, copied - maxRecords));
  const begin =
    first && first.offset < copied
      ? ((await findRecordOffset(first, source, copy)) ??
        (await findRecordNearOffset(first, copy, copy.end - (copied - first.offset))))
      : undefined;
  const [sum, keys] = [createHash("sha256"), new Set<string>()];
  let [records, twice] = [0, 0];
  const result = (problem?: string): PartitionComparison => ({
    what: source.what,
    records,
    keys: keys.size,
    checksum: sum.copy().digest("hex").slice(0, 12),
    twice,
    ...(problem === undefined ? {} : { problem }),
  });
  if (first === undefined || first.offset >= copied) return result();
  if (begin === undefined) return result(`the copy lacks offset ${first.offset}`);
  const withTime = !first.isTimeOfBroker && (await readFirstRecord(copy, begin))?.isTimeOfBroker === false;
  const digestOf = ({ time, content }: FetchedRecord): string =>
    createHash("sha256")
      .update(withTime ? String(time) : "")
      .update(content)
      .digest("base64");
  const mirroredRecords = copy.records(begin);
  const recentDigests = new Set<string>();
  for await (const original of source.records(first.offset - DUPLICATE_WINDOW, copied)) {
    const digest = digestOf(original);
    if (original.offset >= first.offset) {
      let mirrored = await mirroredRecords.next();
      // Skip duplicates, because a restarted worker replicates some records again.
      while (!mirrored.done && digestOf(mirrored.value) !== digest && recentDigests.has(digestOf(mirrored.value))) {
        twice += 1;
        mirrored = await mirroredRecords.next();
      }
      if (mirrored.done || digestOf(mirrored.value) !== digest)
        return result(`the copy differs at offset ${original.offset}`);
      sum.update(digest);
      keys.add(recordKey(original));
      records += 1;
    }
    recentDigests.add(digest);
    if (recentDigests.size > DUPLICATE_WINDOW) recentDigests.delete(recentDigests.values().next().value ?? "");
  }
  return result();
}

/** Extracts the key of a record. The key comes first and is prefixed with its length, which is -1 for a null key. */
function recordKey({ content }: FetchedRecord): string {
  const cursor = { bytes: content, at: 0 };
  const length = readVarint(cursor);
  return length < 0 ? "" : content.subarray(cursor.at, cursor.at + length).toString("base64");
}

export function formatPartitionComparison({
  what,
  records,
  keys,
  checksum,
  twice,
  problem,
}: PartitionComparison): string {
  const text = `${what}  ${pluralize(records, "record")}, ${pluralize(keys, "key")}, checksum ${checksum || "none"}`;
  const extra = twice > 0 ? `; ${twice} of them duplicated in the copy` : "";
  return problem === undefined
    ? `  ${text} on both sides${extra}`
    : `x ${text} before the first difference: ${problem}`;
}
