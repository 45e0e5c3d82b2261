/**
 * Executes partition moves for a deployment or a rebalance, with throttling and progress reports. It keeps no state.
 * Kafka finishes the moves that have started (KIP-455), and the remaining moves follow from the current placement, so
 * an interrupted run can simply be repeated.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { type ClusterState, formatTopicPartition, readClusterState } from "../../../../kafka/admin/clusterState.ts";
import { addedReplicaIds, type PartitionMove, type PartitionPlacement } from "../../../../kafka/admin/placement.ts";
import {
  describeThrottleRates,
  foreignThrottleRates,
  readThrottleRates,
  removeThrottlesIfIdle,
  type ThrottleContext,
  throttleMoves,
  throttleRunningMoves,
} from "../../../../kafka/admin/throttle.ts";
import { ThrottledReplicaLists } from "../../../../kafka/admin/throttledReplicas.ts";
import { chunkBySize } from "../../../../kafka/client/chunks.ts";
import { ADMIN_OPERATION_TIMEOUT_MS, type KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import {
  describeErrorCode,
  isTransientError,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../../kafka/client/retry.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../../kafka/values/units.ts";

export interface ReassignmentOptions {
  readonly retry: RetryOptions;
  /**
   * The replication throttle in bytes per second per broker, or null for no limit. If it is undefined, running moves
   * keep their throttle.
   */
  readonly throttle: number | null | undefined;
  /** The fraction of each volume that a plan must leave free. Defaults to 0.1. */
  readonly keepFree?: number | undefined;
  /**
   * Starts each progress line, which deploy/progress/activity.ts shows during a deployment. It must begin with a capital
   * letter and contain no colon. Defaults to `Moving replicas`.
   */
  readonly purpose?: string;
}

export interface ReassignmentWaitOptions extends Pick<ReassignmentOptions, "retry" | "throttle" | "purpose"> {
  /**
   * If true, throttles are left unchanged while any broker has a rate other than `throttle`. By default they are
   * replaced and later removed.
   */
  readonly keepsForeignRates?: boolean;
}

/**
 * A KRaft controller accepts 10,000 records per request. Using half of that leaves room for the records that the
 * controller adds.
 */
const PARTITIONS_PER_REQUEST = 5_000;
/**
 * The codes NONE, UNKNOWN_TOPIC_OR_PARTITION and NO_REASSIGNMENT_IN_PROGRESS. The last two occur if a topic was deleted
 * or a move finished in the meantime.
 */
const IGNORED_ERROR_CODES = [0, 3, 85];
const POLL_INTERVAL_MS = { shortest: 100, longest: 1_000 };
/** The interval grows with the elapsed time, so that waiting for the next poll adds at most this share to a long move. */
const POLL_SHARE = 0.03;
const PROGRESS_INTERVAL_MS = 10_000;

/** Thrown if partitions are still moving at the deadline. */
export class ReassignmentTimeoutError extends TransientError {}

/**
 * Repeats a step and reports progress until no partition is pending, then removes the throttles.
 * @param step starts any moves that are due, and returns the partitions that are still pending
 */
export async function runReassignmentLoop(
  cluster: KafkaClusterClient,
  { retry, throttle: limit, keepsForeignRates = false, purpose = "Moving replicas" }: ReassignmentWaitOptions,
  step: (state: ClusterState, run: ThrottleContext) => Promise<readonly PartitionPlacement[]>,
): Promise<void> {
  const start = Date.now();
  let [lastReportAt, maxPending, idlePolls] = [0, 0, 0];
  const rate = limit ?? null;
  const run = { say: retry.say, replicas: new ThrottledReplicaLists(retry.say) };
  const findForeignRates = async ({ brokers }: ClusterState) =>
    keepsForeignRates ? foreignThrottleRates(await readThrottleRates(cluster, brokers), rate) : [];
  for (let isFirst = limit !== undefined && !keepsForeignRates; ; isFirst = false) {
    const pending = await retryUntilDeadline("the list of running reassignments", retry, async () => {
      const state = await readClusterState(cluster);
      if (isFirst) await throttleRunningMoves(cluster, state, rate, retry.say);
      // The step must run even while a broker does not answer, because it may have to cancel copies. The next poll
      // releases the remaining replicas.
      try {
        if (rate !== null && (await findForeignRates(state)).length === 0)
          await run.replicas.releaseFinished(cluster, state);
      } catch (error) {
        if (!isTransientError(error)) throw error;
      }
      return step(state, run);
    });
    // A broker's metadata may lag slightly, so the wait ends only after two consecutive polls find nothing pending.
    idlePolls = pending.length === 0 ? idlePolls + 1 : 0;
    if (pending.length === 0 && (idlePolls > 1 || maxPending === 0)) {
      const foreignThrottles = keepsForeignRates
        ? await retryUntilDeadline("the replication throttles", retry, async () =>
            findForeignRates(await readClusterState(cluster)),
          )
        : [];
      if (foreignThrottles.length === 0) return removeThrottlesWithRetry(cluster, retry);
      retry.say(`throttles are kept, because somebody else has set ${describeThrottleRates(foreignThrottles)}`);
      return;
    }
    maxPending = Math.max(maxPending, pending.length);
    const seconds = Math.round((Date.now() - start) / 1000);
    const names = summarizeList(pending.map(({ topic, partition }) => formatTopicPartition(topic, partition)));
    if (Date.now() > retry.deadline) {
      const hint =
        rate === null
          ? ""
          : `. Replicas cannot catch up if brokers receive more than the throttle of ${formatBytes(rate)}/s`;
      throw new ReassignmentTimeoutError(
        `after ${seconds} s ${pluralize(pending.length, "partition")} still to move: ${names}; the next run continues from here${hint}`,
      );
    }
    if (pending.length > 0 && Date.now() - lastReportAt > PROGRESS_INTERVAL_MS) {
      lastReportAt = Date.now();
      retry.say(
        `${purpose}: ${maxPending - pending.length} of ${pluralize(maxPending, "partition")} (${seconds} s), next ${names}`,
      );
    }
    const elapsed = pending.length === 0 ? 0 : Date.now() - start;
    await sleep(Math.min(POLL_INTERVAL_MS.longest, POLL_INTERVAL_MS.shortest + elapsed * POLL_SHARE));
  }
}

/**
 * Removes the replication throttles. Each attempt reads the cluster state again, because a broker may have gone down or
 * somebody may have started a reassignment.
 */
export async function removeThrottlesWithRetry(cluster: KafkaClusterClient, retry: RetryOptions): Promise<void> {
  const attempt = async () => removeThrottlesIfIdle(cluster, await readClusterState(cluster), retry.say);
  await retryUntilDeadline("removal of throttles", retry, attempt);
}

/**
 * Throttles the moves and submits them to Kafka.
 * @param rate the throttle in bytes per second per broker, or null for no limit
 */
export async function startReassignments(
  cluster: KafkaClusterClient,
  state: ClusterState,
  moves: readonly PartitionMove[],
  rate: number | null,
  run: ThrottleContext = {},
): Promise<void> {
  const copies = moves.filter((move) => addedReplicaIds(move).length > 0);
  if (rate !== null && copies.length > 0) await throttleMoves(cluster, state, copies, rate, run);
  await alterReassignments(cluster, moves, ({ replicas }) => [...replicas]);
}

/** Cancels the moves. Kafka deletes the data that it has copied so far. */
export const cancelReassignments = (cluster: KafkaClusterClient, moves: readonly PartitionMove[]): Promise<void> =>
  alterReassignments(cluster, moves, () => null);

async function alterReassignments(
  cluster: KafkaClusterClient,
  moves: readonly PartitionMove[],
  target: (move: PartitionMove) => number[] | null,
): Promise<void> {
  for (const batch of chunkBySize(moves, PARTITIONS_PER_REQUEST)) {
    const topics = [...Map.groupBy(batch, ({ topic }) => topic)].map(([name, topicMoves]) => ({
      name,
      partitions: topicMoves.map((move) => ({ partitionIndex: move.partition, replicas: target(move) })),
    }));
    const answer = await cluster.call(
      "controller",
      "AlterPartitionReassignments",
      ADMIN_OPERATION_TIMEOUT_MS,
      true,
      topics,
    );
    if (answer.errorCode !== 0) throw new TransientError(describeErrorCode(answer.errorCode, answer.errorMessage));
    for (const { name, partitions } of answer.responses) {
      const failure = partitions.find(({ errorCode }) => !IGNORED_ERROR_CODES.includes(errorCode));
      if (!failure) continue;
      const reason = describeErrorCode(failure.errorCode, failure.errorMessage);
      throw new TransientError(`${formatTopicPartition(name, failure.partitionIndex)}: ${reason}`);
    }
  }
}
