/**
 * Computes the target load range of each broker, and the minimum number of bytes that any plan must copy to reach those
 * ranges.
 */

import type { BalanceGoals } from "../../../../kafka/admin/placement.ts";
import { sum } from "../../../../kafka/values/lists.ts";
import {
  BALANCED_RESOURCES,
  type BalancedResource,
  type PlannedBroker,
  type PlannedPartition,
  type ReplicaAssignment,
} from "./assignment.ts";

/**
 * A broker below this fraction of the average receives replicas. A tighter lower bound would copy up to 25 % more data.
 */
const MIN_FILL_RATIO = 0.5;
/**
 * Replica counts are not evened out, because larger volumes hold more replicas. A plan only keeps them below this
 * multiple of the average.
 */
const MAX_REPLICA_RATIO = 1.5;
/** A violation smaller than this counts as within the limits. */
export const BROKER_LIMIT_TOLERANCE = 1e-4;

export function setBrokerLoadLimits(
  assignment: ReplicaAssignment,
  { within, fill = MIN_FILL_RATIO, minDisk, minRate }: BalanceGoals,
): void {
  const { nodes } = assignment;
  for (const resource of BALANCED_RESOURCES) {
    const capacity = ({ broker }: PlannedBroker) => (resource === "size" ? broker.capacity : 1);
    const [threshold, low] = resource === "size" ? [minDisk, fill] : [minRate, MIN_FILL_RATIO];
    const averages = achievableAverages(assignment, resource, capacity);
    for (const node of nodes) {
      const average = averages.get(node.rack) ?? 0;
      const high = average * (1 + within);
      const { least, most } = resource === "size" ? { least: 1, most: 1 } : shareRange(node);
      node[resource].high = Math.max(1, capacity(node) * Math.max(most * high, threshold));
      node[resource].low = high < threshold ? 0 : capacity(node) * least * average * low;
    }
  }
  const replicas = sum(nodes.map(({ held }) => held.size)) / nodes.length;
  for (const node of nodes)
    node.maxReplicas = Math.max(node.held.size, Math.ceil(shareRange(node).most * replicas * MAX_REPLICA_RATIO));
}

/**
 * Returns the multiples of the average writes and replicas that suit a broker. A broker in a pool with larger volumes
 * needs more of both to fill its volume evenly, so anything between an equal share and a share by size is balanced.
 */
function shareRange({ broker: { relativeSize = 1 } }: PlannedBroker): { least: number; most: number } {
  return { least: Math.min(1, relativeSize), most: Math.max(1, relativeSize) };
}

/**
 * Returns, for each rack, the average load per unit of capacity that its brokers can reach. A partition that has a
 * replica in every rack must keep it that way, so a rack with smaller volumes stays fuller, and the other racks share
 * the remaining load.
 */
function achievableAverages(
  { nodes, items }: ReplicaAssignment,
  resource: BalancedResource,
  capacity: (node: PlannedBroker) => number,
) {
  const names = [...new Set(nodes.map(({ rack }) => rack))];
  const isEverywhere = ({ replicas }: PlannedPartition) =>
    replicas.length >= names.length && new Set(replicas.map(({ rack }) => rack)).size === names.length;
  const pinned = sum(items.filter(isEverywhere).map((item) => item[resource]));
  const racks = names.map((name) => {
    const rackBrokers = nodes.filter(({ rack }) => rack === name);
    const other = resource === "size" ? sum(rackBrokers.map(({ broker }) => broker.other)) : 0;
    return { name, fixed: pinned + other, room: sum(rackBrokers.map(capacity)) };
  });
  let [load, room] = [sum(nodes.map((node) => node[resource].load)), sum(nodes.map(capacity))];
  const averages = new Map<string, number>();
  for (const rack of racks.sort((a, b) => b.fixed / b.room - a.fixed / a.room)) {
    const average = Math.max(rack.fixed / rack.room, load / room);
    averages.set(rack.name, average);
    [load, room] = [load - average * rack.room, room - rack.room];
  }
  return averages;
}

/** Returns the bytes that any plan must move off overloaded brokers or onto underloaded brokers, whichever is more. */
export function minBytesToCopy({ nodes }: ReplicaAssignment): number {
  const excess = (node: PlannedBroker, resource: BalancedResource) =>
    node[resource].load - node[resource].high * (1 + BROKER_LIMIT_TOLERANCE);
  const leaving = sum(nodes.map((node) => Math.max(0, excess(node, "size"), bytesToShed(node, excess(node, "write")))));
  const coming = sum(nodes.map(({ size }) => Math.max(0, size.low - size.high * BROKER_LIMIT_TOLERANCE - size.load)));
  return Math.max(leaving, coming);
}

/**
 * Returns the minimum bytes to move in order to shed this write rate. It is cheapest to move the replicas with the most
 * writes per byte first.
 */
function bytesToShed({ held }: PlannedBroker, writes: number): number {
  if (writes <= 0) return 0;
  const density = ({ write, size }: PlannedPartition) => write / Math.max(1, size);
  let [left, bytes] = [writes, 0];
  for (const { size, write } of [...held].sort((a, b) => density(b) - density(a))) {
    if (left <= 0) break;
    bytes += size * Math.min(1, left / write);
    left -= write;
  }
  return bytes;
}
