/** Where consumer groups are: their offsets in a few requests a broker, however many groups there are, and setting them. */
import { FindCoordinatorKeyTypes } from "@platformatic/kafka";
import { chunks } from "../../../kafka/client/chunks.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { explainCode, isRetriable, TransientError } from "../../../kafka/client/retry.ts";
import type { CommittedOffset, GroupEntry } from "./format.ts";

const GROUPS_PER_REQUEST = 200;
/** Groups that share the records of a partition; they commit no offsets. */
const SHARE = "share";
const LATEST = -1n;
const [ANY_REPLICA, UNCOMMITTED, ANY_EPOCH, NO_GENERATION] = [-1, 0, -1, -1];

export interface Groups {
  /** Those that have committed offsets, by name. */
  readonly entries: readonly GroupEntry[];
  /** Those in which somebody consumes. */
  readonly busy: ReadonlySet<string>;
}

interface Broker {
  readonly host: string;
  readonly port: number;
}

/** @throws TransientError where a coordinator is still reading what was committed */
export async function readGroups(cluster: Cluster): Promise<Groups> {
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  const all = await Promise.all(brokers.map((broker) => groupsOf(cluster, broker)));
  return {
    entries: all.flatMap(({ entries }) => entries).sort(byName),
    busy: new Set(all.flatMap(({ busy }) => busy)),
  };
}

/** The groups that a broker coordinates; each broker lists its own. */
async function groupsOf(cluster: Cluster, broker: Broker): Promise<{ entries: GroupEntry[]; busy: string[] }> {
  const { errorCode, groups } = await cluster.call(broker, "ListGroups", [], []);
  check(errorCode, "consumer groups");
  const found = groups.filter(({ groupType }) => groupType !== SHARE);
  const entries: GroupEntry[] = [];
  for (const batch of chunks(found, GROUPS_PER_REQUEST)) {
    const asked = batch.map(({ groupId }) => ({ groupId, memberId: null, memberEpoch: NO_GENERATION, topics: null }));
    const answer = await cluster.call(broker, "OffsetFetch", asked, false);
    for (const { groupId: name, errorCode: code, topics } of answer.groups) {
      check(code, `committed offsets of group ${name}`);
      const offsets = topics.toSorted(byName).map((topic) => [topic.name, positionsOf(name, topic)] as const);
      if (offsets.length > 0) entries.push({ name, offsets: Object.fromEntries(offsets) });
    }
  }
  const busy = found.filter(({ groupState }) => groupState !== "Empty" && groupState !== "Dead");
  return { entries, busy: busy.map(({ groupId }) => groupId) };
}

interface Committed {
  readonly partitionIndex: number;
  readonly committedOffset: bigint;
  readonly metadata?: string | null | undefined;
  readonly errorCode: number;
}

function positionsOf(
  group: string,
  { name, partitions }: { readonly name: string; readonly partitions: readonly Committed[] },
): Record<string, CommittedOffset> {
  const inOrder = partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex);
  return Object.fromEntries(
    inOrder.flatMap(({ partitionIndex, committedOffset, metadata, errorCode }) => {
      check(errorCode, `committed offsets of group ${group} in ${name}`);
      if (committedOffset < 0n) return [];
      return [[String(partitionIndex), { offset: Number(committedOffset), ...(metadata ? { note: metadata } : {}) }]];
    }),
  );
}

/** Topic → partition → where it ends; a partition without a leader is left out. */
export async function readEnds(
  cluster: Cluster,
  topics: readonly string[],
): Promise<Map<string, ReadonlyMap<string, number>>> {
  const ends = new Map(topics.map((name) => [name, new Map<string, number>()]));
  if (topics.length === 0) return ends;
  const metadata = await cluster.call("any", "Metadata", [...topics], false, false);
  await Promise.all(
    metadata.brokers.map(async (broker) => {
      const asked = metadata.topics.flatMap(({ name, partitions }) => {
        const led = partitions.filter(({ leaderId }) => leaderId === broker.nodeId);
        if (name == null || led.length === 0) return [];
        const wanted = { currentLeaderEpoch: ANY_EPOCH, timestamp: LATEST };
        return [{ name, partitions: led.map(({ partitionIndex }) => ({ partitionIndex, ...wanted })) }];
      });
      if (asked.length === 0) return;
      const answer = await cluster.call(broker, "ListOffsets", ANY_REPLICA, UNCOMMITTED, asked);
      for (const { name, partitions } of answer.topics)
        for (const { partitionIndex, errorCode, offset } of partitions)
          if (errorCode === 0) ends.get(name)?.set(String(partitionIndex), Number(offset));
    }),
  );
  return ends;
}

/**
 * Sets offsets of a group in which nobody consumes.
 * @returns what the coordinator did not take, a line each
 */
export async function commitOffsets(cluster: Cluster, { name, offsets }: GroupEntry): Promise<string[]> {
  const topics = Object.entries(offsets).map(([topic, partitions]) => ({
    name: topic,
    partitions: Object.entries(partitions).map(([index, { offset, note }]) => ({
      partitionIndex: Number(index),
      committedOffset: BigInt(offset),
      committedLeaderEpoch: ANY_EPOCH,
      committedMetadata: note ?? "",
    })),
  }));
  const { coordinators } = await cluster.call("any", "FindCoordinator", FindCoordinatorKeyTypes.GROUP, [name]);
  const [place] = coordinators;
  check(place?.errorCode ?? -1, `coordinator of group ${name}`, place?.errorMessage);
  if (!place) return [];
  const answer = await cluster.call(place, "OffsetCommit", name, NO_GENERATION, "", null, topics);
  return answer.topics.flatMap((topic) =>
    topic.partitions.flatMap(({ partitionIndex, errorCode }) => {
      if (isRetriable(errorCode)) check(errorCode, `committed offsets of group ${name}`);
      return errorCode === 0 ? [] : [`${topic.name}/${partitionIndex}: ${explainCode(errorCode, null)}`];
    }),
  );
}

/** @throws TransientError where the broker's error passes, else Error */
export function check(code: number, what: string, message?: string | null): void {
  if (code === 0) return;
  const line = `${what}: ${explainCode(code, message)}`;
  throw isRetriable(code) ? new TransientError(line) : new Error(line);
}

const byName = (a: { readonly name: string }, b: { readonly name: string }): number => (a.name < b.name ? -1 : 1);
