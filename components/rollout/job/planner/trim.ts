/** Reduces the data that a plan copies without making any broker worse off. */
import {
  brokerLimitViolation,
  canMoveReplica,
  type PlannedBroker,
  type PlannedPartition,
  type ReplicaAssignment,
} from "./assignment.ts";

export function dropUnneededMoves(assignment: ReplicaAssignment): void {
  // Undo the moves that later moves have made unnecessary.
  for (const { item, from, to } of plannedCopies(assignment)) {
    const undone = brokerLimitViolation(from, item) + brokerLimitViolation(to, undefined, item);
    if (undone <= brokerLimitViolation(from) + brokerLimitViolation(to) && canMoveReplica(item, to, from))
      assignment.move(item, to, from);
  }
  // If a broker gave away more than it had to, move a smaller replica instead.
  for (const { item, from, to } of plannedCopies(assignment)) {
    const smaller = canMoveReplica(item, to, from) ? findSmallerReplica(assignment, item, from, to) : undefined;
    if (!smaller) continue;
    assignment.move(item, to, from);
    assignment.move(smaller, from, to);
  }
}

/** Returns the replicas that the plan copies, largest first. */
function plannedCopies({
  changed,
}: ReplicaAssignment): { item: PlannedPartition; from: PlannedBroker; to: PlannedBroker }[] {
  return [...changed]
    .sort((a, b) => b.size - a.size)
    .flatMap((item) => {
      const added = item.replicas.filter((node) => !item.original.includes(node));
      const removed = item.original.filter((node) => !item.replicas.includes(node));
      return removed.map((from, at) => ({ item, from, to: added[at] ?? from }));
    });
}

function findSmallerReplica(
  { changed }: ReplicaAssignment,
  item: PlannedPartition,
  from: PlannedBroker,
  to: PlannedBroker,
): PlannedPartition | undefined {
  const now = brokerLimitViolation(from) + brokerLimitViolation(to);
  const least = item.size - (from.size.high - from.size.load);
  let best: PlannedPartition | undefined;
  for (const other of from.held) {
    if (other.size < least || other.size >= (best ?? item).size || changed.has(other)) continue;
    if (
      canMoveReplica(other, from, to) &&
      brokerLimitViolation(from, item, other) + brokerLimitViolation(to, other, item) <= now
    )
      best = other;
  }
  return best;
}
