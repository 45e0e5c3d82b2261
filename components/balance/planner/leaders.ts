/** Has other replicas lead where a broker leads too many partitions or sends too much. That copies nothing. */
import { type Assignment, type Item, type Node, sum } from "./assignment.ts";
import type { Goals } from "./model.ts";

const EPSILON = 1e-9;

/** Bytes a second that a partition's leader sends to consumers and followers. */
export const sentFor = ({ partition: { read, write, replicas } }: Item): number => read + write * (replicas.length - 1);

export const ledBy = (node: Node): Item[] => [...node.held].filter(({ replicas }) => replicas[0] === node);

export function spreadLeaders({ nodes, items, changed }: Assignment, { within, minRate }: Goals): void {
  const maxSent = Math.max(1, minRate, (sum(items, sentFor) / nodes.length) * (1 + within));
  const maxLed = Math.max(1, Math.ceil((items.length / nodes.length) * (1 + within)));
  const sent = new Map(nodes.map((node) => [node, sum(ledBy(node), sentFor)]));
  const led = new Map(nodes.map((node) => [node, ledBy(node).length]));
  const excess = (node: Node, bytes = 0, count = 0) =>
    Math.max(0, ((sent.get(node) ?? 0) + bytes) / maxSent - 1) +
    Math.max(0, ((led.get(node) ?? 0) + count) / maxLed - 1);
  const account = (node: Node, item: Item, by: number) => {
    sent.set(node, (sent.get(node) ?? 0) + by * sentFor(item));
    led.set(node, (led.get(node) ?? 0) + by);
  };

  const handOver = (from: Node): boolean => {
    let best: { item: Item; to: Node; gain: number } | undefined;
    for (const item of excess(from) > 0 ? ledBy(from) : []) {
      const relief = excess(from) - excess(from, -sentFor(item), -1);
      for (const to of item.replicas.slice(1)) {
        const gain = relief + excess(to) - excess(to, sentFor(item), 1);
        if (gain > (best?.gain ?? 0) + EPSILON) best = { item, to, gain };
      }
    }
    if (!best) return false;
    const { item, to } = best;
    account(from, item, -1);
    account(to, item, 1);
    item.replicas[item.replicas.indexOf(to)] = from;
    item.replicas[0] = to;
    changed.add(item);
    return true;
  };
  // Each change lowers the sum of all excesses, so this ends.
  for (let isChanged = true; isChanged; ) isChanged = nodes.filter(handOver).length > 0;
}
