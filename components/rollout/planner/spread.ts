/** Moves replicas from the fullest brokers to the emptiest, so that these get their share of every topic. */
import { type Assignment, EPSILON, entry, hasRack, type Item, mayMove, type Node, violation } from "./assignment.ts";

type Helps = (item: Item, from: Node, to: Node) => boolean;

/** Share of a broker's limit by which a move may go beyond what is needed, so that the topics of large partitions get their turn. */
const SLACK = 0.03;
/** A move is chosen from so many of a broker's replicas, and the next one from those after them: it may hold tens of thousands. */
const CHOICES = 500;

/** Whether a move brings brokers closer to their limits, with next to all of its bytes. */
export const isNeeded: Helps = (item, from, to) =>
  item.size <= Math.max(to.size.low - to.size.load, from.size.load - from.size.high) + SLACK * to.size.high &&
  violation(from, undefined, item) + violation(to, item) < violation(from) + violation(to) - EPSILON;

const fullness = ({ size, broker }: Node): number => size.load / broker.capacity;

/** @param helps whether a move is worth making; it must turn false some time, or this never ends */
export function spread(assignment: Assignment, destinations: readonly Node[], helps: Helps): void {
  const cursors = new Map<Node, Iterator<Item, never>>();
  const moveTo = (to: Node, sources: Set<Node>): boolean => {
    for (const from of [...sources].sort((a, b) => fullness(b) - fullness(a))) {
      if (fullness(from) <= fullness(to)) break;
      const item = bestToMove(
        from,
        to,
        entry(cursors, from, () => inTurn(from.held)),
        helps,
      );
      if (item) {
        assignment.move(item, from, to);
        return true;
      }
      sources.delete(from);
    }
    return false;
  };
  // What was impossible between two brokers may have become possible by the moves of others.
  for (let hasMoved = true; hasMoved; ) {
    hasMoved = false;
    const open = new Map(destinations.map((to) => [to, new Set(assignment.nodes)]));
    while (open.size > 0) {
      const [to, sources] = [...open].reduce((a, b) => (fullness(b[0]) < fullness(a[0]) ? b : a));
      if (moveTo(to, sources)) hasMoved = true;
      else open.delete(to);
    }
  }
}

/** Of the topic that is spread worst between the two brokers; then a replica whose partition gains a rack; then the smallest. */
function bestToMove(from: Node, to: Node, cursor: Iterator<Item, never>, helps: Helps): Item | undefined {
  let best: Item | undefined;
  let most = Number.NEGATIVE_INFINITY;
  for (let seen = 0; seen < from.held.size && (seen < CHOICES || !best); seen += 1) {
    const item = cursor.next().value;
    const gap = (item.ofTopic[from.index] ?? 0) - (item.ofTopic[to.index] ?? 0);
    if (gap + 0.5 < most) continue;
    const score = gap + (hasRack(item, from.rack, from) && !hasRack(item, to.rack, from) ? 0.5 : 0);
    const isBetter = !best || score > most || (score === most && item.size < best.size);
    if (isBetter && helps(item, from, to) && mayMove(item, from, to)) [best, most] = [item, score];
  }
  return best;
}

function* inTurn(items: ReadonlySet<Item>): Iterator<Item, never> {
  for (;;) yield* items;
}
