/**
 * Plans which replicas to move for a rebalance, a scale-up, a scale-down or a new replication factor. These functions
 * are pure. A plan never puts two replicas of a partition on one broker, and never leaves a partition in fewer racks
 * than necessary.
 */

import type {
  BalanceGoals,
  BalancePlan,
  BrokerCapacity,
  BrokerLoad,
  PartitionLoad,
  PartitionMove,
  PlacementPlan,
} from "../../../../kafka/admin/placement.ts";
import { sum } from "../../../../kafka/values/lists.ts";
import { brokerLimitViolation, type PlannedBroker, ReplicaAssignment } from "./assignment.ts";
import { balanceLeaders, balanceLeadersOfMovedPartitions, leaderOutboundRate, partitionsLedBy } from "./leaders.ts";
import { minBytesToCopy, setBrokerLoadLimits } from "./limits.ts";
import { placeReplicas, removeExcessReplicas } from "./place.ts";
import { countRepairedReplicas, findUnevenlySpreadPartitions, repairRackSpread } from "./racks.ts";
import { MOVE_OVERHEAD_BYTES, moveUntilWithinLimits } from "./relieve.ts";
import { isUsefulMove, spreadReplicasByTopic } from "./spread.ts";
import { dropUnneededMoves } from "./trim.ts";

/** Broker traffic below this rate never triggers a move. */
export const MIN_BALANCE_BYTES_PER_SEC = 2 ** 20;
/** A new broker is filled to within 10 % of the average, even if the cluster holds very little data. */
const SCALE_UP_GOALS: BalanceGoals = { within: 0.1, fill: 0.9, minDisk: 0, minRate: MIN_BALANCE_BYTES_PER_SEC };
/**
 * Replicas can only move whole, so a plan may leave a broker this far outside its limits without reporting it as
 * unbalanced.
 */
const UNBALANCED_TOLERANCE = 0.01;
const DEFAULT_KEEP_FREE = 0.1;

/**
 * Plans the moves that repair the spread over racks, and then even out disk usage and traffic.
 * @param brokers all brokers that hold replicas or can receive them
 */
export function planBalance(
  brokers: readonly BrokerCapacity[],
  partitions: readonly PartitionLoad[],
  goals: BalanceGoals,
): BalancePlan {
  return planAfterRackRepair(new ReplicaAssignment(brokers, partitions), goals, (assignment) => {
    moveUntilWithinLimits(assignment);
    dropUnneededMoves(assignment);
    // These moves may have made room for a repair that did not fit before.
    repairRackSpread(assignment, goals.keepFree ?? DEFAULT_KEEP_FREE);
    balanceLeaders(assignment, goals);
  });
}

/** Plans only the moves that repair the spread over racks. All other partitions stay as they are. */
export function planRackRepair(
  brokers: readonly BrokerCapacity[],
  partitions: readonly PartitionLoad[],
  goals: BalanceGoals,
): BalancePlan {
  return planAfterRackRepair(new ReplicaAssignment(brokers, partitions), goals, balanceLeadersOfMovedPartitions);
}

function planAfterRackRepair(
  assignment: ReplicaAssignment,
  goals: BalanceGoals,
  planFurtherMoves: (assignment: ReplicaAssignment) => void,
): BalancePlan {
  setBrokerLoadLimits(assignment, goals);
  const before = summarizeLoads(assignment);
  const uneven = findUnevenlySpreadPartitions(assignment);
  repairRackSpread(assignment, goals.keepFree ?? DEFAULT_KEEP_FREE);
  // The loads that the brokers can reach depend on how many partitions have a replica in every rack.
  setBrokerLoadLimits(assignment, goals);
  const leastAfterRepair = minBytesToCopy(assignment);
  planFurtherMoves(assignment);

  const moves = assignment.moves();
  const repairBytes = sum(uneven.map((item) => item.size * countRepairedReplicas(item)));
  const rackRepair = {
    partitions: uneven.filter((item) => countRepairedReplicas(item) > 0).length,
    bytes: repairBytes,
    blocked: findUnevenlySpreadPartitions(assignment).length,
  };
  return {
    moves,
    bytes: sum(moves.map(({ bytes }) => bytes)),
    // Another choice of brokers for the repair could have saved at most the repair's own bytes.
    leastBytes: Math.max(repairBytes, leastAfterRepair - repairBytes),
    before,
    after: summarizeLoads(assignment),
    unbalanced: assignment.nodes
      .filter((node) => brokerLimitViolation(node) > UNBALANCED_TOLERANCE)
      .map(({ broker }) => broker.id),
    ...(uneven.length > 0 ? { rackRepair } : {}),
  };
}

/**
 * Plans the moves that give new brokers their share of every topic and of the leaders. Large partitions move only to
 * the new brokers, and only until all brokers are within their limits. Small partitions move until the brokers' counts
 * differ by at most one.
 */
export function planScaleUp(
  brokers: readonly BrokerCapacity[],
  partitions: readonly PartitionLoad[],
  joined: readonly number[],
): PartitionMove[] {
  // Ignore file system overhead, because in a small cluster it would make an empty volume look as if it already had its
  // share.
  const [large, small] = splitBySize(
    brokers.map((broker) => ({ ...broker, other: 0 })),
    partitions,
  );
  setBrokerLoadLimits(large, SCALE_UP_GOALS);
  const hasJoined = ({ broker }: PlannedBroker) => joined.includes(broker.id);
  for (const node of large.nodes) node.maxReplicas = hasJoined(node) ? Number.POSITIVE_INFINITY : 0;
  // Spread topic by topic as long as that copies little more than necessary. Then move whichever replicas fit best.
  spreadReplicasByTopic(large, large.nodes.filter(hasJoined), isUsefulMove);
  moveUntilWithinLimits(large);
  balanceLeadersOfMovedPartitions(large);
  balanceLeaders(large, SCALE_UP_GOALS);

  spreadReplicasByTopic(small, small.nodes, (_, from, to) => from.held.size - to.held.size > 1);
  balanceLeadersOfMovedPartitions(small);
  return [...large.moves(), ...small.moves()];
}

/**
 * Plans to move every replica off the brokers that are being removed. No other replica moves, so no plan could copy
 * less.
 * @param brokers the remaining brokers that are up. A broker that is only down keeps its replicas.
 * @param isLeaving returns whether a broker is being removed or has been removed
 */
export function planDrain(
  brokers: readonly BrokerCapacity[],
  partitions: readonly PartitionLoad[],
  isLeaving: (id: number) => boolean,
): PlacementPlan {
  return withNewReplicas(
    brokers,
    partitions,
    ({ replicas }) => replicas.flatMap((id, at) => (isLeaving(id) ? [at] : [])),
    {
      after: balanceLeadersOfMovedPartitions,
    },
  );
}

/**
 * Plans to add or remove replicas so that each partition matches its topic's replication factor. Existing replicas do
 * not move.
 * @param brokers the brokers that are up
 * @param factors the replication factor for each topic. Topics that are not listed stay unchanged.
 */
export function planReplicationFactors(
  brokers: readonly BrokerCapacity[],
  partitions: readonly PartitionLoad[],
  factors: ReadonlyMap<string, number>,
): PlacementPlan {
  const targetFactor = ({ topic, replicas }: PartitionLoad) => factors.get(topic) ?? replicas.length;
  const positions = (partition: PartitionLoad) =>
    Array.from({ length: targetFactor(partition) }, (_, at) => at).slice(partition.replicas.length);
  // Remove replicas first, so that the freed space is available to the new replicas.
  const before = (assignment: ReplicaAssignment) => {
    for (const item of assignment.items) removeExcessReplicas(assignment, item, targetFactor(item.partition));
  };
  return withNewReplicas(brokers, partitions, positions, { before });
}

/** @param positions returns the positions in a partition's replica list that need a broker */
function withNewReplicas(
  brokers: readonly BrokerCapacity[],
  partitions: readonly PartitionLoad[],
  positions: (partition: PartitionLoad) => number[],
  { before, after }: Partial<Record<"before" | "after", (assignment: ReplicaAssignment) => void>>,
): PlacementPlan {
  const up = new Set(brokers.filter(({ isCordoned }) => !isCordoned).map(({ id }) => id));
  const fits = (partition: PartitionLoad) =>
    positions(partition).length <= up.size - partition.replicas.filter((id) => up.has(id)).length;
  const moves = splitBySize(brokers, partitions.filter(fits)).flatMap((assignment) => {
    before?.(assignment);
    placeReplicas(
      assignment,
      assignment.items.flatMap((item) => positions(item.partition).map((at) => ({ item, at }))),
    );
    after?.(assignment);
    return assignment.moves();
  });
  return { moves, impossible: partitions.filter((partition) => !fits(partition)) };
}

/**
 * Small partitions are planned by count, because they cost almost nothing to move and their current size does not
 * predict their future size.
 */
function splitBySize(
  brokers: readonly BrokerCapacity[],
  partitions: readonly PartitionLoad[],
): [large: ReplicaAssignment, small: ReplicaAssignment] {
  const large = partitions.filter(({ size }) => size > MOVE_OVERHEAD_BYTES);
  const small = partitions.filter(({ size }) => size <= MOVE_OVERHEAD_BYTES);
  return [new ReplicaAssignment(brokers, large), new ReplicaAssignment(brokers, small, true)];
}

/** Returns the current load of each broker without computing a plan. */
export function computeBrokerLoads(
  brokers: readonly BrokerCapacity[],
  partitions: readonly PartitionLoad[],
  goals: BalanceGoals,
): BrokerLoad[] {
  const assignment = new ReplicaAssignment(brokers, partitions);
  setBrokerLoadLimits(assignment, goals);
  return summarizeLoads(assignment);
}

const summarizeLoads = ({ nodes }: ReplicaAssignment): BrokerLoad[] =>
  nodes.map((node) => ({
    id: node.broker.id,
    disk: node.size.load / node.broker.capacity,
    write: node.write.load,
    sent: sum(partitionsLedBy(node).map(leaderOutboundRate)),
    leaders: partitionsLedBy(node).length,
    ofLimit: Math.max(node.size.load / node.size.high, node.write.load / node.write.high),
  }));
