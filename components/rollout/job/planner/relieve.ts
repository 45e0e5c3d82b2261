/**
 * Moves replicas until every broker is within its limits. Each step takes the broker that is furthest outside its
 * limits and picks the move that helps most per byte copied.
 */
import { sum } from "../../../../kafka/values/lists.ts";
import {
  BALANCED_RESOURCES,
  brokerLimitViolation,
  canMoveReplica,
  MIN_BALANCE_IMPROVEMENT,
  type PlannedBroker,
  type PlannedPartition,
  type ReplicaAssignment,
} from "./assignment.ts";
import { BROKER_LIMIT_TOLERANCE } from "./limits.ts";

/** The fixed cost of one reassignment. It makes the planner prefer a few large moves to many small moves. */
export const MOVE_OVERHEAD_BYTES = 2 ** 20;
/** An underloaded broker receives replicas from this many of the fullest brokers. */
const MAX_SOURCE_BROKERS = 5;

interface CandidateMove {
  readonly item: PlannedPartition;
  readonly from: PlannedBroker;
  readonly to: PlannedBroker;
  /** How much the move reduces the violations per byte copied. */
  readonly worth: number;
  /** The replica that moves in the opposite direction, if this is a swap. */
  readonly back?: PlannedPartition;
}

const cost = ({ original, size }: PlannedPartition, to: PlannedBroker): number =>
  MOVE_OVERHEAD_BYTES + (original.includes(to) ? 0 : size);
const fullness = ({ size }: PlannedBroker): number => size.load / size.high;

export function moveUntilWithinLimits(assignment: ReplicaAssignment): void {
  const { nodes } = assignment;
  const total = () => sum(nodes.map((node) => brokerLimitViolation(node)));
  // Repeat, because moves between other brokers may have made a blocked move possible.
  for (let before = Number.POSITIVE_INFINITY; total() < before * 0.99;) {
    before = total();
    const open = new Set(nodes);
    for (let node = worstBroker(open); node; node = worstBroker(open)) {
      const step = bestStep(nodes, node);
      if (step) assignment.move(step.item, step.from, step.to);
      else open.delete(node);
      if (step?.back) assignment.move(step.back, step.to, step.from);
    }
  }
}

function worstBroker(nodes: Iterable<PlannedBroker>): PlannedBroker | undefined {
  let found: PlannedBroker | undefined;
  for (const node of nodes)
    if (brokerLimitViolation(node) > (found ? brokerLimitViolation(found) : BROKER_LIMIT_TOLERANCE)) found = node;
  return found;
}

function bestStep(nodes: readonly PlannedBroker[], node: PlannedBroker): CandidateMove | undefined {
  if (BALANCED_RESOURCES.some((resource) => node[resource].load > node[resource].high))
    return bestMove([node], nodes) ?? bestSwap(node, nodes);
  const fullest = BALANCED_RESOURCES.flatMap((resource) =>
    nodes
      .toSorted((a, b) => b[resource].load / b[resource].high - a[resource].load / a[resource].high)
      .slice(0, MAX_SOURCE_BROKERS),
  );
  return bestMove(new Set(fullest), [node]);
}

function bestMove(sources: Iterable<PlannedBroker>, destinations: readonly PlannedBroker[]): CandidateMove | undefined {
  // The first move wins a tie, so sorting makes that the move to the emptiest broker.
  const targets = destinations
    .toSorted((a, b) => fullness(a) - fullness(b))
    .map((to) => ({ to, now: brokerLimitViolation(to) }));
  const mostGained = Math.max(...targets.map(({ to, now }) => (isUnderloaded(to) ? now : 0)));
  let best: CandidateMove | undefined;
  for (const from of sources) {
    const before = brokerLimitViolation(from);
    for (const item of from.held) {
      const relief = before - brokerLimitViolation(from, undefined, item);
      if ((relief + mostGained) / (MOVE_OVERHEAD_BYTES + item.size) <= (best?.worth ?? 0)) continue;
      for (const { to, now } of targets) {
        const gain = relief + now - brokerLimitViolation(to, item);
        const worth = gain / cost(item, to);
        if (
          gain > MIN_BALANCE_IMPROVEMENT &&
          worth > (best?.worth ?? 0) * (1 + MIN_BALANCE_IMPROVEMENT) &&
          canMoveReplica(item, from, to)
        )
          best = { item, from, to, worth };
      }
    }
  }
  return best;
}

const isUnderloaded = ({ size, write }: PlannedBroker): boolean => size.load < size.low || write.load < write.low;

/**
 * Finds a swap of a large replica for a smaller replica. This helps when no other volume has room for a replica of the
 * overloaded broker.
 */
function bestSwap(from: PlannedBroker, nodes: readonly PlannedBroker[]): CandidateMove | undefined {
  const excess = from.size.load - from.size.high;
  if (excess <= 0) return undefined;
  const large = [...from.held].filter(({ size }) => size >= excess / 8);
  let best: CandidateMove | undefined;
  for (const to of nodes) {
    const targetReplicas = [...to.held].sort((a, b) => a.size - b.size);
    const before = brokerLimitViolation(from) + brokerLimitViolation(to);
    for (const item of large.filter((candidate) => canMoveReplica(candidate, from, to))) {
      // Try the largest replica that still frees enough space, and a few of its neighbours.
      const at = indexOfFirstLarger(targetReplicas, item.size - excess);
      for (const back of targetReplicas.slice(Math.max(0, at - 3), at + 1)) {
        if (back.size >= item.size || !canMoveReplica(back, to, from)) continue;
        const gain = before - brokerLimitViolation(from, back, item) - brokerLimitViolation(to, item, back);
        const worth = gain / (cost(item, to) + cost(back, from));
        if (gain > MIN_BALANCE_IMPROVEMENT && worth > (best?.worth ?? 0)) best = { item, from, to, worth, back };
      }
    }
  }
  return best;
}

/** Returns the index of the first partition that is larger than `size`. */
function indexOfFirstLarger(sorted: readonly PlannedPartition[], size: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle]?.size ?? 0) <= size) low = middle + 1;
    else high = middle;
  }
  return low;
}
