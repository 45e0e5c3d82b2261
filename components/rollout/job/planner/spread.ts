/**
 * Moves replicas from the fullest brokers to the emptiest, so that the emptiest brokers get their share of every topic.
 */
import {
  brokerLimitViolation,
  canMoveReplica,
  getOrCreate,
  hasReplicaInRack,
  MIN_BALANCE_IMPROVEMENT,
  type PlannedBroker,
  type PlannedPartition,
  type ReplicaAssignment,
} from "./assignment.ts";

type MovePredicate = (item: PlannedPartition, from: PlannedBroker, to: PlannedBroker) => boolean;

/** A move may overshoot by this fraction of a broker's limit, so that topics with large partitions are spread too. */
const OVERSHOOT_RATIO = 0.03;
/**
 * Each move considers only this many of a broker's replicas, because a broker may hold tens of thousands. The next move
 * continues with the following replicas.
 */
const CANDIDATES_PER_MOVE = 500;

/** Returns whether a move brings the brokers closer to their limits and copies little more than they need. */
export const isUsefulMove: MovePredicate = (item, from, to) =>
  item.size <= Math.max(to.size.low - to.size.load, from.size.load - from.size.high) + OVERSHOOT_RATIO * to.size.high &&
  brokerLimitViolation(from, undefined, item) + brokerLimitViolation(to, item) <
    brokerLimitViolation(from) + brokerLimitViolation(to) - MIN_BALANCE_IMPROVEMENT;

const fullness = ({ size, broker }: PlannedBroker): number => size.load / broker.capacity;

/** @param helps returns whether a move is worth making. It must eventually return false, or the loop never ends. */
export function spreadReplicasByTopic(
  assignment: ReplicaAssignment,
  destinations: readonly PlannedBroker[],
  helps: MovePredicate,
): void {
  const cursors = new Map<PlannedBroker, Iterator<PlannedPartition, never>>();
  const moveTo = (to: PlannedBroker, sources: Set<PlannedBroker>): boolean => {
    for (const from of [...sources].sort((a, b) => fullness(b) - fullness(a))) {
      if (fullness(from) <= fullness(to)) break;
      const item = bestToMove(
        from,
        to,
        getOrCreate(cursors, from, () => cycle(from.held)),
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
  // Repeat, because moves between other brokers may have made a blocked move possible.
  for (let hasMoved = true; hasMoved;) {
    hasMoved = false;
    const open = new Map(destinations.map((to) => [to, new Set(assignment.nodes)]));
    while (open.size > 0) {
      const [to, sources] = [...open].reduce((a, b) => (fullness(b[0]) < fullness(a[0]) ? b : a));
      if (moveTo(to, sources)) hasMoved = true;
      else open.delete(to);
    }
  }
}

/**
 * Picks the replica to move. It prefers the topic that is most uneven between the two brokers, then a partition that
 * gains a rack, then the smallest replica.
 */
function bestToMove(
  from: PlannedBroker,
  to: PlannedBroker,
  cursor: Iterator<PlannedPartition, never>,
  helps: MovePredicate,
): PlannedPartition | undefined {
  let best: PlannedPartition | undefined;
  let bestScore = Number.NEGATIVE_INFINITY;
  for (let seen = 0; seen < from.held.size && (seen < CANDIDATES_PER_MOVE || !best); seen += 1) {
    const item = cursor.next().value;
    const gap = (item.ofTopic[from.index] ?? 0) - (item.ofTopic[to.index] ?? 0);
    if (gap + 0.5 < bestScore) continue;
    const score = gap + (hasReplicaInRack(item, from.rack, from) && !hasReplicaInRack(item, to.rack, from) ? 0.5 : 0);
    const isBetter = !best || score > bestScore || (score === bestScore && item.size < best.size);
    if (isBetter && helps(item, from, to) && canMoveReplica(item, from, to)) [best, bestScore] = [item, score];
  }
  return best;
}

function* cycle(items: ReadonlySet<PlannedPartition>): Iterator<PlannedPartition, never> {
  for (;;) yield* items;
}
