/** Tells the `dr` commands which topics have moved, from the record and the current partitions of the source. */

import { mapConcurrently } from "../../../../kafka/client/parallel.ts";
import { FAILOVER_REQUEST_CONCURRENCY, type PartitionLogsByTopic, readValidSourceOffsets } from "../catchUp.ts";
import { fetchMirrorConnectors, hasFlowSwitchedOver, isFlowStopped } from "../connectorControl.ts";
import type { AclBinding } from "../denyAcls.ts";
import { type FailoverContext, listMirroredTopics, toMirrorClusterPair } from "../failoverContext.ts";
import { sourceConnectorName } from "../flow.ts";
import { openPartitionLogs, type PartitionLog, topicOfPartition } from "../partition.ts";
import { importEarlierMoves } from "./earlierReleases.ts";
import { type MoveRecord, type PartitionMove, readStoredMoves, toPartitionMove } from "./record.ts";
import { fitMoveToReplacedLog } from "./replacedLogs.ts";

export interface MovedPartition {
  readonly topic: string;
  /** The partition on the source. */
  readonly log: PartitionLog;
  readonly move: PartitionMove;
  /** The first source offset that the target lacks. It is past `move.reached` if the flow has copied late records. */
  readonly mirrored: number;
  /** Whether the partition was created again or has lost its end, so that the connector's offset means nothing. */
  readonly isReplaced: boolean;
}

export interface MoveState {
  /** The record, with entries for the partitions that the source has got since. */
  readonly moves: MoveRecord;
  /** The source's partitions of the topics whose producers have moved. */
  readonly partitions: readonly MovedPartition[];
  /** The source's topics whose producers have moved. */
  readonly moved: readonly string[];
  /** Those of them whose groups have not moved, because a switchover was interrupted. */
  readonly unfinished: readonly string[];
  /** The replicated topics whose clients still use the source. */
  readonly staying: readonly string[];
  /** Whether the flow was stopped after the last topic had moved. */
  readonly isEnded: boolean;
  /** False if the stored record had to be reconstructed, completed or corrected. */
  readonly isSaved: boolean;
  /** Whether a failback has begun, so that the source's new records may have come from the target. */
  readonly isFailingBack: boolean;
}

/**
 * Reads the state of a move. The source must be reachable.
 * @param acls the source's ACLs, which count only for a move that an earlier release began. Read them before this call,
 * so that the ACLs of a switchover that starts in between are not mistaken for such a move.
 */
export async function readMoveState(
  failover: FailoverContext,
  acls: readonly AclBinding[] | undefined,
): Promise<MoveState> {
  const { flow, from, to, workers, retry } = failover;
  const connectors = await fetchMirrorConnectors(workers);
  const topics = await listMirroredTopics(from, flow, retry());
  const stored = await readStoredMoves(to, flow.from, retry());
  const record = stored.isComplete
    ? stored.moves
    : await importEarlierMoves(failover, { topics, points: stored.moves, acls: acls ?? [], connectors });
  const recorded = new Set([...record.keys()].map(topicOfPartition));
  const withoutGroups = new Set([...record].flatMap(([what, move]) => (move.hasGroups ? [] : topicOfPartition(what))));
  // A run that was interrupted during its last step has stopped the flow without marking it.
  const isEnded =
    hasFlowSwitchedOver(flow, connectors) ||
    (isFlowStopped(flow, connectors) && topics.every((topic) => recorded.has(topic) && !withoutGroups.has(topic)));
  const moved = topics.filter((topic) => isEnded || recorded.has(topic));
  const sources: PartitionLogsByTopic = await openPartitionLogs(from, moved, retry());
  const offsets =
    moved.length > 0 ? await readValidSourceOffsets(sources, toMirrorClusterPair(failover, moved)) : undefined;
  const partitions = await mapConcurrently(
    [...sources.values()].flat(),
    FAILOVER_REQUEST_CONCURRENCY,
    async (log): Promise<MovedPartition> => {
      const [topic, committed] = [topicOfPartition(log.what), offsets?.get(log.what) ?? 0];
      // If the source has got a partition or a topic since the move, all its records are late.
      const reached = recorded.has(topic) ? 0 : committed;
      const known = record.get(log.what) ?? toPartitionMove({ copied: 0, next: 0 }, { reached, block: "never" });
      const fitted = await fitMoveToReplacedLog(failover, known, log);
      const move = fitted ?? { ...known, topicId: log.topicId };
      const mirrored = fitted || move.failback ? move.reached : Math.max(move.reached, committed);
      return { topic, log, move, mirrored, isReplaced: fitted !== undefined };
    },
  );
  const isOutdated = ({ log, isReplaced }: MovedPartition): boolean =>
    isReplaced || (record.has(log.what) && record.get(log.what)?.topicId !== log.topicId);
  return {
    moves: new Map([...record, ...partitions.map(({ log, move }) => [log.what, move] as const)]),
    partitions,
    moved,
    unfinished: isEnded ? [] : moved.filter((topic) => withoutGroups.has(topic)),
    staying: isEnded ? [] : topics.filter((topic) => !recorded.has(topic)),
    isEnded,
    isSaved: (stored.isComplete || record.size === 0) && !partitions.some(isOutdated),
    isFailingBack:
      connectors.has(sourceConnectorName(flow.to, flow.from)) || [...record.values()].some(({ failback }) => failback),
  };
}
