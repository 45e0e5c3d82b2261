/** Has other replicas lead where a broker leads too many partitions or sends too much. That copies nothing. */
import { sum } from "../../../kafka/values/lists.ts";
import { type Assignment, EPSILON, entry, type Item, type Node } from "./assignment.ts";
import type { Goals } from "./model.ts";

/** Bytes a second that a partition's leader sends to consumers and followers. */
export const sentFor = ({ partition: { read, write, replicas } }: Item): number => read + write * (replicas.length - 1);

export const ledBy = (node: Node): Item[] => [...node.held].filter(({ replicas }) => replicas[0] === node);

export function spreadLeaders({ nodes, items, changed }: Assignment, { within, minRate }: Goals): void {
  const maxSent = Math.max(1, minRate, (sum(items.map(sentFor)) / nodes.length) * (1 + within));
  const maxLed = Math.max(1, Math.ceil((items.length / nodes.length) * (1 + within)));
  const sent = new Map(nodes.map((node) => [node, sum(ledBy(node).map(sentFor))]));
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
      for (const to of item.replicas.slice(1).filter(({ index }) => index >= 0)) {
        const gain = relief + excess(to) - excess(to, sentFor(item), 1);
        if (gain > (best?.gain ?? 0) + EPSILON) best = { item, to, gain };
      }
    }
    if (!best) return false;
    const { item, to } = best;
    account(from, item, -1);
    account(to, item, 1);
    lead(item, from, to);
    changed.add(item);
    return true;
  };
  // Each change lowers the sum of all excesses, so this ends.
  for (let isChanged = true; isChanged; ) isChanged = nodes.filter(handOver).length > 0;
}

/** Among the partitions that move anyway, evens out how many each broker leads: of each topic first, then of all. */
export function evenLeaders({ items, changed }: Assignment): void {
  const [all, topics] = [new Map<Node, number>(), new Map<string, Map<Node, number>>()];
  const tallies = ({ partition }: Item) => [entry(topics, partition.topic, () => new Map<Node, number>()), all];
  const account = (item: Item, node: Node | undefined, by: number) => {
    if (node) for (const led of tallies(item)) led.set(node, (led.get(node) ?? 0) + by);
  };
  for (const item of items) account(item, item.replicas[0], 1);

  const handOver = (item: Item): boolean => {
    const [from, ...followers] = item.replicas;
    if (!from) return false;
    const to = followers.find((node) => {
      const [ofTopic = 0, ofAll = 0] = tallies(item).map((led) => (led.get(from) ?? 0) - (led.get(node) ?? 0));
      return node.index >= 0 && (ofTopic > 1 || (ofTopic === 1 && ofAll > 1));
    });
    if (!to) return false;
    account(item, from, -1);
    account(item, to, 1);
    lead(item, from, to);
    return true;
  };
  while ([...changed].filter(handOver).length > 0);
}

function lead({ replicas }: Item, from: Node, to: Node): void {
  replicas[replicas.indexOf(to)] = from;
  replicas[0] = to;
}
