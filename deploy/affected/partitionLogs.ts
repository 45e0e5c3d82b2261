/** Asks the partition leaders which records a topic has, and which of them a lower retention would delete. */
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import {
  EARLIEST_TIMESTAMP,
  fetchOffsetsAtTime,
  LATEST_TIMESTAMP,
  type PartitionWithLeader,
} from "../../kafka/client/offsets.ts";
import type { LowerRetention } from "./changes.ts";

/** Requests the first offset on the broker's own disk. With tiered storage, older records are in remote storage. */
const EARLIEST_LOCAL_TIMESTAMP = -4;

/** The offsets from `start` up to, but not including, `end`. */
export interface OffsetRange {
  readonly start: number;
  readonly end: number;
}

/**
 * Returns the offsets that a change deletes from each partition. A partition is missing if its leader did not answer.
 * @param limits undefined if all records are deleted
 */
export async function fetchDeletedRanges(
  client: KafkaClusterClient,
  partitions: readonly PartitionWithLeader[],
  limits: LowerRetention | undefined,
): Promise<Map<PartitionWithLeader, OffsetRange>> {
  const byLeader = Map.groupBy(partitions, ({ leader }) => leader && `${leader.host}:${leader.port}`);
  const results = await Promise.allSettled([...byLeader.values()].map((led) => askLeader(client, led, limits)));
  return new Map(results.flatMap((result) => (result.status === "fulfilled" ? result.value : [])));
}

async function askLeader(
  client: KafkaClusterClient,
  partitions: readonly PartitionWithLeader[],
  limits: LowerRetention | undefined,
): Promise<(readonly [PartitionWithLeader, OffsetRange])[]> {
  const offsetsAt = (time: number) => fetchOffsetsAtTime(client, partitions, time);
  // A broker answers the requests of a connection in order. The ends are read before the lookup by time, so a record
  // that arrives in between does not count as old.
  const [starts, ends, firstKept, localStarts, sizes] = await Promise.all([
    offsetsAt(EARLIEST_TIMESTAMP),
    offsetsAt(LATEST_TIMESTAMP),
    limits?.ms === undefined ? undefined : offsetsAt(Math.max(0, Date.now() - limits.ms)),
    limits?.bytes === undefined ? undefined : offsetsAt(EARLIEST_LOCAL_TIMESTAMP),
    limits?.bytes === undefined ? undefined : fetchSizes(client, partitions),
  ]);
  return partitions.map((partition) => {
    const [start, end] = [starts.get(partition) ?? 0, ends.get(partition) ?? 0];
    if (limits === undefined) return [partition, { start, end }];
    // The offset is -1 if every record is older than the new retention.
    const kept = firstKept?.get(partition) ?? start;
    const size = sizes?.get(`${partition.topic}/${partition.partition}`) ?? 0;
    // Kafka cannot look up an offset by size, so this assumes records of equal size. The size covers only the records on
    // the broker's disk, but the limit also covers those in remote storage.
    const localRecords = end - Math.max(start, localStarts?.get(partition) ?? start);
    const fitting = size > 0 && localRecords > 0 ? Math.ceil((localRecords * (limits.bytes ?? size)) / size) : Infinity;
    return [partition, { start, end: Math.max(start, kept < 0 ? end : kept, end - fitting) }];
  });
}

async function fetchSizes(
  client: KafkaClusterClient,
  partitions: readonly PartitionWithLeader[],
): Promise<Map<string, number>> {
  const request = [...Map.groupBy(partitions, ({ topic }) => topic)].map(([name, all]) => ({
    name,
    partitions: all.map(({ partition }) => partition),
  }));
  const { results } = await client.call(partitions[0]?.leader ?? "any", "DescribeLogDirs", request);
  return new Map(
    results
      .flatMap(({ topics }) => topics)
      .flatMap(({ name, partitions: sized }) =>
        sized.map(({ partitionIndex, partitionSize }) => [`${name}/${partitionIndex}`, Number(partitionSize)] as const),
      ),
  );
}
