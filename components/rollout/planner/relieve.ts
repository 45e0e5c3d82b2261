/** Moves replicas until every broker is within its limits: from the one that is furthest outside, whatever helps most for each byte. */
import { sum } from "../../../kafka/values/lists.ts";
import { type Assignment, EPSILON, type Item, mayMove, type Node, RESOURCES, violation } from "./assignment.ts";
import { NEGLIGIBLE } from "./limits.ts";

/** Bytes that one more reassignment counts as: a few large moves are better than many small ones. */
export const MOVE_COST = 2 ** 20;
/** A broker that has too little is filled from so many of the fullest. */
const SOURCES = 5;

interface Step {
  readonly item: Item;
  readonly from: Node;
  readonly to: Node;
  /** By how much violations fall for each byte to copy. */
  readonly worth: number;
  /** What moves the other way in exchange. */
  readonly back?: Item;
}

const cost = ({ original, size }: Item, to: Node): number => MOVE_COST + (original.includes(to) ? 0 : size);
const fullness = ({ size }: Node): number => size.load / size.high;

export function relieve(assignment: Assignment): void {
  const { nodes } = assignment;
  const total = () => sum(nodes.map((node) => violation(node)));
  // What was impossible for a broker may have become possible by the moves of others.
  for (let before = Number.POSITIVE_INFINITY; total() < before * 0.99; ) {
    before = total();
    const open = new Set(nodes);
    for (let node = worst(open); node; node = worst(open)) {
      const step = bestStep(nodes, node);
      if (step) assignment.move(step.item, step.from, step.to);
      else open.delete(node);
      if (step?.back) assignment.move(step.back, step.to, step.from);
    }
  }
}

function worst(nodes: Iterable<Node>): Node | undefined {
  let found: Node | undefined;
  for (const node of nodes) if (violation(node) > (found ? violation(found) : NEGLIGIBLE)) found = node;
  return found;
}

function bestStep(nodes: readonly Node[], node: Node): Step | undefined {
  if (RESOURCES.some((resource) => node[resource].load > node[resource].high))
    return bestMove([node], nodes) ?? bestSwap(node, nodes);
  const fullest = RESOURCES.flatMap((resource) =>
    nodes
      .toSorted((a, b) => b[resource].load / b[resource].high - a[resource].load / a[resource].high)
      .slice(0, SOURCES),
  );
  return bestMove(new Set(fullest), [node]);
}

function bestMove(sources: Iterable<Node>, destinations: readonly Node[]): Step | undefined {
  // Among equal moves the first wins: that to the emptiest broker.
  const targets = destinations.toSorted((a, b) => fullness(a) - fullness(b)).map((to) => ({ to, now: violation(to) }));
  const mostGained = Math.max(...targets.map(({ to, now }) => (isShort(to) ? now : 0)));
  let best: Step | undefined;
  for (const from of sources) {
    const before = violation(from);
    for (const item of from.held) {
      const relief = before - violation(from, undefined, item);
      if ((relief + mostGained) / (MOVE_COST + item.size) <= (best?.worth ?? 0)) continue;
      for (const { to, now } of targets) {
        const gain = relief + now - violation(to, item);
        const worth = gain / cost(item, to);
        if (gain > EPSILON && worth > (best?.worth ?? 0) * (1 + EPSILON) && mayMove(item, from, to))
          best = { item, from, to, worth };
      }
    }
  }
  return best;
}

const isShort = ({ size, write }: Node): boolean => size.load < size.low || write.load < write.low;

/** Where no volume has room for a replica of a broker that is too full: in exchange for a smaller one. */
function bestSwap(from: Node, nodes: readonly Node[]): Step | undefined {
  const excess = from.size.load - from.size.high;
  if (excess <= 0) return undefined;
  const large = [...from.held].filter(({ size }) => size >= excess / 8);
  let best: Step | undefined;
  for (const to of nodes) {
    const there = [...to.held].sort((a, b) => a.size - b.size);
    const before = violation(from) + violation(to);
    for (const item of large.filter((one) => mayMove(one, from, to))) {
      // The largest that leaves enough of a difference, and a few around it.
      const at = firstOver(there, item.size - excess);
      for (const back of there.slice(Math.max(0, at - 3), at + 1)) {
        if (back.size >= item.size || !mayMove(back, to, from)) continue;
        const gain = before - violation(from, back, item) - violation(to, item, back);
        const worth = gain / (cost(item, to) + cost(back, from));
        if (gain > EPSILON && worth > (best?.worth ?? 0)) best = { item, from, to, worth, back };
      }
    }
  }
  return best;
}

/** Index of the first item that is larger than a size. */
function firstOver(sorted: readonly Item[], size: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle]?.size ?? 0) <= size) low = middle + 1;
    else high = middle;
  }
  return low;
}
