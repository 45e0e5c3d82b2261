/** Changes the replication factor of topics, after checking that the brokers can hold the replicas. */

import { readLoadForMoves } from "../../../../kafka/admin/clusterLoad.ts";
import { type ClusterState, formatTopicPartition, readClusterState } from "../../../../kafka/admin/clusterState.ts";
import { findDiskSpaceShortages } from "../../../../kafka/admin/logDirs.ts";
import { addedReplicaIds, type PartitionMove } from "../../../../kafka/admin/placement.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { planReplicationFactors } from "../planner/plan.ts";
import { describeCordonedBroker, findCordonedBrokers, markCordonedBrokers } from "./cordon.ts";
import type { ReassignmentOptions } from "./mover.ts";
import { type BrokerDrainOptions, reassignAndWait } from "./reassign.ts";
import { findDownBrokers } from "./registered.ts";
import { ReplicationThrottleBudget } from "./throttledWrites.ts";

const DISK_SPACE_REMEDY =
  "raise kafka.storage.data (or storage.data in the pools of these brokers) in a separate deployment first, or shorten retention; if the disk is shared with other data, allow the rule preflight";

export type ReplicationFactorByTopic = ReadonlyMap<string, number>;

type Limits = Partial<Pick<ReassignmentOptions, "throttle" | "keepFree">>;

interface FactorPlan {
  readonly moves: readonly PartitionMove[];
  /** Why the brokers that are up cannot carry out the plan, with the remedy. */
  readonly unavailable?: string | undefined;
  /** Why the new replicas could end up in the wrong zones, with the remedy. */
  readonly misplaced?: string | undefined;
  /** Why the volumes or the throttle are too small for the plan, with the remedy. */
  readonly tooTight?: string | undefined;
}

async function planFactorChange(
  cluster: KafkaClusterClient,
  factors: ReplicationFactorByTopic,
  limits: Limits,
): Promise<FactorPlan> {
  if (factors.size === 0) return { moves: [] };
  const state = await readClusterState(cluster);
  const { brokers, volumes, partitions } = await readLoadForMoves(cluster, state, limits.throttle);
  const cordoned = await findCordonedBrokers(cluster, state.brokers);
  const { moves, impossible } = planReplicationFactors(markCordonedBrokers(brokers, cordoned), partitions, factors);
  if (impossible.length > 0) {
    const names = impossible.map(
      ({ topic, partition }) => `${formatTopicPartition(topic, partition)} × ${factors.get(topic) ?? 0}`,
    );
    const usable = pluralize(brokers.length - cordoned.length, "usable broker");
    const found = `${pluralize(names.length, "partition")} with a higher replication factor than the ${usable}: ${summarizeList(names)}`;
    const remedy = "bring more brokers up, or set a lower replicationFactor";
    return { moves, unavailable: [found, remedy, ...cordoned.map(describeCordonedBroker)].join("; ") };
  }
  const down = moves.length > 0 ? await findDownBrokers(cluster, state) : [];
  const full = findDiskSpaceShortages(volumes, moves, limits.keepFree);
  return {
    moves,
    unavailable: findMovesStuckOnDownBrokers(moves, down) ?? findLeaderlessMoves(moves, state),
    misplaced: findMisplacementRisk(moves, down),
    tooTight:
      full.length > 0
        ? `not enough disk space for more replicas: ${summarizeList(full)}; ${DISK_SPACE_REMEDY}`
        : new ReplicationThrottleBudget(partitions).problem(moves, limits.throttle),
  };
}

const describeDownBrokers = (ids: readonly number[]): string =>
  ids.length === 1 ? `broker ${ids.join()} is down` : `brokers ${ids.join(", ")} are down`;

function findMisplacementRisk(moves: readonly PartitionMove[], down: readonly number[]): string | undefined {
  if (down.length === 0 || !moves.some((move) => addedReplicaIds(move).length > 0)) return undefined;
  return (
    `${describeDownBrokers(down)}, so new replicas could permanently share a zone with others of their partition, or crowd the other brokers; ` +
    "bring all brokers up first, or allow the rule preflight to place the replicas on the brokers that are up"
  );
}

/** With eligible leader replicas (Kafka 4.1), an offline partition has an empty ISR, so the planner cannot tell which replica is complete. */
function findLeaderlessMoves(moves: readonly PartitionMove[], { partitions }: ClusterState): string | undefined {
  const offline = new Set(
    partitions.filter(({ leader }) => leader < 0).map((entry) => formatTopicPartition(entry.topic, entry.partition)),
  );
  const names = moves
    .map(({ topic, partition }) => formatTopicPartition(topic, partition))
    .filter((name) => offline.has(name));
  if (names.length === 0) return undefined;
  return `Kafka cannot reassign ${pluralize(names.length, "partition")} without a leader: ${summarizeList(names)}; bring their brokers up first`;
}

/** Kafka completes a reassignment to fewer replicas only when all remaining replicas are in sync. */
function findMovesStuckOnDownBrokers(moves: readonly PartitionMove[], down: readonly number[]): string | undefined {
  const stuck = moves.filter(
    ({ from, replicas }) => replicas.length < from.length && replicas.some((id) => down.includes(id)),
  );
  if (stuck.length === 0) return undefined;
  const names = summarizeList(stuck.map(({ topic, partition }) => formatTopicPartition(topic, partition)));
  return (
    `${describeDownBrokers(down)}, and ${pluralize(stuck.length, "partition")} would keep a replica there, so Kafka could not complete the change: ` +
    `${names}; bring the brokers up first`
  );
}

/**
 * Returns the reason why these replication factors cannot be applied, with the remedy, or undefined if they can. It
 * changes nothing.
 * @param checkCapacity whether to check that all brokers are up for new replicas, and that the volumes and the throttle
 * are large enough
 */
export async function findReplicationFactorBlocker(
  cluster: KafkaClusterClient,
  factors: ReplicationFactorByTopic,
  checkCapacity: boolean,
  limits: Limits = {},
): Promise<string | undefined> {
  const { unavailable, misplaced, tooTight } = await planFactorChange(cluster, factors, limits);
  return unavailable ?? (checkCapacity ? (misplaced ?? tooTight) : undefined);
}

/**
 * Applies the replication factors, and waits until all replicas are in sync and no partition is moving. Moves that an
 * earlier run started continue.
 */
export async function applyReplicationFactors(
  cluster: KafkaClusterClient,
  factors: ReplicationFactorByTopic,
  options: ReassignmentOptions & Pick<BrokerDrainOptions, "asTheyAre">,
): Promise<void> {
  const planned = await retryUntilDeadline("the replica assignments", options.retry, async () => {
    const { moves, unavailable, misplaced } = await planFactorChange(cluster, factors, {});
    const problem = unavailable ?? (options.asTheyAre ? undefined : misplaced);
    // The earlier check found no problem, so a broker has only just gone down and may come back.
    if (problem !== undefined) throw new TransientError(problem);
    return moves;
  });
  await reassignAndWait(cluster, planned, {
    ...options,
    purpose: `${describeDirection(planned)} the replication factor`,
  });
}

/** The moves of an earlier run are not in the plan, so an empty plan has no known direction. */
function describeDirection(moves: readonly PartitionMove[]): string {
  const directions = new Set(moves.map(({ replicas, from }) => Math.sign(replicas.length - from.length)));
  if (directions.size !== 1 || directions.has(0)) return "Changing";
  return directions.has(1) ? "Raising" : "Lowering";
}
