/** Partitions as a consumer sees them that reads what is committed, on whichever cluster they are. */

import { committed } from "../../../kafka/client/committed.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import {
  EARLIEST,
  existingTopics,
  LATEST,
  type LedPartition,
  leaderOf,
  offsetsAt,
  partitionsIn,
} from "../../../kafka/client/offsets.ts";
import { isAppended, recordsOf } from "../../../kafka/client/recordBatch.ts";
import { checkCode, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";

export interface Seen {
  readonly offset: number;
  /** Milliseconds since the epoch. */
  readonly time: number;
  /** Whether that is when a broker got it, which differs between a record and its copy. */
  readonly isTimeOfBroker: boolean;
  /** Key, value and headers with their lengths. */
  readonly content: Buffer;
}

/** Where a partition began and ended when it was opened. */
export interface PartitionLog {
  /** Such as `orders/0`. */
  readonly what: string;
  readonly index: number;
  /** The first offset that is still there, and the one after the last that is committed. */
  readonly start: number;
  readonly end: number;
  /** Whether a transaction is open behind its end. */
  readonly isOpen: boolean;
  /** The first offset whose record is not older than that; undefined where there is none. */
  since(time: number): Promise<number | undefined>;
  /** Committed records from an offset on, up to another one or the end. */
  records(from: number, to?: number): AsyncGenerator<Seen>;
}

const OFFSET_OUT_OF_RANGE = 1;
/** Bytes of a request: most look for a record or two. */
const [FIRST, MOST] = [64 * 1024, 4 * 2 ** 20];

interface Place extends LedPartition {
  /** Changes where another broker has come to lead it. */
  leader: LedPartition["leader"];
}

const nameOf = ({ topic, partition }: Place): string => `${topic}/${partition}`;

/** The partitions of topics, in a few requests a broker; topics that are not there are left out. */
export function openLogs(
  cluster: Cluster,
  names: readonly string[],
  retry: RetryOptions,
): Promise<Map<string, PartitionLog[]>> {
  return retryUntil("offsets of topics", retry, async () => {
    const logs = new Map<string, PartitionLog[]>();
    if (names.length === 0) return logs;
    const places = partitionsIn(await existingTopics(cluster, names));
    const [starts, ends, all] = await Promise.all([
      offsetsAt(cluster, places, EARLIEST, "uncommitted"),
      offsetsAt(cluster, places, LATEST, "committed"),
      offsetsAt(cluster, places, LATEST, "uncommitted"),
    ]);
    for (const place of places) {
      const [start = 0, end = 0] = [starts.get(place), ends.get(place)];
      const own = logs.get(place.topic) ?? [];
      logs.set(place.topic, own);
      own.push({
        what: nameOf(place),
        index: place.partition,
        start,
        end,
        isOpen: (all.get(place) ?? 0) > end,
        since: (time) =>
          ofLeader(cluster, place, retry, async () => {
            const found = (await offsetsAt(cluster, [place], time, "committed")).get(place) ?? -1;
            return found < 0 ? undefined : found;
          }),
        records: (from, to = end) => recordsIn(cluster, place, Math.max(from, start), Math.min(to, end), retry),
      });
    }
    return logs;
  });
}

/** Asks the leader of a partition; after a failure first who that is. */
function ofLeader<T>(cluster: Cluster, place: Place, retry: RetryOptions, ask: () => Promise<T>): Promise<T> {
  return retryUntil(`the leader of ${nameOf(place)}`, retry, async () => {
    try {
      return await ask();
    } catch (error) {
      const now = partitionsIn(await existingTopics(cluster, [place.topic]))[place.partition];
      place.leader = now?.leader ?? place.leader;
      throw error;
    }
  });
}

async function* recordsIn(
  cluster: Cluster,
  place: Place,
  from: number,
  to: number,
  retry: RetryOptions,
): AsyncGenerator<Seen> {
  const { topic, partition } = place;
  let [next, size] = [from, FIRST];
  while (next < to) {
    const request = { topic, partition, offset: next, size };
    const answer = await ofLeader(cluster, place, retry, async () => {
      const found = await cluster.call(leaderOf(place), "FetchNamedLog", request);
      if (found.errorCode === OFFSET_OUT_OF_RANGE) return found;
      checkCode(found.errorCode, `records of ${nameOf(place)}`);
      const { bytes, stable = to } = found;
      if (bytes.length === 0 && stable < to)
        throw new TransientError(
          `${nameOf(place)} ended at ${to}, and its leader knows ${stable} offsets as committed`,
        );
      return found;
    });
    for (const { batch, counts } of committed(answer)) {
      if (batch.next <= next) continue;
      if (counts)
        for (const { offset: own, time, content } of recordsOf(batch))
          if (own >= next && own < to) yield { offset: own, time, content, isTimeOfBroker: isAppended(batch) };
      next = batch.next;
    }
    // Deleted meanwhile, or compacted away up to the end.
    if (next === request.offset) return;
    size = Math.min(MOST, size * 4);
  }
}
