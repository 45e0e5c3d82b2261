/** Where replicas go that have to be copied in any case, and which replicas a partition gives up. */
import { type Assignment, hasRack, type Item, type Node } from "./assignment.ts";

/** A replica that needs a broker: in place of the one at this position, or after the last one. */
export interface Slot {
  readonly item: Item;
  readonly at: number;
}

/** Puts each replica into a rack that its partition lacks where there is one, and there on the broker that it leaves emptiest. */
export function place(assignment: Assignment, slots: readonly Slot[]): void {
  const improve = ({ item, at }: Slot): boolean => {
    const from = item.replicas[at];
    const cost = (node: Node) => [
      addsRack(item, node, from) ? 0 : 1,
      (node.size.load + (node === from ? 0 : item.size)) / node.broker.capacity,
      (item.ofTopic[node.index] ?? 0) - (node === from ? 1 : 0),
    ];
    const others = assignment.nodes.filter((node) => !item.replicas.includes(node));
    const to = cheapest(from && from.index >= 0 ? [from, ...others] : others, cost);
    if (!to || to === from) return false;
    assignment.move(item, from, to);
    return true;
  };
  // First the partitions with the fewest brokers to choose from, then the largest: the others even out what these were forced to.
  const ordered = slots.toSorted(
    (a, b) => b.item.original.length - a.item.original.length || b.item.size - a.item.size,
  );
  // An early choice may have become a poor one. Each change lowers the fuller of two brokers or spreads a topic, so this ends.
  while (ordered.filter(improve).length > 0);
}

/**
 * Takes replicas away until `wanted` are left: first one on a broker that is down, then one whose rack has another, then one that is out
 * of sync, then that of a cordoned broker or of the fullest. The only replica in sync always stays. So does the preferred leader, unless
 * its broker is down, or it would be left alone and is out of sync.
 */
export function shrink(assignment: Assignment, item: Item, wanted: number): void {
  const { replicas, isr = replicas } = item.partition;
  const isDown = ({ index, broker }: Node) => index < 0 && !broker.isCordoned;
  while (item.replicas.length > wanted) {
    const inSync = item.replicas.filter(({ broker }) => isr.includes(broker.id));
    const stays = (node: Node) =>
      node === item.replicas[0] && !isDown(node)
        ? wanted > 1 || inSync.length === 0 || inSync.includes(node)
        : inSync.length === 1 && inSync[0] === node;
    const from = cheapest(item.replicas.filter((node) => !stays(node)).reverse(), (node) => [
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

const addsRack = (item: Item, node: Node, except: Node | undefined): boolean =>
  node.broker.rack !== null && !hasRack(item, node.rack, except);

/** Costs are compared by the first of their numbers that differs; of equal nodes the first wins. */
function cheapest(nodes: readonly Node[], costOf: (node: Node) => readonly number[]): Node | undefined {
  let best: { node: Node; cost: readonly number[] } | undefined;
  for (const node of nodes) {
    const [cost, least] = [costOf(node), best?.cost ?? []];
    const at = cost.findIndex((value, index) => value !== least[index]);
    if (!best || (cost[at] ?? 0) < (least[at] ?? 0)) best = { node, cost };
  }
  return best?.node;
}
