/**
 * Changes preferred leaders when a broker leads too many partitions or sends too much traffic. This does not copy any
 * data.
 */

import type { BalanceGoals } from "../../../../kafka/admin/placement.ts";
import { sum } from "../../../../kafka/values/lists.ts";
import {
  getOrCreate,
  hasCordonedReplica,
  MIN_BALANCE_IMPROVEMENT,
  type PlannedBroker,
  type PlannedPartition,
  type ReplicaAssignment,
} from "./assignment.ts";

/** Returns the bytes per second that a partition's leader sends to consumers and followers. */
export const leaderOutboundRate = ({ partition: { read, write, replicas } }: PlannedPartition): number =>
  read + write * (replicas.length - 1);

export const partitionsLedBy = (node: PlannedBroker): PlannedPartition[] =>
  [...node.held].filter(({ replicas }) => replicas[0] === node);

export function balanceLeaders({ nodes, items, changed }: ReplicaAssignment, { within, minRate }: BalanceGoals): void {
  const maxSent = Math.max(1, minRate, (sum(items.map(leaderOutboundRate)) / nodes.length) * (1 + within));
  const maxLed = Math.max(1, Math.ceil((items.length / nodes.length) * (1 + within)));
  const sent = new Map(nodes.map((node) => [node, sum(partitionsLedBy(node).map(leaderOutboundRate))]));
  const led = new Map(nodes.map((node) => [node, partitionsLedBy(node).length]));
  const excess = (node: PlannedBroker, bytes = 0, count = 0) =>
    Math.max(0, ((sent.get(node) ?? 0) + bytes) / maxSent - 1) +
    Math.max(0, ((led.get(node) ?? 0) + count) / maxLed - 1);
  const updateTotals = (node: PlannedBroker, item: PlannedPartition, sign: number) => {
    sent.set(node, (sent.get(node) ?? 0) + sign * leaderOutboundRate(item));
    led.set(node, (led.get(node) ?? 0) + sign);
  };

  const handOver = (from: PlannedBroker): boolean => {
    let best: { item: PlannedPartition; to: PlannedBroker; gain: number } | undefined;
    for (const item of excess(from) > 0 ? partitionsLedBy(from) : []) {
      if (hasCordonedReplica(item)) continue;
      const relief = excess(from) - excess(from, -leaderOutboundRate(item), -1);
      for (const to of item.replicas.slice(1).filter(({ index }) => index >= 0)) {
        const gain = relief + excess(to) - excess(to, leaderOutboundRate(item), 1);
        if (gain > (best?.gain ?? 0) + MIN_BALANCE_IMPROVEMENT) best = { item, to, gain };
      }
    }
    if (!best) return false;
    const { item, to } = best;
    updateTotals(from, item, -1);
    updateTotals(to, item, 1);
    swapLeader(item, from, to);
    changed.add(item);
    return true;
  };
  // The loop terminates because each change lowers the total excess.
  for (let isChanged = true; isChanged;) isChanged = nodes.filter(handOver).length > 0;
}

/**
 * Evens out the leader counts using only partitions that are moving anyway. The count per topic takes priority over the
 * total count.
 */
export function balanceLeadersOfMovedPartitions({ items, changed }: ReplicaAssignment): void {
  const [all, topics] = [new Map<PlannedBroker, number>(), new Map<string, Map<PlannedBroker, number>>()];
  const tallies = ({ partition }: PlannedPartition) => [
    getOrCreate(topics, partition.topic, () => new Map<PlannedBroker, number>()),
    all,
  ];
  const updateTotals = (item: PlannedPartition, node: PlannedBroker | undefined, sign: number) => {
    if (node) for (const led of tallies(item)) led.set(node, (led.get(node) ?? 0) + sign);
  };
  for (const item of items) updateTotals(item, item.replicas[0], 1);

  const handOver = (item: PlannedPartition): boolean => {
    const [from, ...followers] = item.replicas;
    if (!from) return false;
    const to = followers.find((node) => {
      const [topicGap = 0, totalGap = 0] = tallies(item).map((led) => (led.get(from) ?? 0) - (led.get(node) ?? 0));
      return node.index >= 0 && (topicGap > 1 || (topicGap === 1 && totalGap > 1));
    });
    if (!to) return false;
    updateTotals(item, from, -1);
    updateTotals(item, to, 1);
    swapLeader(item, from, to);
    return true;
  };
  while ([...changed].filter(handOver).length > 0);
}

function swapLeader({ replicas }: PlannedPartition, from: PlannedBroker, to: PlannedBroker): void {
  replicas[replicas.indexOf(to)] = from;
  replicas[0] = to;
}
