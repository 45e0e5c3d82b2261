/**
 * Stores which topics and groups have moved, and where each partition ended at that time. The record is kept on the
 * cluster that took over, because other tools may manage the source. It cannot always be derived from the records,
 * because each cluster deletes and compacts independently.
 *
 * The record consists of the committed offsets of a group without consumers. It therefore outlasts the connectors and
 * the deployments, and is part of every backup. Brokers expire an offset a week after its last commit, so the status
 * keeps a copy in a second group, which counts only where the first group has no entry. A renewal in the same group
 * could overwrite what another command has just saved.
 */

import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import {
  type CommittedOffset,
  type ConsumerGroupOffsets,
  commitConsumerGroupOffsets,
  readConsumerGroups,
} from "../../../../kafka/client/groupOffsets.ts";
import { fetchExistingTopicMetadata, partitionsFromMetadata } from "../../../../kafka/client/offsets.ts";
import { type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { topicOfPartition } from "../partition.ts";
import type { MirrorProgress } from "../recordSearch.ts";
import { endOffsetsGroupName } from "../sourceEndOffsets.ts";

/**
 * The history of a topic's DENY ACLs on the source. `never` applies after a failover, `restored` after they have been
 * deleted once, and `unreliable` after the user has accepted that something keeps deleting them.
 */
export type BlockHistory = "never" | "created" | "restored" | "unreliable";

export interface FailbackProgress {
  /** The end of the source's partition before the failback wrote to it. */
  readonly sourceEnd: number;
  /** The target offset after the last late record. It is set once the failback has copied the records before it. */
  readonly lateEnd?: number;
  /** The cutover point in the opposite direction. It is set once the producers have returned. */
  readonly point?: MirrorProgress | undefined;
}

/** The cutover point of a partition, after which clients write directly to the target, and what has happened since. */
export interface PartitionMove extends MirrorProgress {
  /**
   * The first source offset that no switchover has found on the target. The offsets from `copied` up to here belong to
   * late records, which the target has between the records that clients wrote to it.
   */
  readonly reached: number;
  /** The id of the source's topic, to which the source offsets belong. A failover cannot read it. */
  readonly topicId?: string | undefined;
  /** The time of a failover, in milliseconds since the epoch. It is removed once the returned source has been checked. */
  readonly lostAt?: number | undefined;
  /** The source's last known end before a failover. The user has already accepted the loss of records before it. */
  readonly givenUp?: number | undefined;
  /** Whether the offsets of all groups that read the topic have been set on the target. */
  readonly hasGroups: boolean;
  readonly block: BlockHistory;
  readonly failback?: FailbackProgress;
}

/** The partitions that have moved, keyed like `orders/0`. */
export type MoveRecord = ReadonlyMap<string, PartitionMove>;

export interface StoredMoves {
  readonly moves: MoveRecord;
  /** False if there is no record, or only the cutover points of release 0.6.0 or earlier, which may be incomplete. */
  readonly isComplete: boolean;
}

/** Offsets cannot be cleared by a commit, so this note marks a partition that has not moved. */
const NOT_MOVED = "{}";

/** A commit is written as one batch, which may have 1 MiB by default, and an entry takes up to 300 bytes. */
const ENTRIES_PER_COMMIT = 2_000;

const recordGroupName = (from: string): string => `${endOffsetsGroupName(from)}.ended`;
const copyGroupName = (from: string): string => `${endOffsetsGroupName(from)}.renewed`;

export const toPartitionMove = (
  { copied, next }: MirrorProgress,
  rest: Partial<PartitionMove> = {},
): PartitionMove => ({
  copied,
  next,
  reached: copied,
  hasGroups: true,
  block: "created",
  ...rest,
});

function encodeMove(move: PartitionMove | undefined): CommittedOffset {
  if (move === undefined) return { offset: 0, note: NOT_MOVED };
  const { next, ...rest } = move;
  return { offset: next, note: JSON.stringify(rest) };
}

function decodeMove({ offset: next, note = NOT_MOVED }: CommittedOffset): PartitionMove | undefined {
  if (note === NOT_MOVED) return undefined;
  // Earlier releases stored only the source's end offset.
  if (/^\d+$/.test(note)) return toPartitionMove({ copied: Number(note), next });
  return { ...(JSON.parse(note) as Omit<PartitionMove, "next">), next };
}

async function readEntries(
  cluster: KafkaClusterClient,
  from: string,
  retry: RetryOptions,
): Promise<(readonly [string, CommittedOffset])[]> {
  const { entries } = await retryUntilDeadline("committed offsets", retry, () => readConsumerGroups(cluster));
  const entriesOf = (group: string): (readonly [string, CommittedOffset])[] =>
    Object.entries(entries.find(({ name }) => name === group)?.offsets ?? {}).flatMap(([topic, partitions]) =>
      Object.entries(partitions).map(([index, entry]) => [`${topic}/${index}`, entry] as const),
    );
  return [...new Map([...entriesOf(copyGroupName(from)), ...entriesOf(recordGroupName(from))])];
}

async function commitEntries(
  cluster: KafkaClusterClient,
  name: string,
  entries: readonly (readonly [string, CommittedOffset])[],
  retry: RetryOptions,
): Promise<void> {
  for (const offsets of splitIntoCommits(entries)) {
    const errors = await retryUntilDeadline("the record of the move to be saved", retry, () =>
      commitConsumerGroupOffsets(cluster, { name, offsets }),
    );
    if (errors.length > 0) throw new Error(`could not save the record of the move: ${errors.join("; ")}`);
  }
}

/** The partitions of a topic stay in one commit, because an entry for one of them means that the topic has moved. */
function* splitIntoCommits(
  entries: readonly (readonly [string, CommittedOffset])[],
): Generator<ConsumerGroupOffsets["offsets"]> {
  let topics: (readonly [string, Record<string, CommittedOffset>])[] = [];
  let size = 0;
  for (const [topic, own] of Map.groupBy(entries, ([what]) => topicOfPartition(what))) {
    if (size > 0 && size + own.length > ENTRIES_PER_COMMIT) {
      yield Object.fromEntries(topics);
      [topics, size] = [[], 0];
    }
    topics.push([topic, Object.fromEntries(own.map(([what, entry]) => [what.slice(topic.length + 1), entry]))]);
    size += own.length;
  }
  if (size > 0) yield Object.fromEntries(topics);
}

export async function readStoredMoves(
  cluster: KafkaClusterClient,
  from: string,
  retry: RetryOptions,
): Promise<StoredMoves> {
  const entries = await readEntries(cluster, from, retry);
  const moves = entries.flatMap(([what, entry]) => {
    const move = decodeMove(entry);
    return move ? [[what, move] as const] : [];
  });
  return { moves: new Map(moves), isComplete: entries.some(([, { note }]) => note?.startsWith("{")) };
}

/**
 * Updates the given partitions in the record. It skips those that the cluster lacks, because Kafka rejects their offsets.
 * @param moves the state of each partition, or undefined for a partition that has not moved
 */
export async function saveMoves(
  cluster: KafkaClusterClient,
  from: string,
  moves: ReadonlyMap<string, PartitionMove | undefined>,
  retry: RetryOptions,
): Promise<void> {
  if (moves.size === 0) return;
  const topics = [...new Set([...moves.keys()].map(topicOfPartition))];
  const metadata = await retryUntilDeadline("topics", retry, () => fetchExistingTopicMetadata(cluster, topics));
  const existing = new Set(partitionsFromMetadata(metadata).map(({ topic, partition }) => `${topic}/${partition}`));
  const entries = [...moves].flatMap(([what, move]) => (existing.has(what) ? [[what, encodeMove(move)] as const] : []));
  await commitEntries(cluster, recordGroupName(from), entries, retry);
}

/**
 * Removes topics from the record, because their clients have returned to the source.
 * @param topics by default, all topics
 */
export async function forgetMoves(
  cluster: KafkaClusterClient,
  from: string,
  topics: readonly string[] | undefined,
  retry: RetryOptions,
): Promise<void> {
  const chosen = topics && new Set(topics);
  const entries = (await readEntries(cluster, from, retry))
    .filter(([what]) => chosen?.has(topicOfPartition(what)) ?? true)
    .map(([what]) => [what, encodeMove(undefined)] as const);
  await commitEntries(cluster, recordGroupName(from), entries, retry);
}

/** Commits the copy of the record again, so that it does not expire. */
export async function renewMoves(cluster: KafkaClusterClient, from: string, retry: RetryOptions): Promise<void> {
  await commitEntries(cluster, copyGroupName(from), await readEntries(cluster, from, retry), retry);
}
