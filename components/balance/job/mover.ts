/**
 * Executes the moves of a rebalance. It runs a few copies at a time, and starts none while the cluster is unhealthy or
 * another operation needs it.
 */

import { type ClusterState, formatTopicPartition, readClusterState } from "../../../kafka/admin/clusterState.ts";
import { readBrokerVolume } from "../../../kafka/admin/logDirs.ts";
import { addedReplicaIds, type BrokerLocation, type PartitionMove } from "../../../kafka/admin/placement.ts";
import { readThrottleRates, type ThrottleContext } from "../../../kafka/admin/throttle.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeError, isTransientError, type RetryOptions } from "../../../kafka/client/retry.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../kafka/values/units.ts";
import {
  cancelReassignments,
  ReassignmentTimeoutError,
  runReassignmentLoop,
  startReassignments,
} from "../../rollout/job/reassign/mover.ts";
import { electPreferredLeaders } from "../../rollout/job/settle/leaders.ts";
import { guardedByLease, LeaseLostError, NO_LEASE, type OperationsLease } from "../../shared/runtime/lease.ts";
import { type DeclaredVolume, formatDataSizeSettings } from "./brokerVolumes.ts";
import { findForeignThrottle } from "./otherThrottles.ts";
import { PartitionMoveQueue } from "./queue.ts";

export interface BalanceExecutionOptions {
  readonly retry: RetryOptions;
  /** The brokers that the plan was made for. */
  readonly brokers: readonly BrokerLocation[];
  /** The replication throttle in bytes per second per broker, or null for no limit. */
  readonly throttle: number | null;
  /** Returns the bytes that copies must leave free on a broker. */
  readonly keepFree: (broker: number) => number;
  /**
   * Returns whether these copies can catch up under the throttle if they run at the same time. By default they always
   * can.
   */
  readonly fitsThrottle?: (copies: readonly PartitionMove[]) => boolean;
  /** Returns the reason why the rebalance must yield to another operation, or undefined if it can continue. */
  readonly giveWay: () => Promise<string | undefined>;
  /** The Lease that the rebalance holds. By default it uses none. */
  readonly lease?: OperationsLease;
  /** The volumes of a stack with pools, so that a message can refer to the right pool's setting. */
  readonly volumes?: readonly DeclaredVolume[] | undefined;
  /** How long the cluster may be unhealthy before running copies are cancelled, in milliseconds. Defaults to 30 s. */
  readonly tolerance?: number;
  /**
   * How long running copies may continue after the deadline before they are cancelled, in milliseconds. An unattended
   * run needs this, because only a running Job releases a replica that has nearly caught up from the throttle. By
   * default the run ends at the deadline, and Kafka finishes the copies.
   */
  readonly windDownMs?: number | undefined;
}

export interface BalanceExecutionResult {
  readonly outcome: "done" | "paused" | "cancelled";
  readonly reason?: string;
  /** Set if nothing has gone wrong: another Job took the Lease, or the run wound down after it had finished a copy. */
  readonly pausedBy?: "lease" | "timeout";
  readonly partitions: number;
  readonly bytes: number;
}

const TOLERANCE_MS = 30_000;
/** The space of a moved replica becomes free only a minute later (`file.delete.delay.ms`). */
const FREE_SPACE_WAIT_MS = 120_000;
/** The time for cancelling the copies and removing the throttles at the end of a wind-down. */
const CLEANUP_MS = 120_000;
const TIMEOUT_REASON = "kafka.rebalance.timeout has expired";

/**
 * Stops a rebalance immediately. Running copies keep their throttles, and the next Job waits for the copies and removes
 * the throttles.
 */
class PausedError extends Error {}

/**
 * Returns the reason why no copy should run now, or undefined if the cluster is healthy. A copy would compete with
 * replicas that have to catch up.
 */
export function findBalanceHealthProblem({ brokers, partitions }: ClusterState, replicas: number): string | undefined {
  if (brokers.length !== replicas) return `${pluralize(brokers.length, "broker")} up, expected ${replicas}`;
  const behind = partitions
    .filter(({ moving, isr, target }) => !moving && isr.length < target.length)
    .map(({ topic, partition }) => formatTopicPartition(topic, partition));
  return behind.length > 0
    ? `${pluralize(behind.length, "partition")} under-replicated: ${summarizeList(behind)}`
    : undefined;
}

/**
 * Executes the moves. Even with no moves, it waits for running reassignments, elects the preferred leaders and removes
 * the throttles.
 */
export async function executeBalancePlan(
  cluster: KafkaClusterClient,
  moves: readonly PartitionMove[],
  options: BalanceExecutionOptions,
): Promise<BalanceExecutionResult> {
  const { throttle, windDownMs, tolerance = TOLERANCE_MS, lease = NO_LEASE } = options;
  const { deadline } = options.retry;
  const retry = {
    ...options.retry,
    deadline: windDownMs === undefined ? deadline : deadline + windDownMs + CLEANUP_MS,
  };
  const cancelAt = deadline + (windDownMs ?? Number.POSITIVE_INFINITY);
  const maxBytesPerRun = ((throttle ?? Number.POSITIVE_INFINITY) * (cancelAt - Date.now())) / 1000;
  const guarded = guardedByLease(cluster, lease);
  const queue = new PartitionMoveQueue(moves, options.brokers, Date.now());
  // This is the only change that needs no Lease, because it only takes back what this run has started.
  const cancelOwnCopies = async (): Promise<PartitionMove[]> => {
    const state = await readClusterState(cluster);
    queue.update(state, Date.now());
    const copies = queue.cancellable(state);
    await cancelReassignments(cluster, copies);
    return copies;
  };
  const finish = (outcome: BalanceExecutionResult["outcome"], reason?: string): BalanceExecutionResult => {
    if (queue.skipped.length > 0)
      retry.say(`skipped, because someone else changed them in the meantime: ${summarizeList(queue.skipped)}`);
    return { outcome, ...(reason === undefined ? {} : { reason }), partitions: queue.moved, bytes: queue.copied };
  };
  let [healthyAt, busyAt] = [Date.now(), Date.now()];
  let lastProblem: string | undefined;
  let cancelled: string | undefined;
  const progress = { hasWoundDown: false };
  /** The copies that started first, and so have had the whole run. */
  let firstCopies: readonly PartitionMove[] = [];
  const windDown = async (now: number): Promise<readonly PartitionMove[]> => {
    if (queue.running.length > 0 && now <= cancelAt) return queue.running;
    // Every later run would start and cancel these copies again.
    const tooLong = (await cancelOwnCopies()).filter(
      (copy) => firstCopies.includes(copy) || copy.bytes > maxBytesPerRun,
    );
    if (tooLong.length > 0) cancelled = describeTooLongCopies(tooLong);
    progress.hasWoundDown = true;
    return [];
  };
  const step = async (state: ClusterState, run: ThrottleContext) => {
    if (cancelled !== undefined || progress.hasWoundDown) return [];
    const now = Date.now();
    const isWindingDown = windDownMs !== undefined && now > deadline;
    queue.update(state, now);
    const yieldReason = await options.giveWay();
    if (yieldReason !== undefined) throw new PausedError(yieldReason);

    // A failure is not retried with the same state, because a crashed broker stays listed for a few seconds and may
    // never answer again.
    const problem =
      (await catchTransientError(lease.confirm())) ??
      findBalanceHealthProblem(state, options.brokers.length) ??
      (isWindingDown ? undefined : await catchTransientError(startNextMoves(guarded, state, queue, options, run)));
    if (firstCopies.length === 0) firstCopies = queue.running.filter((move) => addedReplicaIds(move).length > 0);
    if (problem !== undefined && problem !== lastProblem) retry.say(problem);
    lastProblem = problem;
    if (problem === undefined) healthyAt = now;
    else if (now - healthyAt > tolerance) {
      await cancelOwnCopies();
      cancelled = problem;
    }
    const pending = queue.open(state);
    if (isWindingDown && cancelled === undefined && pending.length > 0) return windDown(now);
    if (problem !== undefined || queue.running.length > 0 || state.partitions.some(({ moving }) => moving))
      busyAt = now;
    else if (now - busyAt > FREE_SPACE_WAIT_MS && pending.length > 0)
      cancelled = `not enough free disk space for ${pluralize(pending.length, "partition")}; raise ${formatDataSizeSettings(options.volumes, queue.receivers)}`;
    return pending;
  };
  try {
    await runReassignmentLoop(guarded, { retry, throttle, keepsForeignRates: true }, step);
    if (cancelled === undefined && !progress.hasWoundDown) await electPreferredLeaders(guarded, retry);
  } catch (error) {
    const pause = (reason: string, cause: Pick<BalanceExecutionResult, "pausedBy"> = {}): BalanceExecutionResult =>
      cancelled === undefined ? { ...finish("paused", reason), ...cause } : finish("cancelled", cancelled);
    if (error instanceof LeaseLostError) {
      // The new holder would otherwise wait for these copies. The throttles stay, because it may already rely on them.
      const failure = await catchTransientError(cancelOwnCopies());
      if (failure !== undefined) retry.say(`could not cancel the running copies, so Kafka finishes them: ${failure}`);
      return pause(error.message, { pausedBy: "lease" });
    }
    if (error instanceof PausedError) return finish("paused", error.message);
    if (error instanceof ReassignmentTimeoutError) return pause(TIMEOUT_REASON);
    throw error;
  }
  if (cancelled !== undefined) return finish("cancelled", cancelled);
  if (!progress.hasWoundDown) return finish("done");
  const isRoutine = queue.finishedCopies > 0 && lastProblem === undefined;
  return { ...finish("paused", lastProblem ?? TIMEOUT_REASON), ...(isRoutine && { pausedBy: "timeout" }) };
}

function describeTooLongCopies(copies: readonly PartitionMove[]): string {
  const names = copies.map(
    ({ topic, partition, bytes }) => `${formatTopicPartition(topic, partition)} (${formatBytes(bytes)})`,
  );
  return `a whole run is too short to copy ${summarizeList(names)}; raise kafka.rebalance.timeout or kafka.rebalance.throttle, and run \`up\``;
}

/** Returns the message of a transient error, or undefined if the attempt succeeded. Other errors are rethrown. */
async function catchTransientError(attempt: Promise<unknown>): Promise<string | undefined> {
  try {
    await attempt;
    return undefined;
  } catch (error) {
    if (!isTransientError(error)) throw error;
    return describeError(error);
  }
}

async function startNextMoves(
  cluster: KafkaClusterClient,
  state: ClusterState,
  queue: PartitionMoveQueue,
  options: BalanceExecutionOptions,
  run: ThrottleContext,
): Promise<void> {
  const volumes = await Promise.all(state.brokers.map((broker) => readBrokerVolume(cluster, broker, false)));
  const room = volumes.flatMap((volume) =>
    volume ? [[volume.id, volume.free - options.keepFree(volume.id)] as const] : [],
  );
  const steps = queue.next(state, new Map(room), options.fitsThrottle);
  if (steps.some((step) => addedReplicaIds(step).length > 0)) {
    // An administrator may have changed the rate since the balance began.
    const foreign = findForeignThrottle(await readThrottleRates(cluster, state.brokers), options.throttle);
    if (foreign !== undefined) throw new PausedError(foreign);
  }
  await startReassignments(cluster, state, steps, options.throttle, run);
  queue.begun(steps, Date.now());
  for (const { topic, partition, from, replicas, bytes } of steps.filter((step) => addedReplicaIds(step).length > 0))
    options.retry.say(
      `~ ${formatTopicPartition(topic, partition)}  [${from.join(", ")}] → [${replicas.join(", ")}]  ${formatBytes(bytes)}`,
    );
}
