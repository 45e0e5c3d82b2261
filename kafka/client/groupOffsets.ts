/** Where consumer groups are: their offsets in a few requests a broker, however many groups there are, and setting them. */

import { FindCoordinatorKeyTypes } from "@platformatic/kafka";
import { chunks } from "./chunks.ts";
import type { Cluster } from "./connection.ts";
import { checkCode, explainCode, isRetriable } from "./retry.ts";

const GROUPS_PER_REQUEST = 200;
/** Groups that share the records of a partition; they commit no offsets. */
const SHARE = "share";
const [ANY_EPOCH, NO_GENERATION] = [-1, -1];

export interface CommittedOffset {
  /** The next record to read. */
  readonly offset: number;
  /** What the client has noted beside it, as Kafka Streams does. */
  readonly note?: string;
}

/** Backups store these as they are: see docs/backup-format.md before you change a field. */
export interface GroupEntry {
  readonly name: string;
  /** Topic → partition → position. */
  readonly offsets: Readonly<Record<string, Readonly<Record<string, CommittedOffset>>>>;
}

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
  checkCode(errorCode, "consumer groups");
  const found = groups.filter(({ groupType }) => groupType !== SHARE);
  const entries: GroupEntry[] = [];
  for (const batch of chunks(found, GROUPS_PER_REQUEST)) {
    const asked = batch.map(({ groupId }) => ({ groupId, memberId: null, memberEpoch: NO_GENERATION, topics: null }));
    const answer = await cluster.call(broker, "OffsetFetch", asked, false);
    for (const { groupId: name, errorCode: code, topics } of answer.groups) {
      checkCode(code, `committed offsets of group ${name}`);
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
      checkCode(errorCode, `committed offsets of group ${group} in ${name}`);
      if (committedOffset < 0n) return [];
      return [[String(partitionIndex), { offset: Number(committedOffset), ...(metadata ? { note: metadata } : {}) }]];
    }),
  );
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
  checkCode(place?.errorCode ?? -1, `coordinator of group ${name}`, place?.errorMessage);
  if (!place) return [];
  const answer = await cluster.call(place, "OffsetCommit", name, NO_GENERATION, "", null, topics);
  return answer.topics.flatMap((topic) =>
    topic.partitions.flatMap(({ partitionIndex, errorCode }) => {
      if (isRetriable(errorCode)) checkCode(errorCode, `committed offsets of group ${name}`);
      return errorCode === 0 ? [] : [`${topic.name}/${partitionIndex}: ${explainCode(errorCode, null)}`];
    }),
  );
}

const byName = (a: { readonly name: string }, b: { readonly name: string }): number => (a.name < b.name ? -1 : 1);
