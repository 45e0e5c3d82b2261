/** Chooses the brokers for replicas that must be copied anyway, and chooses which replicas a partition drops. */
import { hasReplicaInRack, type PlannedBroker, type PlannedPartition, type ReplicaAssignment } from "./assignment.ts";

/** A replica that needs a broker. It replaces the replica at position `at`, or is appended if `at` is past the end. */
export interface ReplicaSlot {
  readonly item: PlannedPartition;
  readonly at: number;
}

/**
 * Places each replica, preferably in a rack that its partition does not use yet, and then on the broker that would be
 * least full afterwards.
 */
export function placeReplicas(assignment: ReplicaAssignment, slots: readonly ReplicaSlot[]): void {
  const improve = ({ item, at }: ReplicaSlot): boolean => {
    const from = item.replicas[at];
    const cost = (node: PlannedBroker) => [
      addsRack(item, node, from) ? 0 : 1,
      (node.size.load + (node === from ? 0 : item.size)) / node.broker.capacity,
      (item.ofTopic[node.index] ?? 0) - (node === from ? 1 : 0),
    ];
    const others = assignment.nodes.filter((node) => !item.replicas.includes(node));
    const to = cheapestBroker(from && from.index >= 0 ? [from, ...others] : others, cost);
    if (!to || to === from) return false;
    assignment.move(item, from, to);
    return true;
  };
  // The partitions with the fewest candidate brokers go first, then the largest. The later partitions can then even out
  // those forced choices.
  const ordered = slots.toSorted(
    (a, b) => b.item.original.length - a.item.original.length || b.item.size - a.item.size,
  );
  // Repeat, because an early choice may turn out badly. The loop terminates because each change unloads the fuller of
  // two brokers or spreads a topic better.
  while (ordered.filter(improve).length > 0);
}

/**
 * Removes replicas until `targetCount` remain. It prefers, in this order, a replica on a broker that is down, in a rack
 * that has another replica, out of sync, on a cordoned broker, and on the fullest broker. It never removes the last
 * in-sync replica. It also keeps the preferred leader, unless that broker is down, or is out of sync and would be the
 * only replica left.
 */
export function removeExcessReplicas(assignment: ReplicaAssignment, item: PlannedPartition, targetCount: number): void {
  const { replicas, isr = replicas } = item.partition;
  const isDown = ({ index, broker }: PlannedBroker) => index < 0 && !broker.isCordoned;
  while (item.replicas.length > targetCount) {
    const inSync = item.replicas.filter(({ broker }) => isr.includes(broker.id));
    const stays = (node: PlannedBroker) =>
      node === item.replicas[0] && !isDown(node)
        ? targetCount > 1 || inSync.length === 0 || inSync.includes(node)
        : inSync.length === 1 && inSync[0] === node;
    const from = cheapestBroker(item.replicas.filter((node) => !stays(node)).reverse(), (node) => [
      isDown(node) ? 0 : 1,
      addsRack(item, node, node) ? 1 : 0,
      inSync.includes(node) ? 1 : 0,
      node.broker.isCordoned ? 0 : 1,
      -node.size.load / node.broker.capacity,
    ]);
    if (!from) return;
    assignment.move(item, from, undefined);
  }
}

const addsRack = (item: PlannedPartition, node: PlannedBroker, except: PlannedBroker | undefined): boolean =>
  node.broker.rack !== null && !hasReplicaInRack(item, node.rack, except);

/** Returns the broker with the lowest cost. Costs are compared lexicographically, and the first broker wins a tie. */
export function cheapestBroker(
  nodes: readonly PlannedBroker[],
  costOf: (node: PlannedBroker) => readonly number[],
): PlannedBroker | undefined {
  let best: { node: PlannedBroker; cost: readonly number[] } | undefined;
  for (const node of nodes) {
    const [cost, least] = [costOf(node), best?.cost ?? []];
    const at = cost.findIndex((value, index) => value !== least[index]);
    if (!best || (cost[at] ?? 0) < (least[at] ?? 0)) best = { node, cost };
  }
  return best?.node;
}
