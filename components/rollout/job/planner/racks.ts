/** Finds the partitions that have more replicas in one rack than necessary, and spreads them over the racks. */
import { expandBelowFreePercent } from "../../../../kafka/diskHeadroom.ts";
import { sum } from "../../../../kafka/values/lists.ts";
import {
  countReplicasInRack,
  hasCordonedReplica,
  type PlannedBroker,
  type PlannedPartition,
  type ReplicaAssignment,
} from "./assignment.ts";
import { cheapestBroker } from "./place.ts";
import { MOVE_OVERHEAD_BYTES } from "./relieve.ts";

/** A repair can run unattended, so it must not fill a volume until an alert fires or the disk guard expands it. */
const MIN_FREE_AFTER_REPAIR = expandBelowFreePercent(null) / 100;

/** Returns the partitions for which one rack has at least two replicas more than another rack with a spare broker. */
export function findUnevenlySpreadPartitions({ nodes, items }: ReplicaAssignment): PlannedPartition[] {
  return items.filter((item) => listRepairTargets(nodes, item).length > 0);
}

/**
 * Spreads each partition as evenly over the racks as the free disk space allows. Each move goes from the partition's
 * fullest rack to its emptiest rack, so no plan could copy fewer replicas. The brokers' limits must be set.
 * @param keepFree the fraction of each volume that the copies must leave free, if that is more than a quarter
 */
export function repairRackSpread(assignment: ReplicaAssignment, keepFree: number): void {
  const maxUsage = 1 - Math.max(keepFree, MIN_FREE_AFTER_REPAIR);
  const moveOneReplica = (item: PlannedPartition): boolean => {
    const hasRoom = ({ size, broker }: PlannedBroker) => size.load + item.size <= maxUsage * broker.capacity;
    const cost = (node: PlannedBroker) => [countReplicasInRack(item, node.rack), ...loadWithReplica(node, item)];
    const to = cheapestBroker(listRepairTargets(assignment.nodes, item).filter(hasRoom), cost);
    // The list is reversed so that the preferred leader stays if the brokers are equally loaded.
    const from = cheapestBroker(item.replicas.toReversed(), (node) => cost(node).map((value) => -value));
    if (!from || !to) return false;
    assignment.move(item, from, to);
    return true;
  };
  // The largest partitions go first, while the most room is left.
  const uneven = findUnevenlySpreadPartitions(assignment)
    .filter((item) => !hasCordonedReplica(item))
    .sort((a, b) => b.size - a.size);
  // Repeat, because a partition may need several moves, and a move may make room for another partition.
  while (uneven.filter(moveOneReplica).length > 0);
}

/** Returns the fewest replicas that must be copied to spread a partition as evenly as it is planned. */
export function countRepairedReplicas(item: PlannedPartition): number {
  const countsByRack = (replicas: readonly PlannedBroker[]) =>
    [...Map.groupBy(replicas, ({ rack }) => rack).values()].map(({ length }) => length).sort((a, b) => b - a);
  const planned = countsByRack(item.replicas);
  return sum(countsByRack(item.original).map((count, at) => Math.max(0, count - (planned[at] ?? 0))));
}

/** Returns the brokers on which a replica would improve the spread. A broker without a rack could be in any zone. */
function listRepairTargets(nodes: readonly PlannedBroker[], item: PlannedPartition): PlannedBroker[] {
  const most = Math.max(...item.replicas.map(({ rack }) => countReplicasInRack(item, rack)));
  if (most < 2) return [];
  return nodes.filter(
    (node) =>
      node.broker.rack !== null && countReplicasInRack(item, node.rack) <= most - 2 && !item.replicas.includes(node),
  );
}

/**
 * Returns the load of a broker that holds this partition. Moving replicas from high to low loads saves further moves
 * for the balance. Small partitions are placed by count, because they would otherwise all go to the same broker.
 */
function loadWithReplica(node: PlannedBroker, item: PlannedPartition): number[] {
  const added = node.held.has(item) ? 0 : 1;
  const { size, write, index, held } = node;
  const ofLimit = Math.max((size.load + added * item.size) / size.high, (write.load + added * item.write) / write.high);
  return [item.size > MOVE_OVERHEAD_BYTES ? ofLimit : 0, item.ofTopic[index] ?? 0, held.size];
}
