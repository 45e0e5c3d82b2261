/** Makes a plan smaller without making any broker worse off. */
import { type Assignment, type Item, mayMove, type Node, violation } from "./assignment.ts";

export function trim(assignment: Assignment): void {
  // Moves that later ones have made needless.
  for (const { item, from, to } of copies(assignment)) {
    const undone = violation(from, item) + violation(to, undefined, item);
    if (undone <= violation(from) + violation(to) && mayMove(item, to, from)) assignment.move(item, to, from);
  }
  // Brokers that have given more than they had to.
  for (const { item, from, to } of copies(assignment)) {
    const smaller = mayMove(item, to, from) ? smallestInstead(assignment, item, from, to) : undefined;
    if (!smaller) continue;
    assignment.move(item, to, from);
    assignment.move(smaller, from, to);
  }
}

/** Replicas that the plan copies, the largest first. */
function copies({ changed }: Assignment): { item: Item; from: Node; to: Node }[] {
  return [...changed]
    .sort((a, b) => b.size - a.size)
    .flatMap((item) => {
      const added = item.replicas.filter((node) => !item.original.includes(node));
      const removed = item.original.filter((node) => !item.replicas.includes(node));
      return removed.map((from, at) => ({ item, from, to: added[at] ?? from }));
    });
}

function smallestInstead({ changed }: Assignment, item: Item, from: Node, to: Node): Item | undefined {
  const now = violation(from) + violation(to);
  const least = item.size - (from.size.high - from.size.load);
  let best: Item | undefined;
  for (const other of from.held) {
    if (other.size < least || other.size >= (best ?? item).size || changed.has(other)) continue;
    if (mayMove(other, from, to) && violation(from, item, other) + violation(to, other, item) <= now) best = other;
  }
  return best;
}
