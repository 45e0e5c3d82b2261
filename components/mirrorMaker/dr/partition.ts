/** Partitions as a consumer sees them that reads what is committed, on whichever cluster they are. */
import { protocolErrorsCodesById } from "@platformatic/kafka";
import { committed } from "../../../kafka/client/committed.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { isAppended, recordsOf } from "../../../kafka/client/recordBatch.ts";
import { type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { check } from "../../backup/metadata/groups.ts";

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

const [ANY_REPLICA, ANY_EPOCH] = [-1, -1];
const LEVELS = { uncommitted: 0, committed: 1 } as const;
const [EARLIEST, LATEST] = [-2n, -1n];
const OFFSET_OUT_OF_RANGE = 1;
const UNKNOWN_TOPIC = "UNKNOWN_TOPIC_OR_PARTITION";
/** Bytes of a request: most look for a record or two. */
const [FIRST, MOST] = [64 * 1024, 4 * 2 ** 20];

interface Broker {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
}
interface Place {
  readonly topic: string;
  readonly index: number;
  /** Changes where another broker has come to lead it. */
  leader: Broker;
}

const nameOf = ({ topic, index }: Pick<Place, "topic" | "index">): string => `${topic}/${index}`;

/** The partitions of topics, in a few requests a broker; topics that are not there are left out. */
export function openLogs(
  cluster: Cluster,
  names: readonly string[],
  retry: RetryOptions,
): Promise<Map<string, PartitionLog[]>> {
  return retryUntil("offsets of topics", retry, async () => {
    const logs = new Map<string, PartitionLog[]>();
    if (names.length === 0) return logs;
    const places = await placesOf(cluster, names);
    const [starts, ends, all] = await Promise.all([
      offsetsAt(cluster, places, EARLIEST, "uncommitted"),
      offsetsAt(cluster, places, LATEST, "committed"),
      offsetsAt(cluster, places, LATEST, "uncommitted"),
    ]);
    for (const place of places) {
      const what = nameOf(place);
      const [start = 0, end = 0] = [starts.get(what), ends.get(what)];
      const own = logs.get(place.topic) ?? [];
      logs.set(place.topic, own);
      own.push({
        what,
        index: place.index,
        start,
        end,
        isOpen: (all.get(what) ?? 0) > end,
        since: (time) =>
          ofLeader(cluster, place, retry, async () => {
            const found = (await offsetsAt(cluster, [place], BigInt(time), "committed")).get(what) ?? -1;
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
      const [now] = await placesOf(cluster, [place.topic], place.index);
      place.leader = now?.leader ?? place.leader;
      throw error;
    }
  });
}

/** Partitions with their leaders. @param only one of them */
async function placesOf(cluster: Cluster, names: readonly string[], only?: number): Promise<Place[]> {
  const { brokers, topics } = await cluster.call("any", "Metadata", [...names], false, false);
  return topics.flatMap(({ name, errorCode, partitions }) => {
    if (name == null || protocolErrorsCodesById[errorCode] === UNKNOWN_TOPIC) return [];
    check(errorCode, `topic ${name}`);
    const wanted = partitions.filter(({ partitionIndex }) => only === undefined || only === partitionIndex);
    return wanted
      .toSorted((a, b) => a.partitionIndex - b.partitionIndex)
      .map(({ partitionIndex: index, leaderId }) => {
        const leader = brokers.find(({ nodeId }) => nodeId === leaderId);
        if (!leader) throw new TransientError(`${name}/${index} has no leader`);
        return { topic: name, index, leader };
      });
  });
}

async function offsetsAt(
  cluster: Cluster,
  places: readonly Place[],
  timestamp: bigint,
  level: keyof typeof LEVELS,
): Promise<Map<string, number>> {
  const offsets = new Map<string, number>();
  const leaders = new Map(places.map(({ leader }) => [leader.nodeId, leader]));
  await Promise.all(
    [...leaders.values()].map(async (leader) => {
      const led = places.filter((place) => place.leader.nodeId === leader.nodeId);
      const asked = [...new Set(led.map(({ topic }) => topic))].map((name) => ({
        name,
        partitions: led
          .filter(({ topic }) => topic === name)
          .map(({ index }) => ({ partitionIndex: index, currentLeaderEpoch: ANY_EPOCH, timestamp })),
      }));
      const { topics } = await cluster.call(leader, "ListOffsets", ANY_REPLICA, LEVELS[level], asked);
      for (const { name, partitions } of topics)
        for (const { partitionIndex: index, errorCode, offset } of partitions) {
          const what = nameOf({ topic: name, index });
          check(errorCode, `offsets of ${what}`);
          offsets.set(what, Number(offset));
        }
    }),
  );
  return offsets;
}

async function* recordsIn(
  cluster: Cluster,
  place: Place,
  from: number,
  to: number,
  retry: RetryOptions,
): AsyncGenerator<Seen> {
  const { topic, index: partition } = place;
  let [next, size] = [from, FIRST];
  while (next < to) {
    const request = { topic, partition, offset: next, size };
    const answer = await ofLeader(cluster, place, retry, async () => {
      const found = await cluster.call(place.leader, "FetchNamedLog", request);
      if (found.errorCode === OFFSET_OUT_OF_RANGE) return found;
      check(found.errorCode, `records of ${nameOf(place)}`);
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
