/**
 * The partition moves of a deployment, which drain removed brokers and fill new brokers. If the throttle allows it, the
 * whole plan is submitted at once, so that Kafka finishes it even if the Job is interrupted.
 */

import { VERIFY_TOPIC } from "../../../../kafka/access/platformUsers.ts";
import { readClusterLoad, readLoadForMoves } from "../../../../kafka/admin/clusterLoad.ts";
import { type ClusterState, formatTopicPartition, readClusterState } from "../../../../kafka/admin/clusterState.ts";
import { findBrokersWithoutRoom } from "../../../../kafka/admin/logDirs.ts";
import type { PartitionMove, PartitionPlacement, PlacementPlan } from "../../../../kafka/admin/placement.ts";
import type { ThrottleContext } from "../../../../kafka/admin/throttle.ts";
import { fetchApiVersions, type KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { METADATA_VERSION_FEATURE } from "../../../../kafka/features.ts";
import { sum } from "../../../../kafka/values/lists.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../../kafka/values/units.ts";
import { planDrain, planScaleUp } from "../planner/plan.ts";
import { describeCordonedBroker, findCordonedBrokers, markCordonedBrokers } from "./cordon.ts";
import { type ReassignmentOptions, runReassignmentLoop, startReassignments } from "./mover.ts";
import { findPendingExpansion, withExpandedCapacity } from "./newVolumeSizes.ts";
import { listOfflinePartitions } from "./offline.ts";
import { declaredBytesById, formatVolumeSizeSettings, type RemainingBrokers, remainingBrokerIds } from "./remaining.ts";
import { ReplicationThrottleBudget } from "./throttledWrites.ts";

export interface BrokerDrainOptions extends ReassignmentOptions {
  /**
   * If true, disk space and the throttle are not checked, and brokers that are down are not waited for. Defaults to
   * false.
   */
  readonly asTheyAre?: boolean;
  /**
   * If true, partitions are left alone if they are only on removed brokers that have stopped, or if too few brokers are
   * up for their replicas. Defaults to false.
   */
  readonly skipsUnmovable?: boolean;
  /** How far a broker's metadata may lag behind the controller, in milliseconds. Defaults to 5 s. */
  readonly lag?: number | undefined;
}

const LAG_MS = 5_000;
/**
 * The Job that expands volumes runs at the same time as the Job that spreads replicas, so it gets this long to finish.
 */
const VOLUME_GROWTH_WAIT_MS = 300_000;
/** The disk guard expands the claim of a new broker to the size of the others, which can take a cloud provider many minutes. */
const GUARD_EXPANSION_WAIT_MS = 1_200_000;

/** Deleting a topic is no remedy, because the list may contain Kafka's own topics or those of a component. */
const TOO_FEW_BROKERS_REMEDY =
  "keep more brokers, or first lower the replication factor in a separate deployment that allows the rule replication-factor-changed: " +
  "Kafka's and the platform's own topics follow kafka.replicationFactor, and a topic that was created by hand must be declared in topics.items";

/** Thrown if the requested reassignment cannot be done at all. */
export class ImpossibleReassignmentError extends Error {}

/**
 * Moves every replica off the brokers that are being removed, and waits until those brokers are empty.
 * @returns the number of partitions that were moved
 * @throws ImpossibleReassignmentError if too few brokers remain for a partition, if they lack disk space, or if the
 * throttle is too low
 * @throws TransientError at the deadline
 */
export async function drainBrokers(
  cluster: KafkaClusterClient,
  remaining: RemainingBrokers,
  options: BrokerDrainOptions,
): Promise<number> {
  const { lag = LAG_MS } = options;
  const remainingIds = remainingBrokerIds(remaining);
  const isLeaving = (id: number) => !remainingIds.includes(id);
  const startedMoves = new Map<string, readonly number[]>();
  const unplaced: PartitionPlacement[] = [];
  let idleSince = new Map<string, number>();
  const purpose = "Moving replicas off the removed brokers";
  await runReassignmentLoop(cluster, { ...options, purpose }, async (state, run) => {
    const onLeaving = state.partitions.filter(({ replicas, target }) => [...replicas, ...target].some(isLeaving));
    const unmovable = options.skipsUnmovable ? [...listOfflinePartitions(state, remainingIds), ...unplaced] : [];
    const skipped = new Set(unmovable.map(({ topic, partition }) => formatTopicPartition(topic, partition)));
    const pending = onLeaving.filter(({ topic, partition }) => !skipped.has(formatTopicPartition(topic, partition)));
    idleSince = trackIdleSince(idleSince, pending);
    // A broker may still list both the old and the new replicas of a move that the controller has finished. This run
    // recognises its own moves. For the moves of an earlier run it must wait, unless the partition shows no sign of one.
    const now = Date.now();
    const untouched = pending.filter(
      ({ topic, partition }) => !startedMoves.has(formatTopicPartition(topic, partition)),
    );
    const atRest = await findPartitionsAtRest(cluster, untouched);
    const isKnown = ({ topic, partition, replicas: listed }: PartitionPlacement) => {
      const name = formatTopicPartition(topic, partition);
      const isLate = listed.some(isLeaving) && startedMoves.get(name)?.every((id) => listed.includes(id));
      return !isLate && (atRest.has(name) || now - (idleSince.get(name) ?? 0) >= lag) && !skipped.has(name);
    };
    if (!pending.some((entry) => entry.target.some(isLeaving) && isKnown(entry))) return pending;
    const { brokers, volumes, partitions } = await readLoadForMoves(
      cluster,
      state,
      options.throttle,
      declaredBytesById(remaining),
    );
    const cordoned = await findCordonedBrokers(
      cluster,
      state.brokers.filter(({ id }) => !isLeaving(id)),
    );
    const live = markCordonedBrokers(brokers, cordoned).filter(({ id }) => !isLeaving(id));
    const { moves, impossible } = shrinkVerifyTopic(
      planDrain(live, partitions.filter(isKnown), isLeaving),
      remainingIds,
    );
    if (impossible.length > 0 && live.length < remainingIds.length && !options.asTheyAre) {
      throw new TransientError(
        `${live.length}/${remainingIds.length} remaining brokers are up, which is too few to take over the replicas`,
      );
    }
    if (options.skipsUnmovable) unplaced.push(...impossible);
    else if (impossible.length > 0) {
      const names = impossible.map(
        ({ topic, partition, replicas: all }) => `${formatTopicPartition(topic, partition)} × ${all.length}`,
      );
      const usable = pluralize(live.length - cordoned.length, "remaining usable broker");
      const found = `${pluralize(impossible.length, "partition")} with more replicas than the ${usable}: ${summarizeList(names)}`;
      throw new ImpossibleReassignmentError(
        [found, TOO_FEW_BROKERS_REMEDY, ...cordoned.map(describeCordonedBroker)].join("; "),
      );
    }
    const full = options.asTheyAre ? [] : findBrokersWithoutRoom(volumes, moves, options.keepFree);
    if (full.length > 0) {
      const settings = formatVolumeSizeSettings(
        remaining,
        full.map(({ id }) => id),
      );
      const remedy = `raise ${settings} in a separate deployment first, keep more brokers, or shorten retention; if the disk is shared with other data, allow the rule preflight`;
      throw new ImpossibleReassignmentError(
        `not enough disk space on the remaining brokers: ${summarizeList(full.map(({ message }) => message))}; ${remedy}`,
      );
    }
    const tooSlow = options.asTheyAre
      ? undefined
      : new ReplicationThrottleBudget(partitions).problem(moves, options.throttle);
    if (tooSlow !== undefined) throw new ImpossibleReassignmentError(tooSlow);
    await announceAndStart(cluster, state, moves, options, run);
    for (const { topic, partition, replicas: target } of moves) {
      startedMoves.set(formatTopicPartition(topic, partition), target);
      idleSince.delete(formatTopicPartition(topic, partition));
    }
    return pending;
  });
  return startedMoves.size;
}

/** No setting lowers the replication factor of the topic of `verify`, so it gets one replica on each remaining broker. */
function shrinkVerifyTopic({ moves, impossible }: PlacementPlan, remainingIds: readonly number[]): PlacementPlan {
  const tooWide = impossible.filter(
    ({ topic, replicas }) => topic === VERIFY_TOPIC && replicas.length > remainingIds.length,
  );
  const shrunk = tooWide.map(({ topic, partition, replicas }) => ({
    topic,
    partition,
    from: replicas,
    replicas: remainingIds,
    bytes: 0,
  }));
  return { moves: [...moves, ...shrunk], impossible: impossible.filter((entry) => !tooWide.includes(entry)) };
}

/**
 * Returns the names of the partitions whose listed replicas cannot be a mixture of old and new replicas. A KRaft
 * controller ends a move in the same record that puts the last replica in sync, so even stale metadata never shows a
 * moving partition with all replicas in sync. With ZooKeeper, these are two steps.
 */
async function findPartitionsAtRest(
  cluster: KafkaClusterClient,
  partitions: ClusterState["partitions"],
): Promise<Set<string>> {
  const inSync = partitions.filter(({ moving, replicas, isr }) => !moving && replicas.every((id) => isr.includes(id)));
  if (inSync.length === 0) return new Set();
  const { finalizedFeatures } = await fetchApiVersions(cluster);
  const isKraft = (finalizedFeatures ?? []).some(({ name }) => name === METADATA_VERSION_FEATURE);
  return new Set(isKraft ? inSync.map(({ topic, partition }) => formatTopicPartition(topic, partition)) : []);
}

/** Returns, for each partition that is not being reassigned, the time at which it was first seen idle. */
function trackIdleSince(
  before: ReadonlyMap<string, number>,
  partitions: ClusterState["partitions"],
): Map<string, number> {
  const names = partitions
    .filter(({ moving }) => !moving)
    .map(({ topic, partition }) => formatTopicPartition(topic, partition));
  return new Map(names.map((name) => [name, before.get(name) ?? Date.now()]));
}

/**
 * Moves a fair share of replicas onto the new brokers, using a single plan. It waits for a while if their volumes are
 * about to be expanded.
 * @returns the number of partitions that were moved
 * @throws TransientError if the brokers lack disk space for the moves, or at the deadline
 * @throws ImpossibleReassignmentError if the throttle is too low for a single partition
 */
export async function spreadOntoNewBrokers(
  cluster: KafkaClusterClient,
  remaining: RemainingBrokers,
  joined: readonly number[],
  options: ReassignmentOptions,
): Promise<number> {
  const { retry } = options;
  const remainingIds = remainingBrokerIds(remaining);
  const start = Date.now();
  const growth = { ...retry, deadline: Math.min(retry.deadline, start + VOLUME_GROWTH_WAIT_MS) };
  const batches = await retryUntilDeadline("disk space on the new brokers", growth, async () => {
    const state = await readClusterState(cluster);
    const { brokers, volumes, partitions } = await readClusterLoad(cluster, state, declaredBytesById(remaining));
    const live = markCordonedBrokers(brokers, await findCordonedBrokers(cluster, state.brokers)).filter(({ id }) =>
      remainingIds.includes(id),
    );
    if (live.length < remainingIds.length)
      throw new TransientError(`${live.length}/${remainingIds.length} brokers are up`);
    const planned = planScaleUp(withExpandedCapacity(live, joined, remaining), partitions, joined);
    // The new brokers are already running, so failing now would leave the deployment half applied. Busy partitions move
    // in batches instead.
    const writes = new ReplicationThrottleBudget(partitions);
    const orderedBatches = writes.batches(planned, options.throttle);
    const [tooSlow] = orderedBatches.flatMap((batch) => writes.problem(batch, options.throttle) ?? []);
    if (tooSlow !== undefined) throw new ImpossibleReassignmentError(tooSlow);
    const full = findBrokersWithoutRoom(volumes, planned, options.keepFree);
    if (full.length === 0) return orderedBatches;
    const pending = findPendingExpansion(volumes, joined, remaining);
    if (pending !== undefined) growth.deadline = Math.min(retry.deadline, start + GUARD_EXPANSION_WAIT_MS);
    const settings = formatVolumeSizeSettings(
      remaining,
      (pending ? [pending] : full).map(({ id }) => id),
    );
    const remedy =
      pending === undefined
        ? `raise ${settings}`
        : `the new volumes have not been expanded to the ${formatBytes(pending.size)} of the others yet. If that does not happen, ` +
          `read the log of kafka-disk-guard and the events of the claims, raise ${settings} to that size`;
    throw new TransientError(
      `not enough disk space to spread the partitions evenly: ${summarizeList(full.map(({ message }) => message))}; ${remedy}, or set kafka.rebalance.onScaleUp=leave`,
    );
  });
  for (const [index, batch] of batches.entries()) {
    const position = batches.length > 1 ? ` (batch ${index + 1} of ${batches.length})` : "";
    await reassignAndWait(cluster, batch, { ...options, purpose: `Moving replicas to the new brokers${position}` });
  }
  return sum(batches.map(({ length }) => length));
}

/** Starts the moves and waits until no partition is moving, including reassignments that were already running. */
export async function reassignAndWait(
  cluster: KafkaClusterClient,
  moves: readonly PartitionMove[],
  options: ReassignmentOptions,
): Promise<void> {
  let waiting = moves;
  await runReassignmentLoop(cluster, options, async (state, run) => {
    await announceAndStart(cluster, state, waiting, options, run);
    const pending = [...waiting, ...state.partitions.filter(({ moving }) => moving)];
    waiting = [];
    return pending;
  });
}

async function announceAndStart(
  cluster: KafkaClusterClient,
  state: ClusterState,
  moves: readonly PartitionMove[],
  { retry, throttle = null }: ReassignmentOptions,
  run: ThrottleContext,
): Promise<void> {
  if (moves.length === 0) return;
  const limit = throttle === null ? "" : `, at most ${formatBytes(throttle)}/s per broker`;
  retry.say(
    `moving ${pluralize(moves.length, "partition")}, ${formatBytes(sum(moves.map(({ bytes }) => bytes)))}${limit}`,
  );
  try {
    await startReassignments(cluster, state, moves, throttle, run);
  } catch (error) {
    if (error instanceof TransientError && error.message.includes("are cordoned"))
      await assertNoCordonedTargets(cluster, state, moves);
    throw error;
  }
}

/** A retry helps only if the cordon has been removed, and the controller has not learnt of that yet. */
async function assertNoCordonedTargets(
  cluster: KafkaClusterClient,
  { brokers }: ClusterState,
  moves: readonly PartitionMove[],
): Promise<void> {
  const targets = brokers.filter(({ id }) => moves.some(({ replicas }) => replicas.includes(id)));
  const cordoned = await findCordonedBrokers(cluster, targets);
  if (cordoned.length === 0) return;
  const names = moves
    .filter(({ replicas }) => replicas.some((id) => cordoned.includes(id)))
    .map(({ topic, partition }) => formatTopicPartition(topic, partition));
  const found = `Kafka cannot reassign ${pluralize(names.length, "partition")} with a replica on a cordoned broker: ${summarizeList(names)}`;
  const started = names.length < moves.length ? ["Kafka finishes the other moves that it has accepted"] : [];
  throw new ImpossibleReassignmentError([found, ...started, ...cordoned.map(describeCordonedBroker)].join("; "));
}
