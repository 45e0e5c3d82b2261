/** The range that each broker should be in, and the fewest bytes that any plan must copy to get there. */
import { sum } from "../../../kafka/values/lists.ts";
import { type Assignment, type Item, type Node, RESOURCES, type Resource } from "./assignment.ts";
import type { Goals } from "./model.ts";

/** A broker with less than this share of the average is filled. Evening out the lower end too would copy up to a quarter more. */
const LOW = 0.5;
/** Numbers of replicas are not evened out, as larger volumes hold more; a plan only keeps them under this multiple of the average. */
const MAX_REPLICAS = 1.5;
/** So little outside a limit counts as within it. */
export const NEGLIGIBLE = 1e-4;

export function setLimits(assignment: Assignment, { within, fill = LOW, minDisk, minRate }: Goals): void {
  const { nodes } = assignment;
  for (const resource of RESOURCES) {
    const capacity = ({ broker }: Node) => (resource === "size" ? broker.capacity : 1);
    const [least, low] = resource === "size" ? [minDisk, fill] : [minRate, LOW];
    const averages = reachable(assignment, resource, capacity);
    for (const node of nodes) {
      const average = averages.get(node.rack) ?? 0;
      const high = average * (1 + within);
      node[resource].high = Math.max(1, capacity(node) * Math.max(high, least));
      node[resource].low = high < least ? 0 : capacity(node) * average * low;
    }
  }
  const replicas = sum(nodes.map(({ held }) => held.size)) / nodes.length;
  for (const node of nodes) node.maxReplicas = Math.max(node.held.size, Math.ceil(replicas * MAX_REPLICAS));
}

/**
 * By rack, the average load for each unit of capacity that its brokers can get to. A partition with a replica in every rack must keep
 * one there, so a rack of smaller volumes stays fuller than the others, which share what is left.
 */
function reachable({ nodes, items }: Assignment, resource: Resource, capacity: (node: Node) => number) {
  const names = [...new Set(nodes.map(({ rack }) => rack))];
  const isEverywhere = ({ replicas }: Item) =>
    replicas.length >= names.length && new Set(replicas.map(({ rack }) => rack)).size === names.length;
  const pinned = sum(items.filter(isEverywhere).map((item) => item[resource]));
  const racks = names.map((name) => {
    const own = nodes.filter(({ rack }) => rack === name);
    const other = resource === "size" ? sum(own.map(({ broker }) => broker.other)) : 0;
    return { name, fixed: pinned + other, room: sum(own.map(capacity)) };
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

/** What has to leave brokers that are over their limit, or to come to those that are under it, whatever the plan. */
export function leastBytes({ nodes }: Assignment): number {
  const excess = (node: Node, resource: Resource) => node[resource].load - node[resource].high * (1 + NEGLIGIBLE);
  const leaving = sum(nodes.map((node) => Math.max(0, excess(node, "size"), bytesToShed(node, excess(node, "write")))));
  const coming = sum(nodes.map(({ size }) => Math.max(0, size.low - size.high * NEGLIGIBLE - size.load)));
  return Math.max(leaving, coming);
}

/** Writes leave with the fewest bytes where those replicas go first that have the most writes for their size. */
function bytesToShed({ held }: Node, writes: number): number {
  if (writes <= 0) return 0;
  const density = ({ write, size }: Item) => write / Math.max(1, size);
  let [left, bytes] = [writes, 0];
  for (const { size, write } of [...held].sort((a, b) => density(b) - density(a))) {
    if (left <= 0) break;
    bytes += size * Math.min(1, left / write);
    left -= write;
  }
  return bytes;
}
